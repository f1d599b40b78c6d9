/** All that must be said about two-phase commit, in every language: what has no words does not compile. */
import type { ValueOf, StringsOf } from '#protocols/kit/strings/protocol-strings.ts';
import type { PropertyParams } from '#protocols/two-phase/verify/properties.ts';
import type { ScenarioId } from '#protocols/two-phase/scenarios/scenarios.ts';
import type { NoteParams } from '#protocols/two-phase/node/notes.ts';
import type { TWO_PHASE_SETTINGS, TwoPhaseSetting } from '#protocols/two-phase/node/settings.ts';
import type { TimerKind } from '#protocols/two-phase/node/state.ts';
import type { TwoPhaseRule } from '#protocols/two-phase/verify/rules.ts';
import type { englishView } from './en-view.ts';

/** What the view says beside a node, on a message and in the panels. */
export type ViewStrings = typeof englishView;

export type TwoPhaseStrings = StringsOf<{
  rules: TwoPhaseRule;
  properties: PropertyParams;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: TwoPhaseSetting;
  values: ValueOf<typeof TWO_PHASE_SETTINGS>;
  timers: TimerKind;
  view: ViewStrings;
}>;
