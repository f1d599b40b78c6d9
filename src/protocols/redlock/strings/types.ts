import type { ValueOf } from '#protocols/kit/strings/protocol-strings.ts';
import type { ServiceWords } from '#protocols/locks/strings/types.ts';
import type { KeyNotes, LibraryNotes, RedlockRule } from '#protocols/redis/node/notes.ts';
import type { LawTerms } from '#protocols/redlock/verify/properties.ts';
import type { LessonId } from '#protocols/redlock/scenarios/scenarios.ts';
import type { RestartNotes } from '#protocols/redlock/node/notes.ts';
import type { SETTINGS, TIMERS } from '#protocols/redlock/node/state.ts';
import type { englishView } from './en-view.ts';

export type RedlockWords = ServiceWords<{
  rules: RedlockRule;
  laws: LawTerms;
  notes: KeyNotes & LibraryNotes & RestartNotes;
  lessons: LessonId;
  settings: (typeof SETTINGS)[number]['key'];
  values: ValueOf<typeof SETTINGS>;
  timers: (typeof TIMERS)[number];
  view: typeof englishView;
}>;
