/** What must be said of attached programs. */
import type { WordsOf } from '#protocols/kit/strings/protocol-strings.ts';
import type { LawTerms } from '#protocols/attached/verify/calls.ts';
import type { NoteTerms, SETTINGS } from '#protocols/attached/node/state.ts';
import type { ViewWords } from './view-types.ts';
import type { WorkloadWords } from './workload-types.ts';

type All = WordsOf<{
  rules: never;
  laws: LawTerms;
  notes: NoteTerms;
  lessons: never;
  settings: (typeof SETTINGS)[number]['key'];
  values: string;
  timers: 'timeout';
  view: object;
}>;

export interface AttachedWords extends Omit<All, 'client' | 'view'>, WorkloadWords {
  readonly view: ViewWords;
  readonly noDisks: string;
  readonly noRandomTests: string;
}
