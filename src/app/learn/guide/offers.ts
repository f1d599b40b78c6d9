/** The actions that a task offers at the moment on screen, and when it counts as done. */
import { refusal } from '#kernel/permits.ts';
import type { Action, Task } from '#model/story/guide.ts';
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
  // After one wrong choice, offer only the right one, so that the user cannot crash every server.
  return serversMeant(at, missed ? (whom ?? on) : on)
    .filter((node) =>
      withNames(does, at, { on: node })
        .split('; ')
        .some((line) => refusal(scenario, world, parse(line), plugin.protocol) === null),
    )
    .map((node) => ({ action, node, text: withNames(text, at, { on: node }) }));
}

/** Returns false if the user chose a node that the task did not ask for. */
export function isIntended({ actions }: Task, { action, node, left }: OfferedAction, at: At): boolean {
  const { meant: whom } = actions[action]!;
  return whom === undefined || left !== undefined || serversMeant(at, whom).includes(node!);
}

/** True once every action is done. An action on crashed servers must be repeated until none is down. */
export function isDone({ actions, any }: Task, { done }: Progress, at: At): boolean {
  if (any === true && done.length > 0) return true;
  return actions.every(({ on }, i) => done.includes(i) && (on !== 'down' || serversMeant(at, 'down').length === 0));
}
