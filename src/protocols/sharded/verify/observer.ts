/**
 * The history that the properties need, accumulated event by event: Raft's observations for each group, each group's
 * most advanced state machine, transaction outcomes, execution counts, and how long shards have been moving.
 */
import { append, at, replace, sequence, type Sequence } from '#base/sequence.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { updateSince, type Since } from '#protocols/shared/kit/verify/liveness.ts';
import { appliedEntries, memberAtCrash, raftGroupChecker, type RaftObserved } from '#protocols/raft/verify/group.ts';
import { CONTROLLER, allGroups } from '#protocols/sharded/node/layout.ts';
import { applied, emptyMachine } from '#protocols/sharded/node/machine.ts';
import { isMoving } from '#protocols/sharded/node/shards.ts';
import type {
  Config,
  RequestId,
  Event,
  GroupId,
  GroupMachine,
  Machine,
  Outcome,
  ShardId,
} from '#protocols/sharded/node/state.ts';
import type { Tolerance } from '#protocols/shared/kit/verify/premises.ts';
import { observeFaultFree, type FaultFreeSince } from '#protocols/shared/kit/verify/fault-free.ts';
import { isTransaction } from '#protocols/shared/transactions/node/operations.ts';
import { numberSetting } from '#protocols/sharded/node/settings.ts';
import { EMPTY_REFERENCE, observeReference, type Reference } from './evidence.ts';
import { envIn, raftIn, changedGroups, type ShardedMoment, type ShardedWorld } from './records.ts';

/**
 * An event that no server had applied before this step. `prior` is what this group had previously done with the
 * transaction.
 */
export interface NewEvent {
  readonly group: GroupId;
  readonly index: number;
  readonly event: Event;
  /** The group's state machine after that entry. */
  readonly machine: Machine;
  readonly prior: Outcome | null;
}

export interface ShardedObserved {
  readonly scenario: Scenario;
  readonly raft: { readonly [group: GroupId]: RaftObserved };
  /** Empty until a server has been observed. */
  readonly groups: { readonly [group: GroupId]: { readonly applied: number; readonly machine: Machine } };
  readonly fresh: readonly NewEvent[];
  readonly outcomes: { readonly [tid: string]: Outcome };
  /** The outcome that each group applied for each transaction. A commit replaces an abort, but is never replaced. */
  readonly obeyed: { readonly [tid: string]: { readonly [group: GroupId]: Outcome } };
  /** The requests for transactions that no later request has replaced. See `observeRequests`. */
  readonly presentTransactions: readonly OpId[];
  /** How many times each client operation was executed, indexed by seq - 1. */
  readonly executed: { readonly [client: NodeId]: Sequence<number> };
  /** The number of commands executed on each shard. */
  readonly load: { readonly [shard: ShardId]: number };
  /** When each move (`g1 3`) and each prepared transaction (`g1 c1.3/g1.7`) began. */
  readonly moving: Since;
  readonly holding: Since;
  readonly faultFreeSince: FaultFreeSince;
  /** Null while a rule is off, because the properties that the rule protects describe its failures better. */
  readonly reference: Reference | null;
}

const NOTHING: readonly NewEvent[] = [];

/** The groups keep their leaders only if messages arrive well within the election timeout. */
export const TOLERATED: Tolerance = {
  maxLatency: (env) => Math.max(100, numberSetting(env, 'electionTimeout') / 4),
  drift: 2,
};

export const shardedObserver = {
  initial: (scenario: Scenario): ShardedObserved => ({
    scenario,
    raft: {},
    groups: {},
    fresh: NOTHING,
    outcomes: {},
    obeyed: {},
    presentTransactions: [],
    executed: {},
    load: {},
    moving: {},
    holding: {},
    faultFreeSince: null,
    reference: scenario.off.length === 0 ? EMPTY_REFERENCE : null,
  }),
  observe(observed: ShardedObserved, moment: ShardedMoment, was: ShardedWorld): ShardedObserved {
    const next = observeRequests(observeLogs(observed, moment, was), moment);
    const faultFreeSince = observeFaultFree(observed.faultFreeSince, moment, TOLERATED);
    const timed = next.fresh.length === 0 ? next : observeWaiting(next, moment);
    const reference = observeReference(observed.reference, moment, next.fresh);
    const isSame = faultFreeSince === timed.faultFreeSince && reference === timed.reference;
    return isSame ? timed : { ...timed, faultFreeSince, reference };
  },
};

