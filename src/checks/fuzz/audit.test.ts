/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import { outcomeAt } from '#app/narration/verdicts/outcome-at.ts';
import { replayInSlices } from '#app/run/replay-in-slices.ts';
import { decodeLink, encodeLink } from '#app/share/codec.ts';
import { assemble } from '#app/share/scenario.ts';
import { AUDIT } from '#checks/audit-requests.ts';
import { replay } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { shrinkRun } from '#library/fuzz.ts';
import { replayRun } from '#library/run.ts';
import type { Language } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { parsePlan, print } from '#model/text.ts';
import type { Trace } from '#model/trace.ts';
import { Turn } from '#model/turn.ts';
import { plugins } from '#protocols/index.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import paxos from '#protocols/paxos/index.ts';
import primaryBackup from '#protocols/primary-backup/index.ts';
import type { State as ReplicatedState } from '#protocols/primary-backup/node/state.ts';
import raft from '#protocols/raft/index.ts';
import type { Message as RaftMessage, State as RaftState } from '#protocols/raft/node/state.ts';
import ring from '#protocols/ring/index.ts';
import rowLock from '#protocols/row-lock/index.ts';
import type { ClientState } from '#protocols/shared/client/node/client.ts';
import { opOf } from '#protocols/shared/kit/node/command.ts';
import type { Reads } from '#protocols/shared/transactions/node/operations.ts';
import store from '#protocols/store/index.ts';
import type { Message as StoreMessage } from '#protocols/store/node/wire.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { auditPlan, withAuditPlan, withStep } from '#testing/checkers/audits.ts';
import { gossipPlugin } from '#testing/toy-protocols/gossip-plugin.ts';
import '#testing/languages/languages.ts';
import { withWrongResults } from '#testing/checkers/planted-bug.ts';
import { sample } from '#testing/vitest/sample.ts';
import { Fuzzer, passesWithoutFaults, type FuzzerOptions } from './fuzzer.ts';
import { Run } from './run.ts';
import { withTornSteps } from './torn.ts';

/** Every reply to a command of this kind has the same result. */
function replyingAlways(plugin: ProtocolPlugin, op: string, result: string | null): ProtocolPlugin {
  return withStep<ClientState, object>(plugin, (state, input, step) => {
    const isHit = input.type === 'message' && state.kind === 'client' && opOf(state.current?.command ?? null) === op;
    return step(state, isHit ? { ...input, message: { ...input.message, result } } : input);
  });
}

const raftWithEmptySnapshots = withStep<RaftState, RaftMessage>(raft, (state, input, step) => {
  if (state.kind !== 'server' || input.type !== 'message' || input.message.type !== 'InstallSnapshot')
    return step(state, input);
  const { snapshot } = input.message;
  const machine = { ...snapshot.machine, store: state.machine.store };
  return step(state, { ...input, message: { ...input.message, snapshot: { ...snapshot, machine } } });
});

async function fuzz(plugin: ProtocolPlugin, seeds: number, options: Partial<FuzzerOptions> = {}) {
  const fuzzer = new Fuzzer(plugin, await plugin.randomTests(), { off: [], from: 1, step: 1, ...options });
  fuzzer.last = seeds;
  const found = fuzzer.advance(Infinity);
  return { found, audit: fuzzer.tally.audit };
}

const linesOf = ({ script }: Trace): readonly string[] => script.map(([, , choice]) => print(choice));

/** The audit of a run with the first seed leaves servers down, and that with the second does not. */
const [OUTAGE_SEED, FULL_SEED] = [1, 2];

const WRITE = '1s request c1 put x 1';
const DEADLOCK = '100ms request c1 put x 1; put y 1; 165ms crash n1; 1s restart n1';
const MISSED_WRITES = `0s crash n3; ${['a', 'b', 'c', 'd'].map((key) => `1s request c1 put ${key} 1`).join('; ')}; 3s restart n3`;

