/** What a page says when a live run cannot do something. Reasons are parts of a sentence. */
export interface LiveStrings {
  /** The name of the branch that a rerun begins. */
  readonly branch: (seq: number) => string;
  readonly future: string;
  readonly earlierBranch: string;
  readonly exited: string;
  readonly rerunning: string;
  readonly noAnswer: string;
  readonly otherRun: { readonly title: string; readonly detail: string };
}
