/** The sharded store's properties, checked at every event. The most important come first. */
import { canonical } from '#base/fingerprint.ts';
import { at } from '#base/sequence.ts';
import type { ReplacedDisk } from '#model/property.ts';
import type { Params } from '#model/protocol.ts';
import { clientAnswered } from '#protocols/shared/kit/verify/each.ts';
import {
  firstViolation,
  propertyMakers,
  propertiesFromTable,
  type PropertyEntry,
  type PropertyParamsOf,
} from '#protocols/shared/kit/verify/properties.ts';
import { faultFreePremise } from '#protocols/shared/kit/verify/fault-free.ts';
import { hasEnded, overdue, type Since } from '#protocols/shared/kit/verify/liveness.ts';
import { raftGroupChecker } from '#protocols/raft/verify/group.ts';
import { liveShards } from '#protocols/sharded/node/layout.ts';
import { numberSetting } from '#protocols/sharded/node/settings.ts';
import type {
  Config,
  Durable,
  Event,
  GroupId,
  Message,
  RequestId,
  ServerDurable,
  ShardId,
  State,
} from '#protocols/sharded/node/state.ts';
import {
  findUnsyncedEntry,
  findWrongData,
  findWrongReply,
  type UnsyncedEntry,
  type WrongData,
  type WrongReply,
} from './evidence.ts';
import { groupMachines, holdersOf, TOLERATED, type NewEvent, type ShardedObserved } from './observer.ts';
import { envIn, raftIn, changedGroups, type ShardedMoment, type ShardedWorld } from './records.ts';

const { always, timed, sometimes, where } = propertyMakers<State, Message, Durable, ShardedObserved>();

const CONTROLLER = 'MIT 6.5840, lab 5A';
const MOVES = 'MIT 6.5840, lab 5B';
const SPANNER = 'Spanner §4.2.1';

/** Makes a property that is checked for each newly applied event of one kind. */
const onEvents =
  (property: typeof always) =>
  <E extends Event['event'], const T extends Params>(
    source: string,
    name: E,
    check: (event: Extract<Event, { event: E }>, fresh: NewEvent, observed: ShardedObserved) => T | null,
  ) =>
    where(
      (_moment, _was, { fresh }) => fresh.some(({ event }) => event.event === name),
      property(source, (_moment, _was, observed) =>
        firstViolation(observed.fresh, (fresh) =>
          fresh.event.event === name ? check(fresh.event as never, fresh, observed) : null,
        ),
      ),
    );
const onEvent = onEvents(always);
const eventSeen = onEvents(sometimes);

type LostShard = { readonly shard: ShardId; readonly config: number };
type Repeated = RequestId & { readonly group: GroupId };

/**
 * Properties of shards and configurations: every shard exists, is served by one group, and moves intact and only when
 * necessary.
 */
