/** The cells of the Network drawer's table. Each opens presets and fields for a custom value, which a menu could not hold. */
import { Popover } from '@base-ui/react/popover';
import { Check, ChevronDown, CornerDownLeft } from 'lucide-react';
import { Fragment, useState, type KeyboardEvent, type ReactNode } from 'react';
import { slowLatencyOf, type Latency } from '#app/play/faults/link-settings.ts';
import { withDecimalPoint } from '#base/decimal-comma.ts';
import { withLabel } from '#base/prose.ts';
import { stageStrings } from '#ui/run/stage/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { IconButton } from '#ui/shared/theme/IconButton.tsx';
import { useControl } from '#ui/run/use-controller.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './network.module.css';
import { networkStrings } from './strings/en.ts';

const MAX_LATENCY_MS = 60_000;
const PROBABILITIES = [0, 0.1, 0.3, 0.5];

interface Props<T> {
  readonly label: string;
  readonly value: T;
  /** Some of the row's links have another value, so choosing `value` changes them. */
  readonly isMixed?: boolean;
  readonly state: 'normal' | 'changed' | 'inherited';
  /** It is not called for the current value, because a challenge counts every action. */
  readonly onChange: (value: T) => void;
  /** Further options, below the custom value. */
  readonly children?: ReactNode;
}

interface Format<T> {
  readonly presets: readonly { readonly name?: string; readonly value: T }[];
  readonly print: (value: T) => string;
  /** The names of the fields for a custom value. */
  readonly fields: readonly string[];
  readonly unit: string;
  /** Gets the numbers of the fields that are not empty, and returns null if they are invalid. */
  readonly parse: (numbers: readonly number[]) => T | null;
  readonly error: string;
}

/** `normal` replaces the latency with which the run began, for links that cover a distance. */
export function LatencyPicker({ normal, ...props }: Props<Latency> & { readonly normal?: Latency }) {
  const { presets, fields, wrongLatency } = useStrings(networkStrings);
  const { conditions } = useStrings(stageStrings);
  const network = useLabState(({ branch }) => branch.moments[0]!.world.network);
  const slow = slowLatencyOf(network);
  const format: Format<Latency> = {
    presets: [
      { name: presets.normal, value: normal ?? network.latency },
      { name: presets.slow, value: slow },
      { name: presets.uneven, value: [(normal ?? network.latency)[0], slow[1]] },
    ],
    print: (latency) => conditions.slow(...latency),
    fields: [fields.min, fields.max],
    unit: 'ms',
    parse: ([min = NaN, max = min]) =>
      [min, max].every(Number.isInteger) && min >= 0 && max >= min && max <= MAX_LATENCY_MS ? [min, max] : null,
    error: wrongLatency(MAX_LATENCY_MS),
  };
  return <Picker {...props} format={format} />;
}

export function ProbabilityPicker(props: Props<number>) {
  const { percent, fields, wrongPercent } = useStrings(networkStrings);
  const format: Format<number> = {
    presets: PROBABILITIES.map((value) => ({ value })),
    print: (probability) => percent(Math.round(probability * 10_000) / 100),
    fields: [fields.percent],
    unit: '%',
    parse: ([typed = NaN]) => (typed >= 0 && typed <= 100 ? typed / 100 : null),
    error: wrongPercent,
  };
  return <Picker {...props} format={format} />;
}

function Picker<T>({
  label,
  value,
  isMixed = false,
  state,
  onChange,
  children,
  format,
}: Props<T> & { readonly format: Format<T> }) {
  const { presets, print } = format;
  const [isOpen, setOpen] = useState(false);
  const isCurrent = (other: T): boolean => !isMixed && String(other) === String(value);
  const choose = (next: T): void => {
    setOpen(false);
    if (!isCurrent(next)) onChange(next);
  };
  return (
    <Popover.Root open={isOpen} onOpenChange={setOpen}>
      <Popover.Trigger
        className={styles.picker}
        aria-label={withLabel(label, print(value))}
        data-state={state}
        disabled={!useControl(({ can }) => can.act)}
      >
        {print(value)}
        <ChevronDown size={14} aria-hidden />
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Positioner className={styles.positioner} align="start" sideOffset={6} collisionPadding={8}>
          <Popover.Popup className={controls.popup} aria-label={label} data-own-keys onKeyDown={moveFocus}>
            {presets.map(({ name, value: preset }) => (
              <Option key={name ?? print(preset)} isOn={isCurrent(preset)} onClick={() => choose(preset)}>
                {name ?? print(preset)} {name !== undefined && <span>{print(preset)}</span>}
              </Option>
            ))}
            <CustomValue
              {...{ format, choose }}
              isOn={!isMixed && !presets.some((preset) => isCurrent(preset.value))}
            />
            {children}
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  );
}

/** The arrow keys work as they do in a menu. */
function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
  event.preventDefault();
  const stops = [...event.currentTarget.querySelectorAll<HTMLElement>('[type=button], input')];
  const next = stops.indexOf(event.target as HTMLElement) + (event.key === 'ArrowDown' ? 1 : -1);
  stops.at(next % stops.length)!.focus();
}

interface OptionProps {
  readonly isOn: boolean;
  readonly onClick: () => void;
  readonly children: ReactNode;
}

export function Option({ isOn, onClick, children }: OptionProps) {
  return (
    <button type="button" className={styles.option} aria-pressed={isOn} onClick={onClick}>
      <Check size={14} opacity={Number(isOn)} aria-hidden />
      {children}
    </button>
  );
}

interface CustomProps<T> {
  readonly format: Format<T>;
  readonly isOn: boolean;
  readonly choose: (value: T) => void;
}

/** It has a button, because a phone's number pad may have no Enter key. */
function CustomValue<T>({ format: { fields, unit, parse, error }, isOn, choose }: CustomProps<T>) {
  const { custom, apply } = useStrings(networkStrings);
  const [isWrong, setWrong] = useState(false);
  const submit = (event: React.SyntheticEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const typed = [...event.currentTarget.querySelectorAll('input')].map(({ value }) => value.normalize('NFKC').trim());
    const value = parse(
      typed.filter((text) => text !== '').map((text) => Number(withDecimalPoint(text).replace(unit, '') || NaN)),
    );
    setWrong(value === null);
    if (value !== null) choose(value);
  };
  return (
    <form onSubmit={submit}>
      <div className={styles.option}>
        <Check size={14} opacity={Number(isOn)} aria-hidden />
        {custom}
        <span>
          {fields.map((field, index) => (
            <Fragment key={field}>
              {index > 0 && '–'}
              <input className={controls.field} inputMode="decimal" aria-label={field} aria-invalid={isWrong} />
            </Fragment>
          ))}
          {unit}
          <IconButton type="submit" label={apply}>
            <CornerDownLeft size={14} aria-hidden />
          </IconButton>
        </span>
      </div>
      {isWrong && (
        <p className={styles.error} role="alert">
          {error}
        </p>
      )}
    </form>
  );
}
