/** The Timeline's controls: go to the start, step by event or key event, speed and position. */
import { ChevronLeft, ChevronRight, SkipBack } from 'lucide-react';
import { useLayoutEffect, useRef, type ReactNode } from 'react';
import { withRemark } from '#base/prose.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { measureStrings } from '#ui/shared/format/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { SPEEDS } from '#ui/root/commands/speeds.ts';
import { shownKey } from '#ui/shared/command.ts';
import { timeCommands, type TimeCommandId } from '#ui/root/commands/time-commands.ts';
import styles from './Transport.module.css';
import { shellStrings } from '#ui/root/strings/en.ts';

const STEPS = [
  ['event', 'back', 'on'],
  ['keyEvent', 'landmarkBack', 'landmarkOn'],
] as const;

export function Transport() {
  const strings = useStrings(shellStrings);
  return (
    <div className={styles.transport} role="group" aria-label={strings.transport}>
      <TransportButton id="start" className={controls.icon}>
        <SkipBack size={15} aria-hidden />
      </TransportButton>
      <div className={styles.steps}>
        {STEPS.map(([unit, back, forward]) => (
          <div key={unit} className={styles.step}>
            <TransportButton id={back} className={controls.icon}>
              <ChevronLeft size={14} aria-hidden />
            </TransportButton>
            <TransportButton id={forward} className={controls.plain} hint={strings.steps[unit].hint}>
              {strings.steps[unit].label}
              <ChevronRight size={14} aria-hidden />
            </TransportButton>
          </div>
        ))}
      </div>
      <SpeedSelect />
      <Position />
    </div>
  );
}

interface ButtonProps {
  readonly id: TimeCommandId;
  readonly className: string | undefined;
  /** A second line for the tooltip. */
  readonly hint?: string;
  readonly children: ReactNode;
}

function TransportButton({ id, className, hint, children }: ButtonProps) {
  const lab = useLab();
  const strings = useStrings(shellStrings);
  const command = timeCommands.find((other) => other.id === id)!;
  const available = useLabState((state) => command.enabled?.(state) ?? true);
  const label = useStrings(command.label);
  const title = withRemark(label, shownKey(strings, command.keys![0]!));
  return (
    <button
      type="button"
      className={className}
      // Uses `aria-disabled`, because a focused button that becomes `disabled` would lose the keyboard focus.
      aria-disabled={!available}
      aria-label={label}
      title={hint === undefined ? title : `${title}\n${hint}`}
      onClick={() => {
        if (available) command.run(lab);
      }}
    >
      {children}
    </button>
  );
}

function SpeedSelect() {
  const lab = useLab();
  const strings = useStrings(shellStrings);
  const speed = useLabState((state) => state.speed);
  return (
    <select
      className={`${controls.plain} ${styles.speed}`}
      aria-label={strings.speed}
      value={speed}
      onChange={(event) => lab.setSpeed(Number(event.target.value))}
    >
      {SPEEDS.map((value) => (
        <option key={value} value={value}>
          {strings.speedOf(value)}
        </option>
      ))}
    </select>
  );
}

/** The clock changes in every frame, so it writes its own text instead of making React render. */
function Position() {
  const { store } = useLab();
  const strings = useStrings(shellStrings);
  const { clock } = useStrings(measureStrings);
  const [timeLabel, eventLabel] = [useRef<HTMLSpanElement>(null), useRef<HTMLSpanElement>(null)];
  useLayoutEffect(() => {
    const show = (): void => {
      const { time, cursor, length } = store.getState();
      updateText(timeLabel.current!, clock(Math.floor(time)));
      updateText(eventLabel.current!, ` · ${strings.position(cursor, length - 1)}`);
    };
    show();
    return store.subscribe(show);
  });
  return (
    <output className={styles.position} aria-live="off">
      <span ref={timeLabel} />
      <span ref={eventLabel} className={styles.event} />
    </output>
  );
}

/** Changing a text node is cheaper than replacing it, but a browser's translator may have taken it away. */
function updateText(label: HTMLElement, text: string): void {
  const node = label.firstChild;
  if (!(node instanceof Text) || node !== label.lastChild) label.textContent = text;
  else if (node.data !== text) node.data = text;
}
