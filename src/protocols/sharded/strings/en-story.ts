/** The English sentences of the sharded store's rounds. The table that uses them is in `story/`. */
import { joinList, plural } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { does, nodeList } from '#model/strings/en-phrases.ts';
import type { GroupId, Outcome, Reason, ShardId } from '#protocols/sharded/node/state.ts';
import { agree, the, type Named } from '#protocols/shared/transactions/strings/en-story.ts';
import { ADMIN } from './en-notes.ts';

type Groups = readonly GroupId[];
type Shards = readonly ShardId[];

/** A request's first key, and where the client's configuration places it. */
export interface Route {
  readonly key: string;
  readonly shard: ShardId;
  readonly group: GroupId;
  readonly isServed: boolean;
}

function shards(ids: Shards): string {
  const sorted = [...new Set(ids)].toSorted((a, b) => a - b);
  return `${plural(sorted.length, 'shard')} ${joinList(sorted)}`;
}

/** Null stands for the controller. */
const groupName = (group: GroupId | null): string => group ?? 'the controller';

const BUSY = {
  pulling: 'a shard that it needs has not arrived',
  locked: 'a key is locked',
  aborted: 'its transaction was aborted',
  nobody: 'a key belongs to no group',
};

const REASONS = {
  moved: 'a shard is not in place',
  locked: 'a key is locked',
  refused: 'an operation is not allowed',
  over: 'the request has already finished',
  silence: 'a vote did not arrive in time',
};

function applies(group: GroupId, config: number, pulls: Shards, leaves: Shards): string {
  const changes = [
    ...(leaves.length === 0 ? [] : [`stops serving ${shards(leaves)}`]),
    ...(pulls.length === 0 ? [] : [`takes on ${shards(pulls)}`]),
  ];
  return `${group} ${joinList([`applies configuration ${config}`, ...changes])}.`;
}

const en = {
  names: {
    refused: 'Request refused',
    lookup: 'Shard lookup',
    routing: 'Routing',
    wrongGroup: 'Wrong group',
    busy: 'Try later',
    duplicate: 'Repeated request',
    failover: 'Failover',
    configuration: 'New configuration',
    moveWaits: 'Move waits',
    handover: 'Handover',
    transfer: 'Shard transfer',
    install: 'Shard installed',
    cleanUp: 'Clean-up',
    prepare: 'Prepare (phase 1)',
    vote: 'Vote',
    decision: { commit: 'Commit (phase 2)', abort: 'Abort (phase 2)' },
    outcome: { commit: 'Committed', abort: 'Aborted' },
    presumption: 'Presumed abort',
  },
  leaderOf: (groups: readonly (GroupId | null)[]) => `the leader of ${joinList(groups.map(groupName))}`,

  asksForMap: (clients: readonly NodeId[], isFirst: boolean) =>
    `${does(clients, 'asks', 'ask')} the controller ${isFirst ? 'which group of servers holds each shard' : 'for a newer configuration'}.`,
  routes: (client: NodeId, config: number, route: Route | null) =>
    route === null
      ? `${client} receives configuration ${config}.`
      : `${client} learns that ${route.key} is in shard ${route.shard}, which ${route.isServed ? `${route.group} serves` : `is assigned to ${route.group}`}, and sends its request there.`,
  adminRefusals: ADMIN,
  operationRefused: (command: string) =>
    [
      ...(/(^|; )check /.test(command) ? ['a key does not have the value that it checks for'] : []),
      ...(/(^|; )(add|transfer) /.test(command) ? ['a balance is too low or not a number'] : []),
    ].join(', or '),
  wrongGroup: (group: GroupId, client: NodeId, config: number) =>
    `${group} refuses ${client}’s request, because it does not own the key in configuration ${config}.`,
  busy: (group: GroupId, client: NodeId, why: keyof typeof BUSY) =>
    `${group} tells ${client} to try later, because ${BUSY[why]}.`,
  repeatsResponse: (group: GroupId, client: NodeId) =>
    `${group} finds that ${client}’s request was already executed, and does not execute it again.`,
  failsOver: (node: NodeId, group: GroupId | null) => `${node} becomes the leader of ${groupName(group)}.`,

  configures: (config: number, command: string, moved: Shards) =>
    `For “${command}”, the controller creates configuration ${config}${moved.length === 0 ? '' : `, which reassigns ${shards(moved)}`}.`,
  defers: (group: GroupId, config: number) =>
    `${group} holds back configuration ${config}, because a prepared transaction has locks on a shard that it affects.`,
  applies,
  gives: (group: GroupId, to: GroupId, ids: Shards) => `${group} sends the data of ${shards(ids)} to ${to}.`,
  startsGiving: (group: GroupId, to: GroupId, ids: Shards) =>
    `${group} starts to send the data of ${shards(ids)} to ${to}.`,
  installs: (group: GroupId, ids: Shards) =>
    `${group} has stored ${shards(ids)} in its log, and starts serving the keys.`,
  deletes: (group: GroupId, ids: Shards) => `${group} deletes its old copy of ${shards(ids)}.`,

  coordinates: (group: GroupId, client: NodeId, participants: Groups) =>
    `${group} coordinates ${client}’s transaction: it prepares its own part, and asks ${nodeList(participants)} to do the same.`,
  /** `why` is null for a yes. */
  votes: (groups: Groups, named: Named, why: Reason) =>
    `${does(groups, 'votes', 'vote')} ${why === null ? 'yes' : 'no'} on ${the(named)}${why === null ? '' : `, because ${REASONS[why]}`}.`,
  decides: (group: GroupId, named: Named, outcome: Outcome, why: Reason) =>
    `${group} logs its decision to ${outcome} ${the(named)}${why === null ? '' : `, because ${REASONS[why]}`}.`,
  whyLogged: 'The decision is in the group’s replicated log, so it survives a crash of the group’s leader.',
  obeys: (groups: Groups, named: Named, outcome: Outcome) =>
    `${does(groups, 'learns', 'learn')} the decision and ${outcome}${agree(groups, 's', '')} ${the(named)}.`,
  presumes: (group: GroupId, to: GroupId, named: Named) =>
    `${group} has no open record of ${the(named)}, so it tells ${to} to abort.`,
};

export type ShardedStoryStrings = typeof en;

export const shardedStoryStrings = defineStrings('shardedStory', en);
