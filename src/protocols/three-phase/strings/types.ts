/** All that must be said about three-phase commit, in every language: what has no words does not compile. */
import type { ValueOf, StringsOf } from '#protocols/kit/strings/protocol-strings.ts';
import type { PropertyParams } from '#protocols/three-phase/verify/properties.ts';
import type { ScenarioId } from '#protocols/three-phase/scenarios/scenarios.ts';
import type { NoteParams } from '#protocols/three-phase/node/notes.ts';
import type { THREE_PHASE_SETTINGS, ThreePhaseSetting } from '#protocols/three-phase/node/settings.ts';
import type { SiteTimer } from '#protocols/three-phase/node/state.ts';
import type { ThreePhaseRule } from '#protocols/three-phase/verify/rules.ts';
import type { englishView } from './en-view.ts';

/** What the view says beside a node, on a message and in the panels. */
export type ViewStrings = typeof englishView;

export type ThreePhaseStrings = StringsOf<{
  rules: ThreePhaseRule;
  properties: PropertyParams;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: ThreePhaseSetting;
  values: ValueOf<typeof THREE_PHASE_SETTINGS>;
  timers: SiteTimer;
  view: ViewStrings;
}>;
