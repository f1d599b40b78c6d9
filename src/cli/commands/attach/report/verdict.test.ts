import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { firstViolation } from '#app/run/branch.ts';
import { inPlaceSetup, onTestClock, type ProgramCode } from '#testing/attach/in-place.ts';
import { commands, startedSession } from '#testing/attach/session.ts';
import * as programs from '#testing/attach/workloads/programs.ts';
import { failure, serverOf } from '#testing/attach/workloads/server.ts';
import { labOn, testRun } from '#testing/attach/workloads/test-run.ts';
import { verdictOf, violationLines } from './verdict.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const CALM = '--nemesis none --time-limit 1 --settle 1 --timeout 100ms';

test('a program that does not do its work never passes', { tags: 'slow' }, async () => {
  let sum = 0;
  const cases: readonly (readonly [ProgramCode, string])[] = [
    [serverOf(() => ({})), '-w broadcast'],
    [serverOf(() => ({})), '-w lin-kv'],
    [serverOf(() => ({ generate: () => failure(10) })), '-w unique-ids'],
    [serverOf(() => ({ broadcast: () => ({}), read: () => ({ value: [] }) })), '-w broadcast'],
    [serverOf(() => ({ add: () => failure(13), read: () => ({ value: 0 }) })), '-w g-counter'],
    [
      serverOf(({ id }) => ({
        add: ({ delta }: { delta: number }) => ((sum += delta), {}),
        read: () => (id === 'n0' ? { value: sum } : undefined),
      })),
      '-w g-counter --rate 1 --clients 1',
    ],
    [serverOf(() => ({ read: () => ({ messages: [] }) })), '-w broadcast --timeout 5'],
  ];
  const said: string[][] = [];
  for (const [code, flags] of cases) {
    const { verdict } = await testRun(code, `${CALM} ${flags}`);
    expect.soft(verdict.state, flags).toBe('undecided');
    said.push(
      verdict.lines.slice(
        0,
        verdict.lines.findIndex((line) => line.startsWith('  operations')),
      ),
    );
  }
  expect(said).toMatchInlineSnapshot(`
    [
      [
        "undecided: no request got a reply",
        "  c1.1 timed out: n0 sent no message while the client waited.",
      ],
      [
        "undecided: no request got a reply",
        "  c1.1 timed out: n0 sent no message while the client waited.",
      ],
      [
        "undecided: no operation succeeded",
        "  first error, in reply to c1.1: {"code":10,"text":"refused"}",
      ],
      [
        "undecided: no read succeeded (5 requested)",
        "  26 malformed replies. The reply from n0 to c1.1 needs a field “messages” that is a list: {"type":"read_ok","in_reply_to":1,"value":[]}",
      ],
      [
        "undecided: no add succeeded (15 requested)",
        "  Only 5 of 20 operations succeeded. Use --availability to require a minimum success rate.",
        "  first error, in reply to c2.1: {"code":13,"text":"refused"}",
      ],
      [
        "undecided: no final read of n1, n2 got a reply",
        "  c1.4 timed out: n1 sent no message while the client waited.",
      ],
      [
        "undecided: no broadcast succeeded (3 requested)",
        "  Only 1 of 4 operations succeeded. Use --availability to require a minimum success rate.",
        "  c2.1 timed out: n1 sent no message while the client waited.",
      ],
    ]
  `);
});

test('ids that differ in their 64th bit are different', async () => {
  const wide = (step: bigint): ProgramCode => {
    let id = 2n ** 63n;
    return (system) => (line) => {
      const { src, body } = JSON.parse(line) as { src: string; body: { type: string; msg_id: number } };
      system.write(
        `{"dest":"${src}","body":{"type":"${body.type}_ok","in_reply_to":${body.msg_id},"id":${(id += step)}}}`,
      );
    };
  };
  expect((await testRun(wide(1n), `-w unique-ids ${CALM}`)).verdict.state).toBe('pass');
  expect((await testRun(wide(0n), `-w unique-ids ${CALM}`)).verdict.lines[1]).toContain('the id 9223372036854775808 ');
});

test(
  'verdicts on lin-kv match those of `check` with the strict register',
  { tags: 'slow', timeout: 60_000 },
  async () => {
    /** A server that refuses every fifth request. With the mistake, it forwards the request before refusing it. */
    const refusing = (hasMistake: boolean) =>
      serverOf((server) => {
        let count = 0;
        const pass = async (body: never) => {
          const isRefused = (count += 1) % 5 === 0;
          if (isRefused && !hasMistake) return failure(11);
          const { in_reply_to: _, ...reply } = await server.call('lin-kv', body);
          return isRefused ? failure(11) : reply;
        };
        return { read: pass, write: pass, cas: pass };
      });
    const states: string[] = [];
    for (const code of [refusing(false), refusing(true), programs.proxy('seq-kv'), programs.proxy('lww-kv')])
      for (const seed of [1, 2, 3]) {
        const { verdict, branch } = await testRun(code, `-w lin-kv --time-limit 2 --timeout 200ms --seed ${seed}`);
        const { code: exit, err } = await labOn(branch, 'check history.edn --model cas-register-strict');
        expect([['pass', 'fail'][exit], err]).toEqual([verdict.state, '']);
        states.push(verdict.state);
      }
    expect(states.join(' ')).toMatchInlineSnapshot(`"pass pass pass fail pass pass fail fail fail fail fail fail"`);
  },
);

