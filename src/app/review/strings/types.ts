/** The words of questions that are made from runs. A language is one more file here; a missing key is a compile error. */
import type { Decisions } from '#app/review/decisions.ts';
import type { RunQuestion } from '#app/review/question.ts';
import type { Problem } from '#app/state.ts';
import type { ProtocolStrings } from '#model/protocol-strings.ts';
import type { NodeId } from '#model/protocol.ts';

/** The terms that all notes of a decision have. */
interface DecisionParams {
  readonly vote: { candidate: NodeId; term: number };
  readonly commit: { index: number };
  readonly append: { from: NodeId; prevLogIndex: number };
  readonly accept: { from: NodeId; ballot: number; value: string };
  readonly value: { promises: readonly NodeId[]; earlier: readonly NodeId[] };
  readonly sync: { learner: NodeId; peerZxid: number; min: number; max: number };
}

/** `given`: what the reader is told before `ask`; `outcome`: what happened. */
export interface ReviewStrings {
  readonly decisions: {
    readonly [id in keyof Decisions]: {
      readonly given: (node: NodeId, params: DecisionParams[id], protocolStrings: ProtocolStrings) => string;
      readonly ask: (node: NodeId) => string;
      readonly options: { readonly [option in keyof Decisions[id]['options']]: string };
    };
  };
  readonly leader: {
    readonly given: string;
    readonly ask: string;
    readonly outcome: (node: NodeId) => RunQuestion['outcome'];
  };
  readonly entry: {
    readonly given: (node: NodeId, index: number) => string;
    readonly ask: (node: NodeId) => string;
    readonly commits: string;
    readonly stepsDown: string;
  };
  readonly transaction: {
    readonly given: (yes: readonly NodeId[], no: readonly NodeId[]) => string;
    readonly ask: (node: NodeId) => string;
    readonly commits: string;
    readonly aborts: string;
    readonly waits: string;
  };
  readonly answer: {
    readonly unanswered: (command: string) => string;
    readonly given: (writes: readonly string[]) => string;
    readonly ask: (client: NodeId, command: string, server: NodeId) => string;
    readonly outcome: (client: NodeId, result: string) => string;
    readonly linearizable: string;
    readonly notLinearizable: string;
  };
  readonly property: { readonly given: string; readonly ask: string; readonly outcome: (property: string) => string };
  readonly rulesOff: (titles: readonly string[]) => string;
  readonly setting: (title: string, value: string) => string;
  readonly watch: string;
  readonly next: (left: number) => string;
  readonly back: string;
  readonly noQuestion: Omit<Problem, 'kind'>;
  readonly notLoaded: (why: string) => Omit<Problem, 'kind'>;
}
