/** The panels: the grid of shards, the placement, groups, shards, configurations, open transactions, and the log of every group. */
import { toObject } from '#base/key-table.ts';
import type { LogPanel, Panel, TablePanel } from '#model/panels/panels.ts';
import type { Fact } from '#model/protocol.ts';
import type { PropertyFailure } from '#model/view.ts';
import { latestOf } from '#protocols/shared/kit/verify/records.ts';
import { contentsText, tablePanel } from '#protocols/shared/kit/view/panels.ts';
import { groupMachines, holdersOf, raftObserved, type ShardedObserved } from '#protocols/sharded/verify/observer.ts';
import {
  envIn,
  mostAdvancedReplica,
  leaderIn,
  leadingOf,
  newestConfig,
  raftIn,
} from '#protocols/sharded/verify/records.ts';
import type { ShardedMoment } from '#protocols/sharded/verify/records.ts';
import { statusOf } from '#protocols/sharded/node/group-log.ts';
import { allGroups, colourOf, liveShards } from '#protocols/sharded/node/layout.ts';
import { ownersText, shortTid } from '#protocols/sharded/node/log-text.ts';
import { isMoving } from '#protocols/sharded/node/shards.ts';
import type { GroupId, Shard } from '#protocols/sharded/node/state.ts';
import type { ViewStrings } from '#protocols/sharded/strings/en-view.ts';
import { placementPanel } from './placement-panel.ts';
import { raftViewIn } from './raft.ts';
import { shardsPanel } from './shards-panel.ts';
import { withStoredState } from './stored-state.ts';

export function shardedPanels(
  moment: ShardedMoment,
  observed: ShardedObserved,
  failures: readonly PropertyFailure[],
  strings: ViewStrings,
): readonly Panel[] {
  const env = envIn(moment.world);
  const groups = env === null ? [] : allGroups(env);
  const stored = withStoredState(moment.world, observed);
  return [
    shardsPanel(moment.world, observed, stored, failures, strings),
    placementPanel(moment.world, stored, strings),
    groupsTable(moment, stored, groups, strings),
    shardsTable(moment, stored, strings),
    transactionsTable(moment, stored, strings),
    configsTable(moment, strings),
    ...groups.map((group) => logPanel(moment, observed, group, strings)),
  ];
}

const groupCell = (group: GroupId) => ({ text: group, epoch: colourOf(group) });
/** A table cell that is highlighted when something is wrong. */
const cell = (text: string, wrong: boolean) => ({ text, mood: wrong ? ('warn' as const) : ('plain' as const) });

function groupsTable(
  { world }: ShardedMoment,
  observed: ShardedObserved,
  groups: readonly GroupId[],
  strings: ViewStrings,
) {
  const newest = newestConfig(world)?.num ?? 0;
  const rows = groups.map((group) => {
    const [leader, replica] = leadingOf(world, group) ?? [null, null];
    const machine = replica?.machine ?? observed.groups[group]?.machine;
    const config = machine?.kind === 'group' ? machine.config.num : newest;
    const held = machine?.kind === 'group' ? Object.entries(machine.shards) : [];
    const shards = held.flatMap(([shard, { state }]) => (state === 'serving' ? [Number(shard)] : []));
    const requests = shards.reduce((sum, shard) => sum + (observed.load[shard] ?? 0), 0);
    const servers = Object.keys(world.nodes).filter((id) => latestOf(world.nodes[id])?.groups[group] !== undefined);
    return {
      node: leader,
      cells: [
        groupCell(group),
        servers.join(' '),
        leader ?? cell(strings.none, true),
        replica == null ? strings.none : String(statusOf(replica).epoch),
        cell(String(config), config < newest),
        shards.join(' ') || strings.none,
        machine?.kind === 'group' ? String(requests) : strings.none,
      ],
    };
  });
  return tablePanel(strings, 'groups', ['group', 'servers', 'leader', 'term', 'config', 'shards', 'requests'], rows);
}

