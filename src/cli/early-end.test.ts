/** @module-tag slow */
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { measure, run } from '#library/index.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

const lab = (line: string | readonly string[]) => commandLine(line, { plugins });
const json = async (line: string) => JSON.parse((await lab(`${line} --json`)).out);

const CRASHED_HOLDER = '1s request c1 lock x; 2s request c2 lock x; 3s crash c1';
const REAL_TICK = 'run zab --servers 3 --set tickTime=2000 --plan "3s isolate leader"';
const SMALL_STORE = 'store --set shards=1 --rate 50';

describe('run', () => {
  test('a typed plan is simulated once for its warnings, its end and its result', async () => {
    const step = vi.spyOn(raft.protocol, 'step');
    onTestFinished(() => step.mockRestore());
    const { operations, messages } = await json('run raft --plan "1s write x = 1; 20s write x = 2"');
    expect(operations).toMatchObject([{ outcome: 'ok' }, { outcome: 'ok' }]);
    expect(step.mock.calls.filter(([, input]) => input.type === 'message')).toHaveLength(messages.delivered);
  });

  test.each([
    [REAL_TICK, 2],
    ['run raft --plan "9900ms crash leader"', 2],
    ['run primary-backup --set preset=mongodb-majority --plan "3s crash n1"', 2],
  ])('%s goes on until there is a new leader', async (line, leaders) => {
    const result = await json(line);
    expect(result.now).toBeGreaterThan(10_000);
    expect((await lab(line)).out).not.toContain('--until');
    expect([Object.keys(result.leaders).length, result.earlyEnd]).toEqual([leaders, undefined]);
  });

  test.each([
    'redlock --set ttl=30s',
    'redis-lock --set ttl=30s',
    'etcd-lock --set ttl=30s',
    'row-lock --set lease=30s',
    'consul-lock --servers 4 --set ttl=10s --set lockDelay=15s',
  ])('in %s, the waiting client gets the lock after the lease', async (setup) => {
    const { operations } = await json(`run ${setup} --clients 2 --plan "${CRASHED_HOLDER}"`);
    expect(operations.at(-1)).toMatchObject({ client: 'c2', outcome: 'ok' });
    expect(operations.at(-1).returned).toBeGreaterThan(30_000);
  });

  test('a timeout that the user sets does not follow the lease', async () => {
    const { operations } = await json(
      `run redlock --set ttl=30s --set giveUpAfter=15s --clients 2 --plan "${CRASHED_HOLDER}"`,
    );
    expect(operations.at(-1)).toMatchObject({ outcome: 'fail', returned: 17_000 });
  });

  test('a lease expires although no request waits for it', async () => {
    const { now } = await json('run redis-lock --set ttl=30s --plan "1s request c1 lock x; 3s crash c1"');
    expect(now).toBeGreaterThan(30_000);
  });

  test('requests that wait behind one another all end', async () => {
    const { operations } = await json('run raft --servers 3 --plan "4s crash n1 n2 n3; 8s write x = 1; 8s read x"');
    expect(operations.map(({ returned }: { returned: number }) => returned)).toEqual([13_000, 18_000]);
  });

  test.each([
    'run raft --plan "9s crash leader"',
    'run raft --servers 3 --plan "7s crash n1,n2"',
    'run raft --plan "1s request c1 traffic 120ms; 7s crash leader"',
    'run raft --set electionTimeout=300 --loss 20% --plan "1s write x = 1"',
    'run raft --scenario minority-leader',
  ])('%s does not ask for a longer run', async (line) => {
    const { out, err } = await lab(line);
    expect(out + err).not.toContain('--until');
  });

  test('an answer beyond the look-ahead gets a warning, which a replay does not repeat', async () => {
    const { out, err } = await lab(`run etcd-lock --clients 2 --set ttl=4min --plan "${CRASHED_HOLDER}" --json`);
    expect(JSON.parse(out).earlyEnd).toContain('long before c2’s request');
    expect(err).toContain('Raise --until');
    const replayed = await lab(['replay', JSON.parse(out).link]);
    expect(replayed.out + replayed.err).not.toMatch(/--until|^warning/m);
  });
});

