/** All that must be said about three-phase commit, in every language: what has no words does not compile. */
import type { ValueOf, WordsOf } from '#protocols/kit/strings/protocol-strings.ts';
import type { LawTerms } from '#protocols/three-phase/verify/properties.ts';
import type { LessonId } from '#protocols/three-phase/scenarios/scenarios.ts';
import type { NoteTerms } from '#protocols/three-phase/node/notes.ts';
import type { THREE_PHASE_SETTINGS, ThreePhaseSetting } from '#protocols/three-phase/node/settings.ts';
import type { SiteTimer } from '#protocols/three-phase/node/state.ts';
import type { ThreePhaseRule } from '#protocols/three-phase/verify/rules.ts';
import type { englishView } from './en-view.ts';

/** What the view says beside a node, on a message and in the panels. */
export type ViewWords = typeof englishView;

export type ThreePhaseWords = WordsOf<{
  rules: ThreePhaseRule;
  laws: LawTerms;
  notes: NoteTerms;
  lessons: LessonId;
  settings: ThreePhaseSetting;
  values: ValueOf<typeof THREE_PHASE_SETTINGS>;
  timers: SiteTimer;
  view: ViewWords;
}>;
