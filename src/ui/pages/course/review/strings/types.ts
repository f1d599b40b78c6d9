/** The words of the section "Ask me again". A language is one more file here; a missing key is a compile error. */

export interface ReviewSectionStrings {
  readonly title: string;
  readonly text: string;
  readonly start: (count: number) => string;
  readonly practise: string;
  readonly scenario: string;
  readonly due: (count: number) => string;
  readonly next: (when: number) => string;
  readonly none: string;
  readonly done: string;
}
