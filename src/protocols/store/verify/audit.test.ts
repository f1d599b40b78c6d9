/** @module-tag slow */
import { expect, test } from 'vitest';
import { valuesOf } from '#base/sorted-map.ts';
import { AUDIT } from '#checks/audit-requests.ts';
import { replayRun } from '#library/run.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import store from '#protocols/store/index.ts';
import type { State } from '#protocols/store/node/state.ts';
import type { Item, Message } from '#protocols/store/node/wire.ts';
import { auditPlan, withAuditPlan, withStep } from '#testing/checkers/audits.ts';
import { planResults } from '#testing/runs/correction-pair.ts';

const SMALL = { shards: 1, routers: 1, replication: 'primary-sync' };
const WRITE = '300ms request c1 post /x';
const PASSED = { failure: null, obstacle: null };

/** These nodes ignore their log's messages from this time on. */
const ignoringLog = (nodes: readonly string[], since: number): ProtocolPlugin =>
  withStep<State, Message>(store, (state, input, step) =>
    nodes.includes(state.env.self) && input.clock >= since && input.type === 'message' && input.message.type === 'Log'
      ? [state, []]
      : step(state, input),
  );

/** Reads find nothing in place of the items that match. */
const losing = (matches: (item: Item) => boolean): ProtocolPlugin =>
  withStep<State, Message>(store, (state, input, step) => {
    if (input.type !== 'message' || input.message.type !== 'Replies') return step(state, input);
    const replies = input.message.replies.map((one) => {
      const item = one.outcome.status === 'ok' ? one.outcome.item : null;
      return item !== null && item.value !== one.id && matches(item)
        ? { ...one, outcome: { status: 'ok', item: null } as const }
        : one;
    });
    return step(state, { ...input, message: { ...input.message, replies } });
  });

const losingFirstWrite = losing(({ value }) => value === 'c1.1');

test.each([
  ['serves', {}, null],
  ['has queues that are too short for a file', { deduplication: true, workers: 1, queueLimit: 1 }, 'settings'],
])('the audit finds a copy that never catches up in a store that %s', async (_, more, obstacle) => {
  const parts = { settings: { ...SMALL, ...more }, seed: 2 };
  const plugin = ignoringLog(['s1c'], 200);
  expect(await auditPlan(store, WRITE, parts)).toMatchObject({ failure: null, obstacle });
  const { failure, trace } = await auditPlan(plugin, WRITE, parts);
  expect(failure).toEqual({ check: 'agrees', server: 's1c', other: 's1a' });
  const shared = { trace, position: trace.length, checksum: null };
  expect(replayRun({ plugin, shared }).properties[AUDIT]).toBe('violated');
});

const idleMonitor = withStep<State, Message>(store, (state, input, step) =>
  state.env.self === 'monitor' && input.type === 'timer' ? [state, []] : step(state, input),
);

test('the audit fails if no copy takes over from a crashed leader', async () => {
  const failureWith = async (seed: number) => (await auditPlan(idleMonitor, WRITE, { settings: SMALL, seed })).failure;
  expect([await failureWith(2), await failureWith(3)]).toMatchObject([null, { check: 'succeeds' }]);
});

const CACHED = { ...SMALL, replication: 'primary-async', routers: 6, algorithm: 'random', cache: true, cacheTtl: 500 };
const WRITES = Array.from({ length: 8 }, (_, index) => `300ms request c1 post /${'abcdefgh'[index]}`).join('; ');

test('the audit restarts the cache if clients give up before a router does', async () => {
  const parts = { settings: { ...CACHED, clientTimeout: 200, routerTimeout: 300 }, seed: 3 };
  expect(await auditPlan(store, WRITES, parts)).toMatchObject(PASSED);
  expect((await auditPlan(idleMonitor, WRITES, parts)).failure).toMatchObject({ check: 'succeeds' });
});