describe('a typed line near the default end', () => {
  test('gets five more seconds', async () => {
    expect(Object.keys((await json('run raft --plan "10s crash leader"')).leaders)).toHaveLength(2);
    expect(Object.keys(run('raft', { plan: '10s crash leader' }).leaders)).toHaveLength(2);
    expect((await json('compare raft zab --plan "10s crash leader"')).until).toBe(15_000);
    expect((await json('compare raft --b-plan "10s crash leader"')).until).toBe(15_000);
    expect((await json('compare raft zab --plan "9999ms crash leader"')).until).toBe(14_999);
    const outcomes = ['9990ms', '10s'].map(
      (at) => run('ring', { plan: `1s write x = 1; 2s write x = 2 blind; ${at} read x` }).outcome.state,
    );
    expect(outcomes).toEqual(['failed-not-guaranteed', 'failed-not-guaranteed']);
  });

  test('takes effect in a measured run', async () => {
    expect(await json(`${SMALL_STORE} --plan "20s crash leader:s1"`)).toMatchObject({
      duration: 25_000,
      headline: { kind: 'outage' },
    });
    expect(measure('balancer', { rate: 20, plan: '20s crash s1' }).duration).toBe(25_000);
  });
});

test('compare lasts until both runs have their answer', async () => {
  const line = 'compare zab --servers 3 --plan "3s isolate leader" --b-set tickTime=2000';
  expect((await json(line)).until).toBe((await json(REAL_TICK)).now);
});

describe('a measured run', () => {
  test.each([
    [`${SMALL_STORE} --plan "19900ms crash leader:s1"`, 25_000],
    [`${SMALL_STORE} --set replication=primary-async --set failureTimeout=20s --plan "5s crash s1a"`, 45_000],
    ['balance --rate 50 --plan "19900ms pause s1"', 25_000],
    ['balance --rate 5 --set product=nginx --set clientTimeout=90s --plan "5s pause s1"', 115_000],
  ])('%s names a duration that has another result', async (line, duration) => {
    const [short, longer] = [await json(line), await json(`${line} --for ${duration}ms`)];
    expect(short.warnings).toContainEqual(expect.stringContaining(`Raise --for to ${duration} ms`));
    expect(longer.warnings.join()).not.toContain('--for');
    expect(longer.headline.text).not.toBe(short.headline.text);
  });

  test.each([
    `${SMALL_STORE} --plan "17s crash leader:s1"`,
    `${SMALL_STORE} --set failureTimeout=20s --set replication=primary-async --plan "5s crash s1a,s1b,s1c"`,
  ])('%s does not ask for a longer run', async (line) => {
    expect((await json(line)).warnings.join()).not.toContain('--for');
  });
});

test('the library goes on too, unless an end was given, and warns about measured runs', () => {
  const options = { servers: 3, settings: { tickTime: 2_000 }, plan: '3s isolate leader' };
  expect(Object.keys(run('zab', options).leaders)).toHaveLength(2);
  expect(Object.keys(run('zab', { ...options, until: 10_000 }).leaders)).toHaveLength(1);
  const { operations } = run('redlock', { clients: 2, settings: { ttl: 30_000 }, plan: CRASHED_HOLDER });
  expect(operations.at(-1)).toMatchObject({ client: 'c2', outcome: 'ok' });
  expect(run('recovery', { settings: { archive_timeout: 60 }, until: 1 }).trace.scenario).toMatchObject({
    config: { archive_timeout: 60_000 },
  });
  const late = { rate: 50, settings: { shards: 1 }, plan: '19900ms crash leader:s1' };
  expect(measure('balancer', { rate: 50, plan: '19900ms pause s1' }).warnings).toContainEqual(
    expect.stringContaining('duration to 25000 ms'),
  );
  expect(measure('store', late).warnings).toContainEqual(expect.stringContaining('duration to 25000 ms'));
});
