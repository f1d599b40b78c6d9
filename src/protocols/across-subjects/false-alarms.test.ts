/** Runs in which the protocol is right, and that a checker could mistake for violations. */
import { describe, expect, test } from 'vitest';
import type { Audit } from '#model/audit.ts';
import type { Trace } from '#model/trace.ts';
import balancer from '#protocols/balancer/index.ts';
import fileStore from '#protocols/file-store/index.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import multiPrimary from '#protocols/multi-primary/index.ts';
import paxos from '#protocols/paxos/index.ts';
import primaryBackup from '#protocols/primary-backup/index.ts';
import raft from '#protocols/raft/index.ts';
import recovery from '#protocols/recovery/index.ts';
import rowLock from '#protocols/row-lock/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { auditPlan, withAuditPlan, withStep } from '#testing/checkers/audits.ts';
import { planResults } from '#testing/runs/correction-pair.ts';

const network = { latency: '10ms' };

test.each([10, 11, 12, 13, 14])(
  'a coordinator may crash after %i effects of the step in which it votes itself',
  (cut) => {
    const plan = `100ms request c1 put x 1; 109ms deliver c1>n1#1 cut ${cut} lose 1; 200ms restart n1; 3s request c1 put x 2`;
    const { results, violated } = planResults(twoPhase, plan, { servers: 1, network });
    expect([results.at(-1), violated]).toEqual([{}, []]);
  },
);

test.each([1, 2, 3, 4])('a Paxos proposer may still be backing off after an outage (seed %i)', (seed) => {
  const plan = '0s crash n2; 0s request c1>n1 propose x; 10s restart n2; 20s request c1>n1 read';
  const settings = { nack: false, backoff: 100, giveUpAfter: 30_000, retryAfter: 30_000 };
  const { results, violated } = planResults(paxos, plan, { servers: 2, seed, network, settings });
  expect([results.at(-1), violated]).toEqual(['x', []]);
});

test('a MySQL replica cannot wait for a write that the client made at another replica', () => {
  const plan = '100ms request c1>n2 put x 1; 115ms crash n1; 115ms request n2 promote; 300ms request c1>n3 get x';
  const settings = { preset: 'mysql-semisync', readYourWrites: true, applyDelay: 500 };
  expect(planResults(primaryBackup, plan, { servers: 3, network, settings })).toMatchObject({
    results: [null, null],
    violated: [],
  });
});

test('a Redis replica without persistence may crash in the step in which it is promoted', () => {
  const plan = '100ms request c1 put x 1; 200ms request n1 switchover; 202ms deliver n1>n2#3 cut 9';
  const { world, violated } = planResults(primaryBackup, plan, { servers: 2, network, settings: { preset: 'redis' } });
  expect([world.nodes['n2'], violated]).toMatchObject([{ status: 'down', durable: { role: 'primary' } }, []]);
});

test('Multi-Paxos may skip the copy of a membership change whose slot was compacted at once', () => {
  const plan = `456ms request c1>n1 get x; 706ms request c1 get n; 706ms request c1 members n1,n2; 1039ms client c2 at n1;
    1039ms request c2>n1 put y 2; 1045ms request c1>n1 remove n2; 1074ms request c1 remove n1; 1244ms request c2>n1 add n2;
    1269ms request c2 remove n2; 1270ms request c1>n1 remove n2; 1270ms fire n1 heartbeat; 1318ms fire c1 retry;
    1592ms fire c2 retry`;
  const settings = { variant: 'basic', members: 'n1', window: 8, snapshotEvery: 4 };
  expect(planResults(multiPaxos, plan, { servers: 2, clients: 1, seed: 3, settings }).violated).toEqual([]);
});

test.each(['empty', 'from backup'])('a single Raft server may rewrite its log after `restart n1 %s`', (disk) => {
  const plan = `100ms backup n1; 1s crash n1; 1s restart n1 ${disk}; 3s request c1 put x 1; 4s request c1 get x`;
  expect(planResults(raft, plan, { servers: 1, clients: 1, seed: 7 }).violated).toEqual([]);
});

test.each([{ rotateServers: false }, { giveUpAfter: 600 }])(
  'the audit leaves all proposers up with %o',
  { tags: 'slow' },
  async (client) => {
    const parts = {
      servers: 3,
      clients: 1,
      seed: 8,
      network,
      settings: { proposers: 'n2,n3', learners: 'n3', ...client },
    };
    expect(await auditPlan(paxos, '0s crash n3', parts)).toMatchObject({ failure: null, obstacle: null });
  },
);