describe('the audit alone catches', () => {
  test('a ring whose reads return a value that was never written', async () => {
    const { found } = await fuzz(replyingAlways(ring, 'get', 'never-written'), 1, { properties: [AUDIT] });
    expect(found?.verdict.params).toMatchObject({ check: 'returns', result: 'never-written' });
  });

  test('a Raft follower that installs a snapshot without its data', async () => {
    const parts = { servers: 3, seed: FULL_SEED, settings: { snapshotEvery: 2 } };
    expect((await auditPlan(raft, MISSED_WRITES, parts)).failure).toBeNull();
    const { failure } = await auditPlan(raftWithEmptySnapshots, MISSED_WRITES, parts);
    expect(failure).toMatchObject({ check: 'matches', server: 'n3', result: null, expected: '1' });
  });

  test('a primary that never waits for its replicas', async () => {
    const hasty = withStep<ReplicatedState, unknown>(primaryBackup, (state, input, step) => {
      if (state.kind !== 'server') return step(state, input);
      const { policy } = state;
      return step({ ...state, policy: { ...policy, concern: { ...policy.concern, replicas: 0 } } }, input);
    });
    const plan = '1s cut n1-n2; 1s request c1 put x 1; 1200ms crash n1; 5s request c1 get x';
    const auditOf = async (plugin: ProtocolPlugin, preset: string) =>
      (await auditPlan(plugin, plan, { servers: 3, settings: { preset, failover: 'monitor' } })).failure;
    expect(await auditOf(primaryBackup, 'postgres-sync')).toBeNull();
    expect(await auditOf(hasty, 'postgres-sync')).toMatchObject({ check: 'returns', result: null, expected: '1' });
    expect(await auditOf(hasty, 'postgres-async')).toBeNull();
  });

  test.each([
    {
      plugin: rowLock,
      correction: 'late-take-ignored',
      plan: '100ms request c1 cycle x; 101ms delay c1>n1#1 1s; 2s request c2 workload off',
      parts: { servers: 2, clients: 2, settings: { expiry: 'never' } },
    },
    {
      plugin: store,
      correction: 'failover-keeps-monitor-commands',
      plan: '1s crash s2b; 2s request monitor add-shards 1; 3s crash s2a; 3s restart s2b; 5s restart s2a',
      parts: { settings: { shards: 1, spareShards: 1, copies: 2, replication: 'primary-async', rate: 5 } },
    },
  ])('the lasting outage without $correction', async ({ plugin, correction, plan, parts }) => {
    expect(await auditPlan(plugin, plan, parts)).toMatchObject({ failure: null, obstacle: null });
    const { failure } = await auditPlan(plugin, plan, { ...parts, uncorrected: [correction] });
    expect(failure).toMatchObject({ check: 'succeeds' });
  });

  test('a copy of a shard that would serve no data if it took over', async () => {
    const empty = { status: 'ok', item: null } as const;
    const planted = withStep<unknown, StoreMessage>(store, (state, input, step) => {
      if (input.type !== 'message' || input.from === 's1a' || input.message.type !== 'Replies')
        return step(state, input);
      const replies = input.message.replies.map((one) =>
        one.outcome.status === 'ok' ? { ...one, outcome: empty } : one,
      );
      return step(state, { ...input, message: { ...input.message, replies } });
    });
    const parts = { seed: 3, settings: { shards: 1, replication: 'primary-sync', rate: 1 } };
    const plan = '1s request c1 post /x';
    expect(await auditPlan(store, plan, parts)).toMatchObject({ failure: null, obstacle: null });
    expect((await auditPlan(planted, plan, parts)).failure).toMatchObject({ check: 'returns', result: null });
  });

  test('a cluster that names only servers which should be off', async () => {
    const misled = withAuditPlan(raft, { patience: 500, servers: ['n3'], retired: ['n3'] });
    const { failure } = await auditPlan(misled, WRITE, { servers: 3, seed: FULL_SEED });
    expect(failure).toMatchObject({ server: 'n3' });
  });

  test('ZAB reads that find nothing', async () => {
    const { failure } = await auditPlan(replyingAlways(zab, 'get', null), WRITE);
    expect(failure).toMatchObject({ check: 'returns', command: 'get x sync', result: null, expected: '1' });
  });

  test('a Paxos proposal that does not learn the chosen value', async () => {
    const forgetful = replyingAlways(paxos, 'propose', 'audit');
    const { failure } = await auditPlan(forgetful, '0s request c1 propose x; 1s request c1 read');
    expect(failure).toMatchObject({ check: 'returns', result: 'audit', expected: 'x' });
  });

  test('the silent deadlock of two-phase commit without inquiries', async () => {
    expect((await auditPlan(twoPhase, DEADLOCK)).failure).toBeNull();
    expect((await auditPlan(twoPhase, DEADLOCK, { off: ['inquire'] })).failure).toMatchObject({ check: 'succeeds' });
  });

  test('a Multi-Paxos cluster that needs a server which it should be able to do without', async () => {
    const parts = { servers: 3, seed: OUTAGE_SEED, settings: { variant: 'basic', thrifty: true } };
    expect((await auditPlan(multiPaxos, '0s crash n1', parts)).failure).toBeNull();
    const old = await auditPlan(multiPaxos, '0s crash n1', { ...parts, uncorrected: ['thrifty-follows-promises'] });
    expect(old.failure).toMatchObject({ check: 'succeeds' });
  });
});

