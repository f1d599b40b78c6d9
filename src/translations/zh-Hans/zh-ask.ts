/** Phrases for the answers of several protocols. */
import type { NodeId } from '#model/protocol.ts';
import type { Route } from '#protocols/shared/kit/ask/questions.ts';
import { nodeNames } from './zh-phrases.ts';
import { zh } from './zh-text.ts';

export const oneOf = (nodes: readonly NodeId[]): string =>
  nodes.length === 1 ? nodeNames(nodes) : zh`${nodeNames(nodes)} 中至少一个节点`;

export function routeText(
  { node, restarts, catchUp, epoch, powerFailures }: Route,
  win: string,
  ...rest: string[]
): string {
  const steps = [
    ...(restarts ? ['重启'] : []),
    ...(catchUp === null ? [] : [zh`追上 ${catchUp.from}`]),
    ...(epoch === null ? [] : [zh`${win} ${epoch}`]),
    ...rest,
  ];
  const before = powerFailures.length === 0 ? '' : zh`${nodeNames(powerFailures)} 断电后，`;
  return zh`${before}${node} 可以${steps.join('，')}。`;
}
