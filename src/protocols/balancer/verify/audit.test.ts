/**
 * The audit waits for servers that passive checks have taken out, and does not hide a bug by restarting the balancer.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { isConnectFailure, type RetryCondition } from '#balancing/pool.ts';
import type { NodeId } from '#model/protocol.ts';
import balancer from '#protocols/balancer/index.ts';
import type { BalancerState } from '#protocols/shared/proxy/node/state.ts';
import type { ProxyMessage } from '#protocols/shared/proxy/node/wire.ts';
import { auditPlan, withStep } from '#testing/checkers/audits.ts';

const network = { latency: '10ms' };
const NGINX = { product: 'nginx', servers: 2, rate: 0 };
const PASSED = { failure: null, obstacle: null };

test.each([
  ['0s', { failTimeout: 60_000 }],
  ['100ms', { failTimeout: 60_000 }],
  ['100ms', { serverOptions: 's1 failTimeout=120000ms; s2 failTimeout=120000ms' }],
])('the audit passes if its own slow request takes all servers out (after %s, with %o)', async (time, timeouts) => {
  const settings = { ...NGINX, ...timeouts, serviceDistribution: 'lognormal', responseTimeout: 40 };
  for (let seed = 1; seed <= 15; seed++) {
    const result = await auditPlan(balancer, `${time} request c1 load off`, { network, seed, settings });
    expect(result, `seed ${seed}`).toMatchObject(PASSED);
  }
});

const OUTAGE = '0s crash s1,s2; 10ms request c1 get /a; 500ms restart s1,s2';

test('the audit waits until nginx tries its servers again after an outage', async () => {
  const settings = { ...NGINX, failTimeout: 60_000, connectTimeout: 60 };
  expect(await auditPlan(balancer, OUTAGE, { network, settings })).toMatchObject(PASSED);
});

const BACKLOG = '0s request c1 load 200/s; 300ms request c1 load off';
const BREAKER_WITH_QUEUE = {
  product: 'haproxy',
  servers: 1,
  rate: 0,
  maxConnections: 1,
  queueTimeout: 0,
  maxFails: 1,
  failTimeout: 500,
  retryOn: '503',
  dropExpired: true,
  check: true,
  checkKind: 'connect',
  checkInterval: 200,
  clientTimeout: 100,
};

test('the audit waits while expired requests in the queue fail one trial of the circuit breaker each', async () => {
  expect(await auditPlan(balancer, BACKLOG, { network, settings: BREAKER_WITH_QUEUE })).toMatchObject(PASSED);
});

/** A balancer that keeps every server out for good once it has failed. */
const neverRetries = withStep<BalancerState, ProxyMessage>(balancer, (state, input, step) => {
  if (state.role !== 'balancer') return step(state, input);
  const backends = state.backends.map((backend) =>
    backend.health.fails === 0 ? backend : { ...backend, health: { ...backend.health, checkedAt: input.clock } },
  );
  return step({ ...state, backends }, input);
});

type Unforgiving = BalancerState & { readonly distrusted?: readonly NodeId[] };

/** A balancer that discards every response from a server to which it once failed to connect, until it restarts. */
const discardsResponses = withStep<Unforgiving, ProxyMessage>(balancer, (state, input, step) => {
  if (state.role !== 'balancer') return step(state, input);
  const { distrusted = [] } = state;
  if (input.type === 'message' && input.message.type === 'Response' && distrusted.includes(input.from))
    return [state, []];
  const [next, effects] = step(state, input);
  const failed = effects.flatMap((effect) =>
    effect.type === 'note' && effect.note === 'try-fails' && isConnectFailure(effect.with['failure'] as RetryCondition)
      ? [effect.with['server'] as NodeId]
      : [],
  );
  return [{ ...next, distrusted: [...distrusted, ...failed] }, effects];
});

test.each([
  ['never tries its servers again', neverRetries],
  ['discards the responses of servers that were once unreachable', discardsResponses],
])('the audit fails if nginx %s', async (_, planted) => {
  const parts = { network, settings: { ...NGINX, connectTimeout: 60, responseTimeout: 100 } };
  expect(await auditPlan(balancer, OUTAGE, parts)).toMatchObject(PASSED);
  const { failure, trace } = await auditPlan(planted, OUTAGE, parts);
  expect(failure).toMatchObject({ check: 'succeeds', server: 'lb1' });
  expect(trace.script.map(([, , { type }]) => type)).not.toContain('restart');
});

test('the audit fails if a circuit breaker with a queue never tries its server again', async () => {
  const { failure } = await auditPlan(neverRetries, BACKLOG, { network, settings: BREAKER_WITH_QUEUE });
  expect(failure).toMatchObject({ check: 'succeeds', server: 'lb1' });
});
