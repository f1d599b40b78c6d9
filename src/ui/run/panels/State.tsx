/** The State tab: the selected node or message, or else all servers, and the plugin's tables. */
import { rosterOf } from '#app/plugins/plugin-view.ts';
import type { Panel } from '#model/panels/panels.ts';
import { serversIn } from '#model/servers.ts';
import { sitesIn } from '#model/sites.ts';
import { useNow } from '#ui/run/now.ts';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { useLabState, useStrings, useView } from '#ui/shared/use-lab.ts';
import { PluginPanel } from './PluginPanel.tsx';
import { changedFields } from './selected/changed.ts';
import { NodeInWords, RawState } from './selected/InWords.tsx';
import { Group, Pair, Pairs } from './selected/Parts.tsx';
import { Selected } from './selected/Selected.tsx';
import { panelStrings } from './strings/en.ts';

const LockDetails = lazyPart(async () => (await import('./kinds/locks/Locks.tsx')).LockDetails);

interface StateProps {
  readonly state: readonly Panel[];
  /** The main picture. A lock chart comes with tables of its own. */
  readonly main: Panel | undefined;
}

export function State({ state, main }: StateProps) {
  const selecting = useLabState(({ selection }) => selection !== null);
  return (
    <>
      {selecting ? <Selected /> : <Servers tables={state} />}
      {main?.type === 'locks' && (
        <LazyPart>
          <LockDetails panel={main} />
        </LazyPart>
      )}
      {state.map((panel) => (
        <PluginPanel key={panel.id} panel={panel} titled explained={false} />
      ))}
    </>
  );
}

function Servers({ tables }: { readonly tables: readonly Panel[] }) {
  const strings = useStrings(panelStrings);
  const { branch, world } = useNow();
  const { offstage } = rosterOf(branch, world);
  const servers = serversIn(world, branch.scenario).filter((id) => !offstage.includes(id));
  const groups = Map.groupBy(servers, (id) => sitesIn(world.network)?.of[id] ?? strings.servers);
  return (
    <>
      {Array.from(groups, ([title, nodes]) => (
        <Group key={title} title={title}>
          <Pairs>
            {nodes.map((node) => (
              <Pair key={node} name={node}>
                <NodeInWords node={node} tables={tables} />
              </Pair>
            ))}
          </Pairs>
        </Group>
      ))}
      <RawState>
        <Changes />
      </RawState>
    </>
  );
}

/** It is empty while the run plays, because its height would change with every event and shake the tables below. */
function Changes() {
  const { changes } = useStrings(panelStrings);
  const view = useView();
  const { world, was } = useNow();
  const playing = useLabState(({ status }) => status === 'playing');
  const fields = playing || was === null ? [] : changedFields(view, was.world, world);
  const panel: Panel = {
    type: 'table',
    id: 'changes',
    title: changes.title,
    columns: changes.columns,
    rows: fields.map(({ node, name, was: before, value }) => ({
      node,
      cells: [node, name, ...[before || '–', value].map((text) => ({ text, code: true }))],
    })),
    empty: playing ? changes.playing : changes.none,
  };
  return <PluginPanel panel={panel} titled explained={false} />;
}
