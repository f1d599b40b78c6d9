/** What must be said of attached programs. */
import type { WordsOf } from '#protocols/kit/words/catalogue.ts';
import type { NoteTerms, SETTINGS } from '#protocols/attached/node/state.ts';

type All = WordsOf<{
  rules: never;
  laws: object;
  notes: NoteTerms;
  lessons: never;
  settings: (typeof SETTINGS)[number]['key'];
  values: string;
  timers: 'timeout';
  view: object;
}>;

export interface AttachedWords extends Omit<All, 'client' | 'view'> {
  /** What is wrong with a command. */
  readonly usage: string;
  readonly noDisks: string;
  readonly noRandomTests: string;
}
