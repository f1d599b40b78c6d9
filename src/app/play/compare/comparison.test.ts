import { afterEach, expect, test, vi } from 'vitest';
import { linkTo, openFragment } from '#app/site/address/address.ts';
import { openFileText } from '#app/site/address/open-file.ts';
import type { Lab } from '#app/lab.ts';
import { VIOLATIONS } from '#app/tool-pages/rule-lab/violations.ts';
import { momentOf } from '#app/state.ts';
import { leaderOf } from '#kernel/plan.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import { parse, parsePlan, print } from '#model/text.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import threePhase from '#protocols/three-phase/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { goTo, idleLab, settled } from '#testing/app/idle-lab.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { fileOfPair } from './address.ts';
import { comparisonOf } from './comparison-status.ts';
import { findMismatches } from './mismatches.ts';
import { nodeDifferences } from './node-differences.ts';
import { forProtocol } from './other-protocol.ts';
import { mapPair } from './pair.ts';
import { changeRun } from './change-run.ts';
import { compareWith } from './start.ts';
import { runTitles } from './titles.ts';

afterEach(() => void vi.unstubAllGlobals());

const calm: Scenario = {
  protocol: 'raft',
  servers: ['n1', 'n2', 'n3', 'n4', 'n5'],
  clients: ['c1'],
  config: {},
  off: [],
  seed: 1,
  network: DEFAULT_NETWORK,
  disks: {},
  plan: parsePlan('400ms request c1 put x 1'),
};
const at = (lab: Lab) => lab.store.getState();
const done = (lab: Lab) => at(lab).branch.script.map(([, time, choice]) => `${time} ${print(choice)}`);

async function beside(a: Lab, other: ProtocolPlugin | Partial<Scenario>) {
  const { branch, plugin } = at(a);
  await compareWith(
    a,
    'properties' in other ? forProtocol(branch, other) : { plugin, scenario: { ...branch.scenario, ...other } },
  );
  const comparison = comparisonOf(a).getState()!;
  const sentence = () => comparison.store.getState().finding?.difference?.sentence;
  return { a, b: comparison.labs[1], comparison, sentence };
}

test('comparing a rule on and off lists the first difference, then the later ones in order', async () => {
  const lab = await idleLab(raft, presetNamed(raft, 'figure-8')!.scenario, 200);
  const { a, b, comparison, sentence } = await beside(lab, {
    off: [...at(lab).branch.scenario.off, 'current-term-commit'],
  });
  expect(momentOf(at(a)).effects).toEqual(momentOf(at(b)).effects);
  await comparison.toNextDifference();
  expect(sentence()).toBe(
    'At 80 ms, in A: n1 does not commit entry 2 yet; in B: n1 commits entries 1 to 2 from an older term.',
  );
  expect([at(a).time, at(b).time, at(a).cursor]).toEqual([80, 80, at(b).cursor]);
  expect(momentOf(at(a)).effects).not.toEqual(momentOf(at(b)).effects);
  await comparison.toNextDifference();
  expect(sentence()).toBe('At 390 ms, only in B: “New leaders have every committed entry” was violated.');
  expect([at(a).time, at(a).status, at(b).status]).toEqual([390, 'paused', 'violated']);
  await goTo(a, 900);
  expect(sentence()).toBeUndefined();
  await comparison.toNextDifference();
  expect(comparison.store.getState().finding).toMatchObject({ isFirst: false, difference: null });
  expect(at(a).time).toBe(900);
});

test('a rule that changes only a node’s internal state still produces a first difference', async () => {
  const { fragment } = VIOLATIONS.find(({ protocol, rule }) => protocol === 'three-phase' && rule === 'retake-locks')!;
  const lab = await idleLab(raft, calm);
  await openFragment(lab, plugins, `#${fragment}`);
  const { cursor } = at(lab);
  const { comparison } = await beside(lab, { off: at(lab).branch.scenario.off.filter((id) => id !== 'retake-locks') });
  await comparison.toFirstDifference();
  expect(comparison.store.getState().finding?.difference?.events[0]).toBeLessThanOrEqual(cursor);
});

