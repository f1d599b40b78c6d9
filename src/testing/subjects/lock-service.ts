/**
 * Tests shared by all lock services: scenarios end as described, every rule is needed, and the properties hold under
 * random faults.
 */
import { Fuzzer } from '#checks/fuzz/fuzzer.ts';
import { withTornSteps } from '#checks/fuzz/torn.ts';
import { checkMoment, initialCheckState } from '#checks/properties.ts';
import { play } from '#kernel/replay.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Moment } from '#model/world.ts';
import type { LockObserved } from '#protocols/shared/locks/verify/observed.ts';
import { expect, test } from 'vitest';
import { isInSample, sample } from '#testing/vitest/sample.ts';
import { answersTo, expectVerdict, replayScenario, type ScenarioRun } from '#testing/runs/scenario-run.ts';
import { sweep } from '#testing/vitest/sweep.ts';

export type LockRun<O = unknown> = ScenarioRun<LockObserved<O>>;

const NONSENSE = /undefined|NaN|\[object|Infinity/;

export function testLockService(plugin: ProtocolPlugin): void {
  const { scenarios, rules } = plugin;
  const run = (id: string, changes = {}): LockRun => replayScenario(plugin, id, changes);

  sweep(scenarios.map(({ id }) => id))('%s ends as described, and violates nothing with all rules on', (id) => {
    const { off } = scenarios.find((preset) => preset.id === id)!.scenario;
    const played = run(id);
    expectVerdict(plugin, id, played);
    expect(Object.values(played.world.nodes).flatMap(({ error }) => error ?? [])).toEqual([]);
    if (off.length > 0) expect(run(id, { off: [] }).violated).toEqual([]);
  });

  test('the second client reads what the first has written', () => {
    const played = run('two-clients');
    expect([answersTo(plugin, played, 'c1'), answersTo(plugin, played, 'c2')]).toEqual([
      ['cycle x → null'],
      ['cycle x → c1.1'],
    ]);
    expect(played.observed.unpromised).toEqual([]);
  });

  test('a paused holder thinks it still has the lock, and the resource refuses its write', { tags: 'slow' }, () => {
    const played = run('paused-holder');
    expect(played.sighted).toEqual(expect.arrayContaining(['StaleBelief', 'HandedOver', 'Refused']));
    expect(played.observed.counts).toMatchObject({ overlaps: 1, staleRefused: 1, staleAccepted: 0, cycles: 1 });
    expect(run('paused-holder-unprotected').monitor?.wrong?.op).toBe('c1.1');
  });

  test('the lock of a crashed holder passes to the next client', () => {
    expect(answersTo(plugin, run('holder-crashes'), 'c2')).toEqual(['cycle x → null']);
  });

  test('an application overlaps with the next holder only if it ignores a lost lock', { tags: 'slow' }, () => {
    expect(run('ignores-lost-lock').observed.counts).toMatchObject({ overlaps: 1, staleRefused: 1 });
    expect(run('ignores-lost-lock', { off: [] }).observed.counts).toMatchObject({ staleRefused: 0, staleAccepted: 0 });
  });

  test('a scenario with a rule off violates a property that the rule protects', () => {
    const unguarded = scenarios.filter(
      ({ scenario: { off }, violates }) =>
        violates !== null && !rules.some(({ id, guards }) => off.includes(id) && guards.includes(violates)),
    );
    expect(unguarded.map(({ id }) => id)).toEqual([]);
  });

  // checks/fuzz/fuzz.test.ts always gives every service a random test.
  if (isInSample('random locks', plugin.protocol.name, 4))
    test('the first random tests violate nothing, and locks change hands', { tags: 'slow' }, async () => {
      const fuzzer = new Fuzzer(plugin, await plugin.randomTests(), { off: [], from: 1, step: 1 });
      fuzzer.last = 5;
      expect(fuzzer.advance(Infinity)?.verdict).toBeUndefined();
      expect([...fuzzer.fired]).toEqual(expect.arrayContaining(['HandedOver', 'NoLostUpdate', 'BeliefInside']));
    });

  test('every event of a random test has an explanation and a picture', { tags: 'slow' }, async () => {
    const randomTests = await plugin.randomTests();
    for (const seed of sample(`events of ${plugin.protocol.name}`, [1, 2, 5], { oneIn: 6 })) {
      const randomTest = randomTests(seed, []);
      let checkState = initialCheckState(plugin, randomTest.scenario);
      let before: Moment | null = null;
      for (const moment of play(plugin.protocol, randomTest.scenario, withTornSteps(randomTest), 1_200)) {
        if (before !== null) checkState = checkMoment(plugin, checkState, moment, before.world);
        expect(JSON.stringify(shownAt(plugin, moment, checkState.observed))).not.toMatch(NONSENSE);
        before = moment;
      }
    }
  });
}

function shownAt({ views: { en: view }, strings: { en: strings } }: ProtocolPlugin, moment: Moment, observed: unknown) {
  const { node, effects, world } = moment;
  const said = effects.map((effect) => {
    if (effect.type === 'note') return strings.notes[effect.note]!(effect.with, node!);
    return effect.type === 'send' ? view.message(effect.message) : null;
  });
  const panels = world.seq % 25 === 0 ? view.panels(moment, observed) : [];
  return [said, panels, node === null ? null : view.node(world.nodes[node]!, node)];
}
