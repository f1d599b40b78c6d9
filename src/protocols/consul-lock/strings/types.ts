import type { PropertyParams } from '#protocols/consul-lock/verify/properties.ts';
import type { ScenarioId } from '#protocols/consul-lock/scenarios/scenarios.ts';
import type { ConsulRule, NoteParams } from '#protocols/consul-lock/node/notes.ts';
import type { CONSUL_SETTINGS } from '#protocols/consul-lock/node/settings.ts';
import type { CONSUL_TIMERS } from '#protocols/consul-lock/node/state.ts';
import type { ValueOf } from '#protocols/kit/strings/protocol-strings.ts';
import type { CallNotes } from '#protocols/locks/node/leader-client.ts';
import type { ServiceStrings } from '#protocols/locks/strings/types.ts';
import type { englishView } from './en-view.ts';

export type ConsulStrings = ServiceStrings<{
  rules: ConsulRule;
  properties: PropertyParams;
  notes: NoteParams & CallNotes;
  scenarios: ScenarioId;
  settings: (typeof CONSUL_SETTINGS)[number]['key'];
  values: ValueOf<typeof CONSUL_SETTINGS>;
  timers: (typeof CONSUL_TIMERS)[number];
  view: typeof englishView;
}>;
