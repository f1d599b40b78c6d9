/** What the user's last write has achieved, where "it is committed" would mislead. */
import { conclusionStrings } from '#app/narration/rounds/strings/en-conclusion.ts';
import type { Voice } from '#app/narration/rounds/voice.ts';
import { keyValueAccesses, type Access } from '#model/accesses.ts';
import type { Statement } from '#model/conclusion.ts';
import type { Operation } from '#model/operation.ts';
import { resultText } from '#model/result.ts';
import { assignmentsIn } from '#model/strings/en-phrases.ts';
import { inLogOrder, type Account } from './writes.ts';

const isPut = ({ write }: Account): boolean => assignmentsIn(write.command)?.length === 1;

const accessesOf = ({ operation: { command, returned } }: Account): readonly Access[] =>
  keyValueAccesses(command, returned?.outcome === 'ok' ? returned.result : undefined);

/** The result of a command such as `cas`, or the value of a key that a later entry of the log has overwritten. */
export function resultStatements(
  { language }: Voice,
  accounts: readonly Account[],
  last: Operation | null,
): readonly Statement[] {
  const strings = conclusionStrings[language];
  const committed = inLogOrder(accounts.filter(({ position }) => position !== undefined));
  const own = committed.find(({ operation }) => operation === last);
  if (own === undefined || last?.returned?.outcome !== 'ok') return [];
  const statement = { rank: 'result', kind: 'succeeded', about: [last.op] } as const;
  if (!isPut(own)) {
    const result = resultText(last.returned.result);
    return result === '' ? [] : [{ ...statement, text: strings.returned(own.name, result, last.client) }];
  }
  const { key } = accessesOf(own)[0]!;
  const latest = committed.findLast((account) => accessesOf(account).some((access) => access.key === key))!;
  const [write] = accessesOf(latest);
  if (latest === own || !isPut(latest) || write?.kind !== 'write') return [];
  const text = strings.replaced(write.key, resultText(write.value), own.name);
  const isConcurrent = latest.operation.invoked.seq < last.returned.seq;
  return [{ ...statement, text, ...(isConcurrent && { sequel: strings.concurrent }) }];
}