test('the whole history is checked if the monitor gives up', { tags: 'slow', timeout: 60_000 }, async () => {
  const wrongAt = (key: number | null) =>
    serverOf((server) => {
      const pass = (body: never) => server.call('lin-kv', body).then(({ in_reply_to: _, ...reply }) => reply);
      return { read: (body: never) => (body['key'] === key ? { value: 99 } : pass(body)), write: pass, cas: pass };
    });
  const flags = '-w lin-kv --nodes 1 --clients 15 --rate 1000 --time-limit 400ms --latency 20-60 --nemesis none';
  const [sound, wrong] = [await testRun(wrongAt(null), flags), await testRun(wrongAt(1), flags)];
  for (const { branch } of [sound, wrong])
    expect(branch.monitors.at(-1)).toMatchObject({ lost: expect.any(Number), wrong: null });
  expect(sound.verdict.state).toBe('pass');
  expect(wrong.verdict.lines[1]).toContain('found 99');
});

test.for(['txn-list-append', 'txn-rw-register'])(
  'an anomaly of %s is the same for `replay` and `check`',
  { tags: 'slow' },
  async (workload) => {
    const flags = `-w ${workload} --nemesis none --time-limit 1 --rate 100 --consistency-model serializable`;
    const { verdict, branch } = await testRun(programs.transactions('lin-kv', 'blind-write'), flags);
    const replayed = await labOn(branch, 'replay run.lab.json');
    expect(replayed.code).toBe(1);
    expect(replayed.out).toContain(verdict.lines[1]!.trim());
    expect(replayed.out).toContain(`event ${verdict.violated!.seq}`);
    expect(replayed.out).not.toContain('not checked');
    const sound = (await testRun(programs.transactions('seq-kv'), flags)).branch;
    const codes = async (line: string) => [(await labOn(branch, line)).code, (await labOn(sound, line)).code];
    expect(await codes('check run.lab.json')).toEqual([1, 0]);
    expect(await codes('check history.edn --consistency serializable')).toEqual([1, 0]);
  },
);

test('a write is not reported as lost just because the lab cannot see a program’s memory', async () => {
  const store = serverOf(() => ({ write: () => ({}) }));
  const session = await startedSession(store, '-w', 'lin-kv');
  await commands(session, 'request c1>n0 write x text');
  await onTestClock(session.live.wait(10));
  const { out } = await labOn(session.live.branch, 'replay run.lab.json --json');
  expect(JSON.parse(out)).toMatchObject({ operations: [{ outcome: 'ok' }], lostWrites: [] });
});

test('a saved run has only the properties of its workload', async () => {
  const propertiesOf = async (code: ProgramCode, flags: string) => {
    const { out } = await labOn((await testRun(code, `${CALM} ${flags}`)).branch, 'replay run.lab.json --json');
    return Object.keys(JSON.parse(out).properties);
  };
  expect(await propertiesOf(programs.set(), '-w g-set')).toEqual(['NothingLost', 'NothingInvented', 'KeepsRunning']);
  expect(await propertiesOf(programs.proxy('lin-kv'), '-w lin-kv --availability total')).toEqual([
    'Availability',
    'KeepsRunning',
    'linearizability',
  ]);
});

test('a live run stops at an anomaly, which is recorded at its event', async () => {
  const session = await startedSession(programs.localTransactions(), '-w', 'txn-rw-register');
  const { live } = session;
  const found = new Promise<number>((resolve) => (session.onLateViolation = resolve));
  await commands(session, 'request c1>n0 txn w 1 5');
  await onTestClock(live.wait(10));
  await commands(session, 'request c2>n1 txn r 1');
  const seq = await onTestClock(found);
  expect([live.isStopped, firstViolation(live.branch, 0, live.world.seq)]).toEqual([true, seq]);
  expect(live.branch.histories[seq]!.pending).not.toEqual(live.branch.histories[seq - 1]!.pending);
  expect(violationLines(live.branch, seq)[1]).toMatchInlineSnapshot(
    `"  G-single-item-realtime: read skew, using real-time order. T1 is c2.1 (1 = nil); T2 is c1.1 (1 ← 5). T1 read 1 = nil, which T2 replaced with 5; T2 ended before T1 began."`,
  );
  expect((await verdictOf(live.branch)).lines.filter((line) => line.startsWith('FAIL'))).toHaveLength(1);
});

test('a lin-kv run passes only once a read has observed the writes', async () => {
  const session = await startedSession(programs.proxy('lin-kv'), '-w', 'lin-kv');
  const headlineAfter = async (request: string): Promise<string> => {
    await commands(session, `request c1>n0 ${request}`);
    await onTestClock(session.live.wait(1_000));
    return (await verdictOf(session.live.branch)).lines[0]!;
  };
  expect(await headlineAfter('write 0 1')).toBe('undecided: no read or cas succeeded');
  expect(await headlineAfter('read 1')).toMatch(/^pass/);
});

test('transactions that write a value twice are reported as impossible to check', async () => {
  const session = await startedSession(programs.localTransactions(), '-w', 'txn-rw-register');
  await commands(session, 'request c1>n0 txn w 1 5', 'request c2>n0 txn w 1 5');
  await onTestClock(session.live.wait(10));
  expect((await verdictOf(session.live.branch)).lines[0]).toMatch(/^undecided: .* must be written only once/);
});

test('models and availability are named as in Maelstrom', async () => {
  const configOf = async (...flags: string[]) => (await inPlaceSetup(programs.echo(), flags)).scenario.config;
  expect(await configOf('--consistency-models', 'read-committed,serializable', '--availability', '0.95')).toMatchObject(
    {
      consistencyModel: 'serializable',
      availability: 95,
    },
  );
  await expect(configOf('--consistency-model', 'acid')).rejects.toThrow('unknown model "acid"');
  await expect(configOf('--consistency-model', 'repeatable-read,snapshot-isolation')).rejects.toThrow('none of');
  await expect(configOf('--availability', '90')).rejects.toThrow('is not valid; use total, or a fraction');
});
