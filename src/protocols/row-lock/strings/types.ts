import type { ValueOf } from '#protocols/kit/strings/protocol-strings.ts';
import type { ServiceWords } from '#protocols/locks/strings/types.ts';
import type { LessonId } from '#protocols/row-lock/scenarios/scenarios.ts';
import type { NoteTerms, RowRule } from '#protocols/row-lock/node/notes.ts';
import type { ROW_SETTINGS } from '#protocols/row-lock/node/settings.ts';
import type { ROW_TIMERS } from '#protocols/row-lock/node/state.ts';
import type { englishView } from './en-view.ts';

export type RowWords = ServiceWords<{
  rules: RowRule;
  laws: object;
  notes: NoteTerms;
  lessons: LessonId;
  settings: (typeof ROW_SETTINGS)[number]['key'];
  values: ValueOf<typeof ROW_SETTINGS>;
  timers: (typeof ROW_TIMERS)[number];
  view: typeof englishView;
}>;
