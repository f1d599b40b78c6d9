/** The fields of the picture dialog. */
import { Field } from '#ui/dialogs/DialogFrame.tsx';
import dialogs from '#ui/dialogs/dialogs.module.css';
import { NumberInput } from '#ui/dialogs/NumberInput.tsx';
import controls from '#ui/theme/controls.module.css';
import { useLab, useWords } from '#ui/use-lab.ts';
import { endOfRun, LONGEST_CAPTION, mistakeIn, usesRange, type Settings } from './settings.ts';
import { SECONDS } from './time-range.ts';
import { pictureWords } from './strings/strings.ts';

interface Props {
  readonly settings: Settings;
  readonly change: (change: Partial<Settings>) => void;
}

export function PictureFields({ linkable, ...props }: Props & { readonly linkable: boolean }) {
  const { settings, change } = props;
  const words = useWords(pictureWords);
  return (
    <>
      <div className={dialogs.row}>
        {(['parts', 'format', 'theme'] as const).map((key) => (
          <Field key={key} label={words[key].label}>
            <select
              className={controls.field}
              value={settings[key]}
              onChange={({ target }) => change({ [key]: target.value })}
            >
              {Object.entries(words[key].options).map(([value, text]) => (
                <option key={value} value={value}>
                  {text}
                </option>
              ))}
            </select>
          </Field>
        ))}
      </div>
      {usesRange(settings) && <Range {...props} />}
      <Field label={words.caption}>
        <input
          className={controls.field}
          maxLength={LONGEST_CAPTION}
          value={settings.caption}
          onChange={({ target }) => change({ caption: target.value })}
        />
      </Field>
      {linkable ? (
        <label className={dialogs.check}>
          <input
            type="checkbox"
            checked={settings.linked}
            onChange={({ target }) => change({ linked: target.checked })}
          />
          {words.linked}
        </label>
      ) : (
        <span className={dialogs.hint}>{words.linkTooLong}</span>
      )}
    </>
  );
}

function Range({ settings, change }: Props) {
  const words = useWords(pictureWords);
  const end = endOfRun(useLab());
  const mistake = mistakeIn(settings, end);
  return (
    <div className={dialogs.field}>
      <div className={dialogs.row}>
        <Field label={words.from}>
          <NumberInput value={settings.from} min={0} max={end} onChange={(from) => change({ from })} />
        </Field>
        <Field label={words.to}>
          <NumberInput value={settings.to} min={0} max={end} onChange={(to) => change({ to })} />
        </Field>
        {settings.format === 'gif' && (
          <Field label={words.seconds}>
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
        <span className={dialogs.hint}>{words.markers}</span>
      ) : (
        <span className={dialogs.wrong} role="alert">
          {mistake === 'range' ? words.wrongRange(end) : words.wrongSeconds(SECONDS.least, SECONDS.most)}
        </span>
      )}
    </div>
  );
}