function shardsTable({ world }: ShardedMoment, observed: ShardedObserved, strings: ViewStrings): TablePanel {
  const config = newestConfig(world);
  const rows = (config === null ? [] : liveShards(config)).flatMap((shard) =>
    holdersOf(observed, shard).map(([group, here]) => ({
      node: leaderIn(world, group),
      cells: [
        String(shard),
        groupCell(group),
        cell(stateOf(here, strings), isMoving(here)),
        String(observed.load[shard] ?? 0),
        contentsText(toObject(here.data), strings.none),
      ],
    })),
  );
  return tablePanel(strings, 'shards', ['shard', 'group', 'state', 'requests', 'contents'], rows);
}

/** Describes a shard's state in a group. */
export function stateOf({ state, other }: Shard, { states }: ViewStrings): string {
  if (other === null) return states.serving;
  return state === 'serving' ? states.owes(other) : states[state](other);
}

/** Open transactions according to the logs of their coordinators and participants. */
function transactionsTable({ world }: ShardedMoment, observed: ShardedObserved, strings: ViewStrings): TablePanel {
  const machines = [...groupMachines(observed)];
  const coordinators = new Map<string, GroupId>();
  for (const [group, { coordinating, prepared }] of machines) {
    for (const tid in coordinating) coordinators.set(tid, group);
    for (const tid in prepared) coordinators.set(tid, prepared[tid]!.coordinator);
  }
  const rows = [...coordinators].map(([tid, coordinator]) => {
    const known = machines.find(([group]) => group === coordinator)?.[1].coordinating[tid];
    const prepared = machines.filter(([, machine]) => machine.prepared[tid] !== undefined);
    const promised = prepared.map(([group]) => group);
    const participants = Object.keys(known?.shares ?? {});
    const missing = participants.filter((group) => (known?.phase === 'committed') === promised.includes(group));
    return {
      node: leaderIn(world, coordinator),
      cells: [
        shortTid(tid),
        groupCell(coordinator),
        participants.join(' ') || promised.join(' '),
        known === undefined ? strings.none : strings.phases[known.phase](missing),
        prepared.flatMap(([, machine]) => machine.prepared[tid]!.keys).join(' ') || strings.none,
      ],
    };
  });
  return tablePanel(strings, 'transactions', ['transaction', 'coordinator', 'participants', 'phase', 'keys'], rows);
}

const SHOWN = 12;

/** Configurations, newest first. */
function configsTable({ world }: ShardedMoment, strings: ViewStrings): TablePanel {
  const [node, replica] = mostAdvancedReplica(world, 'g0') ?? [null, null];
  const configs = replica?.machine.kind === 'controller' ? replica.machine.configs : [];
  const rows = configs
    .slice(-SHOWN)
    .toReversed()
    .map((config) => ({
      node,
      cells: [String(config.num), config.by || strings.none, ownersText(config) || strings.nobody],
    }));
  return tablePanel(strings, 'configs', ['number', 'by', 'owners'], rows);
}

/** Describes a decision with the same text as the log cells. */
export function decisionOf(fact: Fact, strings: ViewStrings): string | null {
  if (fact.type !== 'claims' || fact.claim !== 'raft') return null;
  const decision = raftViewIn(strings).decision(fact.with['fact'] as unknown as Fact);
  return decision && `${String(fact.with['group'])}: ${decision}`;
}

/** Raft's log grid for one group, in the group's colour. */
function logPanel(moment: ShardedMoment, observed: ShardedObserved, group: GroupId, strings: ViewStrings): LogPanel {
  const grid = raftViewIn(strings).logs(raftIn(group).moment(moment), raftObserved(observed, group));
  const epoch = colourOf(group);
  const rows = grid.rows.map((row) => {
    const cells = row.cells.map((shown) => {
      const decision = shown.decision && `${group}: ${shown.decision}`;
      return { ...shown, epoch, corner: String(shown.epoch), decision };
    });
    return { ...row, epoch, cells };
  });
  return { ...grid, id: `log-${group}`, tab: strings.logs.tab, title: strings.logs.title(group), rows };
}