const SHARDS = {
  ServedByOne: where(
    (_moment, _was, observed) => movesShards(observed),
    always(MOVES, (_moment, _was, observed) => {
      if (!movesShards(observed)) return null;
      for (const [, { shards }] of groupMachines(observed)) {
        for (const shard in shards) {
          const serving = holdersOf(observed, Number(shard)).filter(([, { state }]) => state === 'serving');
          if (shards[shard]!.state === 'serving' && serving.length > 1)
            return { shard: Number(shard), groups: serving.map(([group]) => group) };
        }
      }
      return null;
    }),
  ),

  /** The data of an assigned shard exists, either at its owner or at its previous owner, and is what clients wrote. */
  ShardKept: where(
    (_moment, _was, observed) => movesShards(observed),
    always(MOVES, (moment, _was, observed): LostShard | UnsyncedEntry | WrongData | null => {
      const { reference, fresh } = observed;
      const damage =
        reference &&
        firstViolation(fresh, (one) => findUnsyncedEntry(moment, one) ?? findWrongData(reference, moment, one));
      if (damage !== null) return damage;
      const controller = observed.groups['g0']?.machine;
      if (!movesShards(observed) || controller?.kind !== 'controller') return null;
      const { configs } = controller;
      // The shard has an owner both in the oldest configuration still in use and in the newest.
      const oldest = configs[Math.min(...[...groupMachines(observed)].map(([, { config }]) => config.num))]!;
      const lost = liveShards(oldest).find(
        (shard) =>
          oldest.owners[shard] !== null &&
          configs.at(-1)!.owners[shard] != null &&
          holdersOf(observed, shard).every(([, { state }]) => state === 'pulling'),
      );
      return lost === undefined ? null : { shard: lost, config: oldest.num };
    }),
  ),

  /** While the old owner has its copy, the installed data and sessions must equal it. */
  MovedWhole: onEvent(MOVES, 'installed', ({ shard, of: from }, { group, machine }, { groups }) => {
    const there = shardIn(groups[from]?.machine, shard);
    const here = shardIn(machine, shard);
    if (there?.state !== 'leaving' || there.other !== group || here === undefined) return null;
    const what = (['data', 'sessions'] as const).find((part) => canonical(there[part]) !== canonical(here[part]));
    return what === undefined ? null : { group, shard, from, what };
  }),

  /** A command takes effect only in the group that serves its shard when the entry is applied. */
  OwnerExecutes: onEvent(MOVES, 'executed', ({ client, seq, away: [shard] }, { group, machine }) =>
    machine.kind !== 'group' || shard === undefined
      ? null
      : { group, shard, client, seq, owner: machine.config.owners[shard] ?? null },
  ),

  ExactlyOnce: where(
    (_moment, _was, { fresh }) => fresh.some(({ event }) => event.event === 'executed'),
    always(
      'Raft §6.3; MIT 6.5840, lab 5B',
      (moment, _was, { fresh, executed, reference }): Repeated | WrongReply | null => {
        for (const { event, group } of fresh) {
          if (event.event !== 'executed') continue;
          const { client, seq } = event;
          if ((at(executed[client]!, seq - 1) ?? 0) > 1) return { group, client, seq };
        }
        return reference && findWrongReply(reference, moment);
      },
    ),
  ),

  ConfigsInOrder: onEvent(MOVES, 'config-applied', ({ config, was }, { group }) =>
    config === was + 1 ? null : { group, config, was },
  ),

  /** Ring placement does not guarantee balance. */
  Balanced: onDeal(
    CONTROLLER,
    (made) => made.placement !== 'ring',
    (_was, made) => {
      const counts = countsOf(made, liveShards(made));
      const [most, mostShards] = counts[0]!;
      const [least, leastShards] = counts.at(-1)!;
      return mostShards - leastShards <= 1 ? null : { config: made.num, most, least, mostShards, leastShards };
    },
  ),

  FewestMoves: onDeal(
    `${CONTROLLER}; Karger 1997`,
    () => true,
    (was, made, observed) => {
      const shards = liveShards(made);
      const moved = shards.filter((shard) => was.owners[shard] !== made.owners[shard]);
      const least =
        made.placement === 'ring'
          ? concerned(was, made, shards) + movedManually(observed, was)
          : leastMoves(was, made, shards);
      return moved.length > least ? { config: made.num, moved, least } : null;
    },
  ),

  MapForward: always('MIT 6.5840, lab 5', ({ node, world }, { nodes }) => {
    const [before, after] = node === null ? [] : [nodes[node]?.state, world.nodes[node]?.state];
    if (before?.kind !== 'client' || after?.kind !== 'client' || before.map === null || after.map === null) return null;
    return after.map.num < before.map.num ? { client: node!, config: after.map.num, was: before.map.num } : null;
  }),
};

/** Whether this event could have changed which groups hold which shards. */
function movesShards({ fresh }: ShardedObserved): boolean {
  return fresh.some(({ event }) => ['config-applied', 'installed', 'deleted'].includes(event.event));
}

function shardIn(machine: NewEvent['machine'] | undefined, shard: ShardId) {
  return machine?.kind === 'group' ? machine.shards[shard] : undefined;
}

/** Makes a property that is checked for each configuration created by a Join or a Leave. */
function onDeal<const T extends Params>(
  source: string,
  isGuaranteed: (made: Config) => boolean,
  check: (was: Config, made: Config, observed: ShardedObserved) => T | null,
) {
  const dealIn = ({ event, machine }: NewEvent): readonly [was: Config, made: Config] | null => {
    if (event.event !== 'config-made' || machine.kind !== 'controller') return null;
    const made = machine.configs[event.config]!;
    return /^(join|leave) /.test(event.by) && isGuaranteed(made) ? [machine.configs[event.config - 1]!, made] : null;
  };
  return where(
    (_moment, _was, { fresh }) => fresh.some((one) => dealIn(one) !== null),
    onEvent(source, 'config-made', (_event, fresh, observed) => {
      const deal = dealIn(fresh);
      return deal && check(...deal, observed);
    }),
  );
}

function countsOf({ owners, groups }: Config, shards: readonly ShardId[]): readonly (readonly [GroupId, number])[] {
  return Object.keys(groups)
    .map((group): [GroupId, number] => [group, shards.filter((shard) => owners[shard] === group).length])
    .sort(([, a], [, b]) => b - a);
}

