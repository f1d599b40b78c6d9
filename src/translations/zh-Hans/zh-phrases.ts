/** Phrases that all protocols share, so that nodes and values are written the same way. */
import type { NodeId } from '#model/protocol.ts';
import { assignmentsIn, countServers, MOST_NAMED_WRITES, inOrder, keyReadBy } from '#model/strings/en-phrases.ts';
import { joinList, zh } from './zh-text.ts';

export { commandText, keyReadBy } from '#model/strings/en-phrases.ts';

/** 'n1、n2、n3' or 'n1、n2 或 n3', in order and without repeats. */
export function nodeNames(nodes: readonly NodeId[], conjunction: 'and' | 'or' = 'and'): string {
  return conjunction === 'or' ? joinList(inOrder(nodes), '或') : inOrder(nodes).join('、');
}

/** Like `nodeNames`, but more than four servers are counted. */
export function nodeList(nodes: readonly NodeId[], conjunction: 'and' | 'or' = 'and'): string {
  const { count, named } = countServers(nodes);
  if (count === 0) return nodeNames(nodes, conjunction);
  if (conjunction === 'or') return joinList([`${count} 个节点中的任何一个`, ...named], '或');
  return joinList([`${count} 个节点`, ...named]);
}

export function otherNodes(nodes: readonly NodeId[]): string {
  return countServers(nodes).count === 0 ? nodeList(nodes) : `另外 ${nodeList(nodes)}`;
}

/** '自己和 n2、n3', if `self` is among the nodes. */
export function withSelf(nodes: readonly NodeId[], self: NodeId): string {
  const others = otherNodes(nodes.filter((node) => node !== self));
  if (!nodes.includes(self)) return others;
  return others === '' ? '自己' : zh`自己和 ${others}`;
}

/** A command as a noun: '写请求 x = 1', '对 x 的读请求' or '请求“cas x 1 2”'. */
export function requestText(command: string): string {
  const key = keyReadBy(command);
  if (key !== null) return zh`对 ${key} 的读请求`;
  const assignments = assignmentsIn(command);
  const [, op, lock] = /^(cycle|lock|rlock|unlock) (\S+)$/.exec(command) ?? [];
  if (op !== undefined)
    return zh`对 ${lock} 的${{ cycle: '更新', lock: '加锁', rlock: '共享锁', unlock: '解锁' }[op]}请求`;
  if (assignments === null) return `请求“${command}”`;
  return assignments.length === 1 ? zh`写请求 ${assignments[0]}` : `事务（${assignmentList(assignments)}）`;
}

export function assignmentList(assignments: readonly string[]): string {
  return assignments.length > MOST_NAMED_WRITES ? shortList(assignments) : assignments.join('，');
}

/** Of more than three items, only the first two are named. */
export function shortList(items: readonly string[]): string {
  return joinList(items.length > 3 ? [...items.slice(0, 2), `另外 ${items.length - 2} 项`] : items);
}

export function writeList(writes: readonly string[]): string {
  return writes.length > MOST_NAMED_WRITES ? shortList(writes) : joinList(writes);
}

export const ifCurrent = (isCurrent: boolean | undefined): string => (isCurrent ? '读到的值恰好是最新的。' : '');