test.each([
  [
    'an added client that has seen a lost write',
    primaryBackup,
    '0s client c4 at n1; 0s request c4 put x 1; 12ms crash n1',
    { preset: 'redis', readYourWrites: true, giveUpAfter: 1_500 },
  ],
  [
    'a queued write that gives a key its type',
    multiPrimary,
    '0s latency 600ms; 0s request c1 get x; 0s request c1 increment x',
    { retryAfter: 2_000 },
  ],
  ['a replica that has missed too much', recovery, '0s crash n2; 0s request c1 workload 25ms; 8s restart n2', {}],
  [
    'a server whose clock is ahead of every deadline',
    balancer,
    '0s clock s1 jump 10s',
    { servers: 1, dropExpired: true },
  ],
  [
    'a weight that can only be reset to its configured value',
    balancer,
    '0s request lb1 weight s1 0',
    { servers: 1, algorithm: 'source-hash', weights: '3' },
  ],
  [
    'a destroyed file with the name that it would use itself',
    fileStore,
    '500ms request c1 upload audit text 1; 1500ms request s1 destroy-rack',
    { redundancy: 'copies', racks: 1, serversPerRack: 3 },
  ],
])('the audit allows for %s', { tags: 'slow' }, async (_, plugin, plan, settings) => {
  expect(await auditPlan(plugin, plan, { network, settings })).toMatchObject({ failure: null, obstacle: null });
});

test('the audit restarts a balancer whose only connection waits for a lost response', { tags: 'slow' }, async () => {
  const plan = '0s request c1 get /a; 35ms cut s1>lb1; 1s heal';
  const parts = { network, settings: { servers: 1, product: 'haproxy', maxConnections: 1 } };
  expect(await auditPlan(balancer, plan, parts)).toMatchObject({ failure: null, obstacle: null });
  const { failure } = await auditPlan(withAuditPlan(balancer, { repairs: [] }), plan, parts);
  expect(failure).toMatchObject({ check: 'succeeds' });
});

test.each([
  [
    'breaker has doubled its pause',
    '0s crash s1; 0s request c1 get /a; 31s request c1 get /a',
    { maxFails: 1, failTimeout: 30_000 },
  ],
  [
    'only server starts disabled',
    '0s request lb1 enable s1; 0s crash s1; 0s request c1 get /a; 31s request c1 get /a',
    { maxFails: 1, failTimeout: 30_000, serverOptions: 's1 down' },
  ],
  [
    'other server has a fixed weight of 0',
    '0s crash s1; 0s request c1 get /a; 31s request c1 get /a',
    { servers: 2, weights: '2, 0', algorithm: 'consistent-hash', maxFails: 1, failTimeout: 30_000 },
  ],
])('the audit waits for a balancer whose %s', { tags: 'slow' }, async (_, plan, settings) => {
  const parts = { network, settings: { servers: 1, ...settings } };
  expect(await auditPlan(balancer, plan, parts)).toMatchObject({ failure: null, obstacle: null });
  const { failure } = await auditPlan(withAuditPlan(balancer, { patience: 30_000 }), plan, parts);
  expect(failure).toMatchObject({ check: 'succeeds' });
});

test('the audit waits for a duel between its own requests to end', { tags: 'slow' }, async () => {
  const settings = { variant: 'basic', sessions: false, retryAfter: 70, backOff: 30 };
  const parts = { servers: 4, clients: 3, seed: 4, network, settings };
  expect(await auditPlan(multiPaxos, '0s request c1 put x 1', parts)).toMatchObject({ failure: null, obstacle: null });
});

describe('a pre-vote just after a Raft leader has regained its majority', () => {
  const settings = { electionTimeout: 100, heartbeat: 33 };
  const options = { servers: 3, clients: 0, settings, network: { latency: '3-8ms', reorder: true } };
  const planWith = (faults: string, repairAt: number) =>
    `10ms fire n1 election; ${faults}; 158ms cut n1>n2; ${repairAt}ms mend n1>n2; 520ms heal`;

  test.each([
    ['is granted before the next heartbeat', 3, 145_511, '100ms cut n1-n3'],
    ['is completed by a slow response', 5, 3, '100ms partition n1 | n4,n5; 100ms slow n4>n5 110ms'],
  ])('may depose the leader if it %s', (_, servers, seed, faults) => {
    const { world, violated } = planResults(raft, planWith(faults, 231), { ...options, servers, seed });
    expect([world.nodes['n1'], violated]).toMatchObject([{ durable: { currentTerm: 3 } }, []]);
  });

  test('is not excused if it is granted after the next heartbeat', () => {
    const faulty = { ...options, seed: 3, off: ['pre-vote-heeds-leader'] };
    expect(planResults(raft, planWith('100ms cut n1-n3', 160), faulty).violated).toEqual(['NoNeedlessElection']);
  });
});