/** The minimum number of moves: the shards of departed groups, plus those above each group's fair share. */
function leastMoves(was: Config, made: Config, shards: readonly ShardId[]): number {
  const groups = Object.keys(made.groups);
  const floor = Math.floor(shards.length / groups.length);
  const larger = shards.length % groups.length;
  const had = countsOf({ ...made, owners: was.owners }, shards);
  return had.reduce((moves, [, count], rank) => moves + Math.max(0, floor + (rank < larger ? 1 : 0) - count), 0);
}

/** With ring placement, the number of shards that involve the joining or leaving group. */
function concerned(was: Config, made: Config, shards: readonly ShardId[]): number {
  const [, group = ''] = made.by.split(' ');
  return shards.filter((shard) => [was.owners[shard], made.owners[shard]].includes(group) || was.owners[shard] === null)
    .length;
}

/** Rebalancing a ring also undoes manual moves. */
function movedManually({ groups }: ShardedObserved, { num }: Config): number {
  const controller = groups['g0']?.machine;
  const configs = controller?.kind === 'controller' ? controller.configs.slice(0, num + 1) : [];
  return configs.length - 1 - configs.findLastIndex(({ by }) => !by.startsWith('move '));
}

/**
 * Transactions are atomic, and nothing is announced before it is logged (Bernstein, Hadzilacos, Goodman, chapter 7).
 */
const TRANSACTIONS = {
  /** Each group applies the decided outcome, has prepared it first, and loses none of its writes. */
  Atomic: onEvent('BHG §7.3, AC1', 'obeyed', ({ tid, outcome, found, lost }, { group, prior }, { outcomes }) => {
    const decided = outcomes[tid] ?? null;
    const commits = outcome === 'commit';
    const broken = (why: 'other' | 'unprepared' | 'lost' | 'twice') => ({ group, tid, outcome, decided, why });
    // Completed steps may be repeated, and anything that a late message prepares again is discarded again.
    if (prior === 'commit') return commits && found ? broken('twice') : null;
    if (commits ? decided !== 'commit' : found && decided === 'commit') return broken('other');
    if (commits && !found) return broken('unprepared');
    return lost.length > 0 ? broken('lost') : null;
  }),

  /** A decision is sent when it is in the log of the coordinating group; abort also for unknown transactions. */
  ToldIsDecided: where(
    (moment) => [...sentFirst(moment, 'Decide')].length > 0,
    always(SPANNER, (moment, _was, { outcomes, groups }) => {
      for (const { tid, outcome: told, from } of sentFirst(moment, 'Decide')) {
        const decided = outcomes[tid] ?? null;
        const machine = groups[from]?.machine;
        const open = machine?.kind === 'group' && machine.coordinating[tid] !== undefined;
        if (told === 'commit' ? decided !== 'commit' : open) return { node: moment.node!, tid, told, decided };
      }
      return null;
    }),
  ),

  /** A yes vote is in the participant's log, so its next leader will honour it. */
  VoteIsLogged: where(
    (moment) => [...sentFirst(moment, 'Vote')].length > 0,
    always(SPANNER, (moment, _was, { groups, obeyed }) => {
      for (const { tid, from: group, yes } of sentFirst(moment, 'Vote')) {
        const machine = groups[group]?.machine;
        const logged = machine?.kind !== 'group' || machine.prepared[tid] !== undefined;
        if (yes && !logged && obeyed[tid]?.[group] === undefined) return { group, node: moment.node!, tid };
      }
      return null;
    }),
  ),

  PreparedLocked: where(
    (_moment, _was, { fresh }) =>
      fresh.some(({ machine }) => machine.kind === 'group' && Object.keys(machine.prepared).length > 0),
    always('BHG §7.3, strict two-phase locking', (_moment, _was, { fresh }) =>
      firstViolation(fresh, ({ group, machine }) => {
        if (machine.kind !== 'group') return null;
        return firstViolation(Object.values(machine.prepared), ({ tid, keys }) => {
          const key = keys.find((held) => machine.locks[held] !== tid);
          return key === undefined ? null : { group, tid, key };
        });
      }),
    ),
  ),
};

/** Yields the original messages of a type, ignoring forwarded ones. */
function* sentFirst<T extends 'Vote' | 'Decide'>({ effects }: ShardedMoment, type: T) {
  for (const effect of effects)
    if (effect.type === 'send' && effect.message.type === type && 'hops' in effect.message && effect.message.hops === 0)
      yield effect.message as Extract<Message, { readonly type: T }>;
}

