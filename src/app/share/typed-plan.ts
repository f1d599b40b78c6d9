/** Records how the lines of a plan were typed, and prints them in those words. */
import { nodesOf } from '#model/choice-nodes.ts';
import { parseAlias } from '#model/choice.ts';
import { impliesClient } from '#model/plan-words.ts';
import { printPlan, withoutComment } from '#model/text.ts';
import type { Planned } from '#model/trace.ts';
import { typedLines } from './typed-lines.ts';

export function rememberTypedLine(planned: Planned, line: string): void {
  const [, choice] = planned;
  const nodes = 'node' in choice ? choice.node.split(',') : nodesOf(choice);
  const listsRole = nodes.length > 1 && nodes.some((id) => parseAlias(id) !== null);
  if (listsRole || line !== printPlan([planned])) typedLines.set(choice, withoutComment(line).trim());
}

/** Prints a line that will be read again, in its author's words. A command may contain a #, so it is printed in full. */
export function printAsTyped(line: Planned): string {
  const typed = typedLines.get(line[1]);
  return typed !== undefined && (impliesClient(typed) || line[1].type !== 'request') ? typed : printPlan([line]);
}

/** For a plan that was printed and read again. */
export function copyTypedLines(from: readonly Planned[], to: readonly Planned[]): void {
  for (const [index, [, choice]] of from.entries()) {
    const typed = typedLines.get(choice);
    if (typed !== undefined) typedLines.set(to[index]![1], typed);
  }
}
