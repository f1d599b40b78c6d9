/** The start page of a tool that reads text. The user pastes it, chooses or drops a file, or tries a sample. */
import { FileUp } from 'lucide-react';
import { useEffect, useId, useRef } from 'react';
import { spaceAfter } from '#base/prose.ts';
import { openFile } from '#ui/shared/file-chooser.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useKeptState } from '#ui/shared/use-kept-state.ts';
import { useLab } from '#ui/shared/use-lab.ts';
import { Card } from './Card.tsx';
import content from './content.module.css';
import page from './page.module.css';
import styles from './text-entry.module.css';

export interface TextEntryStrings<Sample extends string> {
  readonly label: string;
  readonly submit: string;
  readonly choose: string;
  readonly drop: string;
  /** Takes the place of a file name. */
  readonly pasted: string;
  readonly formats: string;
  readonly samplesTitle: string;
  readonly samples: { readonly [id in Sample]: { readonly title: string; readonly text: string } };
}

interface Props<Sample extends string> {
  /** The name under which the box keeps its text, so that the user can come back and edit it. */
  readonly draftName: string;
  readonly strings: TextEntryStrings<Sample>;
  /** The first one is also the placeholder of the box. */
  readonly samples: { readonly [id in Sample]: string };
  /** Why the last text or file, which had this name, could not be read. */
  readonly problem: { readonly name: string; readonly title: string; readonly detail: string } | null;
  readonly open: (text: string, name: string) => void;
}

export function TextEntry<Sample extends string>({ draftName, strings, samples, problem, open }: Props<Sample>) {
  const lab = useLab();
  const id = useId();
  const box = useRef<HTMLTextAreaElement>(null);
  const [text, setText] = useKeptState(draftName, '');
  const detail = problem?.name === strings.pasted ? problem.detail : null;
  useEffect(() => {
    if (detail !== null) selectNamedLine(box.current!, detail);
  }, [detail]);
  const trySample = (sample: Sample): void => {
    // A sample never replaces what the user has typed.
    if (text.trim() === '' || Object.values(samples).includes(text)) setText(samples[sample]);
    open(samples[sample], strings.samples[sample].title);
  };
  return (
    <div className={styles.entry}>
      <section className={styles.form}>
        <h2>
          <label htmlFor={id}>{strings.label}</label>
        </h2>
        {problem !== null && (
          <p id={`${id}-problem`} className={page.problem} role="alert">
            <strong>{problem.title}</strong>
            {spaceAfter(problem.title)}
            {problem.detail}
          </p>
        )}
        <textarea
          ref={box}
          id={id}
          className={`${controls.field} ${styles.box}`}
          value={text}
          placeholder={Object.values<string>(samples)[0]!.split('\n', 4).join('\n')}
          aria-invalid={detail !== null}
          aria-describedby={detail === null ? undefined : `${id}-problem`}
          wrap="off"
          spellCheck={false}
          autoCapitalize="off"
          onChange={({ target }) => setText(target.value)}
        />
        <div className={styles.actions}>
          <button
            type="button"
            className={`${controls.primary} ${content.action}`}
            disabled={text.trim() === ''}
            onClick={() => open(text, strings.pasted)}
          >
            {strings.submit}
          </button>
          <button type="button" className={`${controls.button} ${content.action}`} onClick={() => openFile(lab)}>
            <FileUp size={15} aria-hidden />
            {strings.choose}
          </button>
          <span className={styles.drop}>{strings.drop}</span>
        </div>
        <p className={styles.formats}>{strings.formats}</p>
      </section>
      <Samples strings={strings} trySample={trySample} />
    </div>
  );
}

function Samples<Sample extends string>({
  strings,
  trySample,
}: {
  readonly strings: TextEntryStrings<Sample>;
  readonly trySample: (sample: Sample) => void;
}) {
  return (
    <section className={styles.form}>
      <h2>{strings.samplesTitle}</h2>
      <ul className={content.cards}>
        {(Object.keys(strings.samples) as Sample[]).map((sample) => (
          <Card key={sample} {...strings.samples[sample]} opens={() => trySample(sample)} />
        ))}
      </ul>
    </section>
  );
}

/** Focuses the box. If the message names a line in English or Chinese, also selects that line. */
function selectNamedLine(box: HTMLTextAreaElement, message: string): void {
  box.focus();
  const number = Number(/(?:\bline |第 ?(?=[\d,]+ ?行))([\d,]+)/i.exec(message)?.[1]?.replaceAll(',', ''));
  const lines = box.value.split('\n');
  const line = lines[number - 1];
  if (line === undefined) return;
  const start = lines.slice(0, number - 1).reduce((length, before) => length + before.length + 1, 0);
  box.setSelectionRange(start, start + line.length);
  box.scrollTo(0, (box.scrollHeight * (number - 1)) / lines.length - box.clientHeight / 2);
}
