/** @module-tag slow */
import { expect, test } from 'vitest';
import { failureText } from '#app/plugins/test-failure.ts';
import { verify } from '#checks/verify/verify.ts';
import { loadOwnPlugin } from '#hosts/own/load.ts';
import type { Test } from '#model/own-tests.ts';
import type { Scenario } from '#model/trace.ts';
import { ownFile } from '#testing/own-protocols/own-files.ts';
import { playUntil } from '#testing/languages/run-texts.ts';

/** One server works on one request at a time. */
const slowServer = (millis: number, respond = 'node.reply(request)') =>
  loadOwnPlugin(
    ownFile(`servers: 1, faults: [], recoversWithin: 50, application: { commands: ['work'] }, rules: { reply: 'It replies.' },
request(node, request) { if ((node.state.data.jobs ??= []).push(request) === 1) node.setTimer('done', ${millis}); },
timers: { done(node) {
  const request = node.state.data.jobs.shift();
  ${respond};
  if (node.state.data.jobs.length > 0) node.setTimer('done', ${millis});
} },`),
  );

const ONE = '100ms request c1 work';
const TWO = `${ONE}\n600ms request c1 work`;

async function outcomesOf(millis: number, plan: string, changes: Partial<Scenario> = {}): Promise<readonly string[]> {
  const plugin = await slowServer(millis);
  const { moments } = playUntil(plugin, { ...plugin.setUp({ plan }, false).scenario, ...changes }, 20_000, 100);
  return moments.flatMap(({ effects, world }) =>
    effects.flatMap((one) => (one.type !== 'reply' ? [] : one.outcome === 'ok' ? 'ok' : `gives up at ${world.now}`)),
  );
}

async function failureOf(millis: number, one: Test, respond?: string): Promise<string | null> {
  const plugin = await slowServer(millis, respond);
  const { failure } = [...verify(plugin, { one })][0]!;
  return failure && failureText(plugin, 'en', failure);
}

test('a client waits 5 s for the reply to a write, but only 300 ms in an older saved run', async () => {
  expect(await outcomesOf(4_900, ONE)).toEqual(['ok']);
  expect(await outcomesOf(5_100, ONE)).toEqual(['gives up at 5100']);
  expect(await outcomesOf(4_900, ONE, { uncorrected: ['wait-for-slow-reply'] })).toEqual(['gives up at 400']);
});

test('a client moves on to its next request after 300 ms at the earliest, unless it is patient', async () => {
  expect(await outcomesOf(1_000, TWO)).toEqual(['gives up at 600', 'ok']);
  expect(await outcomesOf(1_000, `${ONE}\n${ONE}`)).toEqual(['gives up at 400', 'ok']);
  expect(await outcomesOf(1_000, TWO, { config: { patientClients: true } })).toEqual(['ok', 'ok']);
});

test.each([400, 2_000])('verify passes a server that needs %i ms per request', async (millis) => {
  expect(await failureOf(millis, { random: 16 })).toBeNull();
  expect(await failureOf(millis, { plan: TWO, expect: 'c1.1 = ok and c1.2 = ok' })).toBeNull();
});

test('verify fails a server that is too slow, or that drops one request', async () => {
  expect(await failureOf(5_100, { plan: ONE })).toMatch(/^Progress: .* gave up after 5000 ms\.$/);
  expect(await failureOf(1, { random: 16 }, 'if (++node.state.n > 1) node.reply(request)')).toMatch(/^Progress/);
});

test('a scenario that expects a client to give up lasts long enough', async () => {
  expect(await failureOf(1, { plan: TWO, until: 1_000, violates: 'Progress' }, '')).toBeNull();
  expect(await failureOf(1, { plan: '1ms request c1 work', until: 500, expect: 'c1.1 = unknown' }, '')).toBeNull();
});

test.each([
  [1, { plan: `${ONE}\n1s crash n1\n1100ms restart n1`, violates: 'Progress' }, ''],
  [400, { plan: ONE, violates: 'Progress' }, undefined],
  [400, { plan: '1ms request c1 work', expect: 'c1.1 = unknown' }, undefined],
  [1, { plan: '1ms request c1 work\n400ms request c2 work', until: 500, expect: 'c1.1 = unknown' }, ''],
])('a scenario that relies on giving up after 300 ms still passes: %i ms, %j', async (millis, one, respond) => {
  expect(await failureOf(millis, one, respond)).toBeNull();
});

test('a scenario that expects a timeout fails if the server replies at once', async () => {
  expect(await failureOf(1, { plan: ONE, violates: 'Progress' })).toContain('Progress');
  expect(await failureOf(1, { plan: ONE, expect: 'c1.1 = unknown' })).toContain('unknown');
});

test('a scenario that switches a rule off may end with a request pending', async () => {
  const respond = "if (node.enabled('reply')) node.reply(request)";
  expect(await failureOf(1, { plan: '2900ms request c1 work', off: ['reply'] }, respond)).toBeNull();
  expect(await failureOf(1, { plan: '2900ms request c1 work' }, '')).toMatch(/^Progress/);
});
