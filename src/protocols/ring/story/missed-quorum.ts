/** Says so if the last request has not succeeded because too few replicas responded. */
import type { EndOfRun, Statement } from '#model/conclusion.ts';
import type { Language } from '#model/language.ts';
import { keyOf } from '#protocols/ring/node/commands.ts';
import type { NoteParams } from '#protocols/ring/node/notes.ts';
import { ringConclusionStrings } from '#protocols/ring/strings/en-conclusion.ts';

export function tellMissedQuorum(
  { lastRequest, operations, moments }: EndOfRun,
  language: Language,
): readonly Statement[] {
  const strings = ringConclusionStrings[language];
  const request = lastRequest ?? operations.at(-1);
  if (request === undefined || request.returned?.outcome === 'ok') return [];
  const { op, client, command, invoked, returned } = request;
  const notes = moments
    .slice(invoked.seq)
    .flatMap(({ node, effects }) =>
      effects.flatMap((one) => (one.type === 'note' && one.with['op'] === op ? [{ ...one, node: node! }] : [])),
    );
  const failure = notes.findLast(({ note }) => note === 'gives-up' || note === 'read-failed');
  // Another attempt may have had its quorum, and only lost the response.
  if (failure === undefined || notes.some(({ note }) => note === 'write-done')) return [];
  const { nodes, needs } = failure.with as NoteParams['gives-up' | 'read-failed'];
  if (failure.note === 'read-failed') {
    const text = strings.readFailed(client, failure.node, nodes.length, needs);
    return returned?.outcome === 'fail' ? [{ rank: 'result', about: [op], text }] : [];
  }
  return [
    { rank: 'result', kind: 'open', about: [op], text: strings.writeUnconfirmed(client, keyOf(command)!, needs) },
  ];
}
