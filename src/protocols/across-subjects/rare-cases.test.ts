/**
 * Random tests without any options catch faults in code that only unusual settings or situations reach.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { Fuzzer } from '#checks/fuzz/fuzzer.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Effect } from '#model/protocol.ts';
import { withStep } from '#testing/checkers/audits.ts';
import { withBug } from '#testing/checkers/planted-bug.ts';
import { PLANTED_BUGS } from '#testing/checkers/planted-bugs.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import paxos from '#protocols/paxos/index.ts';
import type { State as PaxosState } from '#protocols/paxos/node/state.ts';
import raft from '#protocols/raft/index.ts';
import type { State as RaftState } from '#protocols/raft/node/state.ts';
import ring from '#protocols/ring/index.ts';
import type { Message as RingMessage, State as RingState } from '#protocols/ring/node/state.ts';
import type { ClientMessage } from '#protocols/shared/client/node/wire.ts';
import { opOf } from '#protocols/shared/kit/node/command.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import type { Message as CommitMessage, State as CommitState } from '#protocols/two-phase/node/state.ts';
import zab from '#protocols/zab/index.ts';
import type { State as ZabState } from '#protocols/zab/node/state.ts';

function withEffects<M>(
  plugin: ProtocolPlugin,
  change: (effect: Effect<M, unknown>) => Effect<M, unknown>,
): ProtocolPlugin {
  return withBug<unknown, M>(plugin, ([state, effects]) => [state, effects.map(change)]);
}

const hidingRefusals = (plugin: ProtocolPlugin, reason: string): ProtocolPlugin =>
  withEffects<ClientMessage>(plugin, (effect) => {
    if (effect.type !== 'send' || !('why' in effect.message) || effect.message.why !== reason) return effect;
    return { ...effect, message: { type: 'ClientReply', seq: effect.message.seq, status: 'ok', result: null } };
  });

const FAULTS: readonly (readonly [
  fault: string,
  seed: number,
  property: string,
  params: object,
  plugin: ProtocolPlugin,
])[] = [
  [
    'an fsync that never ends unless it is strict',
    1,
    'CommitInTime',
    {},
    withStep<ZabState, unknown>(zab, (state, input, step) =>
      input.type === 'timer' && input.timer === 'sync' && state.env.config['strictFsync'] === false
        ? [state, []]
        : step(state, input),
    ),
  ],
  [
    'a write that takes effect after its client’s later sync()',
    4,
    'ClientOrder',
    { laterZxid: null },
    withStep<ZabState, unknown>(zab, (state, input, step) =>
      step(
        state.kind === 'server' && state.leading ? { ...state, leading: { ...state.leading, lastSyncs: {} } } : state,
        input,
      ),
    ),
  ],
  [
    'a heuristic decision that is turned into its opposite',
    3,
    'AnsweredOnce',
    { heuristic: expect.any(String) },
    withStep<CommitState, CommitMessage>(twoPhase, (state, input, step) => {
      if (
        input.type !== 'message' ||
        input.message.type !== 'ClientRequest' ||
        opOf(input.message.command) !== 'heuristic'
      )
        return step(state, input);
      const asked = input.message.command as { readonly decision: string };
      const command = { ...asked, decision: asked.decision === 'commit' ? 'abort' : 'commit' };
      return step(state, { ...input, message: { ...input.message, command } });
    }),
  ],
  [
    'a takeover that ignores a report',
    1,
    'DecidedOnce',
    { voter: expect.any(String) },
    withStep<CommitState, CommitMessage>(twoPhase, (state, input, step) => {
      if (input.type !== 'message' || input.message.type !== 'PHASE_1B') return step(state, input);
      return step(state, { ...input, message: { ...input.message, accepted: {} } });
    }),
  ],
  [
    'an acceptor that keeps only its latest votes',
    6,
    'ForgetSafe',
    { tid: 'c1.1' },
    withStep<CommitState, unknown>(twoPhase, (state, input, step) =>
      step(state.kind === 'server' ? { ...state, acceptor: state.acceptor.slice(-32) } : state, input),
    ),
  ],
  [
    'a hint that is acknowledged to a leaving server but not stored',
    15,
    'Durable',
    {},
    withBug<RingState, RingMessage>(ring, ([state, effects], before, input) =>
      input.type === 'message' && input.message.type === 'Handoff' && input.message.home !== undefined
        ? [before, effects.filter(({ type }) => type === 'send')]
        : [state, effects],
    ),
  ],
  [
    'a join that is carried out as a departure',
    3,
    'RingForward',
    { mistake: 'not-allowed' },
    withStep<RingState, RingMessage>(ring, (state, input, step) => {
      if (input.type !== 'message' || input.message.type !== 'ClientRequest' || opOf(input.message.command) !== 'join')
        return step(state, input);
      const command = { ...(input.message.command as object), op: 'leave' };
      return step(state, { ...input, message: { ...input.message, command } });
    }),
  ],
  [
    'a refusal that is reported as a success',
    3,
    'RingForward',
    { mistake: 'no-effect' },
    hidingRefusals(ring, 'on-the-ring'),
  ],
  [
    'a refusal that is reported as unknown',
    3,
    'RingForward',
    { mistake: 'misreported' },
    withEffects(ring, (effect) =>
      effect.type === 'reply' && effect.outcome === 'fail' ? { ...effect, outcome: 'unknown' } : effect,
    ),
  ],
  [
    'a delete that gets no response',
    1,
    'audit',
    { command: 'delete x' },
    withStep<RingState, RingMessage>(ring, (state, input, step) =>
      input.type === 'message' && input.message.type === 'ClientRequest' && opOf(input.message.command) === 'delete'
        ? [state, []]
        : step(state, input),
    ),
  ],
];

async function verdictOf(plugin: ProtocolPlugin, seed: number) {
  const fuzzer = new Fuzzer(plugin, await plugin.randomTests(), { off: [], from: seed, step: 1 });
  fuzzer.last = seed;
  return fuzzer.advance(Infinity)?.verdict;
}

test.each(FAULTS)('%s: seed %i violates %s', async (_fault, seed, property, params, plugin) => {
  expect(await verdictOf(plugin, seed)).toMatchObject({ property, params });
});

test.each([
  ['zab', [1, 4, 5], zab],
  ['two-phase', [1, 3, 5, 6], twoPhase],
  ['ring', [1, 2, 3, 15], ring],
  // A client crashes while its membership change is in progress.
  ['raft', [1, 4], raft],
  ['paxos', [2], paxos],
  ['multi-paxos', [7], multiPaxos],
] as const)('without a fault, %s passes the seeds %j', async (_name, seeds, plugin) => {
  for (const seed of seeds) expect(await verdictOf(plugin, seed), `seed ${seed}`).toBeUndefined();
});

const planted = (bug: string, plugin: ProtocolPlugin): ProtocolPlugin => PLANTED_BUGS[bug]!.plant(plugin);

test.each<[fault: string, firstSeed: number, property: RegExp, plugin: ProtocolPlugin]>([
  ['a truncated configuration that stays in use', 46, /OneConfiguration/, planted('keeps-configuration', raft)],
  ['a snapshot that drops matching entries', 109, /MatchTruth|Electable/, planted('snapshot-drops-suffix', raft)],
  ['a proposer that ignores the ballot in a rejection', 275, /DecidedInTime/, planted('ignores-nack-ballot', paxos)],
  ['a join that streams from the wrong replica', 51, /QuorumMoved/, planted('streams-from-first', ring)],
  [
    'a follower that forgets a read when another arrives',
    4,
    /audit/,
    withBug<RaftState>(raft, ([state, effects]) => [
      state.kind === 'server' && state.role === 'follower' ? { ...state, reads: state.reads.slice(-1) } : state,
      effects,
    ]),
  ],
  [
    'a read that joins a round which began before it',
    2,
    /ReadSafety/,
    withBug<PaxosState>(paxos, ([state, effects]) => [
      state.kind === 'server' ? { ...state, requests: state.requests.map((one) => ({ ...one, asked: 0 })) } : state,
      effects,
    ]),
  ],
])('the tests with lagging servers find %s', async (_fault, from, property, plugin) => {
  const fuzzer = new Fuzzer(plugin, await plugin.randomTests(), { off: [], from, step: 7 });
  expect(fuzzer.advance(100_000)?.verdict.property).toMatch(property);
});

test('random tests change every setting, and draw every option that keeps the guarantees', async () => {
  const missing: string[] = [];
  for (const plugin of [raft, paxos, multiPaxos, zab, twoPhase, ring]) {
    const tests = await plugin.randomTests();
    const configs = Array.from({ length: 70 }, (_, seed) => tests(seed + 1, []).scenario.config);
    for (const setting of plugin.protocol.settings) {
      const name = `${plugin.protocol.name} ${setting.key}`;
      const drawn = new Set(configs.map((config) => config[setting.key] ?? setting.value));
      const special =
        setting.kind === 'choice' ? setting.options : setting.kind === 'number' && setting.min === 0 ? [0] : [];
      if (drawn.size === 1) missing.push(name);
      for (const value of special) if (!drawn.has(value)) missing.push(`${name}=${value}`);
    }
  }
  expect(missing).toEqual(['raft reads=local', 'multi-paxos reads=local', 'ring distinctCopies', 'ring syncEvery=0']);
});
