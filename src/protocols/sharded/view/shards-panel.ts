/** The main picture: each shard's keys in the column of the group that has them, and a transaction's outcomes. */
import { toObject, valueAt } from '#base/key-table.ts';
import { getOwn } from '#base/own.ts';
import { joinClauses, joinPhrases, withLabel } from '#base/prose.ts';
import { contactsOf, runningAmong } from '#model/reach.ts';
import type { Remark, ShardCell, ShardKey, ShardRow, ShardsPanel } from '#model/panels/shards-panel.ts';
import type { PropertyFailure } from '#model/view.ts';
import { colourOf, CONTROLLER, liveShards, membersOf, shardOf } from '#protocols/sharded/node/layout.ts';
import type { Config, GroupId, GroupMachine, Shard, ShardId } from '#protocols/sharded/node/state.ts';
import type { ViewStrings } from '#protocols/sharded/strings/en-view.ts';
import { groupMachines, holdersOf, type ShardedObserved } from '#protocols/sharded/verify/observer.ts';
import type { ShardedProperty } from '#protocols/sharded/verify/properties.ts';
import { leaderIn, type ShardedWorld } from '#protocols/sharded/verify/records.ts';
import { envOf } from '#protocols/shared/kit/verify/premises.ts';
import { newestKnownConfig } from './stored-state.ts';
import { chooseTransaction, transactionRow } from './transaction-row.ts';
import { marksOf, type Marks } from './violations.ts';

type Strings = ViewStrings['grid'];

interface Column {
  readonly machine: GroupMachine;
  /** Why the group cannot commit anything. */
  readonly outage: keyof Strings['outages'] | null;
}

interface Grid {
  readonly observed: ShardedObserved;
  readonly stored: ShardedObserved;
  readonly config: Config;
  readonly columns: readonly Column[];
  readonly failures: readonly PropertyFailure[];
  readonly marks: Marks;
  readonly strings: Strings;
}

/** The property that each kind of damage to a shard makes fail. */
const DAMAGED = { servedTwice: 'ServedByOne', gone: 'ShardKept' } as const satisfies Record<string, ShardedProperty>;

/** `stored` is the result of `withStoredState`. */
export function shardsPanel(
  world: ShardedWorld,
  observed: ShardedObserved,
  stored: ShardedObserved,
  failures: readonly PropertyFailure[],
  { panels, grid: strings }: ViewStrings,
): ShardsPanel {
  const base = { type: 'shards', id: 'shard-grid', hasNoIds: true, ...panels.shards } as const;
  const config = newestKnownConfig(stored);
  if (config === null) return { ...base, groups: [], rows: [], transaction: null };
  const env = envOf(world);
  const columns = [...groupMachines(stored)].map(([group, machine]) => {
    const members = env === null ? stored.scenario.servers : membersOf(env, group);
    const leader = leaderIn(world, group);
    return { machine, node: leader ?? members[0]!, outage: outageOf(world, leader, members) };
  });
  // A shard that is being merged has left the newest configuration before it leaves its group.
  const held = columns.flatMap(({ machine }) => Object.keys(machine.shards).map(Number));
  const machines = columns.map(({ machine }) => machine);
  const tid = chooseTransaction(observed, machines, failures);
  const marks = marksOf(failures, stored, config, tid);
  const grid = { observed, stored, config, columns, failures, marks, strings };
  return {
    ...base,
    groups: columns.map(({ machine: { group, shards, config: own }, node, outage }) => {
      const isSpare = config.groups[group] === undefined && Object.keys(shards).length === 0;
      const isStarting = outage === 'electing' && observed.groups[group]!.applied === 0;
      const warning: Remark | null = outage && { text: strings.outages[outage], mood: isStarting ? 'muted' : 'warn' };
      const usual: Remark | null = isSpare ? { text: strings.spare, mood: 'muted' } : warning;
      const remark: Remark | null = marks.groups.includes(group) ? { text: strings.violation, mood: 'bad' } : usual;
      const applied = { text: strings.config(own.num), short: `#${own.num}` };
      return { name: group, label: strings.group(group), config: applied, epoch: colourOf(group), node, remark };
    }),
    rows: [...new Set([...liveShards(config), ...held])].map((shard) => rowOf(grid, shard)),
    transaction: tid === null ? null : transactionRow(tid, observed, machines, failures, strings),
    hasHadTransaction: Object.keys(observed.outcomes).length > 0,
  };
}

function outageOf(world: ShardedWorld, leader: string | null, members: readonly string[]): Column['outage'] {
  const isMajority = (some: readonly string[]): boolean => some.length * 2 > members.length;
  const running = runningAmong(world, members);
  if (leader === null)
    return running.some((node) => isMajority(contactsOf(world, node, running))) ? 'electing' : 'noLeader';
  if (world.nodes[leader]!.status === 'paused') return 'paused';
  return isMajority(contactsOf(world, leader, members)) ? null : 'noMajority';
}

