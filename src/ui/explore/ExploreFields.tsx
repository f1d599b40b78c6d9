/** The bounds of an exhaustive search: the cluster, what its clients ask, how much may happen, and in which order it goes. */
import { useId } from 'react';
import { symmetricNodes } from '#app/explore/fits.ts';
import { ORDERS } from '#app/explore/job.ts';
import { searching, setupOf, type SearchDraft } from '#app/explore/explore.ts';
import type { Exhibit } from '#model/plugin.ts';
import type { Bounds, Setup } from '#model/search-config.ts';
import { LIMITS } from '#model/world.ts';
import controls from '#ui/theme/controls.module.css';
import { useLabState, useWords } from '#ui/use-lab.ts';
import { CountField } from './CountField.tsx';
import styles from './explore.module.css';
import { searchWords } from './strings/strings.ts';
import { WorkersField } from './WorkersField.tsx';

const BOUNDS = [
  'epochs',
  'timeouts',
  'crashes',
  'tears',
  'drops',
  'duplicates',
  'partitions',
  'inflight',
] as const satisfies readonly (keyof Bounds)[];
/** Of each bound alone; `fits` says whether all of them together are possible. */
const MOST = 99;

interface Props {
  readonly draft: SearchDraft;
  readonly exhibit: Exhibit;
  /** What is wrong with a command. */
  readonly flaw: string | null;
}

export function ExploreFields({ draft, exhibit, flaw }: Props) {
  const words = useWords(searchWords);
  const setup = setupOf(exhibit, draft);
  if (setup === null) return <p className={styles.soft}>{words.notSearchable}</p>;
  return (
    <>
      <VariantField draft={draft} exhibit={exhibit} />
      <div className={styles.pairs}>
        <CountField
          label={words.servers}
          value={setup.scenario.servers.length}
          min={1}
          max={LIMITS.servers}
          change={(servers) => searching.change({ servers })}
        />
        <CountField
          label={words.clients}
          value={setup.scenario.clients.length}
          min={0}
          max={LIMITS.clients}
          change={(clients) => searching.change({ clients })}
        />
      </div>
      <CommandsField
        key={`${draft.protocol} ${draft.off.join()} ${draft.variant}`}
        commands={setup.commands}
        flaw={flaw}
      />
      <BoundFields draft={draft} exhibit={exhibit} bounds={setup.bounds} />
      <div className={styles.pairs}>
        <OrderField order={draft.order} />
        <WorkersField workers={draft.workers} />
      </div>
      <SymmetryField draft={draft} exhibit={exhibit} setup={setup} />
    </>
  );
}

/** Settings that deserve a search of their own, by what they set. */
function VariantField({ draft, exhibit }: Omit<Props, 'flaw'>) {
  const words = useWords(searchWords);
  const settings = useLabState(({ language }) => exhibit.words[language].settings);
  const { variants = [] } = exhibit.search ?? {};
  if (variants.length === 0) return null;
  return (
    <label className={styles.field}>
      {words.variant}
      <select
        className={controls.field}
        value={draft.variant ?? ''}
        onChange={({ target: { value } }) => {
          // Their cluster, bounds and commands are their own.
          const variant = value === '' ? null : Number(value);
          searching.change({ variant, servers: null, clients: null, bounds: {}, commands: null });
        }}
      >
        <option value="">{words.usualVariant}</option>
        {variants.map((config, place) => {
          const name = Object.entries(config)
            .map(([key, value]) => `${settings[key]!.title}: ${String(value)}`)
            .join(', ');
          return (
            <option key={name} value={place}>
              {name}
            </option>
          );
        })}
      </select>
    </label>
  );
}

function CommandsField({ commands, flaw }: { readonly commands: readonly string[]; readonly flaw: string | null }) {
  const words = useWords(searchWords);
  const hint = useId();
  return (
    <label className={styles.field}>
      {words.commands}
      <textarea
        className={controls.field}
        rows={Math.max(2, commands.length)}
        defaultValue={commands.join('\n')}
        aria-invalid={flaw !== null}
        aria-describedby={hint}
        onChange={(event) => {
          const lines = event.target.value.split('\n').map((line) => line.trim());
          searching.change({ commands: lines.filter((line) => line !== '') });
        }}
      />
      <small id={hint} className={flaw === null ? undefined : styles.flaw}>
        {flaw ?? words.commandsText}
      </small>
    </label>
  );
}

function BoundFields({ draft, exhibit, bounds }: Omit<Props, 'flaw'> & { readonly bounds: Bounds }) {
  const words = useWords(searchWords);
  const epoch = useLabState(({ language }) => exhibit.words[language].epoch);
  return (
    <fieldset className={styles.bounds}>
      <legend>{words.bounds}</legend>
      <div className={styles.pairs}>
        {BOUNDS.map((bound) => (
          <CountField
            key={bound}
            label={words.bound[bound](epoch)}
            value={bounds[bound]}
            min={bound === 'epochs' || bound === 'inflight' ? 1 : 0}
            max={bound === 'inflight' ? 1_000 : MOST}
            change={(value) => searching.change({ bounds: { ...draft.bounds, [bound]: value } })}
          />
        ))}
      </div>
      <small>{words.boundsText}</small>
    </fieldset>
  );
}

function OrderField({ order }: Pick<SearchDraft, 'order'>) {
  const words = useWords(searchWords);
  return (
    <label className={styles.field}>
      {words.order}
      <select
        className={controls.field}
        value={order}
        onChange={(event) => searching.change({ order: event.target.value as SearchDraft['order'] })}
      >
        {ORDERS.map((one) => (
          <option key={one} value={one}>
            {words.orders[one]}
          </option>
        ))}
      </select>
    </label>
  );
}

/** Whether servers that differ in names alone count as one. */
function SymmetryField({ draft, exhibit, setup }: Omit<Props, 'flaw'> & { readonly setup: Setup }) {
  const words = useWords(searchWords);
  const hint = useId();
  const { tooMany } = symmetricNodes(exhibit, setup);
  return (
    <>
      <label className={styles.check} title={words.symmetryText}>
        <input
          type="checkbox"
          checked={draft.symmetry && tooMany === 0}
          disabled={tooMany > 0}
          aria-describedby={tooMany > 0 ? hint : undefined}
          onChange={(event) => searching.change({ symmetry: event.target.checked })}
        />
        {words.symmetry}
      </label>
      {tooMany > 0 && (
        <small id={hint} className={styles.soft}>
          {words.toldApart(tooMany)}
        </small>
      )}
    </>
  );
}
