/** What became of a stream of transactions, of which the last one says little. */
import type { EndOfRun, Statement } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import { runningAmong } from '#model/reach.ts';
import { operationOf } from '#protocols/shared/transactions/node/placement.ts';
import { resultOf, type Transaction } from '#protocols/shared/transactions/story/conclusion.ts';
import { commitConclusionStrings } from '#protocols/shared/transactions/strings/en-conclusion.ts';
import type { Durable, Message, State } from '#protocols/two-phase/node/state.ts';
import { blockedIn, stateOf } from '#protocols/two-phase/verify/doubt.ts';
import { absenceOf, causeOfAbort } from './causes.ts';

type End = EndOfRun<State, Message, Durable>;

/** `transactions` has no probes. Aborted ones are only counted, so they are all among the topics. */
export function tellTraffic(end: End, transactions: readonly Transaction[], language: Language): readonly Statement[] {
  const stream = transactions.filter((one) => end.background.has(operationOf(one)));
  const last = transactions.at(-1);
  if (last === undefined || end.background.size === 0) return [];
  const text = describeSilence(end, last, language) ?? describeSetback(end, stream, language);
  if (text === null) return [];
  const told = stream.filter((one) => resultOf(one) === 'abort' || one === stream.at(-1));
  return [{ rank: 'state', text, about: told.map(operationOf) }];
}

/** Without a coordinator, later requests do not even become transactions. */
function describeSilence(
  { operations, background, moments }: End,
  last: Transaction,
  language: Language,
): string | null {
  const { traffic, causes } = commitConclusionStrings[language];
  const { op, client, returned } = operations.findLast((one) => background.has(one.op))!;
  if (returned === null || returned.outcome === 'ok' || op === operationOf(last) || returned.seq < last.began)
    return null;
  const absence = absenceOf(moments[returned.seq]!.world, last.coordinator, client);
  return absence && traffic.unanswered(causes.absent([last.coordinator], absence));
}

/** Tells the latest series of aborts, unless blocking came with it or after it. */
function describeSetback(end: End, stream: readonly Transaction[], language: Language): string | null {
  const { traffic } = commitConclusionStrings[language];
  const results = stream.map(resultOf);
  const hasRecovered = results.at(-1) === 'commit';
  const last = results.lastIndexOf('abort');
  const first = results.findLastIndex((result, index) => index < last && result !== 'abort') + 1;
  const blocking = hasRecovered ? describeBlocking(end, stream.slice(first), language) : null;
  if (blocking !== null) return blocking;
  if (last < 0) return hasRecovered && results.length > 1 && !results.includes('mixed') ? traffic.committed : null;
  return traffic.aborted(first < last, causeOfAbort(end, stream[first]!, language), hasRecovered);
}

function describeBlocking(end: End, transactions: readonly Transaction[], language: Language): string | null {
  const failure = end.failures.find(({ name }) => name === 'non-blocking');
  const transaction = transactions.find(({ tid }) => tid === failure?.params['tid']);
  if (failure?.seq == null || transaction === undefined) return null;
  const { world } = end.moments[failure.seq]!;
  const { coordinator, tid } = transaction;
  const [server] = runningAmong(world, end.scenario.servers);
  const blocked = blockedIn(world, stateOf(world, server!).env, tid);
  const absence = blocked.length === 0 ? null : absenceOf(world, coordinator, blocked[0]!);
  const { traffic, causes } = commitConclusionStrings[language];
  return (
    absence && traffic.unblocked(blocked, causes.absent([coordinator], absence), transaction === transactions.at(-1))
  );
}
