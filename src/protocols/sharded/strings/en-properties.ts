/** English for the rules and the properties: what each says, what goes wrong without a rule, and what a violation is. */
import { quantity } from '#base/english.ts';
import type { Params } from '#model/protocol.ts';
import { propertyTexts, titledTexts } from '#protocols/kit/strings/texts.ts';
import type { ShardedRule } from '#protocols/sharded/verify/rules.ts';
import type { GroupProperty, PropertyParams } from '#protocols/sharded/verify/properties.ts';
import { raftGroupStrings } from '#protocols/raft/strings/group.ts';
import { list } from '#protocols/kit/strings/en-phrases.ts';
import { shortTid } from '#protocols/sharded/node/log-text.ts';
import { shardsText } from './en-view.ts';

export const englishRules = titledTexts<ShardedRule>({
  'configs-in-order': `Configurations are applied in order
    A group applies the next configuration only when all moves of the last one are complete. Without this it can ask the wrong group for its shards.`,
  'balance-minimal': `Rebalancing moves the fewest shards
    When a group joins or leaves, only the necessary shards move. Without this all shards are distributed anew, and most of the data moves.`,
  'newer-map-only': `Clients accept only a newer configuration
    A client keeps the configuration with the highest number. Without this a late answer sends it back to groups that no longer have the key.`,
  'check-owner-at-apply': `Check the owner when a command is applied
    Whether the group serves the shard is checked when the log entry is applied, not only when the request arrives. Without this it can write to a shard that has moved in between.`,
  'install-before-serve': `Install the data before serving
    A group serves a shard only when the data are in its log. Without this two groups can serve it at once, one of them without the data.`,
  'sessions-move-with-shard': `Sessions move with the shard
    The last answers to clients move together with the data. Without this a repeated request is executed again after the move.`,
  'delete-after-ack': `Delete after the new owner has the shard
    The old owner keeps its copy until the new one has the shard in its log. Without this the shard is lost if the message is lost.`,
  'moves-wait-for-prepared': `Shards with prepared transactions do not move
    A shard does not move while a transaction is prepared on it. Without this the commit cannot write its changes.`,
  'session-table': `Execute each command once
    A shard remembers the last operation of each client. Without this a repeated request is executed again.`,
  'prepare-logged-before-vote': `Log the prepare record before voting
    A participant votes yes only when the prepare record is in its group’s log. Without this a new leader of the group does not know of the vote.`,
  'decision-logged-before-told': `Log the decision before sending it
    The coordinating group sends a decision only when it is in its log. Without this a new leader may decide differently.`,
  'locks-until-decision': `Hold locks until the decision
    Keys stay locked from the vote to the decision. Without this others can read and overwrite them before it.`,
  'end-after-acks': `Remember until all have confirmed
    The coordinating group keeps its record of a commit until all participants have confirmed it. Without this a participant that asks is told that the transaction was aborted.`,
  'presume-through-log': `Ask the log before presuming
    Before a leader presumes that an unknown transaction was aborted, it asks the log of its group. Without this a new or replaced leader can be wrong.`,
  'late-prepare-refused': `Refuse a late PREPARE
    A group remembers the last committed transaction of each client, and refuses to prepare it again. Without this delayed copies of messages can execute it twice.`,
  'latest-answer-kept': `Keep the latest answer
    If a transaction is decided after its client has continued with a later operation, the answer to the later one is kept. Without this the later operation is executed again when it is repeated.`,
});

/** Raft's own property, with the group that breaks it. */
function inGroup(name: GroupProperty) {
  const property = raftGroupStrings.en.properties[name]!;
  return {
    ...property,
    violation: (params: Params & { group: string }) => `${params.group}: ${property.violation(params)}`,
  };
}

const WHY = {
  other: 'the coordinator has decided otherwise',
  unprepared: 'it had not prepared it',
  lost: 'the shard with the keys is gone',
  twice: 'it had already done so',
} as const;