describe('random tests catch', () => {
  test('a leadership transfer that never succeeds', async () => {
    const deaf = withStep<RaftState, RaftMessage>(raft, (state, input, step) =>
      input.type === 'message' && input.message.type === 'TimeoutNow' ? [state, []] : step(state, input),
    );
    const { found } = await fuzz(deaf, 12, { properties: [AUDIT] });
    expect(found?.verdict.params).toMatchObject({ check: 'succeeds', command: expect.stringMatching(/^transfer/) });
  });

  test('a ring without anti-entropy, although hints and read repair usually hide that', async () => {
    const idle = withStep(ring, (state, input, step) =>
      input.type === 'timer' && input.timer === 'sync' ? [state, []] : step(state, input),
    );
    expect((await fuzz(ring, 8, { from: 8 })).found).toBeNull();
    expect((await fuzz(idle, 8, { from: 8 })).found?.verdict.property).toMatch(/^(audit|TreesEqual)$/);
  });

  test('a timer that keeps time from passing', async () => {
    const spinning = withStep<object, unknown>(paxos, (state, input, step) => {
      if (input.type !== 'timer') return step(state, input);
      const turn = new Turn<object, unknown, unknown>(state, input.clock);
      turn.setTimer(input.timer, 0);
      return turn.end();
    });
    await expect(fuzz(spinning, 1)).rejects.toThrow(/seed 1, the timers of \w+ keep time from passing/);
  });
});

describe('the course of an audit', () => {
  const statusesAfter = (plugin: ProtocolPlugin, trace: Trace) => {
    const { nodes } = replay(plugin.protocol, trace).at(-1)!.world;
    return trace.scenario.servers.filter((id) => nodes[id]!.status !== 'up');
  };

  test('it begins after the seed’s own run, which is unchanged', async () => {
    const tests = await raft.randomTests();
    const randomTest = tests(6, []);
    const plain = new Run(raft, randomTest, withTornSteps(randomTest)).advance(Infinity)!;
    const audited = new Run(raft, randomTest, withTornSteps(randomTest), new Set(), { audit: tests.audit });
    expect(audited.advance(Infinity)!.violation).toBeNull();
    expect(audited.auditScript[0]).toEqual([plain.events, randomTest.until, { type: 'audit' }]);
  });

  test('a new and an existing client read and write through every server', async () => {
    const lines = linesOf((await auditPlan(raft, WRITE, { servers: 3, clients: 1, seed: FULL_SEED })).trace);
    expect(lines).toContain('client c2 at n1');
    for (const pattern of ['c1>n. get', 'c2>n. get', 'c1>n. put', 'c2>n. put'])
      expect(lines).toContainEqual(expect.stringMatching(pattern));
    for (const server of ['n1', 'n2', 'n3'])
      for (const command of ['get x local', 'put x'])
        expect(lines).toContainEqual(expect.stringMatching(`>${server} ${command}`));
  });

  test.each([
    [1, true],
    [5, false],
  ])(
    'it skips a ZAB server only if that has accepted a later epoch than the leader’s (epoch %i)',
    async (acceptedEpoch, isAsked) => {
      const parts = { servers: 3, seed: 3, disks: { n3: { acceptedEpoch } } };
      const { trace, failure } = await auditPlan(zab, `0s crash n3; ${WRITE}`, parts);
      expect(failure).toBeNull();
      expect(linesOf(trace).some((line) => line.includes('>n3 get'))).toBe(isAsked);
    },
  );

  test('the observers of primary-backup accept the client that it adds', async () => {
    const { scenario } = assemble(primaryBackup, { settings: { failover: 'monitor' }, plan: [] });
    const { audit } = await primaryBackup.randomTests();
    const run = new Run(primaryBackup, { scenario, until: 200 }, clockScheduler(scenario), new Set(), { audit });
    expect(run.advance(Infinity)!.violation).toBeNull();
    expect(run.auditScript.map(([, , { type }]) => type)).toContain('client');
  });

  test('some audits leave down as many servers as the subject tolerates, and the others restart all', async () => {
    const down = new Set<string>();
    for (const seed of [FULL_SEED, OUTAGE_SEED]) {
      const { trace, failure } = await auditPlan(raft, `${WRITE}; 2s crash n2,n3`, { servers: 5, seed });
      expect(failure).toBeNull();
      down.add(statusesAfter(raft, trace).join());
    }
    expect([...down]).toEqual(['', 'n2,n3']);
  });

  test.each([
    ['majority', []],
    ['local', ['n2']],
  ])('with w=1 and readConcern=%s, an outage of a pair leaves down %j', async (readConcern, down) => {
    const settings = { preset: 'mongodb-majority', failover: 'monitor', w: '1', readConcern };
    const { trace, failure } = await auditPlan(primaryBackup, WRITE, { servers: 3, seed: OUTAGE_SEED, settings });
    expect(failure).toBeNull();
    expect(statusesAfter(primaryBackup, trace)).toEqual(down);
  });

  test.each([
    ['raft', 'remove', raft],
    ['multi-paxos', 'remove', multiPaxos],
    ['ring', 'leave', ring],
  ])('%s: a retired server is switched off at once, and never restarted', async (_name, verb, plugin) => {
    const plan = `${WRITE}; 2s request c1 ${verb} n3`;
    const { trace, failure } = await auditPlan(plugin, plan, { servers: 3, seed: FULL_SEED });
    expect(failure).toBeNull();
    expect(linesOf(trace).slice(0, 2)).toEqual(['audit', 'crash n3']);
    expect(linesOf(trace)).not.toContain('restart n3');
  });
});

