import type { ValueOf } from '#protocols/kit/strings/protocol-strings.ts';
import type { ServiceStrings } from '#protocols/locks/strings/types.ts';
import type { ScenarioId } from '#protocols/row-lock/scenarios/scenarios.ts';
import type { NoteParams, RowRule } from '#protocols/row-lock/node/notes.ts';
import type { ROW_SETTINGS } from '#protocols/row-lock/node/settings.ts';
import type { ROW_TIMERS } from '#protocols/row-lock/node/state.ts';
import type { englishView } from './en-view.ts';

export type RowStrings = ServiceStrings<{
  rules: RowRule;
  properties: object;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: (typeof ROW_SETTINGS)[number]['key'];
  values: ValueOf<typeof ROW_SETTINGS>;
  timers: (typeof ROW_TIMERS)[number];
  view: typeof englishView;
}>;
