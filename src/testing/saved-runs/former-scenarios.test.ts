/** A link from before a scenario's seed, plan or settings changed still gets its name and its outline. */
import { expect, test } from 'vitest';
import { isScenarioOf } from '#app/narration/rounds/outline.ts';
import { tellRun } from '#app/narration/rounds/tell-run.ts';
import type { Voice } from '#app/narration/rounds/voice.ts';
import { scenarioIdOf } from '#app/play/scenarios/scenario-id.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import { run } from '#library/index.ts';
import { readingOf } from '#app/narration/rounds/stops.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { readView } from '#testing/walk/view.ts';
import { openLab } from '#testing/walk/walker.ts';
import { openSaved } from './replayed.ts';
import { savedIn } from './saved.ts';

const SAVED = [...savedIn('format-8.txt'), ...savedIn('scenarios.txt')];

test.each([
  ['zab', 'surviving-proposal'],
  ['zab', 'zk-4643'],
  ['zookeeper-lock', 'answer-overtakes-event'],
])('an old link to %s/%s is recognised', { tags: 'slow' }, async (subject, id) => {
  const { plugin, trace } = await openSaved(SAVED.find(({ name }) => name === `${subject}/${id}`)!);
  const preset = presetNamed(plugin, id)!;
  const { seed, plan } = trace.scenario;
  expect(preset.scenario).not.toMatchObject({ seed, plan });
  expect(scenarioIdOf(plugin, trace.scenario)).toBe(id);
  expect(isScenarioOf({ plugin, scenario: { ...preset.scenario, seed, plan } } as Voice, preset)).toBe(true);
});

test.each([
  ['raft', 'figure-7', 'n7 deletes entries 4 to 11'],
  ['paxos', 'three-wishes', 'n3 must propose tea'],
])('the link of 1.6.0 to %s/%s keeps its name and its main event', { tags: 'slow' }, async (subject, id, text) => {
  const { plugin, trace } = await openSaved(savedIn('format-9.txt').find(({ name }) => name === `${subject}/${id}`)!);
  expect(scenarioIdOf(plugin, trace.scenario)).toBe(id);
  const { rounds } = await tellRun(plugin, trace, 'en');
  expect(rounds.find(({ key }) => key === 'event')?.text).toContain(text);
});

test('an old link to the ring’s first story, which had six servers, is recognised', { tags: 'slow' }, async () => {
  const { plugin, trace } = await openSaved(SAVED.find(({ name }) => name === 'ring/clockwise-write')!);
  expect(trace.scenario.servers).toHaveLength(6);
  expect(scenarioIdOf(plugin, trace.scenario)).toBe('clockwise-write');
  expect(isScenarioOf({ plugin, scenario: trace.scenario } as Voice, presetNamed(plugin, 'clockwise-write')!)).toBe(
    true,
  );
});

test.each([6, 7])('the ring’s first story still runs with %i servers', { tags: 'slow' }, (servers) => {
  const result = run('ring', { scenario: 'clockwise-write', servers });
  expect(Object.values(result.servers).map(({ status }) => status)).toEqual(
    Array.from({ length: servers }, () => 'up'),
  );
});

// 1.8.0 wrote the same links for these scenarios.
test.each([
  ['election-and-write', 'n3 leads term 1, and n1 and n2 follow it.'],
  ['new-leader', null],
  ['minority-leader', null],
])(
  'an old link to raft/%s keeps its title, its chapters and its conclusion',
  { tags: 'slow' },
  async (id, headline) => {
    const saved = savedIn('format-9.txt').find(({ name }) => name === `raft/${id}`)!;
    const { plugin, trace } = await openSaved(saved);
    const { scenario } = presetNamed(plugin, id)!;
    expect(trace.scenario.config['giveUpAfter']).not.toBe(scenario.config['giveUpAfter']);
    const lab = await openLab(`#${saved.source}`);
    const controller = controllerOf(lab);
    for (await readView(lab); controller.canAdvance; await readView(lab)) await controller.next();
    const text = headline ?? plugin.strings.en.scenarios[id]!.watch;
    expect(await readView(lab)).toMatchObject({ story: id, kind: 'conclusion', text });
    const { branch } = lab.store.getState();
    const reading = await readingOf(branch, 'en');
    const titles = (reading.voice.roundTable!.chapters![id] ?? []).map(({ title }) => title);
    expect(reading.whole(branch).flatMap(({ chapter }) => chapter ?? [])).toEqual(titles);
  },
);
