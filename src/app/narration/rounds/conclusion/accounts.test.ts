/** What a conclusion says about writes and clients, given what the subject reports. */
import { expect, test } from 'vitest';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import { items } from '#base/sequence.ts';
import type { Operation } from '#checks/history.ts';
import type { Summary, WriteStatus } from '#model/story/conclusion.ts';
import type { Outcome, Plain } from '#model/protocol.ts';
import raft from '#protocols/raft/index.ts';
import { playVariation } from '#testing/runs/golden-runs.ts';
import { clientLines } from './clients.ts';
import { accountForWrites } from './writes.ts';

const idle = playVariation(raft, 'election-and-write until 1ms');
const voice = await loadVoice(raft, idle.scenario, 'en');
const concluder = await voice.roundTable!.concluder!();

function operation(command: string, outcome: Outcome | null, result: Plain = null): Operation {
  const event = { seq: idle.moments.length - 1, at: 0 };
  const returned = outcome && { ...event, outcome, result };
  return { op: 'c1.1', client: 'c1', command: raft.commands.parse(command), invoked: event, returned };
}

function account(statusOf: Summary['statusOf'], operations: readonly Operation[], moments = idle.moments): string[] {
  const summary = { statements: [], statusOf };
  return accountForWrites(voice, concluder, summary, { scenario: idle.scenario, operations, moments }).lines.map(
    ({ kind, text }) => `${kind}: ${text}`,
  );
}

/** c1 sends a write to n3 at 600 ms, which arrives at 615 ms. */
function writeUntil(variation: string) {
  const { histories, moments } = playVariation(raft, `election-and-write until ${variation}`);
  return [items(histories.at(-1)!.operations), moments] as const;
}

test.each<[Omit<WriteStatus, 'servers' | 'say'>, Outcome | null, string]>([
  [{ fate: 'committed' }, 'ok', 'succeeded: …, and c1 knows it.'],
  [{ fate: 'committed', isKnown: false }, 'ok', 'succeeded: … (acknowledged to c1).'],
  [{ fate: 'committed' }, 'unknown', 'succeeded: …. c1 got no result.'],
  [{ fate: 'committed' }, null, 'succeeded: …. c1 is still waiting.'],
  [{ fate: 'stored' }, 'ok', 'succeeded: … (acknowledged to c1).'],
  [{ fate: 'overwritten' }, 'fail', 'succeeded: …. c1 saw the request fail.'],
  [{ fate: 'open' }, 'unknown', 'open: …. c1 got no result.'],
  [{ fate: 'unknown' }, 'ok', 'open: … (acknowledged to c1).'],
  [{ fate: 'lost', isKnown: true }, 'fail', 'lost: …, and c1 knows it.'],
  [{ fate: 'lost' }, null, 'open: x = 1 is still open, and may be sent again. c1 is still waiting.'],
  [{ fate: 'lost', isFinal: true }, null, 'lost: …. c1 is still waiting.'],
])('a write with the status %j and the outcome %s reads “%s”', (status, outcome, line) => {
  expect(account(() => ({ ...status, servers: [], say: () => '…' }), [operation('put x 1', outcome)])).toEqual([line]);
});

test.each([
  ['605ms', 'open: x = 1 is still open, because the request can still reach n3'],
  ['620ms', 'lost: x = 1 was never accepted by any server'],
  ['620ms / 605ms crash n3', 'lost: x = 1 was never received by n3, which was down'],
])('until %s, a write that no server has reads “%s”', (variation, line) => {
  expect(account(() => null, ...writeUntil(`${variation} / 601ms crash c1`))).toEqual([`${line}. c1 got no result.`]);
});

test('writes before the last four sentences are only counted', () => {
  const writes = ['A', 'B', 'C', 'D', 'E', 'F'].map((op) => ({ ...operation('put x 1', 'ok'), op }));
  const [line] = account(({ op }) => ({ fate: 'committed', servers: [], say: () => op }), writes);
  expect(line!.replaceAll(', and c1 knows it', '')).toBe('succeeded: C. D. E. F. Other writes: 2 committed.');
});

const read = (outcome: Outcome | null, result: Plain = 1): Operation => operation('get x', outcome, result);

test.each<[string | undefined, readonly Operation[]]>([
  [undefined, []],
  ['c1’s write x = 1 succeeded.', [operation('put x 1', 'ok', 7)]],
  ['c1’s read of x returned 1, and its read of x failed.', [read('ok'), read('fail')]],
  ['c1’s read of x returned 1, and its read of x found no value.', [read('ok'), read('ok', null)]],
  ['c1’s read of x found no value.', [read('ok', [])]],
  ['c1’s read of x returned "".', [read('ok', '')]],
  ['c1’s read of x failed.', [read('fail', null)]],
  ['c1’s request “delete x” succeeded.', [operation('delete x', 'ok')]],
  ['c1’s read of x succeeded.', [read('ok', 'too long to be worth showing')]],
  ['c1’s read of x failed. c2’s read of x returned 1.', [{ ...read('ok'), client: 'c2' }, read('fail')]],
  ['All 3 of c1’s requests succeeded.', [read('ok'), read('ok'), read('ok')]],
  ['Of c1’s 3 requests, 2 failed and 1 got no result so far.', [read('fail'), read('fail'), read(null)]],
])('the line about clients can be “%s”', (text, operations) => {
  expect(clientLines(voice, operations, idle.moments)[0]?.text).toBe(text);
});

test.each([
  ['605ms', 'got no result so far.'],
  ['605ms / 601ms pause c1', 'got no result so far.'],
  ['605ms / 601ms crash c1', 'ended with an unknown outcome.'],
  ['605ms / 601ms crash c1 / 602ms restart c1', 'ended with an unknown outcome.'],
  ['605ms / 601ms crash n3', 'got no result so far. c1 last contacted n3, which is down.'],
  ['605ms / 601ms pause n3', 'got no result so far. c1 last contacted n3, which is paused.'],
  ['605ms / 601ms cut c1>n3', 'got no result so far. c1 last contacted n3, which it cannot reach.'],
  ['700ms / 690ms crash n3', 'succeeded.'],
])('until %s, the client’s write %s', (variation, text) => {
  expect(clientLines(voice, ...writeUntil(variation))).toEqual([{ kind: 'clients', text: `c1’s write x = 1 ${text}` }]);
});
