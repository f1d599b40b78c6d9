/** What must be said of the skeleton. */
import type { WordsOf } from '#protocols/kit/strings/protocol-strings.ts';
import type { LawTerms } from '#protocols/skeleton/verify/properties.ts';
import type { LessonId } from '#protocols/skeleton/scenarios/scenarios.ts';
import type { NoteTerms, SkeletonRule } from '#protocols/skeleton/node/state.ts';

type All = WordsOf<{
  rules: SkeletonRule;
  laws: LawTerms;
  notes: NoteTerms;
  lessons: LessonId;
  settings: never;
  values: never;
  timers: never;
  view: object;
}>;

export interface SkeletonWords extends Pick<All, 'name' | 'rules' | 'laws' | 'notes' | 'lessons'> {
  /** What is wrong with a command. */
  readonly usage: string;
}
