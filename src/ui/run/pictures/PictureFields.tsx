/** The fields of the picture dialog. */
import { LETTERS } from '#app/play/compare/pair.ts';
import { checkRange, MOST_FIGURE_ROUNDS } from '#app/play/diagram/figure.ts';
import { Field } from '#ui/shared/dialog/DialogFrame.tsx';
import dialogs from '#ui/shared/dialog/dialogs.module.css';
import { NumberInput } from '#ui/shared/dialog/NumberInput.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { Select } from '#ui/shared/theme/Select.tsx';
import { useStrings } from '#ui/shared/use-lab.ts';
import { SECONDS } from './frames.ts';
import { logsOf } from './logs-picture.ts';
import { whyNoCode } from './qr-code.ts';
import { captionOf, mistakeIn, timesOf, usesTimes, type Settings } from './settings.ts';
import type { Snapshot } from './snapshot.ts';
import { LONGEST_CAPTION } from './svg.ts';
import type { TimeRange } from './time-range.ts';
import { pictureStrings } from './strings/en.ts';

interface Props {
  readonly snapshot: Snapshot;
  readonly settings: Settings;
  readonly change: (change: Partial<Settings>) => void;
}

export function PictureFields(props: Props) {
  const { snapshot, settings, change } = props;
  const strings = useStrings(pictureStrings);
  const isDiagram = settings.parts === 'diagram';
  const hasLogs = !isDiagram && snapshot.runs.some(({ state }) => logsOf(state) !== null);
  const noCode = whyNoCode(snapshot.address);
  return (
    <>
      <Choices {...props} />
      {isDiagram && snapshot.runs.map((_, side) => <Rounds key={side} side={side} {...props} />)}
      {usesTimes(settings) && <Times {...props} />}
      <Field label={isDiagram && snapshot.runs.length === 1 ? strings.figureTitle : strings.caption}>
        <input
          className={controls.field}
          maxLength={LONGEST_CAPTION}
          value={captionOf(snapshot, settings)}
          onChange={({ target }) => change({ caption: target.value })}
        />
      </Field>
      {hasLogs && (
        <label className={dialogs.check}>
          <input type="checkbox" checked={settings.logs} onChange={({ target }) => change({ logs: target.checked })} />
          {strings.logs}
        </label>
      )}
      {noCode === null ? (
        <label className={dialogs.check}>
          <input
            type="checkbox"
            checked={settings.linked}
            onChange={({ target }) => change({ linked: target.checked })}
          />
          {strings.linked}
        </label>
      ) : (
        <span className={dialogs.hint}>{noCode === 'local' ? strings.linkIsLocal : strings.linkTooLong}</span>
      )}
    </>
  );
}

/** The diagram has no animation. */
function Choices({ settings, change }: Props) {
  const strings = useStrings(pictureStrings);
  const choose = (key: string, chosen: string): void =>
    change({ [key]: chosen, ...(chosen === 'diagram' && settings.format === 'gif' && { format: 'png' }) });
  return (
    <div className={dialogs.row}>
      {(['parts', 'format', 'theme'] as const).map((key) => (
        <Field key={key} label={strings[key].label}>
          <Select
            value={settings[key]}
            options={Object.entries(strings[key].options).filter(
              ([id]) => id !== 'gif' || settings.parts !== 'diagram',
            )}
            onChange={(chosen) => choose(key, chosen)}
          />
        </Field>
      ))}
    </div>
  );
}

function Rounds({ snapshot: { runs }, settings: { rounds }, change, side }: Props & { readonly side: number }) {
  const strings = useStrings(pictureStrings);
  const range = rounds[side]!;
  const count = runs[side]!.source?.rounds.length ?? 0;
  const mistake = checkRange(range, count);
  const ofRun = (text: string): string => (runs.length > 1 ? strings.ofRun(LETTERS[side]!, text) : text);
  return (
    <div className={dialogs.field}>
      {count > 0 && (
        <div className={dialogs.row}>
          {(['first', 'last'] as const).map((key) => (
            <Field key={key} label={ofRun(strings.rounds[key])}>
              <NumberInput
                value={range[key]}
                min={1}
                max={count}
                onChange={(round) => change({ rounds: rounds.with(side, { ...range, [key]: round }) })}
              />
            </Field>
          ))}
        </div>
      )}
      {mistake !== null && (
        <span className={dialogs.wrong} role="alert">
          {mistake === 'no-rounds' && ofRun(strings.rounds.none)}
          {mistake === 'invalid' && strings.rounds.invalid(count)}
          {mistake === 'too-long' &&
            strings.rounds.tooLong(MOST_FIGURE_ROUNDS, range.first, range.first + MOST_FIGURE_ROUNDS - 1)}
        </span>
      )}
    </div>
  );
}

function Times({ snapshot: { end }, settings, change }: Props) {
  const strings = useStrings(pictureStrings);
  const mistake = mistakeIn(settings, end);
  const range = timesOf(settings);
  const setRange = (typed: TimeRange): void => change({ times: { still: typed, animated: typed } });
  return (
    <div className={dialogs.field}>
      <div className={dialogs.row}>
        <Field label={strings.from}>
          <NumberInput value={range.from} min={0} max={end} onChange={(from) => setRange({ ...range, from })} />
        </Field>
        <Field label={strings.to}>
          <NumberInput value={range.to} min={0} max={end} onChange={(to) => setRange({ ...range, to })} />
        </Field>
        {settings.format === 'gif' && (
          <Field label={strings.seconds}>
            <NumberInput
              value={settings.seconds}
              min={SECONDS.least}
              max={SECONDS.most}
              onChange={(seconds) => change({ seconds })}
            />
          </Field>
        )}
      </div>
      {mistake === null ? (
        <span className={dialogs.hint}>{strings.markers}</span>
      ) : (
        <span className={dialogs.wrong} role="alert">
          {mistake === 'range' ? strings.wrongRange(end) : strings.wrongSeconds(SECONDS.least, SECONDS.most)}
        </span>
      )}
    </div>
  );
}
