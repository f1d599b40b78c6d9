/** What guides say that are made from a run and not written for it. */
import type { NodeId } from '#model/protocol.ts';

/** How an operation of a client ended, if one did. */
export interface Answer {
  readonly op: string;
  readonly client: string;
  readonly command: string;
  readonly outcome: string;
  /** null: there is none to speak of. */
  readonly result: string | null;
}

/** What a node does otherwise with a rule on, although it says the same of itself. */
export type Change =
  | { readonly kind: 'forces'; readonly node: NodeId }
  | { readonly kind: 'sends'; readonly node: NodeId; readonly to: NodeId; readonly message: string }
  | { readonly kind: 'sets' | 'leaves'; readonly node: NodeId; readonly timer: string }
  | (ChangedField & { readonly kind: 'says'; readonly to: NodeId; readonly message: string })
  | (ChangedField & { readonly kind: 'keeps'; readonly node: NodeId; readonly on: 'disk' | 'memory' });

export interface ChangedField {
  readonly field: string;
  readonly value: string;
  /** Without the rule; '': nothing. */
  readonly was: string;
}

export interface PlainStrings {
  /** What a node says of itself, or what was done to it, as a sentence. */
  readonly sentence: (title: string) => string;
  readonly answered: (answer: Answer) => string;
  /** A node does nothing where a rule would have it do something. */
  readonly idle: (node: string) => string;
  readonly ruleOff: (rule: string) => string;
  /** Instead of what happened. `title`: what the node would say. */
  readonly wouldSay: (title: string) => string;
  readonly wouldNot: string;
  /** Beside what happens with it on. `title`: what the node said then. */
  readonly without: (title: string) => string;
  readonly wouldChange: (change: Change) => string;
  /** It differs in what has no words. */
  readonly otherwise: string;
  readonly broken: (property: string) => string;
  readonly tryRule: string;
  readonly ruleOn: string;
  readonly now: string;
  readonly holds: (property: string) => string;
  /** At the end, of the run with the rule on. */
  readonly heldWithRule: (property: string) => string;
  readonly allRules: string;
}
