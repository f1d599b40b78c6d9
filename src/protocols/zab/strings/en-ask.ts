/** ZAB's questions and answers in English. */
import { joinList } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { nodeNames } from '#model/strings/en-phrases.ts';
import type { TextRef } from '#model/text-ref.ts';
import type { Route } from '#protocols/shared/kit/ask/questions.ts';
import { oneOf, routeText } from '#protocols/shared/kit/strings/en-ask.ts';

type Nodes = readonly NodeId[];

const en = {
  canProposal: (zxid: string, isLoss: boolean) => `Can proposal ${zxid} still be ${isLoss ? 'lost' : 'committed'}?`,
  wasCommitted: (node: NodeId, at: Millis) => `${node} committed it at ${at} ms.`,
  wasLost: (node: NodeId, epoch: number, at: Millis) =>
    `${node} started broadcasting in epoch ${epoch} without it at ${at} ms.`,
  inSnapshot: 'An initial snapshot covers it, so it was committed before the run.',
  gone: 'No voter has it, and no message can bring it back.',
  guarded: (guards: Nodes, isLoss: boolean) =>
    `A new leader needs ${oneOf(guards)}, and ${guards.length === 1 ? 'its history is' : 'their histories are'} newer than any history ${isLoss ? 'without' : 'with'} this proposal.`,
  leavesOut: (route: Route, truncating: Nodes) =>
    `${truncating.length === 0 ? '' : `${nodeNames(truncating)} can truncate it while reconnecting, and crash. `}${routeText(route, 'establish epoch', 'start broadcasting without it')}`,
  commits: (route: Route) => routeText(route, 'establish epoch', 'commit it once a quorum has acknowledged it'),
  proposalNow: (zxid: string, isLoss: boolean) => `Proposal ${zxid} is now ${isLoss ? 'lost' : 'committed'}.`,
  mayTruncate: (leader: NodeId) =>
    `A majority of disks is not enough, because a follower that reconnects to ${leader} first truncates its uncommitted proposals.`,
  tooLong: (limit: number) =>
    `The search covers histories of up to ${limit} proposals. Give only the ends of the histories, in a table or a scenario file with "consensusLab": 15.`,
  initialSnapshot: 'Its arguments cover initial snapshots only as a prefix that all servers share.',
  impossibleHistories: (zxid: string) =>
    `No run of ZAB leads to the initial disks, which have a gap or a contradiction at or before ${zxid}.`,
  epochNotJoined: (epoch: number) =>
    `The initial disks have a proposal of epoch ${epoch}, which no quorum has joined. Give a quorum a currentEpoch of at least ${epoch}.`,
  reusedEpoch: (epoch: number, highest: number) =>
    `A leader established epoch ${epoch}, although the initial disks already reach epoch ${highest}. Give every server an acceptedEpoch of at least ${highest}.`,
  noProposal: (text: string, known: readonly string[]) =>
    `There has been no proposal "${text}" so far. ${known.length === 0 ? 'Ask at a later event.' : `Name a zxid such as ${joinList(known, 'or')}.`}`,
};

export type ZabPhrase = TextRef<typeof en>;

export const zabAskStrings = defineStrings('zab-ask', en);
