import { expect, test } from 'vitest';
import { BadInput, type Context } from '#cli/command.ts';
import { parseFlags } from '#cli/flags.ts';
import { measureProtocol } from '#library/measure.ts';
import { splitArguments } from '#testing/command-line/command-line.ts';
import { loadedScenario, loadedServer } from '#testing/toy-protocols/loaded-server.ts';
import { hasLoadOptions, MEASURE_FLAGS } from './flags.ts';
import { runMeasurement, type Subject } from './run.ts';

const EXACT = { arrivals: 'even', serviceDistribution: 'constant' };
const variants = [{ id: 'faster', scenario: loadedScenario({ ...EXACT, rate: 10, serviceTime: 5 }) }];
const steady = { scenario: loadedScenario({ ...EXACT, rate: 10 }), until: 2_000 };
const experiments = [
  { id: 'steady', ...steady, warmUp: 0, variants },
  { id: 'usual', ...steady },
];
const plugin = { ...loadedServer, measurable: { ...loadedServer.measurable!, experiments } };

async function measure(line: string, plan = '', subject: Omit<Subject, 'protocol'> = {}) {
  const [out, err, progress]: [string[], string[], (string | null)[]] = [[], [], []];
  const context: Context = {
    plugins: [{ name: 'loaded-server', load: async () => plugin }],
    write: (text) => void out.push(text),
    log: (text) => void err.push(text),
    warn: (text) => void err.push(text),
    progress: (text) => void progress.push(text),
    read: () => plan,
    inputs: new Set(),
    save: () => undefined,
  };
  const { flags } = parseFlags(splitArguments(line), MEASURE_FLAGS);
  const code = await runMeasurement({ protocol: 'loaded-server', ...subject }, flags, context);
  return { code, out: out.join(''), err: err.join('\n'), progress };
}

const json = async (line: string, plan?: string) => JSON.parse((await measure(`${line} --json`, plan)).out);

test('the text names the loop, the warm-up and the errors beside the latency', async () => {
  const plan = '1950ms crash s1\n1950ms crash s1\n9s restart s1';
  const { code, out, progress } = await measure(
    '--scenario steady --for 3s --warm-up 1s --set clientTimeout=450 --plan -',
    plan,
  );
  expect([code, progress]).toEqual([0, ['measured 1 of 3 s', 'measured 2 of 3 s', 'measured 3 of 3 s', null]]);
  expect(out.replace(/^(checksum|link) .*\n/gm, '')).toMatchInlineSnapshot(`
    "Loaded server: open loop, 10 requests per second; 3 s including a warm-up of 1 s; seed 1
    result      s1 has been down for 1.1 s, and 6 requests (20%) timed out.
                Throughput was 5 per second under a load of 10, with a p99 of 20 ms.
    requests    30 begun: 20 ok, 0 refused, 0 failed, 6 timed out, 4 still open
    throughput  5 successful requests per second
    latency     mean 20, p50 20, p95 20, p99 20, max 20 ms (leaves out the 23.1% of requests that did not succeed)
    properties  3 hold; not applicable: ClientRetryBudgetKept
    warning     The plan line '1950ms crash s1' was not possible at that time, and was skipped.
    warning     The run ended before the plan line '9000ms restart s1'.

    server  busy  served  wasted  rejected  mean queue
    s1      9%    9       0       0         0

    "
  `);
});

test('an experiment without a warm-up of its own gets the default one, as in the page', async () => {
  expect((await json('--scenario usual')).warmUp).toBe(200);
});

test('the JSON has the same numbers as the library, and its link repeats the run', async () => {
  const { link, ...result } = await json('--users 20 --think 500ms --for 5s --seed 3');
  expect(result).toEqual(measureProtocol(plugin, { users: 20, think: 500, duration: 5_000, seed: 3 }));
  expect(result).toMatchObject({
    load: { loop: 'closed', users: 20 },
    warmUp: 500,
    properties: { LittlesLaw: 'holds' },
  });
  expect(result.begun).toBe(result.ok + result.refused + result.failed + result.unknown + result.open);
  expect(await json(`--scenario ${link}`)).toEqual({ ...result, link });
});

test('without a load, the servers are 70% busy', async () => {
  expect((await json('--for 1s')).load).toMatchObject({ loop: 'open', rate: 35 });
});

