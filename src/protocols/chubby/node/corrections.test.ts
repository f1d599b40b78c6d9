import chubby from '#protocols/chubby/index.ts';
import { correctionPair, planResults } from '#testing/correction-pair.ts';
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
  const plan = (fault) => `1s request c1 lock a; 2s latency ${latency}; 3s ${fault}; 4s request c2 lock a; 8s heal`;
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