const promises = {
  ServedByOne: `At most one group serves a shard
    At any time at most one group serves a shard, according to the logs of the groups.`,
  ShardKept: `No shard is lost
    Some group has the data of every shard: the new owner, or the old one until the new one has them.`,
  MovedWhole: `A shard moves with all its data
    The new owner receives exactly what the old one had: all keys and all sessions of clients.`,
  OwnerExecutes: `Only the owner executes
    A command is executed only by the group that serves its shard at that entry of its log.`,
  ConfigsInOrder: `Configurations are applied in order
    Each group applies the configurations one after the other and skips none.`,
  Balanced: `Shards are balanced over the groups
    After a join or a leave, the numbers of shards of any two groups differ by at most one. This does not hold for the placement ring.`,
  FewestMoves: `Rebalancing moves the fewest shards
    A join or a leave moves no more shards than necessary.`,
  ExactlyOnce: `Each command is executed once
    No operation of a client is executed twice, even if its shard moves.`,
  MapForward: `Clients never return to an older configuration
    The number of a client’s configuration never decreases.`,
  Atomic: `Transactions are atomic
    Every group executes its part of a committed transaction once, and nothing of an aborted one.`,
  ToldIsDecided: `Decisions are logged before they are sent
    A commit is sent only when it is in the log of the coordinating group; an abort only when the transaction is not open there.`,
  VoteIsLogged: `Yes votes are logged before they are sent
    A group votes yes only when the prepare record is in its log.`,
  PreparedLocked: `Prepared keys are locked
    The keys of a prepared transaction are locked until it is decided.`,
  MovesEnd: `Shard moves finish
    When there are no more faults, every move is completed within a limited time.`,
  LocksEnd: `Prepared transactions are decided
    When there are no more faults, every prepared transaction is decided within a limited time.`,
  Moved: `A shard was moved
    A group received a shard from another one.`,
  Committed: `A transaction was committed
    A transaction over several groups was committed.`,
  Answered: `A client was answered
    An operation of a client succeeded.`,
};

export const englishProperties = {
  ElectionSafety: inGroup('ElectionSafety'),
  LogMatching: inGroup('LogMatching'),
  LeaderCompleteness: inGroup('LeaderCompleteness'),
  StateMachineSafety: inGroup('StateMachineSafety'),
  ...propertyTexts<Omit<PropertyParams, GroupProperty>>(promises, {
    ServedByOne: ({ shard, groups }) => `${list(groups, 'none')} serve shard ${shard} at the same time.`,
    ShardKept: ({ shard }) => `No group has the data of shard ${shard} any more.`,
    MovedWhole: ({ group, shard, from, what }) =>
      `${group} has received shard ${shard} without the ${what} that ${from} has.`,
    OwnerExecutes: ({ group, shard, client, seq, owner }) =>
      `${group} executes operation ${seq} of ${client} on shard ${shard}, which ${owner === group ? 'it does not serve yet' : `belongs to ${owner ?? 'no group'}`}.`,
    ConfigsInOrder: ({ group, config, was }) => `${group} goes from configuration ${was} to configuration ${config}.`,
    Balanced: ({ config, most, least, mostShards, leastShards }) =>
      `In configuration ${config} ${most} has ${quantity(mostShards, 'shard')}, but ${least} has only ${leastShards}.`,
    FewestMoves: ({ config, moved, least }) =>
      `Configuration ${config} moves ${shardsText(moved)}, although ${quantity(least, 'move')} would be enough.`,
    ExactlyOnce: ({ group, client, seq }) => `${group} executes operation ${seq} of ${client} again.`,
    MapForward: ({ client, config, was }) =>
      `${client} goes back from configuration ${was} to configuration ${config}.`,
    Atomic: ({ group, tid, outcome, why }) =>
      `${group} ${outcome === 'commit' ? 'commits' : 'aborts'} its part of ${shortTid(tid)}, but ${WHY[why]}.`,
    ToldIsDecided: ({ node, tid, told, decided }) =>
      `${node} sends the decision to ${told} ${shortTid(tid)}, but in its group’s log ${decided === null ? 'nothing is decided yet' : `the decision is ${decided}`}.`,
    VoteIsLogged: ({ group, node, tid }) =>
      `${node} votes yes on ${shortTid(tid)}, but the log of ${group} has no prepare record.`,
    PreparedLocked: ({ group, tid, key }) =>
      `${shortTid(tid)} is prepared in ${group}, but ${key} is not locked for it.`,
    MovesEnd: ({ group, shard, since }) => `In ${group} the move of shard ${shard} has not ended since ${since} ms.`,
    LocksEnd: ({ group, tid, since }) => `${shortTid(tid)} has been prepared in ${group} since ${since} ms.`,
    Moved: ({ group, shard, from }) => `${group} received shard ${shard} from ${from}.`,
    Committed: ({ group, tid, participants }) =>
      `${group} committed ${shortTid(tid)} together with ${list(participants, 'none')}.`,
    Answered: ({ op }) => `Operation ${op} succeeded.`,
  }),
};
