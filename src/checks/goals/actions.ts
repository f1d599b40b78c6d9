/** The user's actions in a run, as goals count them. */
import type { CheckedRun } from '#checks/checked-run.ts';
import type { Choice } from '#model/choice.ts';
import { print } from '#model/text.ts';

/** The user's choices between two moments. Placing a client is part of the request that follows it. */
export function actionsBetween({ script }: Pick<CheckedRun, 'script'>, from: number, to: number): readonly Choice[] {
  const choices = script.filter(([seq]) => seq >= from && seq < to).map(([, , choice]) => choice);
  return choices.filter(({ type }, index) => type !== 'client' || choices[index + 1]?.type !== 'request');
}

/** The choice's first word in a plan. An interrupted step counts as a crash, and placing a client as a request. */
export function actionKind(choice: Choice): string {
  if (choice.type === 'client') return 'request';
  return 'cut' in choice ? 'crash' : print(choice).split(' ', 1)[0]!;
}
