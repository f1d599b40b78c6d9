/** What a choice did when no rule of the protocol speaks for itself. */
import type { Choice, ChoiceOf } from '#model/choice.ts';
import type { NodeId } from '#model/protocol.ts';
import type { EventText } from '#model/view.ts';

/** A headline, and a sentence where one is worth it. */
export type ChoiceDescription = EventText;

/** `message`: the packet's type, if the choice is about a packet; `answer`: what it tells a client. */
export interface ChoiceContext {
  readonly message: string;
  readonly answer: string | null;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly timer: string;
  /** The node had never run before. */
  readonly first: boolean;
}

export interface ChoiceStrings {
  readonly choices: {
    readonly [T in Choice['type']]: (choice: ChoiceOf<T>, about: ChoiceContext) => ChoiceDescription;
  };
  /** Not a message of the protocol: news that the connection is lost. */
  readonly reset: (about: ChoiceContext) => ChoiceDescription;
  /** A packet's way ended when it should have been delivered. */
  readonly undelivered: (about: ChoiceContext) => ChoiceDescription;
}
