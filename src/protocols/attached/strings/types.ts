/** What must be said of attached programs. */
import type { StringsOf } from '#protocols/kit/strings/protocol-strings.ts';
import type { PropertyParams } from '#protocols/attached/verify/calls.ts';
import type { NoteParams, SETTINGS } from '#protocols/attached/node/state.ts';
import type { ViewStrings } from './view-types.ts';
import type { WorkloadStrings } from './workload-types.ts';

type All = StringsOf<{
  rules: never;
  properties: PropertyParams;
  notes: NoteParams;
  scenarios: never;
  settings: (typeof SETTINGS)[number]['key'];
  values: string;
  timers: 'timeout';
  view: object;
}>;

export interface AttachedStrings extends Omit<All, 'client' | 'view'>, WorkloadStrings {
  readonly view: ViewStrings;
  readonly noDisks: string;
  readonly noRandomTests: string;
}