function rowOf(grid: Grid, shard: ShardId): ShardRow {
  const { stored, config, columns, failures, marks, strings } = grid;
  const holders = holdersOf(stored, shard);
  const holderIn = (wanted: Shard['state']) => holders.find(([, { state }]) => state === wanted);
  const [from, source] = holderIn('serving') ?? holderIn('leaving') ?? [];
  const to = source?.state === 'leaving' ? source.other : (holderIn('pulling')?.[0] ?? config.owners[shard]);
  const damage = damageTo(stored, shard);
  const alarm: Remark | null = damage && {
    text: strings[damage],
    mood: failures.some(({ property }) => property === DAMAGED[damage]) ? 'bad' : 'warn',
  };
  const cells = columns.map((column): ShardCell | null => {
    const { group, shards } = column.machine;
    const isMarked = alarm?.mood !== 'bad' && marks.cells.some((cell) => cell.group === group && cell.shard === shard);
    if (shards[shard] !== undefined)
      return cellOf(grid, column, shard, isMarked ? { text: strings.violation, mood: 'bad' } : alarm);
    if (group !== to && group !== config.owners[shard]) return null;
    return { state: 'moving', keys: [], remark: { text: strings.assigned, mood: 'muted' }, text: strings.assigned };
  });
  const [start, end] = [from, to].map((group) => columns.findIndex(({ machine }) => machine.group === group));
  const isMoving = start !== -1 && end !== -1 && start !== end && damage === null;
  return { label: strings.shard(shard), cells, move: isMoving ? { from: start!, to: end! } : null };
}

/** The data is gone if a group waits for it, and the old owner has already given it up. */
function damageTo(state: ShardedObserved, shard: ShardId): keyof typeof DAMAGED | null {
  const holders = holdersOf(state, shard).map(([, here]) => here);
  if (holders.filter((here) => here.state === 'serving').length > 1) return 'servedTwice';
  const isGivenUp = ({ other, since }: Shard): boolean => (machineOf(state, other)?.config.num ?? -1) >= since;
  return holders.every((here) => here.state === 'pulling') && holders.some(isGivenUp) ? 'gone' : null;
}

function machineOf({ groups }: ShardedObserved, group: GroupId | null): GroupMachine | undefined {
  const machine = groups[group ?? '']?.machine;
  return machine?.kind === 'group' ? machine : undefined;
}

function cellOf(grid: Grid, column: Column, shard: ShardId, alarm: Remark | null): ShardCell {
  const { strings } = grid;
  const here = column.machine.shards[shard]!;
  const keys = keysOf(column.machine, shard);
  const state = here.state !== 'serving' ? 'moving' : column.outage === null ? 'served' : 'unavailable';
  const remark = alarm ?? remarkOn(grid, column, shard, keys.length > 0);
  const arrival = remark === null ? arrivalOf(grid, column.machine, shard) : null;
  const status = [
    ...(here.other === null || here.state === 'serving' ? [] : [strings[here.state](here.other)]),
    remark?.text ?? strings[state === 'served' ? state : 'unavailable'],
    ...(arrival === null ? [] : [arrival.text]),
  ];
  const contents = keys.map((key) => (key.state === 'locked' ? strings.locked(key.text) : key.text));
  const text = keys.length === 0 ? joinPhrases(status) : withLabel(joinPhrases(status), joinClauses(contents));
  return { state, keys, remark: remark ?? arrival, text };
}

/** Names the previous owner of a shard that the newest configuration has moved. */
function arrivalOf({ stored, config, strings }: Grid, { group, shards }: GroupMachine, shard: ShardId): Remark | null {
  const controller = stored.groups[CONTROLLER]?.machine;
  if (controller?.kind !== 'controller' || shards[shard]!.since !== config.num) return null;
  const from = controller.configs.find(({ num }) => num === config.num - 1)?.owners[shard];
  return from == null || from === group ? null : { text: strings.movedFrom(from), mood: 'muted' };
}

function remarkOn(grid: Grid, { machine, outage }: Column, shard: ShardId, hasKeys: boolean): Remark | null {
  const { observed, stored, strings } = grid;
  const { state, other, data } = machine.shards[shard]!;
  if (state === 'pulling') return { text: strings.waiting, mood: 'muted' };
  if (state === 'leaving') {
    const there = machineOf(stored, other)?.shards[shard];
    const isInstalled = there?.state === 'serving' && there.other === machine.group;
    return isInstalled ? { text: strings.oldCopy, mood: 'muted' } : { text: strings.notServed, mood: 'warn' };
  }
  const committed = toObject(machineOf(observed, machine.group)?.shards[shard]?.data);
  const lost = Object.keys(committed).filter((key) => valueAt(data, key) === undefined);
  if (lost.length > 0) return { text: strings.lost(lost), mood: 'warn' };
  return outage !== null && hasKeys
    ? { text: outage === 'electing' ? strings.awaitsLeader : strings.unavailable, mood: 'warn' }
    : null;
}

function keysOf({ config, shards, prepared, locks }: GroupMachine, shard: ShardId): readonly ShardKey[] {
  const { data } = shards[shard]!;
  const pending = new Map(
    Object.values(prepared).flatMap(({ keys, writes }) =>
      keys.filter((key) => shardOf(config, key) === shard).map((key) => [key, getOwn(writes, key)] as const),
    ),
  );
  return [...new Set([...pending.keys(), ...Object.keys(toObject(data)).toSorted()])].map((key): ShardKey => {
    const write = pending.get(key);
    return {
      text: `${key} = ${valueAt(data, key) ?? '–'}${write === undefined ? '' : ` → ${write}`}`,
      state: !pending.has(key) ? 'stored' : getOwn(locks, key) === undefined ? 'prepared' : 'locked',
    };
  });
}
