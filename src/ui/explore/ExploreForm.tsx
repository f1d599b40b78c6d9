/** What to search: the protocol and its rules, the cluster, what may happen to it. */
import { Radar } from 'lucide-react';
import { useStore } from 'zustand';
import { budgetsFit } from '#app/explore/fits.ts';
import type { SearchRequest } from '#app/explore/job.ts';
import { searching, setupOf, shapeOf, type SearchDraft } from '#app/explore/explore.ts';
import type { Exhibit } from '#model/plugin.ts';
import type { Language } from '#model/language.ts';
import { TextError } from '#model/sentence.ts';
import type { LoadedExhibit } from '#ui/shell/plugins.ts';
import controls from '#ui/theme/controls.module.css';
import { useLabState, useWords } from '#ui/use-lab.ts';
import { CountField } from './CountField.tsx';
import { ExploreFields } from './ExploreFields.tsx';
import { RuleChoices } from './RuleChoices.tsx';
import styles from './explore.module.css';
import { ShapeFields } from './ShapeFields.tsx';
import { useShapeFlaw } from './use-shape-error.ts';
import { searchWords } from './strings/strings.ts';
import { WorkersField } from './WorkersField.tsx';

const KINDS = ['explore', 'fuzz'] as const satisfies readonly SearchRequest['kind'][];

interface Props {
  readonly draft: SearchDraft;
  /** null: its code has not been loaded yet. */
  readonly exhibit: Exhibit | null;
  readonly known: readonly LoadedExhibit[];
}

export function SearchForm({ draft, exhibit, known }: Props) {
  const words = useWords(searchWords);
  const language = useLabState((state) => state.language);
  const explores = draft.kind === 'explore';
  const setup = exhibit === null ? null : setupOf(exhibit, draft);
  const flaw = exhibit !== null && explores ? flawOf(exhibit, draft.commands ?? [], language, words.noCommand) : null;
  const misshapen = useShapeFlaw(exhibit, draft);
  const tooLarge = explores && setup !== null && !budgetsFit(setup);
  const possible =
    exhibit !== null && flaw === null && misshapen === null && !tooLarge && (!explores || setup !== null);
  return (
    <form
      className={styles.form}
      aria-label={words.form}
      onSubmit={(event) => {
        event.preventDefault();
        if (!possible) return;
        if (explores) void searching.start(exhibit);
        else void shapeOf(exhibit, draft.shape).then(({ shape }) => searching.start(exhibit, shape));
      }}
    >
      <ProtocolField protocol={draft.protocol} known={known} />
      <KindField kind={draft.kind} />
      {exhibit === null ? (
        <p className={styles.soft}>{words.coming}</p>
      ) : (
        <RuleChoices exhibit={exhibit} off={draft.off} />
      )}
      {!explores && <FuzzFields draft={draft} />}
      {!explores && exhibit !== null && <ShapeFields draft={draft} exhibit={exhibit} flaw={misshapen} />}
      {explores && exhibit !== null && (
        <ExploreFields key={draft.protocol} draft={draft} exhibit={exhibit} flaw={flaw} />
      )}
      <div className={styles.go}>
        {tooLarge && (
          <small className={styles.flaw} role="alert">
            {words.tooLarge}
          </small>
        )}
        <StartButton possible={possible} />
      </div>
    </form>
  );
}

function StartButton({ possible }: { readonly possible: boolean }) {
  const words = useWords(searchWords);
  const running = useStore(searching.store, ({ job }) => job?.status === 'running' || job?.status === 'paused');
  return (
    <button type="submit" className={controls.primary} disabled={!possible}>
      <Radar size={15} aria-hidden />
      {running ? words.again : words.start}
    </button>
  );
}

function ProtocolField({ protocol, known }: Pick<Props, 'known'> & { readonly protocol: string }) {
  const words = useWords(searchWords);
  const language = useLabState((state) => state.language);
  return (
    <label className={styles.field}>
      {words.protocol}
      <select className={controls.field} value={protocol} onChange={(event) => searching.turnTo(event.target.value)}>
        {known.map(({ name, exhibit }) => (
          <option key={name} value={name}>
            {exhibit?.words[language].name ?? name}
          </option>
        ))}
      </select>
    </label>
  );
}

function KindField({ kind }: Pick<SearchDraft, 'kind'>) {
  const words = useWords(searchWords);
  return (
    <fieldset className={styles.kinds}>
      <legend>{words.kind}</legend>
      {KINDS.map((one) => (
        <label key={one} className={styles.kind} data-on={kind === one || undefined}>
          <input type="radio" name="kind" checked={kind === one} onChange={() => searching.change({ kind: one })} />
          <span>
            <strong>{words.kinds[one].name}</strong>
            <small>{words.kinds[one].text}</small>
          </span>
        </label>
      ))}
    </fieldset>
  );
}

function FuzzFields({ draft: { seed, workers } }: Pick<Props, 'draft'>) {
  const words = useWords(searchWords);
  return (
    <div className={styles.pairs}>
      <CountField
        label={words.seed}
        value={seed}
        min={0}
        max={1_000_000_000}
        change={(value) => searching.change({ seed: value })}
      />
      <WorkersField workers={workers} />
    </div>
  );
}

/** What is wrong with a command, if one is. */
function flawOf(
  exhibit: Exhibit,
  commands: readonly string[],
  language: Language,
  said: (command: string, why: string) => string,
): string | null {
  for (const command of commands) {
    try {
      exhibit.commands.parse(command);
    } catch (error) {
      if (error instanceof TextError) return said(command, error.said[language]);
      throw error;
    }
  }
  return null;
}
