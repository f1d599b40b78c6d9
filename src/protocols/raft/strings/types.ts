/**
 * All that must be said about Raft, in every language. The keys are unions taken from the code, so a rule, law, note,
 * lesson or setting without words does not compile, and neither do words that ask a note for a term that it has not.
 */
import type { LawTerms } from '#protocols/raft/verify/properties.ts';
import type { RaftRule } from '#protocols/raft/verify/rules.ts';
import type { LessonId } from '#protocols/raft/scenarios/scenarios.ts';
import type { NoteTerms } from '#protocols/raft/node/notes.ts';
import type { RAFT_SETTINGS, RaftSetting } from '#protocols/raft/node/settings.ts';
import type { RaftTimer } from '#protocols/raft/node/state.ts';
import type { ValueOf, WordsOf } from '#protocols/kit/strings/protocol-strings.ts';
import type { englishView } from './en-view.ts';

export type RaftWords = WordsOf<{
  rules: RaftRule;
  laws: LawTerms;
  notes: NoteTerms;
  lessons: LessonId;
  settings: RaftSetting;
  values: ValueOf<typeof RAFT_SETTINGS>;
  timers: RaftTimer;
  view: ViewWords;
}>;

/** What the view says beside a node, on a message and in the panels: every language has what English has. */
export type ViewWords = typeof englishView;
