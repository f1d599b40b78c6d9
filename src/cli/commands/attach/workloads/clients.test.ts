import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { items } from '#base/sequence.ts';
import type { LiveRun } from '#cli/commands/attach/live/live-run.ts';
import { verdictOf } from '#cli/commands/attach/report/verdict.ts';
import type { Request } from '#protocols/attached/node/requests.ts';
import { onTestClock } from '#testing/attach/in-place.ts';
import { commands, startedSession } from '#testing/attach/session.ts';
import * as programs from '#testing/attach/workloads/programs.ts';
import { serverOf } from '#testing/attach/workloads/server.ts';
import { testRun } from '#testing/attach/workloads/test-run.ts';
import { finishWorkload, runClients } from './clients.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const LOAD = { rate: 40, timeLimit: 1_000, settle: 10_000 };

function operationsOf({ branch }: Pick<LiveRun, 'branch'>) {
  return items(branch.histories.at(-1)!.operations).map((operation) => ({
    ...operation,
    ...(operation.command as Request & { readonly server: string }),
    text: branch.plugin.commands.print(operation.command),
  }));
}

test(
  'a client’s requests and servers depend on the seed, not on timing, and it has one pending operation at a time',
  { tags: 'slow' },
  async () => {
    const asked = async (flags: string) => {
      const run = await testRun(
        programs.transactions('lin-kv'),
        `-w txn-list-append --nodes 5 --clients 2 --time-limit 2 ${flags}`,
      );
      const all = operationsOf(run);
      expect(new Set(all.map(({ server }) => server)).size).toBe(5);
      return ['c1', 'c2'].map((client) => {
        const own = all.filter((operation) => operation.client === client);
        expect(own.slice(1).every(({ invoked }, at) => invoked.seq > own[at]!.returned!.seq)).toBe(true);
        return own.slice(0, 5).map(({ server, text }) => `${server} ${text}`);
      });
    };
    const calm = await asked('--nemesis none');
    expect(await asked('--nemesis delay --latency 20-50')).toEqual(calm);
    expect(await asked('--nemesis none --seed 2')).not.toEqual(calm);
  },
);

test(
  'clients keep their rate, count the time limit from the call, and send no value twice',
  { tags: 'slow' },
  async () => {
    const session = await startedSession(programs.set(), '-w', 'g-set');
    const { live } = session;
    for (let value = 31; value <= 60; value++) await commands(session, `request c1>n0 add ${value}`);
    await onTestClock(live.wait(3_000));
    const begin = live.now();
    await onTestClock(runClients(live, { ...LOAD, timeLimit: 5_000 }));
    expect(live.now() - begin).toBeGreaterThanOrEqual(5_000);
    const added = operationsOf(live).filter(({ body }) => body['type'] === 'add');
    expect(new Set(added.map(({ text }) => text)).size).toBe(added.length);
    expect(Math.abs(operationsOf(live).length - 30 - 200)).toBeLessThan(20);
  },
);

test('a crashed or paused client continues afterwards, and no requests are sent while the run is stopped', async () => {
  const session = await startedSession(programs.echo(), '-w', 'echo');
  const { live } = session;
  const running = runClients(live, LOAD);
  await commands(session, 'crash c1', 'pause c2');
  await onTestClock(live.wait(300));
  await commands(session, 'stop');
  const { length } = operationsOf(live);
  await vi.advanceTimersByTimeAsync(5_000);
  await commands(session, 'restart c1', 'resume c2');
  expect(operationsOf(live)).toHaveLength(length);
  await commands(session, 'go');
  await onTestClock(running);
  expect(
    new Set(
      operationsOf(live)
        .slice(length)
        .map(({ client }) => client),
    ),
  ).toEqual(new Set(['c1', 'c2', 'c3']));
});