test('with different settings, manual actions are repeated in B at the same time or reported', async () => {
  const lab = await idleLab(raft, calm);
  await lab.choose(parse('crash n2'), 100);
  await lab.choose(parse('fire leader heartbeat'), 500);
  await lab.choose(parse('restart n2'), 600);
  const { b, comparison, sentence } = await beside(lab, { config: { electionTimeout: 900 } });
  expect(done(b)).toEqual(['100 crash n2', '600 restart n2']);
  const ends = mapPair(comparison.branches, (branch) => ({ branch, cursor: branch.moments.length - 1 }));
  expect(findMismatches(ends, 'en')[0]!.text).toMatch(/^Only A ran “500ms fire n\d heartbeat”\.$/);
  await comparison.toFirstDifference();
  expect(sentence()).toMatch(/^At 0 ms, in A: n1 set .* 150–\d+ ms; in B: n1 set .* 900–\d+ ms\.$/);
  expect(runTitles(comparison.branches, 'en')[1]).toMatch(/^Raft · .*: 900 ms$/);
});

test(
  'faults, undo and redo apply to both runs unless unlocked, and `leader` is resolved per run',
  { tags: 'slow' },
  async () => {
    const { a, b, comparison } = await beside(await idleLab(raft, calm), zab);
    await goTo(a, 700);
    const leaders = [a, b].map((lab) => leaderOf(at(lab).plugin.protocol, momentOf(at(lab)).world));
    expect(new Set(leaders).size).toBe(2);
    await b.choose(parse('crash leader'));
    const both = leaders.map((leader) => [`700 crash ${leader}`]);
    expect([done(a), done(b)]).toEqual(both);
    a.undo();
    await settled(a);
    expect([done(a), done(b)]).toEqual([[], []]);
    b.redo();
    comparison.setLocked(false);
    await b.choose(parse('pause n1'));
    expect([done(a).length, done(b).length]).toEqual([1, 2]);
    comparison.setLocked(true);
    await b.choose(parse('resume n1'));
    expect(at(a).problem?.title).toBe('“resume n1” was applied only to B.');
    b.undo();
    b.undo();
    await settled(a);
    expect([done(a), done(b)]).toEqual(both);
  },
);

test('identical runs stay identical after stepping, seeking and dropping a message', async () => {
  const { a, b, comparison } = await beside(await idleLab(raft, calm, 401), { off: ['session-table'] });
  await goTo(a, 401);
  await a.choose({ type: 'drop', packet: momentOf(at(a)).world.packets[0]!.id });
  expect(at(b).branch.script).toEqual(at(a).branch.script);
  a.seek(2);
  for (const direction of [1, 1, -1] as const) b.step(direction);
  await settled(a);
  expect([at(a).cursor, at(b).cursor]).toEqual([3, 3]);
  comparison.activate(1);
  a.landmark(1);
  await settled(a);
  expect(at(b).time).toBeGreaterThan(100);
  expect(at(a).cursor).toBe(at(b).cursor);
  b.timeline.setState({ query: 'n1', viewport: { start: 5, scale: 1, extent: 800 } });
  expect(a.timeline.getState()).toEqual(b.timeline.getState());
  await comparison.restart();
  expect([done(a), done(b), comparisonOf(a).getState()]).toEqual([[], [], comparison]);
});

test('the clock keeps advancing for a run that has no more events', async () => {
  const ticks: FrameRequestCallback[] = [];
  vi.stubGlobal('requestAnimationFrame', (tick: FrameRequestCallback) => ticks.push(tick));
  const { a, b } = await beside(await idleLab(twoPhase, { ...calm, protocol: 'two-phase', plan: [] }), raft);
  a.setSpeed(1);
  a.play();
  for (let now = 0; at(b).time < 300; now += 50) {
    for (const tick of ticks.splice(0)) tick(now);
    await settled(a);
  }
  a.step(1);
  await a.choose(parse('crash n2'));
  expect(at(a).time).toBeGreaterThanOrEqual(300);
  expect(done(a)).toEqual(done(b));
});

