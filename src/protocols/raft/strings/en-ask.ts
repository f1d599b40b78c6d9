/** Raft's questions and answers in English. */
import { capitalise, joinList } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { commandText, nodeNames } from '#model/strings/en-phrases.ts';
import type { TextRef } from '#model/text-ref.ts';
import type { Route } from '#protocols/shared/kit/ask/questions.ts';
import { oneOf, routeText } from '#protocols/shared/kit/strings/en-ask.ts';

type Nodes = readonly NodeId[];
type Position = { readonly index: number; readonly term: number };

const label = ({ index, term }: Position): string => `entry ${index} of term ${term}`;

const en = {
  canEntry: (entry: Position, isLoss: boolean) => `Can ${label(entry)} still be ${isLoss ? 'lost' : 'committed'}?`,
  canLead: (node: NodeId) => `Can ${node} win the next election?`,
  wasCommitted: (node: NodeId, at: Millis) => `${node} committed it at ${at} ms.`,
  wasLost: (node: NodeId, at: Millis) => `${node} committed a conflicting entry at ${at} ms.`,
  everywhere: 'Every server has it on disk, so every future leader will have it.',
  gone: 'No server has it any more, and no message can bring it back.',
  guarded: (guards: Nodes, isLoss: boolean) =>
    `A new leader needs a vote from ${oneOf(guards)}, and ${guards.length === 1 ? 'its log is' : 'their logs are'} more up to date than any log ${isLoss ? 'without' : 'with'} this entry.`,
  notVoter: (node: NodeId) => `${node} is not a voter.`,
  outvoted: (node: NodeId, refusing: Nodes, voters: number) =>
    `The ${refusing.length === 1 ? `log of ${nodeNames(refusing)} is` : `logs of ${nodeNames(refusing)} are`} more up to date, so ${node} can get at most ${voters - refusing.length} of ${voters} votes. No leader can bring it up to date first.`,
  displaces(route: Route, other: Position, command: string | null, isSameIndex: boolean) {
    const name = command === null ? label(other) : command === 'no-op' ? 'a no-op' : commandText(command);
    const place = isSameIndex
      ? ' in its place'
      : `${command === null ? '' : ` as entry ${other.index}`}, which conflicts with it`;
    return routeText(route, 'win term', `commit ${name}${place}`);
  },
  commits: (route: Route, term: number | null) =>
    routeText(route, 'win term', term === null ? 'commit it' : `commit it together with an entry of term ${term}`),
  wins: (route: Route, votes: Nodes) =>
    routeText(
      { ...route, epoch: null },
      '',
      `win term ${route.epoch} with the ${votes.length === 1 ? 'vote' : 'votes'} of ${nodeNames(votes)}`,
    ),
  winsLater: ({ node, restarts, catchUp, epoch }: Route, votes: Nodes, index: number) =>
    `But not with its present log. Once ${restarts ? 'it has restarted and ' : ''}${catchUp!.from} has sent it entry ${index}, ${node} can win term ${epoch} with the votes of ${nodeNames(votes)}.`,
  entryNow: (entry: Position, isLoss: boolean) =>
    `${capitalise(label(entry))} is now ${isLoss ? 'lost' : 'committed'}.`,
  leaderNow: (node: NodeId) => `${node} has now won the next election.`,
  changingMembers: 'A change of membership is in progress, and the lab’s arguments need a fixed set of voters.',
  forcedCluster: (node: string) => `Its arguments need majorities that overlap, and ${node} has forced a new cluster.`,
  differentMembers: 'The servers started with different members.',
  differentSnapshots: 'The servers started with different snapshots.',
  inPrefix: (last: number) => `The entries up to ${last} are assumed to be committed. Ask about a later one.`,
  impossibleLogs: (term: number) =>
    `No run of Raft leads to the initial logs, which disagree about the log of the leader of term ${term}.`,
  reusedTerm: (term: number, highest: number) =>
    `A leader was elected in term ${term}, although the initial logs already reach term ${highest}. Give every server a currentTerm of at least ${highest}.`,
  noServer: (name: string, servers: Nodes) => `There is no server "${name}". Name ${nodeNames(servers, 'or')}.`,
  notAnEntry: (text: string) => `"${text}" is not an entry. Write INDEX@TERM, such as 2@3. Both start at 1.`,
  noEntry: (entry: Position, terms: readonly number[]) =>
    `No log has had ${label(entry)} so far. ${
      terms.length === 0
        ? 'Write the index first, as INDEX@TERM.'
        : `At that index, ask about ${joinList(
            terms.map((term) => `${entry.index}@${term}`),
            'or',
          )}.`
    }`,
};

export type RaftPhrase = TextRef<typeof en>;

export const raftAskStrings = defineStrings('raft-ask', en);
