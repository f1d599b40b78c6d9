export interface WorksheetStrings {
  readonly button: string;
  readonly title: string;
  readonly text: string;
  readonly close: string;
  readonly lessons: string;
  readonly all: string;
  readonly core: string;
  part(title: string): string;
  readonly pages: string;
  readonly contents: { readonly [contents in 'both' | 'questions' | 'answers']: string };
  readonly print: string;
  readonly markdown: string;
  readonly working: string;
  count(pages: number): string;
  failed(why: string): string;

  lesson(number: number, title: string): string;
  /** The title of one that has none. */
  readonly exercise: string;
  answer(title: string): string;
  readonly name: string;
  /** `index`: from 0. */
  option(index: number, text: string): string;
  readonly reason: string;
  readonly steps: string;
  readonly reasonAndSteps: string;
  readonly open: string;
  readonly openWithoutCode: string;
  readonly code: string;
  readonly pictures: { readonly stage: string; readonly both: string; readonly placed: string; readonly moved: string };
  readonly moved: (scheme: string, share: string) => string;
  logs(title: string, epoch: string | null): string;
  /** How the state of an entry is shown on paper, and in Markdown. */
  readonly edges: string;
  readonly marks: string;
}
