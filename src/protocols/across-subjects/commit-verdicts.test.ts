/** What the commit protocols' verdicts, pictures and badges say about a transaction. */
import { describe, expect, test } from 'vitest';
import { checkMoment, initialCheckState } from '#checks/properties.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { runningAmong } from '#model/reach.ts';
import { parsePlan, printPlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { threePhaseSchedules, twoPhaseSchedules } from '#testing/generators/commit-schedules.ts';
import { Future } from '#testing/narration/outlook-check.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import threePhase from '#protocols/three-phase/index.ts';
import type { SiteState } from '#protocols/three-phase/node/state.ts';
import { isBlocked } from '#protocols/three-phase/verify/blocked.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import { blockedIn, stateOf } from '#protocols/two-phase/verify/doubt.ts';

const WRITE = '100ms request c1>n1 put x 1; put y 2; put z 3';

/** Four servers, whose messages take 10 ms. The `lines` follow a transaction that writes x, y and z. */
async function shownAfter(plugin: ProtocolPlugin, lines: string, config: Scenario['config'] = {}) {
  const plan = parsePlan(`${WRITE}\n${lines.replaceAll(' / ', '\n')}`);
  const scenario = { ...presetOf(twoPhase, 'all-or-nothing').scenario, protocol: plugin.protocol.name, config, plan };
  let [state, world] = [initialCheckState(plugin, scenario), initialWorld(plugin.protocol, scenario)];
  const moments = [...play(plugin.protocol, scenario, clockSchedulerUntil(scenario, 4_000), 5_000)];
  for (const moment of moments) [state, world] = [checkMoment(plugin, state, moment, world), moment.world];
  const stage = (await plugin.stageView!()).en;
  const summaries = scenario.servers.map((id) => stage.server(world.nodes[id]!, id, state.observed));
  return {
    wasBlocked: state.excused.some(({ property }) => property === 'non-blocking'),
    picture: plugin.views.en.panels(moments.at(-1)!, state.observed).find((panel) => panel.type === 'lanes')!,
    values: summaries.map(({ values }) => values.map(({ text }) => text).join(' | ')),
    summaries,
  };
}

const PAXOS = { paxosCommit: true, acceptors: 'n1,n2,n3' };
const E3PC = { variant: 'e3pc' };

test.each([
  ['the coordinator crashes before it decides', true, twoPhase, '145ms crash n1', {}],
  ['the decision is in flight', false, twoPhase, '151ms crash n1', {}],
  ['the decision is in flight to one peer', false, twoPhase, '151ms cut n1>n3,n1>n4 / 152ms crash n1', {}],
  ['the decision is held', true, twoPhase, '151ms hold n1>n2,n1>n3,n1>n4 / 152ms crash n1', {}],
  ['only the inquiries are cut off', false, twoPhase, '145ms cut n2>n1,n3>n1,n4>n1', {}],
  ['Paxos Commit loses its majority', true, twoPhase, '145ms crash n1 / 145ms crash n2', PAXOS],
  ['Paxos Commit loses it after deciding', false, twoPhase, '161ms crash n1 / 161ms crash n2', PAXOS],
  ['one acceptor can ask the others', false, twoPhase, '145ms crash n1 / 151ms cut n4-n3', PAXOS],
  ['E3PC loses its quorum', true, threePhase, '125ms crash n1 / 125ms crash n2 / 125ms crash n3', E3PC],
  [
    'a restarted site is cut off',
    true,
    threePhase,
    '125ms crash n2 / 126ms partition n2 | n1,n3,n4 / 1s restart n2',
    {},
  ],
  ['a restarted site can ask', false, threePhase, '125ms crash n2 / 1s restart n2', {}],
] as const)('%s: blocked is %s in the verdict and the picture', async (_case, expected, plugin, lines, config) => {
  const { wasBlocked, picture } = await shownAfter(plugin, lines, config);
  expect([wasBlocked, picture.blocked]).toEqual([expected, expected]);
});

describe.each([
  ['two-phase', twoPhase],
  ['three-phase', threePhase],
] as const)('the badges of %s commit', (_name, plugin) => {
  test('are short beside the values that the transaction wrote', async () => {
    const { values } = await shownAfter(plugin, '');
    expect(values).toEqual(['committed', 'x = 1 | committed', 'y = 2 | committed', 'z = 3 | committed']);
  });

  test('refer to the latest transaction, and name its operations beside older values', async () => {
    const { values, picture } = await shownAfter(plugin, '1s request c1>n1 check x 9; put y 3');
    expect(values).toEqual(['aborted', 'x = 1 | aborted: if x = 9', 'y = 2 | aborted: y = 3', 'z = 3']);
    expect(picture.decision?.outcome).toBe('abort');
  });

  test('do not show a vote for an earlier transaction', async () => {
    const { summaries, picture } = await shownAfter(plugin, '145ms crash n4 / 1s request c1>n1 put x 5');
    expect(summaries[3]).toMatchObject({ detail: '', note: 'c1’s #1 is still open' });
    expect(picture.id).toBe('lanes-c1.2');
  });
});

test.each([{ presumption: 'nothing' }, { presumption: 'abort' }, { presumption: 'commit' }, PAXOS])(
  'a transaction that its coordinator forgot in a crash is shown as aborted with %j',
  async (config) => {
    const { values, picture } = await shownAfter(twoPhase, '125ms crash n1 / 126ms restart n1', config);
    expect(picture.decision).toEqual({ at: 126, outcome: 'abort', text: 'abort (presumed)' });
    expect(values).toEqual(['aborted', 'aborted', 'aborted', 'aborted']);
  },
);

test.each(['crash', 'pause'])(
  'participants that give up after a %s of the coordinator fix the outcome',
  async (fault) => {
    const { picture } = await shownAfter(twoPhase, `125ms ${fault} n1`);
    expect(picture.decision).toMatchObject({ outcome: 'abort', text: 'n2 decides to abort' });
  },
);

/** A server's undecided transactions, and whether it is said to be blocked on each. */
type Doubts = (world: World, node: string) => readonly (readonly [tid: string, isBlocked: boolean])[];

const twoPhaseDoubts: Doubts = (world, node) => {
  const { env, participating } = stateOf(world, node);
  const prepared = Object.values(participating).filter(({ phase }) => phase === 'prepared');
  return prepared.map(({ tid }) => [tid, blockedIn(world, env, tid).includes(node)]);
};
const threePhaseDoubts: Doubts = (world, node) =>
  Object.keys((world.nodes[node]!.state as SiteState).live).map((tid) => [tid, isBlocked(world, node, tid)]);

const SCHEDULES = 400;
const withAcceptors = (scenario: Scenario): Scenario => ({
  ...scenario,
  config: { ...scenario.config, paxosCommit: true },
});

test.each([
  ['two-phase commit', twoPhase, () => twoPhaseSchedules(SCHEDULES), twoPhaseDoubts],
  ['Paxos Commit', twoPhase, () => twoPhaseSchedules(SCHEDULES).map(withAcceptors), twoPhaseDoubts],
  ['three-phase commit', threePhase, () => threePhaseSchedules(SCHEDULES), threePhaseDoubts],
] as const)(
  '%s: exactly those who never finish are called blocked',
  { tags: 'slow' },
  (_name, plugin, schedules, doubts) => {
    let cases = 0;
    for (const scenario of schedules()) {
      const doubtsIn = (world: World) =>
        runningAmong(world, scenario.servers).flatMap((node) =>
          doubts(world, node).map(([tid, blocked]) => ({ id: `${node} ${tid}`, blocked })),
        );
      const schedule = clockSchedulerUntil(scenario, scenario.plan.at(-1)![0]);
      const future = new Future(plugin, scenario, [...play(plugin.protocol, scenario, schedule, 5_000)].at(-1)!.world);
      const called = new Set<string>();
      future.wait(12_000, () => {
        const open = doubtsIn(future.world);
        for (const { id, blocked } of open) if (blocked) called.add(id);
        return open.length === 0;
      });
      const stuck = new Set(doubtsIn(future.world).map(({ id }) => id));
      const { seed, servers, config, plan } = scenario;
      expect(called, `${JSON.stringify({ seed, servers, config })}\n${printPlan(plan)}`).toEqual(stuck);
      cases += stuck.size;
    }
    expect(cases).toBeGreaterThan(10);
  },
);
