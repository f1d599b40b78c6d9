/** The model checking options: the cluster, the client commands, the bounds and the search order. */
import { useId } from 'react';
import { symmetricNodes } from '#app/tool-pages/explore/fits.ts';
import { ORDERS } from '#app/tool-pages/explore/job.ts';
import { exploration, setupOf, type ExploreDraft } from '#app/tool-pages/explore/explore.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { DEFAULT_VARIANT, type Bounds, type Setup } from '#model/search-config.ts';
import { LIMITS } from '#model/world.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { Select } from '#ui/shared/theme/Select.tsx';
import page from '#ui/shared/page/page.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { CountField } from './CountField.tsx';
import styles from './explore.module.css';
import { exploreStrings } from './strings/en.ts';
import { useVariants } from './use-variants.ts';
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
/** The maximum of each individual bound. `fits` checks whether the combination is possible. */
const MOST = 99;

interface Props {
  readonly draft: ExploreDraft;
  readonly plugin: ProtocolPlugin;
  /** The error message for an invalid command. */
  readonly error: string | null;
}

export function ExploreFields({ draft, plugin, error }: Props) {
  const strings = useStrings(exploreStrings);
  const setup = setupOf(plugin, draft);
  if (setup === null) return <p className={styles.soft}>{strings.notSearchable}</p>;
  return (
    <>
      <VariantField draft={draft} plugin={plugin} />
      <div className={styles.pairs}>
        <CountField
          label={strings.servers}
          value={setup.scenario.servers.length}
          min={1}
          max={LIMITS.servers}
          change={(servers) => exploration.change({ servers })}
        />
        <CountField
          label={strings.clients}
          value={setup.scenario.clients.length}
          min={0}
          max={LIMITS.clients}
          change={(clients) => exploration.change({ clients })}
        />
      </div>
      <CommandsField
        key={`${draft.protocol} ${draft.off.join()} ${draft.variant}`}
        commands={setup.commands}
        error={error}
      />
      <BoundFields draft={draft} plugin={plugin} bounds={setup.bounds} />
      <div className={styles.pairs}>
        <OrderField order={draft.order} />
        <WorkersField workers={draft.workers} />
      </div>
      <SymmetryField draft={draft} plugin={plugin} setup={setup} />
    </>
  );
}

function VariantField({ draft, plugin }: Omit<Props, 'error'>) {
  const strings = useStrings(exploreStrings);
  const variants = useVariants(plugin);
  if (variants.length === 0) return null;
  return (
    <label className={page.field}>
      {strings.variant}
      <Select
        value={draft.variant}
        options={[[DEFAULT_VARIANT, strings.usualVariant], ...variants]}
        // Each variant has its own cluster, bounds and commands.
        onChange={(variant) =>
          exploration.change({ variant, servers: null, clients: null, bounds: {}, commands: null })
        }
      />
    </label>
  );
}

function CommandsField({ commands, error }: { readonly commands: readonly string[]; readonly error: string | null }) {
  const strings = useStrings(exploreStrings);
  const hint = useId();
  return (
    <label className={page.field}>
      {strings.commands}
      <textarea
        className={controls.field}
        rows={Math.max(2, commands.length)}
        defaultValue={commands.join('\n')}
        aria-invalid={error !== null}
        aria-describedby={hint}
        onChange={(event) => {
          const lines = event.target.value.split('\n').map((line) => line.trim());
          exploration.change({ commands: lines.filter((line) => line !== '') });
        }}
      />
      <small id={hint} className={error === null ? undefined : styles.error}>
        {error ?? strings.commandsText}
      </small>
    </label>
  );
}

function BoundFields({ draft, plugin, bounds }: Omit<Props, 'error'> & { readonly bounds: Bounds }) {
  const strings = useStrings(exploreStrings);
  const epoch = useLabState(({ language }) => plugin.strings[language].epoch);
  return (
    <fieldset className={styles.bounds}>
      <legend>{strings.bounds}</legend>
      <div className={styles.pairs}>
        {BOUNDS.map((bound) => (
          <CountField
            key={bound}
            label={strings.bound[bound](epoch)}
            value={bounds[bound]}
            min={bound === 'epochs' || bound === 'inflight' ? 1 : 0}
            max={bound === 'inflight' ? 1_000 : MOST}
            change={(value) => exploration.change({ bounds: { ...draft.bounds, [bound]: value } })}
          />
        ))}
      </div>
      <small>{strings.boundsText}</small>
    </fieldset>
  );
}

function OrderField({ order }: Pick<ExploreDraft, 'order'>) {
  const strings = useStrings(exploreStrings);
  return (
    <label className={page.field}>
      {strings.order}
      <Select
        value={order}
        options={ORDERS.map((one) => [one, strings.orders[one]])}
        onChange={(chosen) => exploration.change({ order: chosen })}
      />
    </label>
  );
}

/** The checkbox for symmetry reduction. */
function SymmetryField({ draft, plugin, setup }: Omit<Props, 'error'> & { readonly setup: Setup }) {
  const strings = useStrings(exploreStrings);
  const hint = useId();
  const { tooMany } = symmetricNodes(plugin, setup);
  return (
    <>
      <label className={styles.check} title={strings.symmetryText}>
        <input
          type="checkbox"
          checked={draft.symmetry && tooMany === 0}
          disabled={tooMany > 0}
          aria-describedby={tooMany > 0 ? hint : undefined}
          onChange={(event) => exploration.change({ symmetry: event.target.checked })}
        />
        {strings.symmetry}
      </label>
      {tooMany > 0 && (
        <small id={hint} className={styles.soft}>
          {strings.toldApart(tooMany)}
        </small>
      )}
    </>
  );
}
