/** All that must be said about ZAB, in every language. */
import type { PropertyParams } from '#protocols/zab/verify/properties.ts';
import type { ZabRule } from '#protocols/zab/verify/rules.ts';
import type { ScenarioId } from '#protocols/zab/scenarios/scenarios.ts';
import type { NoteParams } from '#protocols/zab/node/notes.ts';
import type { ZAB_SETTINGS, ZabSetting } from '#protocols/zab/node/settings.ts';
import type { ZabTimer } from '#protocols/zab/node/state.ts';
import type { ValueOf, StringsOf } from '#protocols/kit/strings/protocol-strings.ts';
import type { englishView } from './en-view.ts';

/** What the view says beside a node, on a message and in the panels: another language says the same things. */
export type ViewStrings = typeof englishView;

export type ZabStrings = StringsOf<{
  rules: ZabRule;
  properties: PropertyParams;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: ZabSetting;
  values: ValueOf<typeof ZAB_SETTINGS>;
  timers: ZabTimer;
  view: ViewStrings;
}>;