/** A client's request replaces its own earlier transaction. A new transaction also replaces those that have been decided. */
function observeRequests(observed: ShardedObserved, { node, effects }: ShardedMoment): ShardedObserved {
  const request = effects.findLast((effect) => effect.type === 'invoke');
  if (request === undefined) return observed;
  const others = observed.presentTransactions.filter((op) => !op.startsWith(`${node}.`));
  if (!isTransaction(request.command)) return { ...observed, presentTransactions: others };
  const decided = Object.keys(observed.outcomes);
  const undecided = others.filter((op) => !decided.some((tid) => tid.startsWith(`${op}/`)));
  return { ...observed, presentTransactions: [...undecided, request.op] };
}

/** Updates what the safety properties need, apart from the reference store. */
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
  return groups.reduce((next, group) => observeApplied(next, moment, was, group), { ...begun, raft, fresh: NOTHING });
}

/** The observations of one group, for Raft's properties and log grid. */
export function raftObserved({ raft, scenario }: ShardedObserved, group: GroupId): RaftObserved {
  return raft[group] ?? raftGroupChecker.initial(scenario.servers);
}

/** Learns the list of groups from any running server. */
function withGroups(observed: ShardedObserved, { world }: ShardedMoment): ShardedObserved {
  const env = envIn(world);
  if (env === null) return observed;
  const groups = allGroups(env).map((group) => [group, { applied: 0, machine: emptyMachine(env, group) }]);
  return { ...observed, groups: Object.fromEntries(groups) };
}

/** Observes the entries that the acting server has applied before any other server. */
function observeApplied(
  observed: ShardedObserved,
  moment: ShardedMoment,
  was: ShardedWorld,
  group: GroupId,
): ShardedObserved {
  const after = memoryOf(moment.world.nodes[moment.node!]);
  const state = after ?? memoryOf(was.nodes[moment.node!]);
  const raft = after === null ? memberAtCrash(raftIn(group).moment(moment)) : after.groups[group]?.raft;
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

/** The changes that an event makes to the observations. */
function remembered(observed: ShardedObserved, group: GroupId, event: Event): Partial<ShardedObserved> {
  if (event.event === 'executed')
    return { executed: counted(observed.executed, event), load: loaded(observed.load, event.shards) };
  if (event.event === 'decided') return { outcomes: recent(observed.outcomes, event.tid, event.outcome) };
  if (event.event !== 'obeyed' || !event.found) return {};
  const { tid, outcome, shards } = event;
  const known = observed.obeyed[tid];
  return {
    ...(outcome === 'commit' ? { load: loaded(observed.load, shards) } : {}),
    ...(known?.[group] !== 'commit' ? { obeyed: recent(observed.obeyed, tid, { ...known, [group]: outcome }) } : {}),
  };
}

function loaded(known: ShardedObserved['load'], shards: readonly ShardId[]): ShardedObserved['load'] {
  return { ...known, ...Object.fromEntries(shards.map((shard) => [shard, (known[shard] ?? 0) + 1])) };
}

/** How many transactions are remembered. This is far more than a late message can lag behind. */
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

/** Yields each data group with its most advanced state machine. */
export function* groupMachines({
  groups,
}: Pick<ShardedObserved, 'groups'>): Generator<readonly [GroupId, GroupMachine]> {
  for (const group in groups) {
    const { machine } = groups[group]!;
    if (machine.kind === 'group') yield [group, machine];
  }
}

/** The groups that serve, pull or still keep a shard. */
export function holdersOf(observed: ShardedObserved, shard: ShardId) {
  return [...groupMachines(observed)].flatMap(([group, { shards }]) =>
    shards[shard] === undefined ? [] : [[group, shards[shard]] as const],
  );
}

export function committedConfig({ groups }: ShardedObserved): Config | null {
  const machine = groups[CONTROLLER]?.machine;
  return machine?.kind === 'controller' ? machine.configs.at(-1)! : null;
}
