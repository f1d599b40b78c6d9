import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { signature } from '#app/share/signature.ts';
import type { ProgramCode } from '#testing/attach/in-place.ts';
import { numberedBroadcast } from '#testing/attach/numbered-broadcast.ts';
import { choicesAfter, commands, greeting, startedSession } from '#testing/attach/session.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const pass = (millis: number) => vi.advanceTimersByTimeAsync(millis);

test('a deterministic program reruns identically to the end, even with process faults', { tags: 'slow' }, async () => {
  const session = await startedSession(numberedBroadcast({ hasMistake: false }), '--rate', '10');
  await commands(session, 'clients on');
  for (const line of ['cut n0>n1', 'pause n1', 'crash n2', 'resume n1', 'restart n2', 'heal', 'stop']) {
    await pass(400);
    await commands(session, line);
  }
  const { live: first } = session;
  const { seq } = first.world;
  await commands(session, `rerun ${seq}`);
  expect([session.divergence, session.generation, session.live.isStopped, first.end]).toEqual([
    null,
    2,
    true,
    'closed',
  ]);
  expect(signature(session.live.branch.moments[seq]!.world)).toBe(signature(first.world));
  expect(session.live.branch.script.slice(0, first.branch.script.length)).toEqual(first.branch.script);
});

test('a different choice after a rerun leads to a different outcome', async () => {
  const session = await startedSession(numberedBroadcast({ hasMistake: true }), '--latency', '50');
  const read = async () => {
    await pass(400);
    await commands(session, 'request c2>n2 read');
    await pass(10);
    return /"messages":(\[.*\])/.exec(choicesAfter(session, 0).findLast((text) => text.includes('read_ok'))!)![1];
  };
  await commands(session, 'request c1>n0 broadcast 1', 'request c2>n0 broadcast 2');
  await pass(5);
  const { seq } = session.live.world;
  await commands(session, 'delay n0>n2#2 300ms');
  expect(await read()).toBe('[2]');
  await commands(session, `rerun ${seq}`, 'go');
  expect(await read()).toBe('[1,2]');
});

test('the rerun of a random program reports where it diverged, and continues from there', async () => {
  let rng = 0;
  const code = greeting((system) => (line) => {
    if (line.includes('"c1"')) system.write(`{"dest":"n1","body":{"type":"vote","for":${(rng += 1)}}}`);
  });
  const session = await startedSession(code);
  await commands(session, 'request c1>n0 read');
  await pass(500);
  await commands(session, `rerun ${session.live.world.seq}`);
  const instead = '{"dest":"n1","body":{"type":"vote","for":2}}';
  expect(session.divergence).toEqual({
    seq: 13,
    node: 'n0',
    recorded: '{"dest":"n1","body":{"type":"vote","for":1}}',
    instead,
  });
  expect(choicesAfter(session, 12)).toEqual([`say n0 ${instead}`]);
});

test('a program that uses different msg_ids in a rerun still gets its replies', async () => {
  let id = 0;
  const code: ProgramCode = greeting((system) => (line) => {
    const { src, body } = JSON.parse(line);
    if (src === 'c1') system.write(`{"dest":"lin-tso","body":{"type":"ts","msg_id":${(id += 100)}}}`);
    else if (body.in_reply_to === id) system.write('{"dest":"n1","body":{"type":"answered"}}');
  });
  const session = await startedSession(code, '--nodes', '2', '--latency', '10');
  await commands(session, 'request c1>n0 read');
  await pass(25);
  expect(choicesAfter(session, 0).join()).toContain('answered');
  await commands(session, `rerun ${session.live.world.seq}`);
  expect([id, session.divergence]).toEqual([200, null]);
});
