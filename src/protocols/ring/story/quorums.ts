/** Says whether the last request had its quorum, if some replicas did not respond. */
import { requestInFocus, type EndOfRun, type Statement } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { Operation } from '#model/operation.ts';
import { contactsOf } from '#model/reach.ts';
import { keyOf } from '#protocols/ring/node/commands.ts';
import type { NoteParams } from '#protocols/ring/node/notes.ts';
import { ringConclusionStrings } from '#protocols/ring/strings/en-conclusion.ts';
import { quorumOf } from '#protocols/ring/node/settings.ts';
import { newestRing, type RingWorld } from '#protocols/ring/verify/records.ts';
import { replicasOn } from '#protocols/ring/verify/ring-changes.ts';
import type { Focus } from '#protocols/ring/view/focus.ts';
import type { Situation } from './situation.ts';

function notesAbout({ op, invoked }: Operation, moments: EndOfRun['moments']) {
  return moments
    .slice(invoked.seq)
    .flatMap(({ node, effects, world }) =>
      effects.flatMap((one) => (one.type === 'note' && one.with['op'] === op ? [{ ...one, node: node!, world }] : [])),
    );
}

/** Explains why the user's read succeeded although a replica was out of reach. */
export function tellReadQuorum(
  { lastRequest: read, moments }: EndOfRun,
  { env }: Situation,
  language: Language,
): readonly string[] {
  const done =
    read?.returned?.outcome === 'ok' && notesAbout(read, moments).findLast(({ note }) => note === 'read-done');
  if (!done) return [];
  const { key, nodes } = done.with as NoteParams['read-done'];
  const replicas = replicasOn(env, newestRing(done.world as RingWorld)!, key).natural;
  const reached = [...nodes, ...contactsOf(done.world, done.node, replicas)];
  const silent = replicas.filter((node) => !reached.includes(node));
  if (silent.length === 0) return [];
  const strings = ringConclusionStrings[language];
  const standIns = nodes.filter((node) => !replicas.includes(node));
  const needs = quorumOf(env, 'get');
  return [
    standIns.length > 0 ? strings.sloppyRead(standIns, needs, silent) : strings.enoughToRead(nodes, needs, silent),
  ];
}

/** A write's missed quorum ranks with a `conflict` that it has caused, until the next fault or repair. */
export function tellMissedQuorum(
  end: EndOfRun,
  conflict: Statement | undefined,
  { faultSeq, recoverySeq }: Focus,
  language: Language,
): readonly Statement[] {
  const strings = ringConclusionStrings[language];
  const request = requestInFocus(end);
  if (request === undefined || request.returned?.outcome === 'ok') return [];
  const { op, client, command, returned } = request;
  const notes = notesAbout(request, end.moments);
  const failure = notes.findLast(({ note }) => note === 'gives-up' || note === 'read-failed');
  // Another attempt may have had its quorum, and only lost the response.
  if (failure === undefined || notes.some(({ note }) => note === 'write-done')) return [];
  const { nodes, needs } = failure.with as NoteParams['gives-up' | 'read-failed'];
  if (failure.note === 'read-failed') {
    const text = strings.readFailed(client, keyOf(command)!, failure.node, nodes.length, needs);
    return returned?.outcome === 'fail' ? [{ rank: 'result', about: [op], text }] : [];
  }
  const isLatest = Math.max(faultSeq, recoverySeq) < failure.world.seq;
  const isConflict = isLatest && conflict?.about?.includes(op) === true;
  return [
    {
      rank: isConflict ? conflict.rank : 'result',
      isConflict,
      kind: 'open',
      about: [op, 'quorum'],
      text: strings.writeUnconfirmed(client, keyOf(command)!, needs),
    },
  ];
}
