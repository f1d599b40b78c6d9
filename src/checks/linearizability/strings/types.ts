/** What is wrong with a history, as a history: one sentence each, in one line and without a full stop. */

/** `index`: the event's own number, or its place in the file, from 0. */
export interface PairingErrorStrings {
  readonly alreadyOpen: (index: number, process: string, since: number) => string;
  readonly neverAsked: (index: number, process: string) => string;
  /** `answered`, `asked`: what each event names as its function. */
  readonly otherQuestion: (index: number, process: string, answered: string, asked: string) => string;
  readonly afterUnknown: (index: number, process: string, since: number) => string;
}
