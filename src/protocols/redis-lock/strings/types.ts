import type { ServiceStrings } from '#protocols/locks/strings/types.ts';
import type { ScenarioId } from '#protocols/redis-lock/scenarios/scenarios.ts';
import type { ReplicationNotes } from '#protocols/redis-lock/node/notes.ts';
import type { SETTINGS, TIMERS } from '#protocols/redis-lock/node/state.ts';
import type { KeyNotes, LibraryNotes, SingleRule } from '#protocols/redis/node/notes.ts';
import type { englishView } from './en-view.ts';

export type RedisLockStrings = ServiceStrings<{
  rules: SingleRule;
  properties: object;
  notes: KeyNotes & LibraryNotes & ReplicationNotes;
  scenarios: ScenarioId;
  settings: (typeof SETTINGS)[number]['key'];
  values: never;
  timers: (typeof TIMERS)[number];
  view: typeof englishView;
}>;
