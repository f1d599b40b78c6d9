/**
 * What a scenario says and offers at its end.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { findUntestedRules } from '#app/narration/rules/untested-rules.ts';
import { beginScenario } from '#app/play/scenarios/open-scenario.ts';
import { resized } from '#app/play/start/resize.ts';
import { items } from '#base/sequence.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { parsePlan } from '#model/text.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { finaleOf } from '#testing/clicks/experiments.ts';
import { playStory } from '#testing/clicks/inspect.ts';
import { act, openStory, switchOff, type Leg } from '#testing/clicks/visit.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { pressOn } from '#testing/narration/presses.ts';
import { sample } from '#testing/vitest/sample.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { controllerOf } from './controller.ts';
import { tellConclusion } from './told-conclusion.ts';

const pointOf = ({ story, branch, stops }: Leg, seq = stops.at(-1)!) => story.reading.point(branch, seq)?.text;

test('a description is the point only after the main event, and until the user acts', async () => {
  const leg = await playStory('two-phase', 'blocked-participants');
  expect(pointOf(leg)).toContain('They can neither commit nor abort');
  expect(pointOf(leg, leg.stops[2])).toBeUndefined();
  expect(pointOf(act(leg, leg.stops.at(-1)!, [{ type: 'crash', node: 'n2' }]))).toBeUndefined();
  expect(pointOf(await playStory('two-phase', 'all-or-nothing'))).toBeUndefined();
});

test('switching off any rule, however new, rules out the description', async () => {
  const leg = await playStory('ring', 'replicas-down');
  const { branch } = leg;
  expect(pointOf(leg)).toContain('hinted handoff');
  for (const { id } of ring.rules)
    expect(pointOf({ ...leg, branch: { ...branch, scenario: { ...branch.scenario, off: [id] } } })).toBeUndefined();
});

test('without the majority rule, a healthy run says that nothing went wrong, and a harmed one does not', async () => {
  const tell = ({ branch, ...leg }: Leg) =>
    tellConclusion(leg.story.reading, { ...branch, plugin: raft }, finaleOf({ ...leg, branch }).conclusion, true);
  const healthy = tell(await switchOff(await playStory('raft', 'election-and-write'), 'majority-quorum'));
  expect([healthy.told.text, healthy.told.rank]).toEqual(['Nothing went wrong in this run.', 'state']);
  expect(healthy.told.facts[1]!.text).toContain('was put at risk');
  expect(healthy.untested.map(({ id }) => id)).toEqual(['majority-quorum']);
  const split = tell(await switchOff(await playStory('raft', 'minority-leader'), 'majority-quorum'));
  expect([split.told.rank, split.untested]).toEqual(['harm', []]);
});

test('a rule is untested if it was switched off and nothing was violated', async () => {
  const untestedIn = ({ branch, ...leg }: Leg) =>
    findUntestedRules({ ...branch, plugin: raft }, finaleOf({ ...leg, branch }).conclusion, 'en').map(({ id }) => id);
  const leg = await playStory('raft', 'election-and-write');
  expect(untestedIn(leg)).toEqual([]);
  expect(untestedIn(await switchOff(leg, 'vote-once'))).toEqual(['vote-once']);
  expect(untestedIn(await playStory('raft', 'double-vote'))).toEqual([]);
  expect(untestedIn(await playStory('raft', 'figure-8'))).toEqual([]);
});

test.each([
  ['two-phase', 'blocked-participants', ['Go back and make n4 vote no', 'Start a transaction on n1']],
  ['paxos', 'proposer-crashes', ['Restart n1', expect.stringMatching(/^Propose/)]],
])('%s %s does not suggest the crash that it has shown', async (protocol, id, labels) => {
  expect(finaleOf(await playStory(protocol, id)).experiments.map(({ label }) => label)).toEqual(labels);
});

test.each([
  ['two-phase', 'all-or-nothing'],
  ['raft', 'election-and-write'],
])('%s with one server asks nothing about the others', async (protocol, id) => {
  const { story, branch } = await playStory(protocol, id);
  const plan = parsePlan('600ms request c1>n1 put x 1');
  const preset = { ...story.preset, scenario: { ...resized(branch.plugin, branch.scenario, 1), plan } };
  const alone = await openStory({ ...branch.plugin, scenarios: [preset] }, id, story.quietMs);
  expect(finaleOf(alone).experiments.map(({ question }) => question)).toEqual(['Can it commit?']);
});

async function openGuide(plugin: ProtocolPlugin, id: string): Promise<Lab> {
  const preset = presetOf(plugin, id);
  const lab = await idleLab(plugin, preset.scenario);
  await beginScenario(lab, plugin, preset);
  return lab;
}

async function pressUntil(lab: Lab, phase: string) {
  const player = controllerOf(lab).guide!;
  for (let presses = 0; presses < 40 && player.standing.phase !== phase; presses += 1) await pressOn(lab);
  expect(player.standing.phase).toBe(phase);
  return lab.store.getState();
}

test('a generated guide shows both reads, without the rule and with it', async () => {
  const lab = await openGuide(paxos, 'unfinished-read');
  for (const phase of ['task', 'ended']) {
    const { branch, cursor } = await pressUntil(lab, phase);
    const reads = items(branch.histories[cursor]!.operations).filter(({ client }) => client === 'c2');
    expect(reads.map(({ returned }) => returned?.outcome)).toEqual(['ok', 'ok']);
  }
});

const GENERATED = await Promise.all(
  [raft, paxos, zab, twoPhase, ring].map(async (plugin) => {
    const written = (await plugin.guides!()).en;
    return plugin.scenarios
      .filter(({ id, violates, scenario }) => violates !== null && scenario.off.length > 0 && !(id in written))
      .flatMap(({ id, isStory }) => (isStory ? [] : [{ name: plugin.protocol.name, plugin, id }]));
  }),
);

test.each(sample('generated endings', GENERATED.flat(), { oneIn: 20, groups: ({ name }) => [name] }))(
  'the guide $name $id ends with its description, and the rule prevents its violation',
  async ({ plugin, id }) => {
    const lab = await openGuide(plugin, id);
    const { branch, cursor } = await pressUntil(lab, 'ended');
    const { watch } = plugin.strings.en.scenarios[id]!;
    expect(controllerOf(lab).guide!.guide.end.saw[0]).toBe(`Without the rule: ${watch}`);
    expect(branch.checkStates[cursor]!.violated.map(({ property }) => property)).not.toContain(
      presetOf(plugin, id).violates,
    );
  },
);
