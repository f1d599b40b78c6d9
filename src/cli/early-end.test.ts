/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import { measure, run } from '#library/index.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line.ts';

const lab = (line: string | readonly string[]) => commandLine(line, { plugins });
const json = async (line: string) => JSON.parse((await lab(`${line} --json`)).out);

const CRASHED_HOLDER = '1s request c1 lock x; 2s request c2 lock x; 3s crash c1';
const REAL_TICK = 'run zab --servers 3 --set tickTime=2000 --plan "3s isolate leader"';
const SMALL_STORE = 'store --set shards=1 --rate 50';

describe('run', () => {
  test.each([
    [REAL_TICK, /before n2 becomes the leader at (\d+) ms/],
    ['run raft --plan "9900ms crash leader"', /before n4 becomes the leader at (\d+) ms/],
    ['run primary-backup --set preset=mongodb-majority --plan "3s crash n1"', /becomes the leader at (\d+) ms/],
    [
      `run consul-lock --servers 4 --clients 2 --set ttl=10s --set lockDelay=15s --set giveUpAfter=60s --plan "${CRASHED_HOLDER}"`,
      /before c2’s request “lock x” succeeds at (3\d{4}) ms/,
    ],
    ['run redis-lock --set ttl=30s --plan "1s request c1 lock x; 3s crash c1"', /the round “.+” is over at (\d+) ms/],
  ])('%s says what comes after its end', async (line, warning) => {
    const { out } = await lab(line);
    expect(out).toMatch(/^warning +The run ends at 10000 ms, .* Raise --until/m);
    const at = Number(warning.exec(out)![1]);
    const [short, longer] = [await json(line), await json(`${line} --until ${at}ms`)];
    expect(short.earlyEnd).toMatch(warning);
    expect([longer.now, longer.earlyEnd]).toEqual([at, undefined]);
    expect([longer.leaders, longer.operations, longer.nodes]).not.toEqual([
      short.leaders,
      short.operations,
      short.nodes,
    ]);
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

  test('a request that a fault blocks is not said to succeed later', async () => {
    const { earlyEnd } = await json('run raft --servers 3 --plan "4s crash n1,n2,n3; 8s write x = 1"');
    expect(earlyEnd).toMatch(/“put x 1” (fails|ends with an unknown outcome) at 13000 ms/);
  });

  test('an answer beyond the look-ahead still gets a warning', async () => {
    const line = `run etcd-lock --clients 2 --set ttl=9min --set giveUpAfter=10min --plan "${CRASHED_HOLDER}"`;
    expect((await json(line)).earlyEnd).toContain('before c2’s request “lock x” has ended');
  });

  test('with --json, the warning also goes to stderr, and a replay has none', async () => {
    const { out, err } = await lab(`${REAL_TICK} --json`);
    expect(err).toContain('Raise --until');
    const replayed = await lab(['replay', JSON.parse(out).link]);
    expect(replayed.out + replayed.err).not.toMatch(/--until|^warning/m);
  });
});

describe('a typed line exactly at the default end', () => {
  test('gets five more seconds, but an earlier one does not', async () => {
    expect(Object.keys((await json('run raft --plan "10s crash leader"')).leaders)).toHaveLength(2);
    expect(Object.keys(run('raft', { plan: '10s crash leader' }).leaders)).toHaveLength(2);
    expect((await json('compare raft zab --plan "10s crash leader"')).until).toBe(15_000);
    expect((await json('compare raft --b-plan "10s crash leader"')).until).toBe(15_000);
    expect((await json('compare raft zab --plan "9999ms crash leader"')).until).toBe(10_000);
  });

  test('takes effect in a measured run', async () => {
    expect(await json(`${SMALL_STORE} --plan "20s crash leader:s1"`)).toMatchObject({
      duration: 25_000,
      headline: { kind: 'outage' },
    });
    expect(measure('balancer', { rate: 20, plan: '20s crash s1' }).duration).toBe(25_000);
  });
});

test('compare names the run that ends too early', async () => {
  const { err } = await lab('compare zab --servers 3 --plan "3s isolate leader" --b-set tickTime=2000');
  expect(err).toMatch(/^[^\n]* B: The run ends at 10000 ms, before n2 becomes the leader[^\n]*--until[^\n]*$/);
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

test('the library warns too, unless an end was given', () => {
  const options = { servers: 3, settings: { tickTime: 2_000 }, plan: '3s isolate leader' };
  expect(run('zab', options).warnings).toEqual([expect.stringMatching(/becomes the leader.*until/)]);
  expect(run('zab', { ...options, until: 10_000 }).warnings).toBeUndefined();
  const late = { rate: 50, settings: { shards: 1 }, plan: '19900ms crash leader:s1' };
  expect(measure('balancer', { rate: 50, plan: '19900ms pause s1' }).warnings).toContainEqual(
    expect.stringContaining('duration to 25000 ms'),
  );
  expect(measure('store', late).warnings).toContainEqual(expect.stringContaining('duration to 25000 ms'));
});