describe('a heuristic decision excuses only the writes that it may have reversed', () => {
  const plan = '100ms request c1 put x 1; put y 1; 145ms cut n1>n2; 160ms request n2 heuristic abort';
  const parts = { seed: FULL_SEED, network: { latency: '10ms' } };

  /** Reads of this key return `wrong` in place of the values that match. */
  const misreading = (key: string, values: RegExp, wrong: string | null): ProtocolPlugin =>
    withWrongResults(twoPhase, (result) =>
      values.test(String((result as Reads | null)?.[key])) ? { [key]: wrong } : result,
    );

  test('the aborted part of a committed transaction may be missing', async () => {
    expect(await auditPlan(twoPhase, plan, parts)).toMatchObject({ failure: null, obstacle: null });
  });

  test.each([
    ['another participant’s part', misreading('y', /^1$/, null)],
    ['a later write', misreading('x', /^audit/, null)],
    ['a value that was never written', misreading('x', /^null$/, 'never-written')],
  ])('%s is still checked', async (_what, plugin) => {
    expect((await auditPlan(plugin, plan, parts)).failure).toMatchObject({ check: 'returns' });
  });
});

describe('a user’s permanent faults raise no false alarm', () => {
  test.each([
    'crash n1,n2,n3',
    'crash c1',
    'pause n1,n2',
    'partition n1 | n2 | n3 | c1',
    'hold n1-n2,n1-n3,n2-n3',
    'loss 100%',
    'lossy n1-n2,n1-n3,n2-n3 100%',
    'slow n1-n2,n1-n3,n2-n3 60s',
    'latency 60s',
    'clock n1,n2,n3 rate 100',
  ])('%s', async (fault) => {
    for (const plugin of [raft, zab, twoPhase])
      expect(await auditPlan(plugin, `${WRITE}; 1030ms ${fault}`, { servers: 3 })).toMatchObject({
        failure: null,
        obstacle: null,
      });
  });

  test('a queued write that reaches a writable replica during the audit', async () => {
    const settings = { preset: 'mysql-semisync', failover: 'operator', read_only: 'OFF', giveUpAfter: 60_000 };
    const plan = `${WRITE}; 2s pause n1; 2s request c1 get x; 2s request c1>n2 delete x`;
    expect(await auditPlan(primaryBackup, plan, { servers: 3, settings })).toMatchObject({
      failure: null,
      obstacle: null,
    });
  });

  test('an erased disk', async () => {
    const plan = `${WRITE}; 2s crash n1,n2,n3; 2s restart n1,n2,n3 empty`;
    expect(await auditPlan(raft, plan, { servers: 3 })).toMatchObject({ failure: null, obstacle: 'lost-disk' });
  });

  test('settings with which no request can succeed', async () => {
    const { found, audit } = await fuzz(twoPhase, 1, { properties: [AUDIT], shape: { settings: { giveUpAfter: 1 } } });
    expect([found, audit]).toEqual([null, { audited: 0, notAudited: { settings: 1 } }]);
  });

  test('but a user’s settings do not hide a bug', async () => {
    const faulty = replyingAlways(paxos, 'propose', 'never-proposed');
    const { found } = await fuzz(faulty, 1, { properties: [AUDIT], shape: { settings: { nack: false } } });
    expect(found?.verdict.property).toBe(AUDIT);
  });
});

