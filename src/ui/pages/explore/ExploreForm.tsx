/** The search form: the protocol and its rules, the cluster and the faults. */
import { ChevronDown, Radar } from 'lucide-react';
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { exploration, setupOf, shapeOf, type ExploreDraft } from '#app/tool-pages/explore/explore.ts';
import { budgetsFit } from '#app/tool-pages/explore/fits.ts';
import type { SearchRequest } from '#app/tool-pages/explore/job.ts';
import { explain } from '#app/share/strings/strings.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Language } from '#model/language.ts';
import type { RuleId } from '#model/protocol.ts';
import { sentenceIn, TextError } from '#model/sentence.ts';
import { shortName } from '#model/own-name.ts';
import type { LoadedPlugin } from '#ui/shared/loading/plugins.ts';
import controls from '#ui/shared/theme/controls.module.css';
import page from '#ui/shared/page/page.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { CountField } from './CountField.tsx';
import { ExploreFields } from './ExploreFields.tsx';
import styles from './explore.module.css';
import { ShapeFields } from './ShapeFields.tsx';
import { exploreStrings } from './strings/en.ts';
import { WorkersField } from './WorkersField.tsx';

/** Validates the options for random tests as they are typed. Returns the error as a clause, or null. */
function useShapeError(plugin: ProtocolPlugin | null, { kind, shape }: ExploreDraft): string | null {
  const language = useLabState((state) => state.language);
  const [error, setError] = useState<string | null>(null);
  useEffect(() => {
    let stays = true;
    if (plugin !== null && kind === 'fuzz')
      void shapeOf(plugin, shape).then(({ loadErrors: [first] }) => {
        if (stays) setError(first === undefined ? null : explain(first, language));
      });
    return () => {
      stays = false;
    };
  }, [plugin, kind, shape, language]);
  return kind === 'fuzz' ? error : null;
}

/** Checkboxes that switch a plugin's rules off for the search. */
function RuleChoices({ plugin, off }: { readonly plugin: ProtocolPlugin; readonly off: readonly RuleId[] }) {
  const strings = useStrings(exploreStrings);
  const said = useLabState(({ language }) => plugin.strings[language].rules);
  const switched = (id: RuleId, on: boolean): void =>
    exploration.change({ off: on ? off.filter((other) => other !== id) : [...off, id] });
  return (
    <details className={styles.fold}>
      <summary>
        <ChevronDown size={14} aria-hidden />
        {strings.rules}
        <span className={styles.state} data-off={off.length > 0 || undefined}>
          {strings.rulesState(off.length)}
        </span>
      </summary>
      {plugin.rules.map(({ id }) => (
        <label key={id} className={styles.check} title={said[id]?.text}>
          <input type="checkbox" checked={!off.includes(id)} onChange={(event) => switched(id, event.target.checked)} />
          {said[id]?.title ?? id}
        </label>
      ))}
    </details>
  );
}

const KINDS = ['explore', 'fuzz'] as const satisfies readonly SearchRequest['kind'][];

interface Props {
  readonly draft: ExploreDraft;
  /** Null until the plugin has loaded. */
  readonly plugin: ProtocolPlugin | null;
  readonly known: readonly LoadedPlugin[];
}

export function ExploreForm({ draft, plugin, known }: Props) {
  const strings = useStrings(exploreStrings);
  const language = useLabState((state) => state.language);
  const explores = draft.kind === 'explore';
  const setup = plugin === null ? null : setupOf(plugin, draft);
  const error =
    plugin !== null && explores ? formErrorOf(plugin, draft.commands ?? [], language, strings.noCommand) : null;
  const misshapen = useShapeError(plugin, draft);
  const tooLarge = explores && setup !== null && !budgetsFit(setup);
  const possible =
    plugin !== null && error === null && misshapen === null && !tooLarge && (!explores || setup !== null);
  return (
    <form
      className={styles.form}
      aria-label={strings.form}
      onSubmit={(event) => {
        event.preventDefault();
        if (!possible) return;
        if (explores) void exploration.start(plugin);
        else void shapeOf(plugin, draft.shape).then(({ shape }) => exploration.start(plugin, shape));
      }}
    >
      <ProtocolField protocol={draft.protocol} known={known} />
      <KindField kind={draft.kind} />
      {plugin === null ? (
        <p className={styles.soft}>{strings.coming}</p>
      ) : (
        <RuleChoices plugin={plugin} off={draft.off} />
      )}
      {!explores && <FuzzFields draft={draft} />}
      {!explores && plugin !== null && <ShapeFields draft={draft} plugin={plugin} error={misshapen} />}
      {explores && plugin !== null && (
        <ExploreFields key={draft.protocol} draft={draft} plugin={plugin} error={error} />
      )}
      <div className={styles.go}>
        {tooLarge && (
          <small className={styles.error} role="alert">
            {strings.tooLarge}
          </small>
        )}
        <StartButton possible={possible} />
      </div>
    </form>
  );
}

function StartButton({ possible }: { readonly possible: boolean }) {
  const strings = useStrings(exploreStrings);
  const running = useStore(exploration.store, ({ job }) => job?.status === 'running' || job?.status === 'paused');
  return (
    <button type="submit" className={controls.primary} disabled={!possible}>
      <Radar size={15} aria-hidden />
      {running ? strings.again : strings.start}
    </button>
  );
}

function ProtocolField({ protocol, known }: Pick<Props, 'known'> & { readonly protocol: string }) {
  const strings = useStrings(exploreStrings);
  const language = useLabState((state) => state.language);
  return (
    <label className={page.field}>
      {strings.protocol}
      <select
        className={controls.field}
        value={shortName(protocol)}
        onChange={({ target }) => exploration.turnTo(known[target.selectedIndex]!.name)}
      >
        {known.map(({ name, plugin }) => (
          <option key={name} value={shortName(name)}>
            {plugin?.strings[language].name ?? name}
          </option>
        ))}
      </select>
    </label>
  );
}

function KindField({ kind }: Pick<ExploreDraft, 'kind'>) {
  const strings = useStrings(exploreStrings);
  return (
    <fieldset className={styles.kinds}>
      <legend>{strings.kind}</legend>
      {KINDS.map((one) => (
        <label key={one} className={styles.kind} data-on={kind === one || undefined}>
          <input type="radio" name="kind" checked={kind === one} onChange={() => exploration.change({ kind: one })} />
          <span>
            <strong>{strings.kinds[one].name}</strong>
            <small>{strings.kinds[one].text}</small>
          </span>
        </label>
      ))}
    </fieldset>
  );
}

function FuzzFields({ draft: { seed, workers } }: Pick<Props, 'draft'>) {
  const strings = useStrings(exploreStrings);
  return (
    <div className={styles.pairs}>
      <CountField
        label={strings.seed}
        value={seed}
        min={0}
        max={1_000_000_000}
        change={(value) => exploration.change({ seed: value })}
      />
      <WorkersField workers={workers} />
    </div>
  );
}

/** Returns the error message for an invalid command, if there is one. */
function formErrorOf(
  plugin: ProtocolPlugin,
  commands: readonly string[],
  language: Language,
  said: (command: string, why: string) => string,
): string | null {
  for (const command of commands) {
    try {
      plugin.commands.parse(command);
    } catch (error) {
      if (error instanceof TextError) return said(command, sentenceIn(error.said, language));
      throw error;
    }
  }
  return null;
}
