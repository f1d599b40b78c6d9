/**
 * All that must be said about the sharded store, in every language. The keys are unions taken from the code, so a rule,
 * law, note, lesson or setting without words does not compile, and neither do words that ask for a term that is not there.
 */
import type { ValueOf, WordsOf } from '#protocols/kit/strings/protocol-strings.ts';
import type { LawTerms } from '#protocols/sharded/verify/properties.ts';
import type { ShardedRule } from '#protocols/sharded/verify/rules.ts';
import type { LessonId } from '#protocols/sharded/scenarios/scenarios.ts';
import type { NoteTerms } from '#protocols/sharded/node/notes.ts';
import type { SHARDED_SETTINGS, ShardedSetting } from '#protocols/sharded/node/settings.ts';
import type { englishView } from './en-view.ts';

export type ShardedWords = WordsOf<{
  rules: ShardedRule;
  laws: LawTerms;
  notes: NoteTerms;
  lessons: LessonId;
  settings: ShardedSetting;
  values: ValueOf<typeof SHARDED_SETTINGS>;
  /** Raft names its own. */
  timers: 'poll';
  view: ViewWords;
}>;

/** What the view says beside a node, on a message and in the panels: every language has what English has. */
export type ViewWords = typeof englishView;
