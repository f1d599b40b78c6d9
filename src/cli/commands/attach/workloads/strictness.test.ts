/**
 * Programs with the mistakes that Maelstrom catches, and programs whose replies never arrive.
 * @module-tag slow
 */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { nemesisOf } from '#cli/commands/attach/faults/random.ts';
import type { Plain } from '#model/protocol.ts';
import type { MicroOperation } from '#protocols/attached/node/requests.ts';
import type { ProgramCode } from '#testing/attach/in-place.ts';
import { greeting } from '#testing/attach/session.ts';
import * as programs from '#testing/attach/workloads/programs.ts';
import { failure, serverOf, type Fields } from '#testing/attach/workloads/server.ts';
import { testRun } from '#testing/attach/workloads/test-run.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

const ONE_NODE = '--nodes 1 --time-limit 1 --timeout 200ms --settle 200ms --nemesis none';

async function reportOf(code: ProgramCode, flags: string, faults?: string): Promise<string> {
  return (await testRun(code, flags, faults)).verdict.lines.join('\n');
}

async function countFailures(runs: number, code: ProgramCode, flags: string, faults?: string): Promise<number> {
  let failures = 0;
  for (let seed = 1; seed <= runs; seed++) {
    const { verdict } = await testRun(code, `${flags} --seed ${seed}`, faults);
    expect(verdict.state, verdict.lines[0]).not.toBe('undecided');
    if (verdict.state === 'fail') failures += 1;
  }
  return failures;
}

describe.for(['broadcast', 'g-set'])('%s', (workload) => {
  const setOf = (add: (value: number, values: Set<number>, tellAll: () => Promise<unknown>) => unknown) =>
    serverOf((server) => {
      const values = new Set<number>();
      const handle = async ({ message, element = message }: { message: number; element?: number }) => {
        const tell = (other: string) => server.call(other, { type: 'tell', element });
        await add(element, values, () => Promise.all(server.others.map(tell)));
        return {};
      };
      return {
        broadcast: handle,
        add: handle,
        tell: ({ element }: { element: number }) => (values.add(element), {}),
        read: () => ({ messages: [...values], value: [...values] }),
      };
    });

  test('fails if a value that was read but never acknowledged does not reach every server', async () => {
    const waitsForPeers = setOf((value, values, tellAll) => (values.add(value), tellAll()));
    const flags = `-w ${workload} --nodes 2 --time-limit 1 --timeout 0.5 --nemesis none`;
    for (const settle of ['0', '1'])
      expect(await reportOf(waitsForPeers, `${flags} --settle ${settle}`, 'drop n0>n1 tell#1')).toMatch(
        /^FAIL Nothing is lost.*\n.*final read of n1 .* which n0 had returned to/,
      );
  });

  test('fails if the value 0 is dropped', async () => {
    const testsTruth = setOf((value, values) => value && values.add(value));
    expect(await reportOf(testsTruth, `-w ${workload} ${ONE_NODE}`)).toMatch(
      /^FAIL Nothing is lost.*\n.* is missing 0,/,
    );
  });
});

describe('a counter in seq-kv', () => {
  const flags = '-w g-counter --rate 50 --time-limit 0.5 --settle 0.2 --nemesis none';

  test.for(['plain-read', 'cas-to-itself', 'same-write'] as const)('can read a stale sum: %s', async (mistake) => {
    expect(await countFailures(10, programs.storedCounter('seq-kv', mistake), flags)).toBeGreaterThan(0);
  });

  test('passes if it writes a new value before each read', async () => {
    expect(await countFailures(10, programs.storedCounter('seq-kv'), flags)).toBe(0);
  });
});

test.for(['2n', '1n'])('lin-kv catches stale reads from a partitioned server, with %s clients', async (clients) => {
  const deposed = serverOf((server) => {
    const copy = new Map<Plain | undefined, Plain | undefined>();
    let heard = Infinity;
    const tell = (body: Fields) => server.others.forEach((other) => server.send(other, body));
    const isCutOff = () => server.id === 'n0' && performance.now() - heard > 500;
    const pass = async (body: Fields) => {
      const { in_reply_to: _, ...reply } = await server.call('lin-kv', body);
      return reply;
    };
    const change = async (body: Fields) => (isCutOff() ? undefined : pass(body));
    server.every(200, () => tell({ type: 'beat' }));
    return {
      beat: () => void (heard = performance.now()),
      write: change,
      cas: change,
      async read(body: Fields) {
        if (isCutOff()) return { value: copy.get(body['key']) ?? null };
        const reply = await pass(body);
        copy.set(body['key'], reply['value']);
        return reply;
      },
    };
  });
  const flags = `-w lin-kv --concurrency ${clients} --rate 30 --time-limit 6 --nemesis none`;
  const failures = await countFailures(5, deposed, flags, 'partition n0 | n1,n2 at 500ms for 5s');
  expect(failures).toBeGreaterThanOrEqual(clients === '2n' ? 5 : 3);
});

test('a run with requested outages has one of each kind, even without client requests', async () => {
  for (const rate of [0, 2]) {
    const { faults } = await testRun(programs.echo(), `-w echo --rate ${rate} --time-limit 1 --nemesis partition,kill`);
    expect(new Set(faults.map(nemesisOf))).toEqual(new Set(['partition', 'crash']));
  }
});

