/**
 * Checks the answers of the storage subjects over seeded runs, against what their requests really did.
 *
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { allRepairsAt } from '#app/play/faults/heal.ts';
import { isolateNode } from '#kernel/cuts.ts';
import type { Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { parse } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import balancer from '#protocols/balancer/index.ts';
import multiPrimary from '#protocols/multi-primary/index.ts';
import primaryBackup from '#protocols/primary-backup/index.ts';
import sharded from '#protocols/sharded/index.ts';
import store from '#protocols/store/index.ts';
import { Draws } from '#testing/generators/fault-schedules.ts';
import { Future } from '#testing/narration/outlook-check.ts';
import { consecutiveSeeds } from '#testing/checkers/random-checks.ts';
import { sample } from '#testing/vitest/sample.ts';
import { evidenceOf } from './evidence.ts';
import { finaleOf } from './experiments.ts';
import { mistakesIn } from './oracles/storage.ts';
import { shardedOracle } from './oracles/stores.ts';
import { act, openStory, type Leg } from './visit.ts';

/** The page watches a load for three seconds. */
const QUIET_MS = 3_200;

const seedsFor = (name: string) => sample(name, consecutiveSeeds(16, 1), { oneIn: 4, groups: () => [name] });
const endOf = (leg: Leg): number => finaleOf(leg).conclusion.event;

function open(plugin: ProtocolPlugin, changes: Partial<Scenario> = {}): Promise<Leg> {
  const preset = openingScenario(plugin);
  const scenario = { ...preset.scenario, ...changes, config: { ...preset.scenario.config, ...changes.config } };
  return openStory({ ...plugin, scenarios: [{ ...preset, scenario }] }, preset.id, () => QUIET_MS);
}

/** A step is `Heal`, `Isolate n1` or a line of a plan. */
function choicesOf({ branch }: Leg, stop: number, step: string): readonly Choice[] {
  const [button, node] = step.split(' ');
  if (button === 'Heal') return allRepairsAt(branch, stop);
  return [button === 'Isolate' ? isolateNode(branch.moments[stop]!.world, node!)! : parse(step)];
}

/** Takes each step at the conclusion of the one before it. */
function play(start: Leg, ...steps: readonly string[]): Leg {
  return steps.reduce((leg, step) => act(leg, endOf(leg), choicesOf(leg, endOf(leg), step)), start);
}

/** The headline and the first two facts. */
function linesOf(leg: Leg): readonly string[] {
  const { text, facts } = finaleOf(leg).conclusion;
  return [text, ...facts.slice(0, 2).map((fact) => fact.text)];
}

describe('after a repair under load', () => {
  const LOAD = 'request c1 load 20/s';

  test('the answer counts the new requests, and its next line the earlier ones', async () => {
    const isolated = play(await open(balancer), LOAD, 'Isolate s1');
    const healed = play(isolated, 'Heal');
    const { conclusion } = finaleOf(healed);
    expect(conclusion.text).toMatch(/^After the repair, \d\d new requests succeeded and none failed\.$/);
    expect(conclusion.facts[0]!.text).toMatch(/^Of the requests that were already in progress, .*\d got no response/);
    const mistakesWith = (text: string) => mistakesIn({ ...conclusion, text, facts: [] }, healed, endOf(isolated));
    expect(mistakesWith(conclusion.text)).toEqual(['missing: the requests that began before the action']);
    expect(mistakesWith(conclusion.text.replace('new ', ''))).toContainEqual(expect.stringMatching(/none failed: \d/));
  });

  test.each(seedsFor('repairs under load'))('every request is counted, with seed %i', async (seed) => {
    const draws = new Draws(seed);
    const fault = `${draws.pick(['Isolate', 'Isolate', 'pause', 'crash'])} ${draws.pick(['s1', 's2', 'lb1'])}`;
    const broken = play(await open(balancer, { seed }), LOAD, fault);
    const healed = play(broken, 'Heal');
    expect(mistakesIn(finaleOf(healed).conclusion, healed, endOf(broken))).toEqual([]);
  });
});

