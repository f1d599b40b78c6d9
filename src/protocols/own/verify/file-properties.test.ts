/** @module-tag slow */
import { expect, test } from 'vitest';
import { failureText } from '#app/plugins/test-failure.ts';
import { verify } from '#checks/verify/verify.ts';
import { loadOwnPlugin } from '#hosts/own/load.ts';
import { exploreProtocol } from '#library/explore.ts';
import { ownFile } from '#testing/own-protocols/own-files.ts';

async function failureOf(fields: string, plan = ''): Promise<string | null> {
  const plugin = await loadOwnPlugin(ownFile(fields));
  const { failure } = [...verify(plugin, { one: { plan } })][0]!;
  return failure && failureText(plugin, 'en', failure);
}

/** The servers take leases 500 ms apart. */
const turns = (term: number, table = 'properties') => `faults: [],
start: (node) => node.setTimer('take', 500 * node.id[1]), timers: { take(node) { node.state.n = Date.now() + ${term}; } },
${table}: { OneHolder: (all) => Object.values(all).filter(({ n }) => n > 0 && Date.now() < n).length <= 1 },`;

test('a property sees the time of the run', async () => {
  expect(await failureOf(turns(500))).toBeNull();
  expect(await failureOf(turns(501))).toBe('OneHolder: The check returned false. Date.now() was 1000.');
});

test('a deadline that passes between two events is noticed, even if the second one repairs the state', async () => {
  const stopsAt = (time: number) => `start: (node) => node.setTimer('stop', ${time}),
timers: { stop(node) { node.state.n = 1; } }, properties: { InTime: ({ n1 }) => n1.n === 1 || Date.now() < 100 },`;
  expect(await failureOf(stopsAt(100))).toBeNull();
  expect(await failureOf(stopsAt(500))).toContain('Date.now() was 499.');
});

test('a run at rest is checked for the time at which the servers must have settled', async () => {
  expect(await failureOf('eventually: { Expired: () => Date.now() >= 1000 },')).toBeNull();
  expect(await failureOf('eventually: { Expired: () => Date.now() >= 1001 },')).toMatch(/^Expired/);
});

test('an exception counts only if the property throws at the time of the run', async () => {
  expect(await failureOf('eventually: { Late: () => Date.now() > 0 || null.x },')).toBeNull();
  expect(await failureOf('eventually: { Late: () => Date.now() < 1 || null.x },')).toContain('threw an error');
});

test.each(['properties', 'eventually'])('model checking gives no verdict on %s that read the clock', async (table) => {
  const result = await exploreProtocol(await loadOwnPlugin(ownFile(turns(100, table))), { timeouts: 3 });
  expect(result.violation).toBeNull();
  expect(result.properties).toMatchObject({ OneHolder: 'not-checked' });
});

test('properties are checked as soon as all servers have started, and also after a crash', async () => {
  const counts = (size: number) =>
    `properties: { All: (all) => Object.keys(all).length === ${size} || Object.keys(all).join() },`;
  expect(await failureOf(counts(3))).toBeNull();
  expect(await failureOf(counts(4))).toBe('All: n1,n2,n3');
  expect(await failureOf(counts(3), '10ms crash n2')).toBe('All: n1,n3');
});
