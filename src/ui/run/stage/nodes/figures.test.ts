/** @module-tag slow */
import { expect, test } from 'vitest';
import type { Branch } from '#app/run/branch.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { parsePlan } from '#model/text.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import primaryBackup from '#protocols/primary-backup/index.ts';
import raft from '#protocols/raft/index.ts';
import threePhase from '#protocols/three-phase/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { nowOf } from '#ui/run/now.ts';
import { roomOf } from '#ui/run/stage/geometry/layout.ts';
import { layoutTorn, layoutWhole, type Plan } from '#ui/run/stage/ground/ground-layout.ts';
import { sidesOf } from '#ui/run/stage/ground/sides.ts';
import { stageStrings } from '#ui/run/stage/strings/en.ts';
import { figuresOf } from './figures.ts';

async function figuresAtEnd(branch: Branch, width: number, height: number): Promise<ReturnType<typeof figuresOf>> {
  const { plugin } = branch;
  const now = nowOf(branch, branch.moments.length - 1);
  const { servers, clients } = branch.scenario;
  const stageView = (await plugin.stageView!()).en;
  const { shape = 'circle', hasValuesInPicture } = stageView;
  const plan: Plan = { cast: { servers, clients, resource: null }, shape, hasValues: !hasValuesInPicture };
  const room = roomOf({ width, height }, false);
  return figuresOf({
    now,
    view: plugin.views.en,
    stageView,
    layout:
      Object.keys(now.world.links).length === 0
        ? layoutWhole(room, plan)
        : layoutTorn(room, plan, sidesOf(plan.cast, now.world.links), layoutWhole(room, plan)),
    strings: stageStrings.en,
    protocolStrings: plugin.strings.en,
    commands: plugin.commands,
  });
}

test.each([
  [864, 572],
  [366, 264],
  [336, 220],
])('a stage of %i by %i says that two isolated participants are in doubt', async (width, height) => {
  const lines = '0ms request c1 traffic 70ms\n116ms partition n2 | n3 | n1,n4,c1';
  const branch = playedBranch(twoPhase, 'all-or-nothing', { plan: parsePlan(lines), until: 1_500 });
  const figures = await figuresAtEnd(branch, width, height);
  const inDoubt = figures.filter(({ role, tag, chips }) =>
    [role, tag, ...chips].some((one) => one?.text === 'in doubt'),
  );
  expect(inDoubt.map(({ id }) => id)).toEqual(['n2', 'n3']);
});

test('a low stage names the states of three-phase commit in full, and as its main picture does', async () => {
  const branch = playedBranch(threePhase, openingScenario(threePhase).id, { until: 45 });
  const figures = await figuresAtEnd(branch, 830, 280);
  expect(figures.flatMap(({ tag }) => tag?.text ?? [])).toEqual(['committable', 'uncertain', 'uncertain']);
  expect(figures.map(({ role }) => role?.text)).not.toContain('in doubt');
});

test.each(Object.entries({ raft, zab, multiPaxos, primaryBackup }))(
  'a client of %s shows its held write, and queues the next request',
  async (_, plugin) => {
    const { id, scenario } = openingScenario(plugin);
    const lines = `1ms crash ${scenario.servers.join()}\n2ms hold request c1 put x 5\n3ms hold request c1 get x`;
    const [client] = await figuresAtEnd(playedBranch(plugin, id, { plan: parsePlan(lines), until: 5 }), 864, 572);
    expect(client).toMatchObject({
      name: ['client c1', 'waiting for put x 5', 'then get x'],
      card: { main: { text: 'write x = 5' }, status: 'awaiting leader' },
    });
  },
);

test('a held write no longer awaits a leader once one is elected', async () => {
  const plan = parsePlan('2ms hold request c1 put x 5');
  const { moments } = playedBranch(raft, 'election-and-write', { plan });
  const elected = moments.find(({ effects }) =>
    effects.some((one) => one.type === 'note' && one.note === 'election-won'),
  )!;
  const branch = playedBranch(raft, 'election-and-write', { plan, until: elected.world.now });
  const [client] = await figuresAtEnd(branch, 864, 572);
  expect(client!.card).toMatchObject({ main: { text: 'write x = 5' }, status: 'not sent yet' });
});

test.each([
  [700, 'stopped'],
  [950, 'crashed'],
])('a server that shuts down, restarts and crashes is shown at %i ms as %s', async (until, role) => {
  const plan = parsePlan('20ms fire n1 election\n300ms request n1 stop\n800ms restart n1\n900ms crash n1');
  const figures = await figuresAtEnd(playedBranch(raft, 'leader-leaves', { plan, until }), 864, 572);
  expect(figures.find(({ id }) => id === 'n1')!.role?.text).toBe(role);
});

test.each([
  [830, 360],
  [366, 264],
])('a stage of %i by %i shows the lease of a leader whose clock is slow', async (width, height) => {
  const figures = await figuresAtEnd(playedBranch(raft, 'lease-clock-skew', { until: 1_090 }), width, height);
  expect(figures.find(({ id }) => id === 'n1')!.chips[0]?.text).toMatch(/^lease: \d+ ms left$/);
});
