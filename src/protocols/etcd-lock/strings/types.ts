import type { PropertyParams } from '#protocols/etcd-lock/verify/properties.ts';
import type { ScenarioId } from '#protocols/etcd-lock/scenarios/scenarios.ts';
import type { EtcdRule, NoteParams } from '#protocols/etcd-lock/node/notes.ts';
import type { ETCD_SETTINGS } from '#protocols/etcd-lock/node/settings.ts';
import type { ETCD_TIMERS } from '#protocols/etcd-lock/node/state.ts';
import type { ValueOf } from '#protocols/kit/strings/protocol-strings.ts';
import type { CallNotes } from '#protocols/locks/node/leader-client.ts';
import type { ServiceStrings } from '#protocols/locks/strings/types.ts';
import type { englishView } from './en-view.ts';

export type EtcdStrings = ServiceStrings<{
  rules: EtcdRule;
  properties: PropertyParams;
  notes: NoteParams & CallNotes;
  scenarios: ScenarioId;
  settings: (typeof ETCD_SETTINGS)[number]['key'];
  values: ValueOf<typeof ETCD_SETTINGS>;
  timers: (typeof ETCD_TIMERS)[number];
  view: typeof englishView;
}>;