test('with patient clients, the audit fails if reads need the cache', async () => {
  const needsCache = withStep<State, Message>(store, (state, input, step) =>
    'jobs' in state && input.type === 'timer' && valuesOf(state.jobs).some(({ to }) => to === 'cache')
      ? [state, []]
      : step(state, input),
  );
  const parts = { settings: CACHED, seed: 3 };
  expect(await auditPlan(store, WRITES, parts)).toMatchObject(PASSED);
  expect((await auditPlan(needsCache, WRITES, parts)).failure).toMatchObject({ check: 'succeeds' });
});

test.each([
  ['the deletion of other keys', '500ms request monitor delete-keys k*', losingFirstWrite],
  ['a restore without a backup', '500ms request monitor restore', losingFirstWrite],
  ['an earlier deletion', '500ms request monitor delete-keys *', losing(() => true)],
  ['an earlier restore', '100ms request monitor backup; 500ms request monitor restore', losing(() => true)],
])('%s does not excuse a lost write in the audit', async (_, commands, planted) => {
  const [plan, parts] = [`${WRITE}; ${commands}`, { settings: SMALL, seed: 2 }];
  expect(await auditPlan(store, plan, parts)).toMatchObject(PASSED);
  expect((await auditPlan(planted, plan, parts)).failure).toMatchObject({ check: 'returns', result: null });
});

test('an erased disk excuses a stale read only in its own shard', () => {
  const violatedAfter = (node: string): readonly string[] => {
    const plan = `${WRITE}; 1s crash ${node}; 1s restart ${node} empty; 1s crash ${node}; 1100ms request c1 get /x`;
    return planResults(losingFirstWrite, plan, { settings: { shards: 2, routers: 1 } }).violated;
  };
  expect(['s1c', 's2c'].map(violatedAfter)).toEqual([['NoStaleReads'], []]);
});

test('a file that an asynchronous failover has damaged is written again, and does not fail the audit', async () => {
  const settings = { shards: 2, copies: 2, replication: 'primary-async', deduplication: true, rate: 1 };
  const writes = ['a', 'b', 'c', 'd'].map((key) => `1s request c1 post /${key}`).join('; ');
  const plan = `1s cut s1a-s1b; ${writes}; 1200ms crash s1a; 4s heal`;
  expect(await auditPlan(store, plan, { settings })).toMatchObject({ failure: null, obstacle: null });
});

test('the audit corrects a clock that makes a server of the store drop every request as expired', async () => {
  const settings = { shards: 1, copies: 2, replication: 'primary-async', rate: 5, dropExpired: true };
  const { trace, failure, obstacle } = await auditPlan(store, '100ms clock s1a jump 60s', { settings });
  expect([failure, obstacle]).toEqual([null, null]);
  expect(trace.script.map(([, , choice]) => choice)).toContainEqual({ type: 'clock', node: 's1a', jump: -60_000 });
});

test('the audit stops the load again after it has restarted a busy client', async () => {
  // These repairs keep c1 busy with slow writes, which the audit takes for a backlog.
  const busy = withAuditPlan(store, { repairs: [{ type: 'request', node: 'c1', command: 'post /x' }] });
  const settings = { ...SMALL, diskLatency: 500, clientTimeout: 5_000, rate: 1 };
  const { trace } = await auditPlan(busy, WRITE, { settings, seed: 2 });
  const ofClient = trace.script.flatMap(([, , choice]) =>
    'node' in choice && choice.node === 'c1' ? ['command' in choice ? choice.command : choice.type] : [],
  );
  expect(ofClient.slice(ofClient.indexOf('crash')).slice(0, 3)).toEqual(['crash', 'restart', 'load off']);
});

test('the audit keeps every copy running only if the routers cannot retry a read', async () => {
  const slowWrites = { shards: 1, routers: 3, readFrom: 'any', deduplication: true, rate: 100, keys: 6, linger: 40 };
  const auditWith = (routerTimeout: number) =>
    auditPlan(store, '3s heal', { settings: { ...slowWrites, routerTimeout, routerRetryBudget: 10 }, seed: 1 });
  const [short, long] = [await auditWith(30), await auditWith(300)];
  expect([short, long]).toMatchObject([PASSED, PASSED]);
  expect(long.trace.script.map(([, , choice]) => choice)).toContainEqual({ type: 'crash', node: 's1a' });
});