/** The Raft properties that every group must satisfy. */
export type GroupProperty = 'ElectionSafety' | 'LogMatching' | 'LeaderCompleteness' | 'StateMachineSafety';
type InGroup = Params & { readonly group: GroupId };

/** Checks one of Raft's properties for each group separately. */
function perGroup(name: GroupProperty): PropertyEntry<State, Message, Durable, ShardedObserved, InGroup> {
  const property = raftGroupChecker.properties.find((known) => known.name === name)!;
  const check = (moment: ShardedMoment, was: ShardedWorld, { raft }: ShardedObserved): InGroup | null => {
    for (const group of changedGroups(moment, was)) {
      const [own, before] = [raftIn(group).moment(moment), raftIn(group).world(was)];
      if (property.of === 'facts' && own.effects.length === 0) continue;
      const params = raft[group] === undefined ? null : property.check(own, before, raft[group]);
      if (params !== null) return { ...params, group };
    }
    return null;
  };
  const appliesTo = (moment: ShardedMoment, was: ShardedWorld, { raft }: ShardedObserved): boolean =>
    changedGroups(moment, was).some((group) => {
      const [own, before] = [raftIn(group).moment(moment), raftIn(group).world(was)];
      return raft[group] !== undefined && property.appliesTo?.(own, before, raft[group]) === true;
    });
  const isBystander = ({ lost }: ReplacedDisk, { group }: Params): boolean =>
    (lost as Partial<ServerDurable>).groups?.[String(group)] === undefined;
  return { kind: property.kind, source: property.source, of: 'moments', appliesTo, check, isBystander };
}

/**
 * The time allowed for moves and transactions to finish after faults stop, in virtual milliseconds. It covers several
 * elections, a vote timeout and many polls.
 */
function limitIn(world: ShardedWorld): number {
  const env = envIn(world);
  return env === null
    ? Infinity
    : 12 * numberSetting(env, 'poll') + 6 * numberSetting(env, 'electionTimeout') + numberSetting(env, 'voteTimeout');
}

/** Finds the first move or transaction that exceeds the limit. */
function tooLong({ world }: ShardedMoment, { faultFreeSince }: ShardedObserved, began: Since) {
  for (const what in began) {
    const lasts = overdue(world.now, limitIn(world), faultFreeSince, began[what]);
    const [group = '', about = ''] = what.split(' ');
    if (lasts !== null) return { group, about, since: world.now - lasts };
  }
  return null;
}

const PROPERTIES = {
  ...SHARDS,
  ...TRANSACTIONS,
  ElectionSafety: perGroup('ElectionSafety'),
  LogMatching: perGroup('LogMatching'),
  LeaderCompleteness: perGroup('LeaderCompleteness'),
  StateMachineSafety: perGroup('StateMachineSafety'),
  MovesEnd: timed(MOVES, (moment, _was, observed) => {
    const found = tooLong(moment, observed, observed.moving);
    return found && { group: found.group, shard: Number(found.about), since: found.since };
  }),
  LocksEnd: timed('BHG §7.3, AC5', (moment, _was, observed) => {
    const found = tooLong(moment, observed, observed.holding);
    return found && { group: found.group, tid: found.about, since: found.since };
  }),
  Moved: eventSeen(MOVES, 'installed', ({ shard, of: from }, { group }) => ({ group, shard, from })),
  Committed: eventSeen(SPANNER, 'decided', ({ tid, outcome, participants }, { group }) =>
    outcome === 'commit' ? { group, tid, participants } : null,
  ),
  Answered: sometimes('MIT 6.5840, lab 5', clientAnswered),
};

export type PropertyParams = PropertyParamsOf<typeof PROPERTIES>;
export type ShardedProperty = keyof PropertyParams;

const unmetPremise = (world: ShardedWorld) => faultFreePremise(world, TOLERATED);

export const SHARDED_PROPERTIES = propertiesFromTable(PROPERTIES, {
  MapForward({ node, world }, { nodes }) {
    const [before, after] = [nodes[node ?? '']?.state, world.nodes[node ?? '']?.state];
    return before?.kind === 'client' && after?.kind === 'client' && before.map !== null && before.map !== after.map;
  },
  MovesEnd: { meetsDeadline: (_moment, _was, { moving }, before) => hasEnded(before.moving, moving), unmetPremise },
  LocksEnd: { meetsDeadline: (_moment, _was, { holding }, before) => hasEnded(before.holding, holding), unmetPremise },
});
