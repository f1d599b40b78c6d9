/**
 * What the observer remembers, for the properties: Raft's own observations for each group; each group's machine, as far as
 * any of its servers has applied the log; the outcomes of transactions, what was executed, and since when shards have
 * been moving. Folded from the moments.
 */
import { append, at, replace, sequence, type Sequence } from '#base/sequence.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { memoryOf } from '#protocols/kit/verify/records.ts';
import { observeFaultFree, updateSince, type FaultFreeSince, type Since } from '#protocols/kit/verify/liveness.ts';
import { appliedEntries, raftGroupChecker, type RaftObserved } from '#protocols/raft/verify/group.ts';
import { allGroups } from '#protocols/sharded/node/layout.ts';
import { applied, emptyMachine } from '#protocols/sharded/node/machine.ts';
import { isMoving } from '#protocols/sharded/node/shards.ts';
import type {
  RequestId,
  Event,
  GroupId,
  GroupMachine,
  Machine,
  Outcome,
  ShardId,
} from '#protocols/sharded/node/state.ts';
import { envIn, raftIn, changedGroups, type ShardedMoment, type ShardedWorld } from './records.ts';

/** An event of this moment that nobody had applied before. `prior`: what this group had done about the transaction so far. */
export interface NewEvent {
  readonly group: GroupId;
  readonly index: number;
  readonly event: Event;
  /** The group's machine as of that entry. */
  readonly machine: Machine;
  readonly prior: Outcome | null;
}

export interface ShardedObserved {
  readonly scenario: Scenario;
  readonly raft: { readonly [group: GroupId]: RaftObserved };
  /** Empty before a server has been seen. */
  readonly groups: { readonly [group: GroupId]: { readonly applied: number; readonly machine: Machine } };
  readonly fresh: readonly NewEvent[];
  readonly outcomes: { readonly [tid: string]: Outcome };
  /** What each group made of a transaction, first. */
  readonly obeyed: { readonly [tid: string]: { readonly [group: GroupId]: Outcome } };
  /** In the place seq - 1 of each client: how often it was executed. */
  readonly executed: { readonly [client: NodeId]: Sequence<number> };
  /** Commands that were executed on each shard. */
  readonly load: { readonly [shard: ShardId]: number };
  /** Shards that are on their way, `g1 3`, and transactions that are prepared, `g1 c1.3/g1.7`: since when. */
  readonly moving: Since;
  readonly holding: Since;
  readonly faultFreeSince: FaultFreeSince;
}

const NOTHING: readonly NewEvent[] = [];

/** A message that takes longer is late, virtual ms. */
const TOLERATED = { prompt: 100, drift: 2 };

export const shardedObserver = {
  initial: (scenario: Scenario): ShardedObserved => ({
    scenario,
    raft: {},
    groups: {},
    fresh: NOTHING,
    outcomes: {},
    obeyed: {},
    executed: {},
    load: {},
    moving: {},
    holding: {},
    faultFreeSince: null,
  }),
  observe(observed: ShardedObserved, moment: ShardedMoment, was: ShardedWorld): ShardedObserved {
    const next = observeLogs(observed, moment, was);
    const faultFreeSince = observeFaultFree(observed.faultFreeSince, moment, was, TOLERATED);
    const timed = next.fresh.length === 0 ? next : observeWaiting(next, moment);
    return faultFreeSince === timed.faultFreeSince ? timed : { ...timed, faultFreeSince };
  },
};

/** All that properties of safety need. */
export function observeLogs(observed: ShardedObserved, moment: ShardedMoment, was: ShardedWorld): ShardedObserved {
  const groups = changedGroups(moment, was);
  const begun = Object.keys(observed.groups).length === 0 ? withGroups(observed, moment) : observed;
  if (groups.length === 0) return begun.fresh.length === 0 ? begun : { ...begun, fresh: NOTHING };
  const raft = { ...begun.raft };
  for (const group of groups)
    raft[group] = raftGroupChecker.observe(
      raftObserved(begun, group),
      raftIn(group).moment(moment),
      raftIn(group).world(was),
    );
  return groups.reduce((next, group) => observeApplied(next, moment, group), { ...begun, raft, fresh: NOTHING });
}

/** What Raft's properties and its grid know of a group. */
export function raftObserved({ raft, scenario }: ShardedObserved, group: GroupId): RaftObserved {
  return raft[group] ?? raftGroupChecker.initial(scenario.servers);
}

