export interface GuideStrings {
  readonly guide: string;
  /** `step`: of how many. */
  readonly step: (step: number, of: number) => string;
  readonly next: string;
  /** Each sentence stays until the reader goes on; and the other way. */
  readonly pause: string;
  readonly goOn: string;
  readonly leave: string;
  /** On a phone, where only its sentence is there while something is selected. */
  readonly unfold: string;
  readonly showMe: string;
  readonly youSaid: (answer: string) => string;
  readonly right: string;
  readonly wrong: (answer: string, right: string) => string;
  /** An action that several may be chosen for: Crash n1; Write x = 1 on n1. */
  readonly on: (action: string, node: string) => string;
  /** The same sentence for a finger: "Click" becomes "Tap". */
  readonly forTouch: (text: string) => string;
  readonly elsewhere: string;
  readonly back: string;
  readonly saw: string;
  /** In place of what would answer a question. */
  readonly hidden: string;
  /** Of a scenario in a list: there is something to answer or to do. */
  readonly handsOn: string;
}
