/** What the last write has achieved, where "it is committed" would mislead. */
import { conclusionStrings, type ConclusionStrings } from '#app/narration/rounds/strings/en-conclusion.ts';
import type { Voice } from '#app/narration/rounds/voice.ts';
import { keyValueAccesses, type Access } from '#model/accesses.ts';
import type { Statement } from '#model/conclusion.ts';
import type { Operation } from '#model/operation.ts';
import { resultText } from '#model/result.ts';
import { assignmentsIn } from '#model/strings/en-phrases.ts';
import { inLogOrder, type Account } from './writes.ts';

type Sentences = Pick<Statement, 'text' | 'sequel' | 'about'>;

const isPut = ({ write }: Account): boolean => assignmentsIn(write.command)?.length === 1;

const accessesOf = ({ operation: { command, returned } }: Account): readonly Access[] =>
  keyValueAccesses(command, returned?.outcome === 'ok' ? returned.result : undefined);

/** The result of a command such as `cas`, or the final value of a key that several writes competed for. */
export function resultStatements(
  { language }: Voice,
  accounts: readonly Account[],
  last: Operation | undefined,
): readonly Statement[] {
  const strings = conclusionStrings[language];
  const committed = inLogOrder(accounts.filter(({ position }) => position !== undefined));
  const own = committed.find(({ operation }) => operation === last);
  if (own === undefined || last?.returned?.outcome !== 'ok') return [];
  const told = isPut(own) ? tellFinalValue(own, committed, strings) : tellReturned(own, strings);
  return told === null ? [] : [{ rank: 'state', kind: 'succeeded', about: [last.op], ...told }];
}

function tellReturned(own: Account, strings: ConclusionStrings): Sentences | null {
  const { client, command, returned } = own.operation;
  const { op, key, old } = command as Record<'op' | 'key' | 'old', string>;
  if (op === 'cas' && returned!.result === false) return { text: strings.unchanged(own.name, key, old) };
  const result = resultText(returned!.result);
  return result === '' ? null : { text: strings.returned(own.name, result, client) };
}

/** `committed` is in the order of the log. */
function tellFinalValue(own: Account, committed: readonly Account[], strings: ConclusionStrings): Sentences | null {
  const { key } = accessesOf(own)[0]!;
  const writes = committed.filter((account) => accessesOf(account).some((access) => access.key === key));
  const winner = writes.at(-1)!;
  const loser = winner === own ? writes.findLast((other) => other !== own && areConcurrent(other, own)) : own;
  const [write] = accessesOf(winner);
  if (loser === undefined || !isPut(winner) || write?.kind !== 'write') return null;
  const text = strings.replaced(write.key, resultText(write.value), loser.name);
  const about = [winner, loser].flatMap(({ write: { op, told } }) => (told === 'ok' ? [op] : []));
  return { text, about, ...(areConcurrent(winner, loser) && { sequel: strings.concurrent }) };
}

function areConcurrent({ operation: a }: Account, { operation: b }: Account): boolean {
  return a.invoked.seq < (b.returned?.seq ?? Infinity) && b.invoked.seq < (a.returned?.seq ?? Infinity);
}
