/** The questions and answers of two-phase commit in English. */
import { joinList } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { TextRef } from '#model/text-ref.ts';

const CAUSES = {
  restart: 'restart without a commit record, which means abort',
  timeout: 'time out waiting for a participant, and abort',
  vote: 'get a No vote and abort',
};

const en = {
  canEnd: (tid: string, isCommit: boolean) => `Can transaction ${tid} still ${isCommit ? 'commit' : 'abort'}?`,
  wasDecided: (node: NodeId, isCommit: boolean, at: Millis) =>
    `${node} decided to ${isCommit ? 'commit' : 'abort'} at ${at} ms.`,
  wasForgotten: (node: NodeId, at: Millis) =>
    `${node} restarted at ${at} ms without a commit record, which means abort.`,
  commitLogged: (node: NodeId) => `The commit record is on ${node}’s disk.`,
  coordinatorCrashed: (node: NodeId) =>
    `${node} crashed before it wrote a commit record, and it keeps votes only in memory.`,
  partMissing: (coordinator: NodeId, node: NodeId) =>
    `${coordinator} needs a vote to commit from ${node}, which has given up its part of the transaction, lost it or never received it.`,
  cannotExecute: (node: NodeId) => `${node} cannot execute its part, so it cannot vote Yes.`,
  noResponse: (coordinator: NodeId, node: NodeId) =>
    `${coordinator} is waiting for a response from ${node} that can no longer come, and this coordinator does not ask twice.`,
  commits: (node: NodeId, isLogged: boolean) =>
    isLogged
      ? `${node} can restart and find the commit record on its disk.`
      : `${node} can collect the remaining votes in time and commit.`,
  aborts: (node: NodeId, cause: keyof typeof CAUSES, isCertain: boolean) =>
    `${isCertain ? 'No other outcome is left. ' : ''}${node} can ${CAUSES[cause]}.`,
  endedNow: (tid: string, isCommit: boolean) => `Transaction ${tid} is now ${isCommit ? 'committed' : 'aborted'}.`,
  toldToVoteNo: (node: NodeId) => `${node} was told to vote No once, but that vote could go to another transaction.`,
  paxosCommit: (setting: string) => `There are no questions about Paxos Commit. Switch the setting ${setting} off.`,
  noTransaction: (tid: string, known: readonly string[]) =>
    `No transaction "${tid}" has begun so far. ${known.length === 0 ? 'Ask at a later event.' : `Ask about ${joinList(known, 'or')}.`}`,
};

export type TwoPhasePhrase = TextRef<typeof en>;

export const twoPhaseAskStrings = defineStrings('two-phase-ask', en);
