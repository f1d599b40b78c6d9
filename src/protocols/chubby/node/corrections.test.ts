import chubby from '#protocols/chubby/index.ts';
import { correctionPair, planResults } from '#testing/runs/correction-pair.ts';
import { describe, expect, test } from 'vitest';

const parts = { servers: 2, clients: 2, network: { latency: '2ms' } };
const FAILOVER = '1700ms crash n1; 1700ms mend n1>c1; 1750ms restart n1';

test('an Open that is repeated at a new master does not bring back a deleted file', { tags: 'slow' }, () => {
  const plan = `1500ms cut n1>c1; 1500ms request c1 open e; 1600ms request c2 delete e; ${FAILOVER};
    4s request c2 delete e`;
  const { fixed, old } = correctionPair(chubby, 'open-creates-once', plan, parts);
  expect(fixed).toMatchObject({ results: ['read write acl', null, 'fail'], violated: [] });
  expect(old.results).toEqual(['read write acl', null, null]);
});

test('a repeated Open gets a valid handle if the new master has discarded its ephemeral file', { tags: 'slow' }, () => {
  const plan = `1500ms cut n1>c1; 1500ms request c1 open e ephemeral; ${FAILOVER}; 4s request c1 set e 1`;
  const run = planResults(chubby, plan, { ...parts, clients: 1, settings: { refreshTime: 1 } });
  expect(run).toMatchObject({ results: ['read write acl', null], violated: [] });
});

test.each(['50ms', '66ms'])('a master whose lease keeps lapsing grants a lock at %s', { tags: 'slow' }, (latency) => {
  const plan = '2s request c1 lock a; 4s heal';
  const { fixed, old } = correctionPair(chubby, 'requests-await-master-lease', plan, { network: { latency } });
  expect(fixed).toMatchObject({ results: [1], violated: [] });
  expect(old.results).toEqual([null]);
});

describe.each(['60ms', '66ms'])('while the master lease keeps lapsing at %s', { tags: 'slow' }, (latency) => {
  const plan = (fault: string) =>
    `1s request c1 lock a; 2s latency ${latency}; 3s ${fault}; 4s request c2 lock a; 8s heal`;
  const cell = { servers: 4, clients: 2 };

  test('the lock of a crashed holder passes to the next client', () => {
    const { fixed, old } = correctionPair(chubby, 'sessions-expire-despite-lapses', plan('crash c1'), cell);
    expect(fixed).toMatchObject({ results: [1, 2], violated: [] });
    expect(old.results).toEqual([1, null]);
  });

  test('a running holder keeps its lock', () => {
    expect(planResults(chubby, plan('heal'), cell)).toMatchObject({ results: [1, null], violated: [] });
  });
});

test.for(['1250ms pause n1; 2440ms resume n1', '2400ms clock n1 jump -1200ms'])(
  'a holder whose KeepAlive was lost keeps its lock through an outage with %s',
  { tags: 'slow' },
  (fault) => {
    const plan = `1ms fire n1 election; 500ms request c1 lock a; 800ms cut c1>n1; 1250ms crash n2,n3; ${fault};
    2440ms restart n2,n3; 2440ms heal; 3500ms request c2 lock a`;
    const cell = { servers: 4, clients: 2, network: { latency: '5ms' } };
    expect(planResults(chubby, plan, cell).results).toEqual([1, null]);
  },
);

describe('a client that reconnects after a fail-over keeps its session', { tags: 'slow' }, () => {
  const session = 'world.nodes.c1.state.library.session';
  const cell = { clients: 1, network: { latency: '10ms' } };

  test('if a lone master is paused for longer than the lease has left', () => {
    const plan = `1ms fire n1 election; 300ms crash n1; 300ms restart n1;
      1s pause n1; 2s resume n1`;
    const { fixed, old } = correctionPair(chubby, 'lone-master-notices-pause', plan, { ...cell, servers: 2 });
    expect(fixed).toHaveProperty(session, 's2');
    expect(old).not.toHaveProperty(session, 's2');
  });

  test('if it runs out during a lapse that is brief for so long a lease', () => {
    const plan = '1ms fire n1 election; 300ms crash n1; 450ms restart n1; 10s crash n2; 12900ms restart n2';
    const run = planResults(chubby, plan, { ...cell, servers: 3, settings: { sessionLease: 12_000 } });
    expect(run).toHaveProperty(session, 's2');
  });
});

test('a restarted client does not keep its former session alive after a fail-over', { tags: 'slow' }, () => {
  const plan = `1ms fire n1 election; 1s crash n1; 1s crash c1; 1100ms restart c1; 1600ms latency 66ms;
    1700ms request c1 lock a; 6s heal`;
  expect(planResults(chubby, plan, { servers: 4, clients: 1 }).results).toEqual([1]);
});

test('a lone master ends a dead session although its lease lapses before every heartbeat', { tags: 'slow' }, () => {
  const plan = '1s request c1 lock a; 2s crash c1; 6s heal';
  const { world } = planResults(chubby, plan, { servers: 2, clients: 1, settings: { heartbeat: 140 } });
  expect(world).toHaveProperty('nodes.n1.state.local.sessions', {});
});

test('a client whose clock has jumped past its new lease still acknowledges an invalidation', { tags: 'slow' }, () => {
  const plan = '1s request c1 get x; 1050ms clock c1 jump 5s; 1051ms request c2 set x 1; 2s heal';
  const cell = { servers: 2, clients: 2, network: { latency: '10ms' } };
  const { fixed, old } = correctionPair(chubby, 'acknowledge-without-lease', plan, cell);
  expect(fixed).toMatchObject({ results: [null, null], violated: [] });
  expect(old.violated).toEqual(['PromptInvalidation']);
});
