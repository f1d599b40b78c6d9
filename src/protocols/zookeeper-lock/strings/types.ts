import type { ServiceStrings } from '#protocols/locks/strings/types.ts';
import type { PropertyParams } from '#protocols/zookeeper-lock/verify/properties.ts';
import type { ScenarioId } from '#protocols/zookeeper-lock/scenarios/scenarios.ts';
import type { NoteParams, ZookeeperRule } from '#protocols/zookeeper-lock/node/notes.ts';
import type { ZOOKEEPER_SETTINGS } from '#protocols/zookeeper-lock/node/settings.ts';
import type { CLIENT_TIMERS, SERVER_TIMERS } from '#protocols/zookeeper-lock/node/state.ts';
import type { englishView } from './en-view.ts';

export type ZookeeperStrings = ServiceStrings<{
  rules: ZookeeperRule;
  properties: PropertyParams;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: (typeof ZOOKEEPER_SETTINGS)[number]['key'];
  values: never;
  timers: (typeof SERVER_TIMERS | typeof CLIENT_TIMERS)[number];
  view: typeof englishView;
}>;
