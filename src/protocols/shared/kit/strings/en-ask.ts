/** English phrases for the answers of several protocols. */
import { joinList } from '#base/english.ts';
import type { NodeId } from '#model/protocol.ts';
import { nodeNames } from '#model/strings/en-phrases.ts';
import type { Route } from '#protocols/shared/kit/ask/questions.ts';

export const oneOf = (nodes: readonly NodeId[]): string => `${nodes.length === 1 ? '' : 'one of '}${nodeNames(nodes)}`;

/** For example, "n5 can restart, win term 5 and commit it." `win` precedes the number of the term or epoch. */
export function routeText(
  { node, restarts, catchUp, epoch, powerFailures }: Route,
  win: string,
  ...rest: string[]
): string {
  const steps = [
    ...(restarts ? ['restart'] : []),
    ...(catchUp === null ? [] : [`catch up with ${catchUp.from}`]),
    ...(epoch === null ? [] : [`${win} ${epoch}`]),
    ...rest,
  ];
  const before = powerFailures.length === 0 ? '' : `After a power failure of ${nodeNames(powerFailures)}, `;
  return `${before}${node} can ${joinList(steps)}.`;
}