const SUBJECTS = plugins.filter(({ unlisted }) => !unlisted);

test.each(
  sample(
    'audits',
    SUBJECTS.map(({ name }) => name),
    { oneIn: 4 },
  ),
)('the audit of %s passes, unless the clients stop hearing from the servers', async (name) => {
  const plugin = await SUBJECTS.find((one) => one.name === name)!.load();
  const tests = await plugin.randomTests();
  const { scenario } = tests(1, []);
  const deaf = withStep<{ readonly kind: string }, unknown>(plugin, (state, input, step) =>
    state.kind === 'client' && input.type === 'message' ? [state, []] : step(state, input),
  );
  expect([plugin, deaf].map((one) => passesWithoutFaults(one, scenario, tests.audit!))).toEqual([true, false]);
});

test('a protocol without an audit is counted as not audited', async () => {
  const { audit } = await fuzz({ ...gossipPlugin, properties: [] }, 2);
  expect(audit).toEqual({ audited: 0, notAudited: { 'no-audit': 2 } });
});

test('a failed audit is shrunk, and its link shows the failure on the command line and in the page', async () => {
  const plugin = { ...twoPhase, properties: [] };
  const plan = `${DEADLOCK}; 1100ms pause n4; 1200ms resume n4; 1300ms request c1 get z`;
  const { trace } = await auditPlan(plugin, plan, { off: ['inquire'] });
  const { property, trace: small } = await shrinkRun(plugin, trace, undefined);
  expect(property).toBe(AUDIT);
  expect(small.length).toBeLessThan(trace.length);
  expect(small.scenario.plan.length).toBeLessThanOrEqual(2);
  const { fragment } = await encodeLink(plugin, { trace: small, position: small.length, checksum: null });
  const shared = (await decodeLink(plugins, fragment)).shared!;
  const sentence =
    /After the cluster had had time to recover, c\d sent “get [xy]” to n1, and the request did not succeed\./;
  expect(replayRun({ plugin, shared })).toMatchObject({ ok: false, violation: expect.stringMatching(sentence) });
  const { branch } = await replayInSlices(plugin, shared, () => undefined);
  expect(outcomeAt(branch, small.length - 1, 'en').state).not.toBe('violated');
  expect(outcomeAt(branch, small.length, 'en').text).toMatch(sentence);
  expect(outcomeAt(branch, small.length, 'zh-Hans' as Language).text).toMatch(/验收.*但请求没有成功/);
});

test('a replay checks the expectation again, instead of repeating the verdict', async () => {
  const { trace } = await auditPlan(replyingAlways(zab, 'get', null), WRITE);
  const shared = { trace, position: trace.length, checksum: null };
  const stateIn = (plugin: ProtocolPlugin) => replayRun({ plugin, shared }).properties[AUDIT];
  expect([stateIn(replyingAlways(zab, 'get', null)), stateIn(zab)]).toEqual(['violated', undefined]);
});

test('a plan cannot contain audit lines', () => {
  expect(assemble(raft, { plan: ['1s audit'] }).loadErrors).toHaveLength(1);
  expect(() => parsePlan('1s audit 5 returns {')).toThrow(/only be written by random tests/);
});