test.for([0, 40])('clients at rate %d stop when the signal is aborted', async (rate) => {
  const { live } = await startedSession(programs.echo(), '-w', 'echo');
  const abort = new AbortController();
  const ended = vi.fn();
  void runClients(live, { ...LOAD, rate, timeLimit: rate === 0 ? 10 : 60_000 }, abort.signal).then(ended);
  await vi.advanceTimersByTimeAsync(500);
  const { length } = operationsOf(live);
  expect([ended.mock.calls.length, length > 0]).toEqual([0, rate > 0]);
  abort.abort();
  await vi.advanceTimersByTimeAsync(500);
  expect([ended.mock.calls.length, operationsOf(live).length]).toEqual([1, length]);
});

test('finishing clears every fault, and ends early once all servers agree', async () => {
  const session = await startedSession(programs.set(), '--nodes', '4', '--clients', '2');
  const { live } = session;
  const usual = live.world.network;
  await commands(session, 'request c1>n0 broadcast 1');
  await onTestClock(live.next(({ world }) => world.packets.filter(({ from }) => from === 'n0').length === 3));
  const [first, second] = live.world.packets.filter(({ from }) => from === 'n0');
  for (const fault of [
    { type: 'hold', packet: first!.id },
    { type: 'delay', packet: second!.id, by: 60_000 },
    { type: 'cut', links: ['n1>n0'] },
    { type: 'holdLink', links: ['n2>n1'] },
    { type: 'slow', links: ['n0>n2'], latency: [9_000, 9_000] },
    { type: 'lossy', links: ['n0>n1'], loss: 1 },
    { type: 'loss', probability: 1 },
    { type: 'duplication', probability: 0.5 },
    { type: 'latency', latency: [8_000, 9_000] },
    { type: 'pause', node: 'n2' },
    { type: 'crash', node: 'n3' },
    { type: 'crash', node: 'c2' },
    { type: 'pause', node: 'linkv' },
  ] as const)
    expect(live.act(fault)).toBeNull();
  const begin = live.now();
  await onTestClock(finishWorkload(live, LOAD));
  const { links, network, nodes, packets } = live.world;
  expect([links, network]).toEqual([{}, usual]);
  expect(new Set(Object.values(nodes).map(({ status }) => status))).toEqual(new Set(['up']));
  expect(packets.filter(({ id }) => id === first!.id || id === second!.id)).toEqual([]);
  expect(live.now() - begin).toBeLessThan(3_000);
  expect((await verdictOf(live.branch)).state).toBe('pass');
});

test('a program that gossips every 5 s passes, unless the settle time is shorter', async () => {
  const slow = serverOf((server) => {
    const values = new Set<number>();
    server.every(5_000, () =>
      server.others.forEach((other) => server.send(other, { type: 'all', values: [...values] })),
    );
    return {
      broadcast: ({ message }: { message: number }) => (values.add(message), {}),
      all: (body: { values: number[] }) => body.values.forEach((value) => values.add(value)),
      read: () => ({ messages: [...values] }),
    };
  });
  const flags = '--nemesis none --time-limit 1';
  expect((await testRun(slow, flags)).verdict.state).toBe('pass');
  const hurried = await testRun(slow, `${flags} --settle 3`);
  expect(hurried.verdict.lines.slice(0, 5)).toMatchInlineSnapshot(`
    [
      "FAIL Nothing is lost  (event 170, 4006 ms)",
      "  The final read of n0 (c1.13) is missing 0, which was acknowledged to c2.1, and 10 other values.",
      "  Where 0 went:",
      "    a client sent it to n1 at 55 ms (c2.1)",
      "    it does not appear in any message to n0",
    ]
  `);
  expect(operationsOf(hurried).find(({ closing }) => closing === 'final')!.invoked.at).toBeGreaterThanOrEqual(4_000);
});

test('probes and the messages that they cause are excluded from the statistics', async () => {
  const run = await testRun(programs.storedCounter('seq-kv'), '-w g-counter --nemesis none --clients 1 --time-limit 1');
  const all = operationsOf(run);
  const begun = all.filter(({ closing }) => closing === undefined).length;
  expect(all.length - begun).toBe(3);
  const sent = run.branch.moments
    .slice(0, all[begun]!.invoked.seq)
    .filter(({ packet }) => packet?.from === 'seqkv' || packet?.to === 'seqkv');
  expect(run.verdict.document).toMatchObject({ figures: { operations: { begun }, messages: sent.length } });
});
