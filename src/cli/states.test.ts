/** A property that fails without being guaranteed is reported by every command, and leaves the exit code at 0. */
import { expect, test } from 'vitest';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { fuzz, run } from '#library/index.ts';

const call = (line: string, files: { [path: string]: string } = {}) => commandLine(line, { plugins, files });
const documentOf = async (line: string, files = {}) => JSON.parse((await call(`${line} --json`, files)).out);

const FAILOVER = 'redis-lock --scenario failover-hole';
const OUTCOME = 'c1 and c2 both held x. Redis does not guarantee a single holder after a failover.';
const DETAIL = /OneHolder \(not guaranteed\): .*c2 is granted x .* a single holder after a failover\./;
const STATES = {
  properties: { OneHolder: 'failed-not-guaranteed' },
  propertyDetails: { OneHolder: { at: expect.any(Number), cause: { kind: 'promotion', node: 'n2' } } },
  outcome: { state: 'failed-not-guaranteed', property: 'OneHolder', text: OUTCOME },
};

test('run, replay, trace and compare name the property, the time and the fault', { tags: 'slow' }, async () => {
  const { link } = await documentOf(`run ${FAILOVER}`);
  for (const line of [`run ${FAILOVER}`, `replay ${link}`, `trace ${link}`, `compare ${link} ${link}`]) {
    const { code, out } = await call(line);
    expect(code, line).toBe(0);
    expect(out, line).toContain(OUTCOME);
    expect(out, line).toMatch(DETAIL);
    expect(out, line).not.toMatch(/all \d+ hold|none violated/);
    const document = await documentOf(line);
    expect(document.runs?.[0] ?? document, line).toMatchObject(STATES);
  }
});

test('run lists the results of the operations on a replicated database, whose options have their real spellings', async () => {
  const plan = ['0ms hold n1-n2', '100ms request c1 put x 1', '2s request c1 get x'].join('\n');
  const line = 'run primary-backup --servers 2 --plan p --set preset=mariadb-semisync';
  const { out } = await call(`${line} --set rpl-semi-sync-master-timeout=1s`, { p: plan });
  expect(out).toMatch(/^c1\.1 +put x 1: ok after 10\d\d ms\nc1\.2 +get x: ok after \d+ ms, result "1"$/m);
  expect(out).not.toContain('decided');
  expect((await call(`${line} --until 1s`, { p: plan })).out).toContain('put x 1: still waiting after 900 ms');
});

test.each([
  ['multi-primary --scenario shopping-cart', /^c1\.\d+ +get cart: ok after \d+ ms, result \["milk"\]$/m],
  ['recovery --scenario point-in-time', /^c1\.\d+ +delete-all: ok after \d+ ms/m],
])('run %s lists the results of the operations', async (line, operation) => {
  expect((await call(`run ${line}`)).out).toMatch(operation);
});

test('run reports a command that a server cannot run in its role', async () => {
  const { withoutEffect } = await documentOf('run primary-backup --plan p --until 2s', { p: '1s request n1 promote' });
  expect(withoutEffect).toEqual([{ line: '1000ms request n1 promote', why: expect.stringContaining('is a primary') }]);
});

test('the library reports the property too, and ok stays true', () => {
  const result = run('redis-lock', { scenario: 'failover-hole' });
  expect(result).toMatchObject({ ...STATES, ok: true, reason: 'passed' });
});

test('fuzz counts such runs and names the assumption, also across shards', { tags: 'slow' }, async () => {
  const FUZZ = 'fuzz redis-lock --seeds 12 --workers 1';
  const { code, out } = await call(FUZZ);
  expect(code).toBe(0);
  expect(out).toMatch(
    /in \d+ of 12 runs a property failed that was not guaranteed:\n {2}\w+ failed in \d+ runs?\. Redis does not guarantee .+ after /,
  );
  const { notGuaranteed, properties, propertyDetails } = await documentOf(FUZZ);
  expect(properties[notGuaranteed.failures[0].property]).toBe('failed-not-guaranteed');
  expect(await fuzz('redis-lock', { runs: 12 })).toMatchObject({ ok: true, notGuaranteed, properties });
  const [a, b] = [await call(`${FUZZ} --shard 1/2 --json`), await call(`${FUZZ} --shard 2/2 --json`)];
  const merged = await documentOf('fuzz --merge a.json b.json', { 'a.json': a.out, 'b.json': b.out });
  expect(merged).toMatchObject({ notGuaranteed, properties, propertyDetails });
});

test('the model checker reports a failure that is not guaranteed, and continues', { tags: 'slow' }, async () => {
  const document = await documentOf('explore ring --set readQuorum=1 --set writeQuorum=1 --states 5000');
  expect(document).toMatchObject({
    violation: null,
    properties: { Fresh: 'failed-not-guaranteed', Resurrection: 'not-applicable', HintsHome: 'not-checked' },
    propertyDetails: { Fresh: { cause: { kind: 'small-quorums' } } },
  });
  expect(document.answer).toContain('1 failed but not guaranteed');
});