describe('a pass needs evidence', () => {
  const answersOnce = (later: Fields | undefined) =>
    serverOf(() => {
      let count = 0;
      const reply = (fields: Fields) => ((count += 1) === 1 ? fields : later);
      return { echo: ({ echo }: { echo: string }) => reply({ echo }), generate: () => reply({ id: 1 }) };
    });

  test.for([
    [failure(13), 'with the error {"code":13'],
    [undefined, 'sent no valid reply'],
    [{ text: 'wrong field' }, 'sent no valid reply'],
  ] as const)('every echo must get a reply: %j', async ([later, text]) => {
    const report = await reportOf(answersOnce(later), `-w echo ${ONE_NODE}`);
    expect(report).toMatch(/^FAIL Echoes match/);
    expect(report).toContain(text);
  });

  test.for(['drop n0>c1 echo_ok#2', 'pause n0 at 100ms for 500ms', 'crash n0 at 100ms for 500ms'])(
    'an echo may time out after %s',
    async (fault) => expect(await reportOf(programs.echo(), `-w echo ${ONE_NODE}`, fault)).toMatch(/^pass/),
  );

  test('a pass with few successful operations includes a warning', async () => {
    expect(await reportOf(answersOnce(failure(11)), `-w unique-ids ${ONE_NODE}`)).toMatch(/Only 1 of \d+ operations/);
  });

  const mapsSteps = (change: (step: MicroOperation) => MicroOperation) =>
    serverOf(() => ({ txn: ({ txn }: { txn: MicroOperation[] }) => ({ txn: txn.map(change) }) }));

  test('malformed replies prevent a pass', async () => {
    const allAppends = mapsSteps(([, key, value]) => ['append', key, value]);
    expect(await reportOf(allAppends, `-w txn-list-append ${ONE_NODE}`)).toMatch(
      /^undecided: \d+ replies were malformed/,
    );
  });

  test('a register must not return a value that was never written', async () => {
    const invents = mapsSteps(([f, key, value]) => [f, key, f === 'r' ? -7 : value]);
    const flags = `-w txn-rw-register --consistency-models read-committed ${ONE_NODE}`;
    expect(await reportOf(invents, flags)).toMatch(/^FAIL Isolation.*\n +garbage-read/);
  });
});

describe('the report explains why no request got a reply', () => {
  const reply = (dest: string, fields: object) => JSON.stringify({ dest, body: { type: 'echo_ok', ...fields } });

  test.for<readonly [RegExp, (src: string, id: number) => string | null]>([
    [
      /got a request: .* \(\d+ times\)\n.*standard error/,
      (src, id) => `got a request: ${reply(src, { in_reply_to: id })}`,
    ],
    [/“in_reply_to” is missing[^]*sent this to c1: .*"msg_id":1/, (src, id) => reply(src, { msg_id: id })],
    [/sent this to c1: .*"in_reply_to":"1"/, (src, id) => reply(src, { in_reply_to: String(id) })],
    [/“seq_kv”, but there is no such node/, () => reply('seq_kv', {})],
    [/n0 sent this to n0/, (src, id) => (src === 'n0' ? null : reply('n0', { in_reply_to: id }))],
    [/n0 sent no message[^]*last lines that n0 logged: .*KeyError/, () => null],
  ])('%s', async ([explanation, lineFor]) => {
    const code = greeting((system) => (line) => {
      const { src, body } = JSON.parse(line) as { src: string; body: { msg_id: number } };
      const answer = lineFor(src, body.msg_id);
      if (answer === null) system.log('KeyError');
      else system.write(answer);
    });
    const report = await reportOf(code, `-w echo ${ONE_NODE}`);
    expect(report).toMatch(/^undecided: no request got a reply/);
    expect(report).toMatch(explanation);
  });
});

describe('when the lab falls behind', () => {
  /** After 300 ms the wall clock jumps, as if the lab had not been scheduled for that long. */
  function stall(millis: number): void {
    const now = performance.now.bind(performance);
    const begin = now();
    vi.spyOn(performance, 'now').mockImplementation(() => now() + (now() - begin > 300 ? millis : 0));
  }
  const flags = '--time-limit 4 --settle 0.5 --nemesis none';

  test('a short delay is reported, and the verdict counts', async () => {
    stall(500);
    expect(await reportOf(programs.echo(), `-w echo ${flags}`)).toMatch(
      /^pass[^]*\(20 requested\)\n.*maximum [45]\d\d ms/,
    );
  });

  test('a pass becomes undecided', async () => {
    stall(3_000);
    expect(await reportOf(programs.echo(), `-w echo ${flags}`)).toMatch(
      /^undecided: the lab fell behind[^]*rate: \d(\.\d)? op/,
    );
  });

  test('a missing value is not blamed on the program', async () => {
    stall(3_000);
    const { verdict } = await testRun(programs.set('sends-once'), flags, 'drop n0>n1 gossip');
    expect(verdict).toMatchObject({ state: 'undecided', violated: null, document: { violations: [] } });
    expect(verdict.lines[1]).toMatch(/Not counted.* is missing/);
  });

  test('a violation that no delay can cause still fails', async () => {
    stall(3_000);
    const repeatsLater = serverOf(() => {
      let count = 0;
      return { generate: () => ({ id: (count += 1) % 12 }) };
    });
    expect(await reportOf(repeatsLater, `-w unique-ids --nodes 1 ${flags}`)).toMatch(/^FAIL Ids are unique/);
  });

  test('a message that a fault holds is not the lab’s delay', async () => {
    const report = await reportOf(programs.set(), flags, 'hold n0>n1 gossip#1; pause n2 at 100ms for 3s');
    expect(report).toMatch(/^pass[^]*delay: mean 0 ms, maximum [01] ms/);
  });
});
