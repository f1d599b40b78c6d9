/**
 * All that must be said about the sharded store, in every language. The keys are unions taken from the code, so a rule,
 * property, note, scenario or setting without words does not compile, and neither do words that ask for a term that is not there.
 */
import type { ValueOf, StringsOf } from '#protocols/kit/strings/protocol-strings.ts';
import type { PropertyParams } from '#protocols/sharded/verify/properties.ts';
import type { ShardedRule } from '#protocols/sharded/verify/rules.ts';
import type { ScenarioId } from '#protocols/sharded/scenarios/scenarios.ts';
import type { NoteParams } from '#protocols/sharded/node/notes.ts';
import type { SHARDED_SETTINGS, ShardedSetting } from '#protocols/sharded/node/settings.ts';
import type { englishView } from './en-view.ts';

export type ShardedStrings = StringsOf<{
  rules: ShardedRule;
  properties: PropertyParams;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: ShardedSetting;
  values: ValueOf<typeof SHARDED_SETTINGS>;
  /** Raft names its own. */
  timers: 'poll';
  view: ViewStrings;
}>;

/** What the view says beside a node, on a message and in the panels: every language has what English has. */
export type ViewStrings = typeof englishView;
