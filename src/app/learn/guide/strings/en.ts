import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';

/** How a node behaves differently with a rule on, although its notes are the same. */
export type Change =
  | { readonly kind: 'forces'; readonly node: NodeId }
  | { readonly kind: 'sends'; readonly node: NodeId; readonly to: NodeId; readonly message: string }
  | { readonly kind: 'sets' | 'leaves'; readonly node: NodeId; readonly timer: string };

function change(one: Change): string {
  switch (one.kind) {
    case 'forces':
      return `${one.node} syncs this to disk first`;
    case 'sends':
      return `${one.node} also sends ${one.message} to ${one.to}`;
    case 'sets':
      return `${one.node} resets its ${one.timer}`;
    case 'leaves':
      return `${one.node} does not reset its ${one.timer}`;
  }
}

const en = {
  /** Turns the title of a note or an event into a sentence. */
  sentence: (title: string) => (/[.?!]$/.test(title) ? title : `${title}.`),
  /** The node does nothing, although the rule would make it act. */
  idle: (node: string) => `${node} does nothing here.`,
  ruleOff: (rule: string) => `The rule “${rule}” is off.`,
  /** `title` is the note that the node would produce with the rule on. */
  wouldSay: (title: string) => `With the rule on: ${title}.`,
  wouldNot: 'With the rule on, this does not happen.',
  /** `title` is the note that the node produced with the rule off. */
  without: (title: string) => `Without the rule: ${title}.`,
  wouldChange: (one: Change) => `With the rule on, ${change(one)}.`,
  /** `statement` is the first sentence of the rule's description. */
  otherwise: (statement: string) => `With the rule on: ${statement}`,
  broken: (property: string) => `This violates “${property}”.`,
  tryRule: (rule: string) => `Switch on “${rule}” and watch again.`,
  ruleOn: 'Switch the rule on',
  now: 'Here is the same run from the start, with the rule on.',
  holds: (property: string) => `This time “${property}” is not violated.`,
  /** Shown at the end of the run with the rule on. */
  heldWithRule: (rule: string, property: string) => `With “${rule}” on, “${property}” is not violated.`,
  failedWithout: (outcome: string) => `Without the rule: ${outcome}`,
  allRules: 'See the rules',
};

export const plainStrings = defineStrings('plain', en);
