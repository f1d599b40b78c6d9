/** What a task offers at the moment on screen, and when it is done. */
import { refusal } from '#kernel/permits.ts';
import type { Action, Task } from '#model/guide.ts';
import { parse } from '#model/text.ts';
import { momentOf, type RunState } from '#app/state.ts';
import type { OfferedAction, Progress } from './guide-state.ts';
import { withNames, serversMeant } from './names.ts';

type At = Pick<RunState, 'branch' | 'cursor'>;

export function offersOf({ actions }: Task, progress: Progress, at: At): readonly OfferedAction[] {
  return actions.flatMap((action, i) =>
    progress.done.includes(i) && action.on !== 'down' ? [] : offersFor(action, i, progress, at),
  );
}

function offersFor(
  { on, meant: whom, text, does }: Action,
  action: number,
  { missed }: Progress,
  at: At,
): readonly OfferedAction[] {
  if (on === null) return [{ action, node: null, text }];
  const { scenario, plugin } = at.branch;
  const { world } = momentOf(at);
  // After a wrong choice only the right one is offered: with all servers down nothing would go on.
  return serversMeant(at, missed ? (whom ?? on) : on)
    .filter((node) =>
      withNames(does, at, { on: node })
        .split('; ')
        .some((line) => refusal(scenario, world, parse(line), plugin.protocol) === null),
    )
    .map((node) => ({ action, node, text: withNames(text, at, { on: node }) }));
}

/** False: the reader has chosen a node that the task does not mean. */
export function isIntended({ actions }: Task, { action, node }: OfferedAction, at: At): boolean {
  const { meant: whom } = actions[action]!;
  return whom === undefined || serversMeant(at, whom).includes(node!);
}

/** Each action was done; one for all who are down, as long as there are any. */
export function isDone({ actions, any }: Task, { done }: Progress, at: At): boolean {
  if (any === true && done.length > 0) return true;
  return actions.every(({ on }, i) => done.includes(i) && (on !== 'down' || serversMeant(at, 'down').length === 0));
}
