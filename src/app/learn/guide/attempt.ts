/**
 * Compares what the reader did on the stage with what a task asked for. The reader may choose another follower or value,
 * as long as no caption and no later task depends on it.
 */
import { viewOf } from '#app/plugins/plugin-view.ts';
import { networkRepairsIn } from '#app/run/user-actions.ts';
import { momentOf, type RunState } from '#app/state.ts';
import { linksBetween } from '#kernel/partitions.ts';
import { CATEGORY, type Choice } from '#model/choice.ts';
import type { Task } from '#model/story/guide.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { parse, print } from '#model/text.ts';
import { INITIAL_PROGRESS, type OfferedAction } from './guide-state.ts';
import { withNames } from './names.ts';
import { isIntended, offersOf } from './offers.ts';

type At = Pick<RunState, 'branch' | 'cursor'>;
type Groups = Extract<Choice, { type: 'partition' }>['groups'];

/** An action that the reader has begun, and its remaining lines. Links can be restored in parts, so those lines remain. */
export type BegunAction = OfferedAction & { readonly left: readonly Choice[] };

export const restoresLinks = ({ type }: Choice): boolean => ['heal', 'mend', 'releaseLink'].includes(type);

export function linesOf({ actions }: Task, { action, node }: OfferedAction, at: At): readonly Choice[] {
  const lines = withNames(actions[action]!.does, at, { on: node }).split('; ');
  return lines.map((line) => parse(line));
}

/** `tasks` starts with the open task, which was set at `at`. Returns null if it did not ask for one of the choices. */
export function begunActions(
  tasks: readonly Task[],
  at: At,
  choices: readonly Choice[],
): readonly BegunAction[] | null {
  const task = tasks[0]!;
  const all = offersOf(task, INITIAL_PROGRESS, at)
    .filter((offer) => isIntended(task, offer, at))
    .map((offer) => ({ ...offer, left: linesOf(task, offer, at) }));
  const named = wordsUsedBy(tasks);
  const expectsRepair = all.some(({ left }) => left.some(({ type }) => CATEGORY[type] === 'repair'));
  // Heal makes these whether or not the task asks for them.
  const tolerated = expectsRepair ? networkRepairsIn(at.branch) : [];
  const begun = new Set<(typeof all)[number]>();
  for (const choice of choices) {
    const open = task.any === true && begun.size > 0 ? [...begun] : all;
    const due = open.flatMap((action) => dueLines(action.left).map((line) => ({ action, line })));
    const match =
      due.find(({ line }) => print(line) === print(choice)) ??
      due.find(({ line, action }) =>
        choice.type === 'partition' && line.type === 'partition'
          ? isSameSplit(choice.groups, line.groups, at, action)
          : isEquivalent(choice, line, at, [...named, action.node ?? '']),
      );
    if (match === undefined && tolerated.includes(choice)) continue;
    if (match === undefined) return null;
    begun.add(match.action);
    if (!restoresLinks(choice)) match.action.left = match.action.left.filter((line) => line !== match.line);
    if (choice.type === 'crash' && match.line.type === 'crash')
      match.action.left = swapServers(match.action.left, choice.node, match.line.node);
    // A `heal` that only prepares the task's partition must not undo it.
    if (choice.type === 'partition') match.action.left = match.action.left.filter((line) => !restoresLinks(line));
  }
  return [...begun];
}

/** If the reader crashes another server than the task's, the two change places as the targets of its requests. */
function swapServers(lines: readonly Choice[], one: NodeId, other: NodeId): readonly Choice[] {
  return lines.map((line) =>
    line.type === 'request' && (line.to === one || line.to === other)
      ? { ...line, to: line.to === one ? other : one }
      : line,
  );
}

/** Lines of one kind may come in any order, but a write must not come before the crash that it is meant to follow. */
function dueLines(left: readonly Choice[]): readonly Choice[] {
  const next = left.find((line) => !restoresLinks(line));
  return left.filter((line) => restoresLinks(line) || line.type === next!.type);
}

const wordsOf = (text: string): readonly string[] => text.match(/[\w-]+/g) ?? [];

function wordsUsedBy(tasks: readonly Task[]): readonly string[] {
  const texts = tasks.flatMap(({ ask, now, stops }) => [ask, now, ...stops.flatMap(({ say, more }) => [say, more])]);
  const later = tasks.slice(1).flatMap(({ solution }) => solution.replace(/\bput \w+ \w+/g, ''));
  return wordsOf([...texts, ...later].join(' '));
}

/** A client's side matters only if the action goes on to use it, and cannot move it to a server first. */
function isSameSplit(
  made: Groups,
  wanted: Groups,
  { branch: { plugin, scenario } }: At,
  { left }: BegunAction,
): boolean {
  const clients = left.flatMap((line) =>
    line.type === 'request' && (line.to === undefined || !plugin.protocol.addsClients) ? [line.node] : [],
  );
  const nodes = [...scenario.servers, ...clients.filter((client) => wanted.flat().includes(client))];
  const cutBy = (groups: Groups): string =>
    linksBetween(groups.map((group) => group.filter((node) => nodes.includes(node))))
      .toSorted()
      .join();
  return cutBy(made) === cutBy(wanted);
}

function isEquivalent(choice: Choice, line: Choice, at: At, named: readonly string[]): boolean {
  const { plugin } = at.branch;
  if (restoresLinks(line)) return restoresLinks(choice);
  const isFree = (made: string, wanted: string): boolean =>
    made === wanted || (!named.includes(made) && !named.includes(wanted));
  if (choice.type === 'request' && line.type === 'request') {
    if (choice.node !== line.node || (line.to !== undefined && choice.to !== line.to)) return false;
    const [made, wanted] = [wordsOf(choice.command), wordsOf(line.command)];
    const areWrites = [made, wanted].every((words) => words[0] === 'put' && words.length === 3);
    return choice.command === line.command || (areWrites && made.every((word, i) => isFree(word, wanted[i]!)));
  }
  if (choice.type !== 'crash' || line.type !== 'crash' || !isFree(choice.node, line.node)) return false;
  // Members of one group differ only in the last character of their names.
  const [made, wanted] = [choice, line].map(({ node }) => {
    const record = momentOf(at).world.nodes[node];
    return record && `${node.slice(0, -1)} ${viewOf(plugin, FIXED_LANGUAGE).node(record, node).tone}`;
  });
  return made === wanted;
}
