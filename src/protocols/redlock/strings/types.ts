import type { ValueOf } from '#protocols/kit/strings/protocol-strings.ts';
import type { ServiceStrings } from '#protocols/locks/strings/types.ts';
import type { KeyNotes, LibraryNotes, RedlockRule } from '#protocols/redis/node/notes.ts';
import type { PropertyParams } from '#protocols/redlock/verify/properties.ts';
import type { ScenarioId } from '#protocols/redlock/scenarios/scenarios.ts';
import type { RestartNotes } from '#protocols/redlock/node/notes.ts';
import type { SETTINGS, TIMERS } from '#protocols/redlock/node/state.ts';
import type { englishView } from './en-view.ts';

export type RedlockStrings = ServiceStrings<{
  rules: RedlockRule;
  properties: PropertyParams;
  notes: KeyNotes & LibraryNotes & RestartNotes;
  scenarios: ScenarioId;
  settings: (typeof SETTINGS)[number]['key'];
  values: ValueOf<typeof SETTINGS>;
  timers: (typeof TIMERS)[number];
  view: typeof englishView;
}>;
