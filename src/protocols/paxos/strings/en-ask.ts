/** Paxos's questions and answers in English. */
import { joinList } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { nodeNames } from '#model/strings/en-phrases.ts';
import type { TextRef } from '#model/text-ref.ts';

type Votes = readonly (readonly [node: NodeId, value: string, ballot: string])[];

const wanted = (value: string, isLoss: boolean): string => (isLoss ? `a value other than ${value}` : value);

const en = {
  canChoose: (value: string, isLoss: boolean) => `Can ${wanted(value, isLoss)} still be chosen?`,
  wasLearned: (node: NodeId, value: string, at: Millis) => `${node} learned at ${at} ms that ${value} is chosen.`,
  guarded: (votes: Votes, value: string, isLoss: boolean) =>
    `Every new ballot hears from ${votes.length === 1 ? '' : 'one of '}${joinList(votes.map(([node, own, ballot]) => `${node} (${own} in ${ballot})`))}, and must adopt the latest vote. No vote for ${wanted(value, isLoss)} can be that late.`,
  alreadyChosen: (value: string, ballot: string, learner: NodeId) =>
    `The value ${value} is already chosen, because a quorum accepted it in ballot ${ballot}. No server knows that yet, but ${learner} can find out.`,
  proposes: (node: NodeId, promises: readonly NodeId[], value: string, ballot: string, from: NodeId | null) =>
    `With promises from ${nodeNames(promises)}, ${node} can ${from === null ? `propose ${value}` : `adopt ${value} from ${from === node ? 'its own' : `${from}’s`} vote`} and have it accepted in ballot ${ballot}.`,
  finishes: (value: string, ballot: string) => `A quorum can still accept ${value} in ballot ${ballot}.`,
  chosenNow: (learner: NodeId, value: string, loser: string | null) =>
    `${learner} now knows that ${value} is chosen${loser === null ? '' : `, so ${loser} is lost`}.`,
  impossibleVotes: (ballot: string) =>
    `No run of Paxos leads to the initial votes, because a vote for another value contradicts ballot ${ballot}.`,
  similar: (value: string, other: string) => `Did you mean “${other}”? It is a different value from “${value}”.`,
  notAValue: (text: string) => `"${text}" is not a value. Write one word, such as tea.`,
};

export type PaxosPhrase = TextRef<typeof en>;

export const paxosAskStrings = defineStrings('paxos-ask', en);
