/** What goals are evaluated on, and what a person has done in it. */
import type { History } from '#checks/history.ts';
import type { CheckState } from '#checks/properties.ts';
import type { Monitored } from '#checks/monitor.ts';
import type { Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { print } from '#model/text.ts';
import type { Scenario, Scripted } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';

/** A run with what is known of each of its moments. The columns may grow at their ends. */
export interface CheckedRun {
  readonly plugin: ProtocolPlugin;
  readonly scenario: Scenario;
  readonly script: readonly Scripted[];
  readonly moments: readonly Moment[];
  readonly checkStates: readonly CheckState[];
  readonly histories: readonly History[];
  readonly monitors: readonly (Monitored | null)[];
  readonly promises: readonly (number | null)[];
}

/** The choices made by hand on the way from one moment to another. */
export function actionsBetween({ script }: Pick<CheckedRun, 'script'>, from: number, to: number): readonly Choice[] {
  return script.filter(([seq]) => seq >= from && seq < to).map(([, , choice]) => choice);
}

/** Its first word in a plan. A step that is torn crashes its node, and counts as that. */
export function actionKind(choice: Choice): string {
  return 'cut' in choice ? 'crash' : print(choice).split(' ', 1)[0]!;
}
