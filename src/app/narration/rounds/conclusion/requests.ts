/** What a conclusion says about reads, and about the user's last request if no other sentence tells it. */
import type { Branch } from '#app/run/branch.ts';
import { conclusionStrings } from '#app/narration/rounds/strings/en-conclusion.ts';
import type { Voice } from '#app/narration/rounds/voice.ts';
import { isMadeUp } from '#app/narration/rounds/made-up-value.ts';
import { withFullStop } from '#base/prose.ts';
import { PROMISES } from '#checks/properties.ts';
import type { StaleRead } from '#checks/stale-reads.ts';
import { keyValueAccesses } from '#model/story/accesses.ts';
import {
  requestInFocus,
  type EndOfRun,
  type FailedProperty,
  type Statement,
  type Summary,
} from '#model/story/conclusion.ts';
import type { Operation } from '#model/operation.ts';
import { serverOf } from '#model/operation-relations.ts';
import { resultText } from '#model/result.ts';
import { keyReadBy } from '#model/strings/en-phrases.ts';
import { clientLines, obstacleTo } from './clients.ts';
import { findMissingMajority } from './majority.ts';
import { findRefusal } from './request-path.ts';

/** Proving that a read is stale takes a pass over the history, so only the latest reads are examined. */
const MOST_READS = 50;

export function findStale({ staleReads }: Voice, { histories }: Branch, { op, returned }: Operation): StaleRead | null {
  return returned?.outcome === 'ok' ? (staleReads?.find(histories[returned.seq]!, op) ?? null) : null;
}

/** The latest stale read, and the result of the last request. `topics` are those that other statements tell. */
export function requestStatements(
  voice: Voice,
  branch: Branch,
  end: EndOfRun,
  summary: Summary,
  topics: ReadonlySet<string>,
): readonly Statement[] {
  const { operations, lastRequest } = end;
  const reads = operations.filter(({ command }) => keyReadBy(voice.plugin.commands.print(command)) !== null);
  const stale = reads.slice(-MOST_READS).findLast((read) => findStale(voice, branch, read) !== null);
  const inFocus = requestInFocus(end);
  const isWorthTelling =
    inFocus !== undefined &&
    (reads.includes(inFocus) ||
      findRefusal(voice, inFocus) !== undefined ||
      findMissingMajority(end, summary, inFocus) !== null);
  const last = lastRequest ?? (isWorthTelling ? inFocus : undefined);
  return [...new Set([stale, last])].flatMap((one) =>
    one === undefined || topics.has(one.op) ? [] : [tellRequest(voice, branch, end, summary, one)],
  );
}

export function tellRequest(
  voice: Voice,
  branch: Branch,
  end: EndOfRun,
  summary: Summary,
  operation: Operation,
): Statement {
  const strings = conclusionStrings[voice.language];
  const { commands } = voice.plugin;
  const { op, client, returned } = operation;
  const key = keyReadBy(commands.print(operation.command));
  const plain = { rank: 'state', kind: 'clients', about: [op] } as const;
  const missing = findRefusal(voice, operation) === undefined ? findMissingMajority(end, summary, operation) : null;
  if (missing !== null) {
    const start = strings.unserved(client, commands.print(operation.command), returned?.outcome === 'fail');
    return { rank: 'result', kind: 'lost', about: [op], text: withFullStop(strings.withoutMajority(start, missing)) };
  }
  if (key === null || returned?.outcome !== 'ok') return { ...plain, text: tellOutcome(voice, end, operation) };
  const [access] = (voice.roundTable?.accesses ?? keyValueAccesses)(operation.command, returned.result, op);
  const found = access?.kind === 'read' ? access.values : [returned.result];
  const values = found.flatMap((value) => (value === null ? [] : [resultText(value)]));
  const isInitial = isMadeUp(voice, returned.result, () => end.operations);
  const read = { client, key, values, isInitial, server: serverOf(operation, end.moments) };
  const stale = findStale(voice, branch, operation);
  if (stale === null) return { ...plain, text: strings.read(read) };
  const sentence =
    stale.kind === 'read'
      ? strings.staleAfterRead(read, stale.newer.client)
      : strings.staleAfterWrite(read, commands.print(stale.newer.command));
  // The checker keeps only the first excused stale read, and this sentence tells the same harm.
  const isRepeated = ({ isViolated, params }: FailedProperty): boolean =>
    !isViolated && end.operations.some((one) => one.op === params['op'] && findStale(voice, branch, one) !== null);
  const failures = end.failures.filter(
    (one) => one.name === PROMISES.linearizable || one.params['op'] === op || isRepeated(one),
  );
  const about = [op, ...failures.map(({ name }) => name)];
  if (failures.some(({ isViolated }) => isViolated)) return { rank: 'harm', kind: 'violation', about, ...sentence };
  return {
    rank: end.background.has(op) || returned.seq <= (end.lastRequest?.invoked.seq ?? 0) ? 'state' : 'loss',
    kind: 'failure',
    about,
    ...sentence,
  };
}

function tellOutcome(voice: Voice, { moments }: EndOfRun, operation: Operation): string {
  const strings = conclusionStrings[voice.language];
  const { client, returned } = operation;
  const command = voice.plugin.commands.print(operation.command);
  const refusal = findRefusal(voice, operation);
  if (refusal !== undefined) return strings.refused(client, command, refusal);
  const obstacle = returned === null || moments[returned.seq]!.packet !== null ? null : obstacleTo(operation, moments);
  return obstacle === null
    ? clientLines(voice, [operation], moments)[0]!.text
    : strings.unanswered(client, command, obstacle);
}
