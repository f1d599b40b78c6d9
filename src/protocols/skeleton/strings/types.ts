/** What must be said of the skeleton. */
import type { StringsOf } from '#protocols/kit/strings/protocol-strings.ts';
import type { PropertyParams } from '#protocols/skeleton/verify/properties.ts';
import type { ScenarioId } from '#protocols/skeleton/scenarios/scenarios.ts';
import type { NoteParams, SkeletonRule } from '#protocols/skeleton/node/state.ts';

type All = StringsOf<{
  rules: SkeletonRule;
  properties: PropertyParams;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: never;
  values: never;
  timers: never;
  view: object;
}>;

export interface SkeletonStrings extends Pick<All, 'name' | 'rules' | 'properties' | 'notes' | 'scenarios'> {
  /** What is wrong with a command. */
  readonly usage: string;
}
