import type { PropertyParams } from '#protocols/chubby/verify/properties.ts';
import type { ScenarioId } from '#protocols/chubby/scenarios/scenarios.ts';
import type { ChubbyRule, NoteParams } from '#protocols/chubby/node/notes.ts';
import type { CHUBBY_SETTINGS } from '#protocols/chubby/node/settings.ts';
import type { LIBRARY_TIMERS, MASTER_TIMERS, RESOURCE_TIMERS } from '#protocols/chubby/node/state.ts';
import type { ServiceStrings } from '#protocols/locks/strings/types.ts';
import type { englishView } from './en-view.ts';

export type ChubbyStrings = ServiceStrings<{
  rules: ChubbyRule | 'fence-writes';
  properties: PropertyParams;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: (typeof CHUBBY_SETTINGS)[number]['key'];
  values: never;
  timers: (typeof MASTER_TIMERS | typeof LIBRARY_TIMERS | typeof RESOURCE_TIMERS)[number];
  view: typeof englishView;
}>;
