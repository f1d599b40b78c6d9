import type { LawTerms } from '#protocols/chubby/verify/properties.ts';
import type { LessonId } from '#protocols/chubby/scenarios/scenarios.ts';
import type { ChubbyRule, NoteTerms } from '#protocols/chubby/node/notes.ts';
import type { CHUBBY_SETTINGS } from '#protocols/chubby/node/settings.ts';
import type { LIBRARY_TIMERS, MASTER_TIMERS, RESOURCE_TIMERS } from '#protocols/chubby/node/state.ts';
import type { ServiceWords } from '#protocols/locks/strings/types.ts';
import type { englishView } from './en-view.ts';

export type ChubbyWords = ServiceWords<{
  rules: ChubbyRule | 'fence-writes';
  laws: LawTerms;
  notes: NoteTerms;
  lessons: LessonId;
  settings: (typeof CHUBBY_SETTINGS)[number]['key'];
  values: never;
  timers: (typeof MASTER_TIMERS | typeof LIBRARY_TIMERS | typeof RESOURCE_TIMERS)[number];
  view: typeof englishView;
}>;
