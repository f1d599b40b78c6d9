/** All that must be said about ZAB, in every language. */
import type { LawTerms } from '#protocols/zab/verify/properties.ts';
import type { ZabRule } from '#protocols/zab/verify/rules.ts';
import type { LessonId } from '#protocols/zab/scenarios/scenarios.ts';
import type { NoteTerms } from '#protocols/zab/node/notes.ts';
import type { ZAB_SETTINGS, ZabSetting } from '#protocols/zab/node/settings.ts';
import type { ZabTimer } from '#protocols/zab/node/state.ts';
import type { ValueOf, WordsOf } from '#protocols/kit/strings/protocol-strings.ts';
import type { englishView } from './en-view.ts';

/** What the view says beside a node, on a message and in the panels: another language says the same things. */
export type ViewWords = typeof englishView;

export type ZabWords = WordsOf<{
  rules: ZabRule;
  laws: LawTerms;
  notes: NoteTerms;
  lessons: LessonId;
  settings: ZabSetting;
  values: ValueOf<typeof ZAB_SETTINGS>;
  timers: ZabTimer;
  view: ViewWords;
}>;