test.each([
  [1, 80, 'settings', ['reuse-unused-session']],
  [2, 80, null, ['reuse-unused-session']],
  [1, 300, null, ['reuse-unused-session']],
  [1, 80, null, []],
])(
  'a Raft audit with %i sessions and retries after %i ms has the obstacle %s if it lacks %j',
  { tags: 'slow' },
  async (sessionLimit, retryAfter, obstacle, uncorrected) => {
    const settings = { sessionLimit, retryAfter, followers: 'forward', diskLatency: 40 };
    const parts = { servers: 2, clients: 1, seed: 1, network: { latency: '16ms' }, settings, uncorrected };
    expect(await auditPlan(raft, '500ms request c1 put x 1', parts)).toMatchObject({ failure: null, obstacle });
  },
);

test('the audit switches no server off that has become a member again since it chose', { tags: 'slow' }, async () => {
  const tests = await raft.randomTests();
  let outages = 0;
  for (let seed = 2; seed <= 20; seed += 2) {
    let hasChosen = false;
    const alone = { servers: ['n1'], retired: ['n2', 'n3'], tolerates: () => !(hasChosen = true) };
    const audit: Audit = (run) => ({ ...tests.audit!(run), needsAllFirst: true, ...(hasChosen ? {} : alone) });
    const plugin = { ...raft, randomTests: async () => Object.assign(tests.bind(null), { audit }) };
    const { failure } = await auditPlan(plugin, '1s request c1 put x 1', { servers: 3, network, seed });
    if (!hasChosen) continue;
    outages += 1;
    expect(failure, `seed ${seed}`).toBeNull();
  }
  expect(outages).toBeGreaterThan(0);
});

describe('the audit switches no server off while a membership change is pending', { tags: 'slow' }, () => {
  const crashesIn = ({ script }: Trace) => script.flatMap(([, , one]) => (one.type === 'crash' ? one.node : []));

  test.each([
    ['raft', raft],
    ['multi-paxos', multiPaxos],
  ])('%s: the request of a crashed client is still in flight', async (_name, plugin) => {
    const planWith = (delay: string) => `0s fire n1 election; 500ms request c1 put x 1; 1s slow c1>n1 ${delay};
      1s request c1>n1 remove n2; 1001ms slow c1>n1 off; 1001ms crash c1`;
    const parts = { servers: 3, clients: 1, seed: 1, network: { ...network, reorder: true } };
    const late = await auditPlan(plugin, planWith('1900ms'), parts);
    expect(late).toMatchObject({ failure: null, obstacle: null });
    expect(crashesIn(late.trace)).toEqual([]);
    const early = await auditPlan(plugin, planWith('100ms'), parts);
    expect([early.failure, crashesIn(early.trace)]).toEqual([null, ['n2']]);
  });

  test('multi-paxos: a former member has been proposing it since its client gave up', async () => {
    const plan = `10ms request c1 workload 94ms; 244ms clock n1 rate 1.04; 947ms duplication 32%;
      1075ms request c1 put y 2; 1076ms loss 28%; 1121ms loss 0%; 1211ms cut n3>n1;
      1211ms request c1 remove n2; 1235ms deliver n2>n1#52 cut 4 lose 2; 1633ms heal;
      1664ms duplication 28%; 1664ms request c1 get x; 1684ms deliver n2>n3#73 cut 0 lose 1;
      1780ms restart n1; 1780ms restart n3; 1980ms loss 15%; 1980ms request c1 append x 1;
      2313ms clock n2 rate 1.04; 2313ms request c1 remove n3; 2352ms deliver n3>n1#87 cut 0 lose 2;
      2370ms loss 0%; 2689ms duplication 14%; 2689ms request c1 members n1,n3; 3424ms loss 18%;
      3425ms cut n3>n1,n3>n2; 3476ms loss 0%; 3611ms duplication 31%;
      3916ms fire n3 heartbeat cut 3 lose 0`;
    const parts = {
      servers: 3,
      clients: 1,
      seed: 81_500_466,
      network: { latency: '1-95ms', loss: 0.05, reorder: true },
      settings: {
        variant: 'basic',
        window: 2,
        backOff: 60,
        reads: 'read-index',
        snapshotEvery: 4,
        sessions: false,
        rotateServers: true,
      },
    };
    const { failure, obstacle, trace } = await auditPlan(multiPaxos, plan, parts, 270);
    expect([failure, obstacle]).toEqual([null, null]);
    expect(crashesIn(trace)).not.toContain('n3');
  });
});