describe('the whole store, without a load', () => {
  test('tells that a majority remains, is lost and returns', async () => {
    const degraded = play(await open(store), 'crash s3b');
    expect(linesOf(degraded)[0]).toBe('Shard s3 still has a majority, with 2 of its 3 copies.');
    const restarted = play(degraded, 'crash s3c', 'restart s3b');
    expect(linesOf(restarted)).toEqual([
      'Shard s3 is available again.',
      'Shard s3 has a majority, with 2 of its 3 copies.',
      'No request has tested the system since s3b restarted.',
    ]);
    expect(linesOf(play(restarted, 'Heal'))[0]).toBe('Yes. All 3 copies of shard s3 are running and connected again.');
  });

  test('does not speak of a majority if a primary needs none', async () => {
    const leg = play(await open(store, { config: { replication: 'primary-async' } }), 'crash s3b');
    expect(linesOf(leg)[0]).toBe('Shard s3 still has a working primary, with 2 of its 3 copies.');
  });

  test.each(seedsFor('recoveries of the store'))('says whether a shard serves, with seed %i', async (seed) => {
    const draws = new Draws(seed);
    let leg = await open(store, { seed });
    const [first, second] = draws.pick([
      ['s3a', 's3b'],
      ['s3b', 's3c'],
      ['s3c', 's3a'],
    ] as const);
    const [stop, revive] = draws.pick([
      ['crash', 'restart'],
      ['pause', 'resume'],
    ] as const);
    for (const step of [
      `${draws.pick(['crash', 'Isolate'])} ${first}`,
      `${stop} ${second}`,
      `${revive} ${second}`,
      'Heal',
    ]) {
      const acted = endOf(leg);
      leg = play(leg, step);
      const { conclusion } = finaleOf(leg);
      const { plugin, scenario, moments } = leg.branch;
      const future = new Future(plugin, scenario, moments[conclusion.event]!.world);
      future.do(parse('request c1 post /cart'));
      const isServed = future.wait(3_000, () => future.replies.some(({ outcome }) => outcome === 'ok'));
      const lines = linesOf(leg).join(' ');
      expect(/has a majority|available again|connected again/.test(lines), `${step}: ${lines}`).toBe(isServed);
      expect(mistakesIn(conclusion, leg, acted)).toEqual([]);
    }
  });
});

describe('a write to the sharded store', () => {
  const GIVE_UP = 'fire c1 deadline';

  test('gets through if the repair comes while its client waits, and otherwise never', async () => {
    const waiting = play(await open(sharded), 'Isolate n2', 'request c1 leave g2', 'request c1 put a 7');
    expect(linesOf(play(waiting, 'Heal'))[0]).toBe('Yes. a = 7 is committed, and c1 knows it.');
    const abandoned = play(waiting, GIVE_UP);
    expect(finaleOf(abandoned).question).toBeNull();
    expect(linesOf(abandoned)[0]).toBe('a = 7 was never executed. c1 got no result.');
    expect(linesOf(play(abandoned, 'Heal')).join(' ')).not.toContain('Not yet');
  });

  test.each(seedsFor('abandoned writes'))('is lost only if no repair can execute it, with seed %i', async (seed) => {
    const draws = new Draws(seed);
    const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
    const story = await open(sharded, { seed, servers, config: { replicas: 3, ownServers: false } });
    const command = draws.pick(['put a 7', 'put b 7', 'transfer a b 1']);
    let leg = play(story, `request c1 ${command}`);
    // The faults strike while the request is on its way through the logs.
    let stop = leg.stops[0]! + draws.below(8);
    for (const node of servers.filter(() => draws.chance(0.7))) {
      leg = act(leg, stop, choicesOf(leg, stop, `${draws.pick(['crash', 'Isolate'])} ${node}`));
      stop += 1;
    }
    const isWaiting = 'deadline' in leg.branch.moments[endOf(leg)]!.world.nodes['c1']!.timers;
    const abandoned = isWaiting ? play(leg, GIVE_UP) : leg;
    const healed = play(abandoned, 'Heal');
    const [before, after] = [abandoned, healed].map((one) => finaleOf(one).conclusion.writes.at(-1)!);
    const evidence = { ...evidenceOf(healed).at(-1)!, world: healed.branch.moments.at(-1)!.world };
    const isExecuted = shardedOracle.hasTakenEffect(after!, evidence);
    expect(isExecuted ? ['committed'] : ['lost', 'never-received']).toContain(after!.fate);
    expect([after!.fate, 'open']).toContain(before!.fate);
  });
});

describe.each([primaryBackup, multiPrimary])('in $protocol.name', (plugin) => {
  test.each(seedsFor(`stopped in ${plugin.protocol.name}`))('a stopped server is named, with seed %i', async (seed) => {
    const draws = new Draws(seed);
    const story = await open(plugin, { seed });
    const node = draws.pick(story.branch.scenario.servers);
    const [fault, status] = draws.pick([
      ['crash', 'down'],
      ['pause', 'paused'],
    ] as const);
    const earlier = draws.chance() ? ['request c1 put x 9'] : [];
    const lines = linesOf(play(story, ...earlier, `${fault} ${node}`));
    expect(lines.join(' ')).toMatch(new RegExp(`${node},? is ${status}`));
  });
});
