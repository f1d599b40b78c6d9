import type { Guide } from '#model/guide.ts';

export interface OpeningStrings {
  readonly brand: string;
  readonly real: string;
  readonly skip: string;
  readonly stage: string;
  readonly client: string;
  readonly leader: string;
  readonly crashed: string;
  readonly votes: (have: number, of: number) => string;
  readonly howToAnswer: { readonly click: string; readonly tap: string };
  readonly openRun: string;
  readonly tour: TourStrings;
}

/** What is said while the lab's parts appear one after another, and when what was asked for is done. */
export interface TourStrings {
  readonly skip: string;
  readonly timeline: (crashed: string) => TaskText;
  readonly server: (crashed: string) => TaskText;
  readonly logs: (entry: string) => TaskText;
  readonly properties: (node: string) => TaskText;
  readonly switchOff: string;
  readonly end: Guide['end'];
}

export interface TaskText {
  readonly ask: string;
  readonly hint?: string;
  readonly now: string;
}
