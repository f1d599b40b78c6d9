/** The model checking options: the cluster, the client commands, the bounds and the search order. */
import { useId, useState } from 'react';
import { symmetricNodes } from '#app/tool-pages/explore/fits.ts';
import { ORDERS } from '#app/tool-pages/explore/job.ts';
import { exploration, setupOf, type ExploreDraft } from '#app/tool-pages/explore/explore.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { DEFAULT_VARIANT, type Setup } from '#model/search-config.ts';
import { LIMITS } from '#model/world.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { Select } from '#ui/shared/theme/Select.tsx';
import { Field } from '#ui/shared/tool/Panel.tsx';
import tool from '#ui/shared/tool/tool.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import { CountField } from './CountField.tsx';
import styles from './explore.module.css';
import { exploreStrings } from './strings/en.ts';
import { useVariants } from './use-variants.ts';
import { WorkersField } from './WorkersField.tsx';

const MAIN_BOUNDS = ['epochs', 'timeouts', 'crashes', 'drops', 'partitions'] as const;
const ALL_BOUNDS = [...MAIN_BOUNDS, 'tears', 'duplicates', 'inflight'] as const;
/** The maximum of each individual bound. `fits` checks whether the combination is possible. */
const MOST = 99;

interface Props {
  readonly draft: ExploreDraft;
  readonly plugin: ProtocolPlugin;
}

/** `errorId` is the id of the message about an invalid command, if there is one. */
export function ExploreFields({
  draft,
  plugin,
  showsAll,
  errorId,
}: Props & { readonly showsAll: boolean; readonly errorId: string | undefined }) {
  const strings = useStrings(exploreStrings);
  const { epoch, searchEpoch = epoch } = useStrings(plugin.strings);
  const setup = setupOf(plugin, draft);
  if (setup === null) return null;
  return (
    <>
      {(showsAll || draft.variant !== DEFAULT_VARIANT) && <VariantField draft={draft} plugin={plugin} />}
      <CountField
        label={strings.servers}
        value={setup.scenario.servers.length}
        min={1}
        max={LIMITS.servers}
        change={(servers) => exploration.change({ servers })}
      />
      {showsAll && (
        <CountField
          label={strings.clients}
          value={setup.scenario.clients.length}
          min={0}
          max={LIMITS.clients}
          change={(clients) => exploration.change({ clients })}
        />
      )}
      <CommandsField key={`${draft.off.join()} ${draft.variant}`} commands={setup.commands} errorId={errorId} />
      <h3>{strings.bounds}</h3>
      {(showsAll ? ALL_BOUNDS : MAIN_BOUNDS).map((bound) => (
        <CountField
          key={bound}
          label={strings.bound[bound](searchEpoch)}
          value={setup.bounds[bound]}
          min={bound === 'epochs' || bound === 'inflight' ? 1 : 0}
          max={bound === 'inflight' ? 1_000 : MOST}
          change={(value) => exploration.change({ bounds: { ...draft.bounds, [bound]: value } })}
        />
      ))}
      <p className={tool.note}>{strings.boundsText}</p>
      {showsAll && (
        <>
          <h3>{strings.howToSearch}</h3>
          <Field label={strings.order}>
            <Select
              value={draft.order}
              options={ORDERS.map((one) => [one, strings.orders[one]])}
              onChange={(order) => exploration.change({ order })}
            />
          </Field>
          <WorkersField workers={draft.workers} />
          <SymmetryField draft={draft} plugin={plugin} setup={setup} />
        </>
      )}
    </>
  );
}

function VariantField({ draft, plugin }: Props) {
  const strings = useStrings(exploreStrings);
  const variants = useVariants(plugin);
  if (variants.length === 0) return null;
  return (
    <Field label={strings.variant}>
      <Select
        value={draft.variant}
        options={[[DEFAULT_VARIANT, strings.usualVariant], ...variants]}
        // Each variant has its own cluster, bounds and commands.
        onChange={(variant) =>
          exploration.change({ variant, servers: null, clients: null, bounds: {}, commands: null })
        }
      />
    </Field>
  );
}

function CommandsField({ commands, errorId }: Pick<Setup, 'commands'> & { readonly errorId: string | undefined }) {
  const strings = useStrings(exploreStrings);
  const [text, setText] = useState(commands.join('\n'));
  return (
    <Field label={strings.commands} hint={strings.commandsText}>
      <textarea
        className={controls.field}
        rows={text.split('\n').length}
        value={text}
        placeholder={strings.noCommands}
        spellCheck={false}
        autoCapitalize="off"
        aria-invalid={errorId !== undefined}
        aria-describedby={errorId}
        onChange={({ target: { value } }) => {
          setText(value);
          const lines = value.split('\n').map((line) => line.trim());
          exploration.change({ commands: lines.filter((line) => line !== '') });
        }}
      />
    </Field>
  );
}

/** The checkbox for symmetry reduction. */
function SymmetryField({ draft, plugin, setup }: Props & { readonly setup: Setup }) {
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
