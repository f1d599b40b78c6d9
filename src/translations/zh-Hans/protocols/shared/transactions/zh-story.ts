/** How the rounds of the commit protocols refer to transactions and keys. */
import type { NodeId } from '#model/protocol.ts';
import type { Named } from '#protocols/shared/transactions/strings/en-story.ts';
import { assignmentsIn } from '#model/strings/en-phrases.ts';
import { assignmentList } from '#translations/zh-Hans/zh-phrases.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

/** '该事务', 'c2 的事务' or 'c2 先前的事务'. */
export function the({ client, isLatest, isOnly }: Named): string {
  if (!isLatest) return zh`${client} 先前的事务`;
  return isOnly ? '该事务' : zh`${client} 的事务`;
}

/** The transaction between two words, as in '对 c2 的事务', or nothing if there is no doubt which one is meant. */
export function mention(before: string, named: Named, after = ''): string {
  return named.isOnly && named.isLatest ? '' : zh`${before}${the(named)}${after}`;
}

export const keyList = (keys: readonly string[]): string => list([...new Set(keys)].toSorted());

/** 'c1 的事务（x = 1，y = 2）', or 'c1 的事务“get x; add y 1”'. */
export function withCommand(client: NodeId, command: string): string {
  const assignments = assignmentsIn(command);
  return zh`${client} 的事务${assignments === null ? `“${command}”` : `（${assignmentList(assignments)}）`}`;
}