test('a plan that overrides the load in the options gets a warning', async () => {
  expect((await measure('--rate 5 --for 1s --plan -', '0s request c1 load 9/s')).err).toMatch('replace the load');
  expect((await measure('--rate 5 --for 1s --plan -', '0s request c1 get /')).err).toBe('');
});

test('settings from a file come with their names and remarks, and --set overrides them', async () => {
  const subject = { settings: { serviceTime: 7, workers: 2 }, names: { s1: 'web' }, remarks: ['Not modelled.'] };
  const { out } = await measure('--scenario steady --set serviceTime=50ms', '', subject);
  expect(out).toMatch(/^warning +Not modelled\.$[^]*^s1 \(web\) +25% +20 /m);
});

test('late requests get a second line with the corrected latency', async () => {
  const { out } = await measure(
    '--scenario steady --set loop=paced --set users=1 --plan -',
    '500ms pause s1\n1s resume s1',
  );
  expect(out).toMatch(/^corrected .* \(from when each request should have been sent\)$/m);
});

test('a violation gives exit code 1, also with CSV', async () => {
  const line = '--rate 100 --for 1s --set clientTimeout=50 --off request-timeout';
  expect(await measure(line)).toMatchObject({
    code: 1,
    out: expect.stringMatching(/^VIOLATED +RequestsAccountedFor: event/m),
  });
  const { code, out, err } = await measure(`${line} --csv`);
  expect([code, out.split('\n').length, out.includes('\r')]).toEqual([1, 12, false]);
  expect(err).toMatch('still open');
});

test('variants and sweeps are tables', async () => {
  expect((await measure('--scenario steady --variants')).out).toMatchInlineSnapshot(`
    "Loaded server: open loop, 10 requests per second; 2 s without a warm-up; seed 1
    variant   ok/s  errors  mean ms  p50  p95  p99
    original  10    0%      20       20   20   20
    faster    10    0%      5        5    5    5
    "
  `);
  expect((await measure('--scenario steady/faster --sweep rate=100..300:100')).out).toMatchInlineSnapshot(`
    "Loaded server: open loop; 2 s without a warm-up; seed 1
    rate  ok/s   errors  mean ms  p50  p95  p99  mean in theory
    100   100    0%      5        5    5    5    7.5
    200   199.5  0%      5        5    5    5    –
    300   199.5  0%      336.67   337  637  663  –
    theory      The M/D/1 curve is only a reference for this system. The formula assumes Poisson arrivals. Evenly spaced requests wait less.
    warning     300/s: The queues were still growing, and held 200 requests at the end. A longer run would give worse results.
    "
  `);
  expect((await json('--sweep rate=5,10 --for 1s')).points).toMatchObject([{ rate: 5 }, { rate: 10 }]);
});

test('the library can return the buckets', () => {
  const { buckets } = measureProtocol(plugin, { scenario: 'steady', rate: 20, buckets: true });
  expect(buckets).toHaveLength(20);
  expect(buckets![3]).toMatchObject({ at: 300, begun: 2, latency: { p99: 20 } });
});

test.each([
  ['--rate 10001', '--rate: 10001 is above the limit of 10,000 requests per second'],
  ['--rate fast', "--rate: 'fast' is not a rate"],
  ['--rate 0', 'above zero'],
  ['--users 10001', '--users'],
  ['--rate 5 --think 1s', 'either a rate, or users'],
  ['--rate 10000 --for 3600s', 'limit of 5,000,000 requests'],
  ['--for 4000s', 'must last from'],
  ['--for 1s --warm-up 2s', 'nothing to measure'],
  ['--scenario stedy', 'did you mean steady?'],
  ['--scenario steady/slower', 'use one of: steady/faster'],
  ['--variants', 'has variants: steady'],
  ['--json --csv', 'cannot be used together'],
  ['--sweep users=1,2', 'write rate'],
  ['--sweep rate=1..1000:1', 'from 1 to 100 rates'],
  ['--sweep rate=1,9000 --for 3000s', 'limit of 5,000,000 requests'],
  ['--set queueOrder=random', 'queueOrder'],
])('%s is refused', async (line, message) => {
  await expect(measure(line)).rejects.toThrow(message);
  await expect(measure(line)).rejects.toBeInstanceOf(BadInput);
});

test('the seed and --json alone do not ask for a measurement', () => {
  expect([{ seed: '1', json: true }, { for: '1s' }].map(hasLoadOptions)).toEqual([false, true]);
});
