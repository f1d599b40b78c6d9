/** English descriptions of the rules, the properties and their violations. */
import { quantity } from '#base/english.ts';
import type { Params } from '#model/protocol.ts';
import type { ShardedRule } from '#protocols/sharded/node/rules.ts';
import { propertyTexts, titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import type { GroupProperty, PropertyParams } from '#protocols/sharded/verify/properties.ts';
import { raftGroupStrings } from '#protocols/raft/strings/group.ts';
import { list } from '#protocols/shared/kit/strings/en-phrases.ts';
import { shortTid } from '#protocols/sharded/node/log-text.ts';
import { shardsText } from './en-view.ts';

export const englishRules = titledTexts<ShardedRule>({
  'configs-in-order': `Configurations are applied in order
    A group applies the next configuration only when all moves of the previous one are complete. Without this rule, it can ask the wrong group for its shards.`,
  'balance-minimal': `Rebalancing moves the fewest shards
    When a group joins or leaves, only the necessary shards move. Without this rule, all shards are reassigned, and most of the data moves.`,
  'newer-map-only': `Clients accept only a newer configuration
    A client keeps the configuration with the highest number. Without this rule, a late reply sends it back to groups that no longer have the key.`,
  'check-owner-at-apply': `Check the owner when a command is applied
    A group checks that it serves the shard when the log entry is applied, not only when the request arrives. Without this rule, it can write to a shard that has moved in the meantime.`,
  'install-before-serve': `Install the data before serving
    A group serves a shard only when the data is in its log. Without this rule, two groups can serve it at once, one of them without the data.`,
  'sessions-move-with-shard': `Sessions move with the shard
    The latest response to each client moves with the data. Without this rule, a retried request is executed again after the move.`,
  'delete-after-ack': `Delete after the new owner has the shard
    The old owner keeps its copy until the new one has the shard in its log. Without this rule, losing one message loses the shard.`,
  'moves-wait-for-prepared': `Shards with prepared transactions do not move
    A shard does not move while a transaction is prepared on it. Without this rule, the commit cannot write its changes.`,
  'session-table': `Execute each command once
    A shard remembers the last operation of each client. Without this rule, a retried request is executed again.`,
  'prepare-logged-before-vote': `Log the prepare record before voting
    A participant votes yes only when the prepare record is in its group’s log. Without this rule, the group’s next leader may not know about the vote.`,
  'decision-logged-before-told': `Log the decision before sending it
    The coordinating group sends a decision only when it is in its log. Without this rule, a new leader may decide differently.`,
  'locks-until-decision': `Hold locks until the decision
    Keys stay locked from the vote to the decision. Without this rule, other clients can read and overwrite them in between.`,
  'end-after-acks': `Keep commits until all have acknowledged
The coordinating group keeps its record of a commit until all participants have acknowledged it. Without this rule, a participant that asks later is told to abort.`,
  'presume-through-log': `Check the log before presuming abort
A leader consults its group’s log before presuming that an unknown transaction was aborted. Without this rule, a new or deposed leader can give the wrong outcome.`,
  'late-prepare-refused': `Refuse a late PREPARE
    A group remembers the last committed transaction of each client, and refuses to prepare it again. Without this rule, a delayed duplicate can execute it twice.`,
  'latest-answer-kept': `Keep the latest response
If a transaction is decided after its client has moved on, the response to the client’s later operation is kept. Without this rule, a retry of the later operation executes it again.`,
});

/** One of Raft's properties, with violations prefixed by the group's name. */
function inGroup(name: GroupProperty) {
  const property = raftGroupStrings.en.properties[name]!;
  return {
    ...property,
    violation: (params: Params & { group: string }) => `${params.group}: ${property.violation(params)}`,
  };
}

const WHY = {
  other: 'the coordinator decided otherwise',
  unprepared: 'that part is not prepared',
  lost: 'the shard with the keys is gone',
  twice: 'it had already done so',
} as const;

const WRONG_REPLIES = {
  unexecuted: 'succeeds, but no group has executed it',
  result: 'returns a result that does not follow from the executed commands',
  executed: 'fails, although a group has executed it',
} as const;

const promises = {
  ServedByOne: `At most one group serves a shard
    According to the groups’ logs, no shard is ever served by two groups at once.`,
  ShardKept: `No shard is lost
    Every shard’s data is held by some group. The old owner keeps it until the new owner has it.`,
  MovedWhole: `A shard moves with all its data
    The new owner receives exactly what the old one had: all keys and all client sessions.`,
  OwnerExecutes: `Only the owner executes
    A command is executed only by the group that serves its shard at that point in its log.`,
  ConfigsInOrder: `Configurations are applied in order
    Each group applies the configurations one after the other and skips none.`,
  Balanced: `Shards are balanced over the groups
    After a join or a leave, the shard counts of any two groups differ by at most one. This does not apply to ring placement.`,
  FewestMoves: `Rebalancing moves the fewest shards
    A join or a leave moves no more shards than necessary.`,
  ExactlyOnce: `Each command is executed once
    No client operation is executed twice, even if its shard moves.`,
  MapForward: `Clients never return to an older configuration
    The number of a client’s configuration never decreases.`,
  Atomic: `Transactions are atomic
    Every group executes its part of a committed transaction once, and no part of an aborted one.`,
  ToldIsDecided: `Decisions are logged before they are sent
    A commit is sent only when it is in the coordinating group’s log, and an abort only when the transaction is not open there.`,
  VoteIsLogged: `Yes votes are logged before they are sent
    A group votes yes only when the prepare record is in its log.`,
  PreparedLocked: `Prepared keys are locked
    The keys of a prepared transaction are locked until it is decided.`,
  MovesEnd: `Shard moves finish
    Once faults stop, every move completes within a bounded time.`,
  LocksEnd: `Prepared transactions are decided
    Once faults stop, every prepared transaction is decided within a bounded time.`,
  Moved: `A shard was moved
    A group received a shard from another one.`,
  Committed: `A transaction was committed
    A transaction across several groups was committed.`,
  Answered: `A client got a response
A client’s operation succeeded.`,
};

export const englishProperties = {
  ElectionSafety: inGroup('ElectionSafety'),
  LogMatching: inGroup('LogMatching'),
  LeaderCompleteness: inGroup('LeaderCompleteness'),
  StateMachineSafety: inGroup('StateMachineSafety'),
  ...propertyTexts<Omit<PropertyParams, GroupProperty>>(promises, {
    ServedByOne: ({ shard, groups }) => `${list(groups, 'none')} serve shard ${shard} at the same time.`,
    ShardKept: (params) => {
      if ('shard' in params) return `No group has shard ${params.shard}’s data any more.`;
      return 'key' in params
        ? `${params.node} serves a value of ${params.key} that does not follow from the executed commands.`
        : `${params.node} applies entry ${params.index} of ${params.group} before a majority has synced it to disk.`;
    },
    MovedWhole: ({ group, shard, from, what }) =>
      `${group} has received shard ${shard} without the ${what} that ${from} has.`,
    OwnerExecutes: ({ group, shard, client, seq, owner }) =>
      `${group} executes ${client}’s operation ${seq} on shard ${shard}, which ${owner === group ? 'it does not serve yet' : `belongs to ${owner ?? 'no group'}`}.`,
    ConfigsInOrder: ({ group, config, was }) => `${group} goes from configuration ${was} to configuration ${config}.`,
    Balanced: ({ config, most, least, mostShards, leastShards }) =>
      `In configuration ${config}, ${most} has ${quantity(mostShards, 'shard')}, but ${least} has only ${leastShards}.`,
    FewestMoves: ({ config, moved, least }) =>
      `Configuration ${config} moves ${shardsText(moved)}, although ${quantity(least, 'move')} would be enough.`,
    ExactlyOnce: (params) =>
      'reply' in params
        ? `Operation ${params.op} ${WRONG_REPLIES[params.reply]}.`
        : `${params.group} executes ${params.client}’s operation ${params.seq} again.`,
    MapForward: ({ client, config, was }) =>
      `${client} goes back from configuration ${was} to configuration ${config}.`,
    Atomic: ({ group, tid, outcome, why }) =>
      `${group} ${outcome === 'commit' ? 'commits' : 'aborts'} its part of ${shortTid(tid)}, but ${WHY[why]}.`,
    ToldIsDecided: ({ node, tid, told, decided }) =>
      `${node} sends the decision to ${told} ${shortTid(tid)}, but in its group’s log ${decided === null ? 'nothing is decided yet' : `the decision is ${decided}`}.`,
    VoteIsLogged: ({ group, node, tid }) =>
      `${node} votes yes on ${shortTid(tid)}, but ${group}’s log has no prepare record.`,
    PreparedLocked: ({ group, tid, key }) =>
      `${shortTid(tid)} is prepared in ${group}, but ${key} is not locked for it.`,
    MovesEnd: ({ group, shard, since }) =>
      `In ${group} the move of shard ${shard} began at ${since} ms and has not ended.`,
    LocksEnd: ({ group, tid, since }) => `${shortTid(tid)} has been prepared in ${group} since ${since} ms.`,
    Moved: ({ group, shard, from }) => `${group} received shard ${shard} from ${from}.`,
    Committed: ({ group, tid, participants }) =>
      `${group} committed ${shortTid(tid)} together with ${list(participants, 'none')}.`,
    Answered: ({ op }) => `Operation ${op} succeeded.`,
  }),
};