test(
  'comparing two branches shows where they diverge and how nodes differ, and keeping B keeps both',
  { tags: 'slow' },
  async () => {
    const a = await idleLab(raft, calm, 600);
    await a.choose(parse('crash n2'), 300);
    await compareWith(a, at(a).branches[0]!);
    const comparison = comparisonOf(a).getState()!;
    expect(runTitles(comparison.branches, 'en')).toEqual([
      'Raft · crash n2 at 300 ms',
      'Raft · without crash n2 at 300 ms',
    ]);
    await comparison.toFirstDifference();
    expect(comparison.store.getState().finding?.difference?.sentence).toBe('At 300 ms, only in A: n2 crashed.');
    // Losing all memory counts as one difference, not one per field.
    expect(nodeDifferences(at(a), at(comparison.labs[1]), 'en')).toEqual([
      { node: 'n2', field: 'status', here: 'down', there: 'up' },
    ]);
    await comparison.keep(1);
    expect(at(a)).toMatchObject({ branchId: 1, time: 300, branches: { length: 2 } });
  },
);

test('the comparison survives a change to either run, and ends when B is kept or another scenario opens', async () => {
  const { a, comparison } = await beside(await idleLab(raft, calm), multiPaxos);
  await a.choose(parse('crash n1'), 300);
  await changeRun(a, { off: ['vote-once'] });
  expect(comparison.branches.map(({ scenario }) => scenario.off)).toEqual([['vote-once'], []]);
  await comparison.keep(1);
  expect([comparisonOf(a).getState(), at(a).plugin, done(a)]).toEqual([null, multiPaxos, ['300 crash n1']]);
  await beside(a, zab);
  await a.open(raft, calm, null);
  expect([comparisonOf(a).getState(), a.paired, at(a).problem]).toEqual([null, null, null]);
});

sweep([
  {
    kind: 'link',
    save: async (lab: Lab) => `#${(await linkTo(lab)).fragment}`,
    open: (lab: Lab, text: string) => openFragment(lab, plugins, text),
    damage: (text: string) => text.replace(/(&b=.{20}).{5}/, '$1'),
  },
  ...['"three-phase"', '"unlocked"'].map((part) => ({
    kind: 'file',
    save: async (lab: Lab) => fileOfPair(comparisonOf(lab).getState()!),
    open: (lab: Lab, text: string) => openFileText(lab, plugins, text, 'pair.json'),
    damage: (text: string) => text.replace(part, '"other"'),
  })),
])(
  'a $kind stores both runs, the time and the lock, and opens A alone if B is damaged',
  async ({ kind, save, open, damage }) => {
    const { a, b, comparison } = await beside(
      await idleLab(twoPhase, presetNamed(twoPhase, 'coordinator-crash')!.scenario),
      threePhase,
    );
    comparison.setLocked(false);
    await b.choose(parse('pause n3'), 200);
    await goTo(a, 433);
    const text = await save(a);
    const other = await idleLab(raft, calm);
    await open(other, text);
    const opened = comparisonOf(other).getState()!;
    const seen = (lab: Lab) => [at(lab).plugin.protocol.name, at(lab).cursor, at(lab).time, at(lab).problem, done(lab)];
    expect(opened.labs.map(seen)).toEqual([a, b].map(seen));
    expect(opened.store.getState().locked).toBe(false);
    await open(other, damage(text));
    expect(comparisonOf(other).getState()).toBe(null);
    expect(at(other)).toMatchObject({
      cursor: at(a).cursor,
      problem: { title: expect.stringContaining(`Run B of this ${kind}`) },
    });
  },
);