test('the audit does not expect a write on two of five servers to survive an election', { tags: 'slow' }, async () => {
  const plan = '1ms partition n1,n2,c1 | n3,n4,n5; 8ms request c1 put x 1; 2s heal';
  const settings = { preset: 'mongodb-majority', w: '2', j: true, electionTimeoutMillis: 800 };
  const parts = { servers: 5, network, settings };
  expect(planResults(primaryBackup, `${plan}; 4s request c1 get x`, parts).results).toEqual([null, null]);
  expect(await auditPlan(primaryBackup, plan, parts)).toMatchObject({ failure: null, obstacle: null });
});

describe('a slow message that outlasts its fault and blocks the later ones', () => {
  const plan =
    '0s request c1 lock x; 100ms slow n1>c2 4s; 110ms request c2 lock x; 200ms slow n1>c2 off; 200ms crash c1';
  const parts = { clients: 2, network: { ...network, reorder: false }, settings: { giveUpAfter: 15_000 } };

  test('does not count against the handover of a lock', () => {
    const { results, violated } = planResults(rowLock, `${plan}; 8s request c2 unlock x`, parts);
    expect([results[1], violated]).toEqual([2, []]);
  });

  test('does not excuse a lock that is never handed over', () => {
    const neverTakesOver = withStep(rowLock, (state, input, step) =>
      input.type === 'timer' && input.timer === 'unchanged' ? [state, []] : step(state, input),
    );
    const { violated } = planResults(neverTakesOver, `${plan}; 8s request c2 unlock x`, parts);
    expect(violated).toEqual(['HandedOn']);
  });
});

describe('per-slot Paxos decides its whole log again after a power failure', { tags: 'slow' }, () => {
  const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
  const planWith = (writes: number) =>
    [
      ...Array.from({ length: writes }, (_, index) => `${100 * index}ms request c1 put x ${index}`),
      ...servers.map((id) => `${100 * writes + 2_000}ms crash ${id}`),
    ].join('; ');
  const settings = {
    variant: 'basic',
    sessions: false,
    snapshotEvery: 0,
    backOff: 30,
    retryAfter: 150,
    giveUpAfter: 800,
  };
  const parts = { servers: 5, seed: 5, network: { latency: '8-20ms' }, settings };

  test('and the audit allows time for each slot', async () => {
    expect(await auditPlan(multiPaxos, planWith(80), parts)).toMatchObject({ failure: null, obstacle: null });
  });

  test('even with a leader, which never backs off', async () => {
    const led = { ...parts, settings: { ...settings, variant: 'leader', backOff: 1 } };
    expect(await auditPlan(multiPaxos, planWith(200), led)).toMatchObject({ failure: null, obstacle: null });
  });

  test('but the audit fails if the servers get stuck at a slot', async () => {
    const stuck = withStep<unknown, { type: string; slot?: number }>(multiPaxos, (state, input, step) => {
      const isLost = input.type === 'message' && input.message.type === 'Accept' && input.message.slot === 81;
      return isLost ? [state, []] : step(state, input);
    });
    expect((await auditPlan(stuck, planWith(80), parts)).failure).toMatchObject({ check: 'succeeds' });
  });
});

test('a ZAB client may lose its session while the audit waits to repeat its request', { tags: 'slow' }, async () => {
  const plan = `601ms request c2>n2 put x 104; 632ms request c2>n1 put x 100; 934ms request c3>n3 append x 1;
    934ms request c3 get x; 1137ms request c2 cas x 1 2; 1152ms crash n2; 1152ms restart n2; 1159ms crash n3;
    1159ms restart n3`;
  const settings = {
    initLimit: 5,
    reads: 'sync',
    observers: 'n3,n4',
    counterLimit: 6,
    sessionLimit: 1,
    sessions: true,
    giveUpAfter: 400,
  };
  const parts = { servers: 4, clients: 3, seed: 458515, network: { latency: '1-29ms' }, settings };
  expect(await auditPlan(zab, plan, parts, 47)).toMatchObject({ failure: null, obstacle: null });
});