/** Any server knows which groups there are. */
function withGroups(observed: ShardedObserved, { world }: ShardedMoment): ShardedObserved {
  const env = envIn(world);
  if (env === null) return observed;
  const groups = allGroups(env).map((group) => [group, { applied: 0, machine: emptyMachine(env, group) }]);
  return { ...observed, groups: Object.fromEntries(groups) };
}

/** What the server that acted has applied beyond all others. */
function observeApplied(observed: ShardedObserved, { node, world }: ShardedMoment, group: GroupId): ShardedObserved {
  const state = memoryOf(world.nodes[node!]);
  const raft = state?.groups[group]?.raft;
  const known = observed.groups[group];
  if (state === null || raft === undefined || known === undefined) return observed;
  let next = observed;
  for (const { index, command } of appliedEntries(raft, known.applied)) {
    const before = next.groups[group]!.machine;
    const [machine, events] = command === null ? [before, []] : applied(state.env, before, command, index);
    next = { ...next, groups: { ...next.groups, [group]: { applied: index, machine } } };
    for (const event of events) {
      const prior = event.event === 'obeyed' ? (next.obeyed[event.tid]?.[group] ?? null) : null;
      next = {
        ...next,
        ...remembered(next, group, event),
        fresh: [...next.fresh, { group, index, event, machine, prior }],
      };
    }
  }
  return next;
}

/** What an event changes of what is remembered. */
function remembered(observed: ShardedObserved, group: GroupId, event: Event): Partial<ShardedObserved> {
  if (event.event === 'executed')
    return { executed: counted(observed.executed, event), load: loaded(observed.load, event.shards) };
  if (event.event === 'decided') return { outcomes: recent(observed.outcomes, event.tid, event.outcome) };
  if (event.event !== 'obeyed' || !event.found) return {};
  const { tid, outcome, shards } = event;
  const known = observed.obeyed[tid];
  return {
    ...(outcome === 'commit' ? { load: loaded(observed.load, shards) } : {}),
    ...(known?.[group] === undefined ? { obeyed: recent(observed.obeyed, tid, { ...known, [group]: outcome }) } : {}),
  };
}

function loaded(known: ShardedObserved['load'], shards: readonly ShardId[]): ShardedObserved['load'] {
  return { ...known, ...Object.fromEntries(shards.map((shard) => [shard, (known[shard] ?? 0) + 1])) };
}

/** How many transactions are remembered: a late word may be about one of long ago, but not of so long ago. */
const RECENT = 100;

function recent<T>(record: { readonly [key: string]: T }, key: string, value: T): { readonly [key: string]: T } {
  const entries = Object.entries(record).filter(([known]) => known !== key);
  return Object.fromEntries([...entries.slice(-RECENT + 1), [key, value]]);
}

function counted(executed: ShardedObserved['executed'], { client, seq }: RequestId): ShardedObserved['executed'] {
  let own = executed[client] ?? sequence<number>();
  while (own.length < seq) own = append(own, 0);
  return { ...executed, [client]: replace(own, seq - 1, at(own, seq - 1)! + 1) };
}

function observeWaiting(observed: ShardedObserved, { world: { now } }: ShardedMoment): ShardedObserved {
  const groups = [...groupMachines(observed)];
  const moving = groups.flatMap(([group, { shards }]) =>
    Object.keys(shards).flatMap((shard) => (isMoving(shards[Number(shard)]!) ? [`${group} ${shard}`] : [])),
  );
  const holding = groups.flatMap(([group, { prepared }]) => Object.keys(prepared).map((tid) => `${group} ${tid}`));
  return {
    ...observed,
    moving: updateSince(observed.moving, moving, now),
    holding: updateSince(observed.holding, holding, now),
  };
}

/** The groups that keep shards, each as far as any of its servers has applied. */
export function* groupMachines({
  groups,
}: Pick<ShardedObserved, 'groups'>): Generator<readonly [GroupId, GroupMachine]> {
  for (const group in groups) {
    const { machine } = groups[group]!;
    if (machine.kind === 'group') yield [group, machine];
  }
}

/** Who has to do with a shard. */
export function holdersOf(observed: ShardedObserved, shard: ShardId) {
  return [...groupMachines(observed)].flatMap(([group, { shards }]) =>
    shards[shard] === undefined ? [] : [[group, shards[shard]] as const],
  );
}
