/** The words of the why card, but for what a choice did: see `app/choices`. */
import type { ChoiceDescription } from '#app/choices/strings/en.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Refusal } from '#model/refusal.ts';
import type { MessageView } from '#model/view.ts';
import type { Loss } from '#model/world.ts';

export interface WhyStrings {
  readonly card: string;
  /** The border above it. */
  readonly resize: string;
  readonly contradicts: string;
  readonly beginning: ChoiceDescription;
  readonly manual: string;
  readonly planned: string;
  readonly refusedPlan: (why: Refusal) => ChoiceDescription;
  readonly torn: (node: NodeId, effects: number) => string;
  readonly threw: (node: NodeId) => string;
  readonly losses: { readonly [why in LossReason]: string };
  readonly lost: (what: string, why: string) => string;
  readonly sent: (type: string, to: readonly NodeId[]) => string;
  readonly changed: (node: NodeId, field: string, was: string, is: string) => string;
  /** Of a message that a node took in without a word, an answer or a change that is shown; `noted`: its state is another all the same. */
  readonly taken: (kind: MessageView['kind'], from: NodeId, to: NodeId, noted: boolean) => string;
  /** Of a timer, likewise. */
  readonly idle: (node: NodeId) => string;
  readonly startsAgain: (node: NodeId, timer: string) => string;
  readonly ruleOn: string;
  readonly ruleOff: string;
  readonly ruleTitle: (rule: string) => string;
  readonly cause: string;
  readonly effect: string;
  readonly noCause: string;
  readonly violated: (property: string) => string;
  readonly stuck: ChoiceDescription;
}

export type LossReason = Loss['why'];
