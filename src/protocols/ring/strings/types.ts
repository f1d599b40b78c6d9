/**
 * All that must be said about the ring, in every language. The keys are unions taken from the code, so a rule, property, note,
 * scenario or setting without words does not compile, and neither do words that ask for a term that is not there.
 */
import type { PropertyParams } from '#protocols/ring/verify/properties.ts';
import type { RingRule } from '#protocols/ring/verify/rules.ts';
import type { ScenarioId } from '#protocols/ring/scenarios/scenarios.ts';
import type { NoteParams } from '#protocols/ring/node/notes.ts';
import type { RING_SETTINGS, RingSetting } from '#protocols/ring/node/settings.ts';
import type { TimerKind } from '#protocols/ring/node/state.ts';
import type { ValueOf, StringsOf } from '#protocols/kit/strings/protocol-strings.ts';
import type { englishView } from './en-view.ts';

/** What the view says beside a node, on a message and in the panels: another language says the same things. */
export type ViewStrings = typeof englishView;

export type RingStrings = StringsOf<{
  rules: RingRule;
  properties: PropertyParams;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: RingSetting;
  values: ValueOf<typeof RING_SETTINGS>;
  timers: TimerKind;
  view: ViewStrings;
}>;
