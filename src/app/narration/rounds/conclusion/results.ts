/** What the last write has achieved, where "it is committed" would mislead. */
import { conclusionStrings, type ConclusionStrings } from '#app/narration/rounds/strings/en-conclusion.ts';
import type { Voice } from '#app/narration/rounds/voice.ts';
import { keyValueAccesses, type Access } from '#model/story/accesses.ts';
import { hasSucceeded, requestInFocus, type EndOfRun, type Statement } from '#model/story/conclusion.ts';
import type { Operation } from '#model/operation.ts';
import { areConcurrent } from '#model/operation-relations.ts';
import { resultText } from '#model/result.ts';
import { assignmentsIn } from '#model/strings/en-phrases.ts';
import { inLogOrder, type Account } from './writes.ts';

type Sentences = Pick<Statement, 'text' | 'sequel' | 'about'>;

/** An earlier `cas` is part of a workload or of another experiment. */
const RECENT_WRITES = 3;

const isPut = ({ write }: Account): boolean => assignmentsIn(write.command)?.length === 1;

const accessesOf = ({ operation: { command, returned } }: Account): readonly Access[] =>
  keyValueAccesses(command, returned?.outcome === 'ok' ? returned.result : undefined);

/** The result of a command such as `cas`, or the final value of a key that several writes competed for. */
export function resultStatements(
  { language }: Voice,
  accounts: readonly Account[],
  end: EndOfRun,
): readonly Statement[] {
  const strings = conclusionStrings[language];
  const last = requestInFocus(end);
  const committed = inLogOrder(accounts.filter(({ position }) => position !== undefined));
  const own = committed.find(({ operation }) => operation === last);
  const unchanged = tellUnchanged(
    accounts.filter(({ write }) => !end.background.has(write.op)),
    end.lastRequest,
    strings,
  );
  if (own === undefined || last?.returned?.outcome !== 'ok' || isFailedComparison(own)) return unchanged;
  // Background writes keep replacing the value.
  if (isPut(own) && end.background.has(committed.at(-1)!.write.op)) return unchanged;
  const told = isPut(own) ? tellFinalValue(own, committed, strings) : tellReturned(own, strings);
  return told === null ? unchanged : [{ rank: 'state', kind: 'succeeded', about: [last.op], ...told }, ...unchanged];
}

function isFailedComparison({ write, operation: { command, returned } }: Account): boolean {
  return hasSucceeded(write.fate) && (command as { op?: string }).op === 'cas' && returned?.result === false;
}

/** The latest `cas` that changed nothing. If it raced with the user's last request, it is part of that request's result. */
function tellUnchanged(
  accounts: readonly Account[],
  last: Operation | null,
  strings: ConclusionStrings,
): readonly Statement[] {
  const failed = accounts.slice(-RECENT_WRITES).findLast(isFailedComparison);
  if (failed === undefined) return [];
  const { operation, name } = failed;
  const { key, old } = operation.command as Record<'key' | 'old', string>;
  const rank = last !== null && areConcurrent(operation, last) ? 'result' : 'state';
  return [{ rank, kind: 'succeeded', about: [operation.op], text: strings.unchanged(name, key, old) }];
}

function tellReturned(own: Account, strings: ConclusionStrings): Sentences | null {
  const { client, returned } = own.operation;
  const result = resultText(returned!.result);
  return result === '' ? null : { text: strings.returned(own.name, result, client) };
}

/** `committed` is in the order of the log. */
function tellFinalValue(own: Account, committed: readonly Account[], strings: ConclusionStrings): Sentences | null {
  const { key } = accessesOf(own)[0]!;
  const writes = committed.filter((account) => accessesOf(account).some((access) => access.key === key));
  const winner = writes.at(-1)!;
  const loser =
    winner === own ? writes.findLast((other) => other !== own && areConcurrent(other.operation, own.operation)) : own;
  const [write] = accessesOf(winner);
  if (loser === undefined || !isPut(winner) || write?.kind !== 'write') return null;
  const text = strings.replaced(write.key, resultText(write.value), loser.name);
  const about = [winner, loser].flatMap(({ write: { op, told } }) => (told === 'ok' ? [op] : []));
  return { text, about, ...(areConcurrent(winner.operation, loser.operation) && { sequel: strings.concurrent }) };
}
