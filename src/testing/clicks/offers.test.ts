/**
 * The next step in the storage subjects: the actions on the cards, and the suggested experiments.
 *
 * @module-tag slow
 */
import { toObject, type KeyTable } from '#base/key-table.ts';
import { describe, expect, test } from 'vitest';
import { allRepairsAt } from '#app/play/faults/heal.ts';
import { serverActions } from '#app/play/faults/server-actions.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario, presetNamed } from '#model/scenario-preset.ts';
import { parse } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import balancer from '#protocols/balancer/index.ts';
import fileStore from '#protocols/file-store/index.ts';
import primaryBackup from '#protocols/primary-backup/index.ts';
import { dataOf } from '#protocols/primary-backup/node/errant.ts';
import { PRESETS, type Preset } from '#protocols/primary-backup/node/settings.ts';
import type { ServerState } from '#protocols/primary-backup/node/state.ts';
import recovery from '#protocols/recovery/index.ts';
import store from '#protocols/store/index.ts';
import { clickCard, finaleOf, tryThis } from './experiments.ts';
import { primaryBackupOracle } from './oracles/stores.ts';
import { act, openStory, type Leg } from './visit.ts';

const QUIET_MS = 1_000;

function open(plugin: ProtocolPlugin, id = openingScenario(plugin).id, config: Scenario['config'] = {}): Promise<Leg> {
  const preset = presetNamed(plugin, id)!;
  const scenario = { ...preset.scenario, config: { ...preset.scenario.config, ...config } };
  const quietMs = plugin === primaryBackup ? primaryBackupOracle.quietMs : () => QUIET_MS;
  return openStory({ ...plugin, scenarios: [{ ...preset, scenario }] }, id, quietMs);
}

const endOf = (leg: Leg): number => finaleOf(leg).conclusion.event;
const offersOf = (leg: Leg) => finaleOf(leg).experiments.map(({ label }) => label);
const questionsOf = (leg: Leg) => finaleOf(leg).experiments.map(({ question }) => question);
const cardOf = (leg: Leg, node: string) => serverActions(leg.branch, endOf(leg), node);
const kindsOn = (leg: Leg, node: string) => cardOf(leg, node).map(({ kind }) => kind);

/** A step is `Heal`, a node and an action on its card, such as `n2: promote`, or a line of a plan. */
function play(start: Leg, ...steps: readonly string[]): Leg {
  return steps.reduce((leg, step) => {
    const [node, kind] = step.split(': ');
    if (kind !== undefined) return clickCard(leg, node!, kind, endOf(leg));
    return act(leg, endOf(leg), step === 'Heal' ? allRepairsAt(leg.branch, endOf(leg)) : [parse(step)]);
  }, start);
}

describe.each([
  ['balancer', balancer, ['Start a load on c1', 'Go back and crash s1'], 's1: slowWork', 'Send a request from c1'],
  ['store', store, ['Start a load on c1', 'Go back and crash s3a'], 'r1: drain', 'Let c1 read /cart'],
  ['file-store', fileStore, ['Upload v2', 'Destroy s1'], 's1: corrupt', 'Let c1 read v1'],
  ['recovery', recovery, ['Crash n1', 'Crash n3'], 'crash n2', 'Write a = 5 on n1'],
] as const)('%s', (_name, plugin, experiments, fault, request) => {
  test('the first scenario ends with two experiments, and neither question is asked again', async () => {
    const story = await open(plugin);
    expect(offersOf(story)).toEqual(experiments);
    for (const { label, question } of finaleOf(story).experiments) {
      const leg = tryThis(story, label);
      expect(finaleOf(leg).question).toBe(question);
      expect(questionsOf(leg)).not.toContain(question);
    }
  });

  test('a request is offered until one has tested the fault', async () => {
    const untested = play(await open(plugin), fault);
    expect(offersOf(untested)).toContain(request);
    expect(offersOf(tryThis(untested, request))).not.toContain(request);
  });
});

test.each([
  ['balancer', balancer, 's2', 'slowWork', 'normalWork'],
  ['balancer', balancer, 's2', 'drain', 'enable'],
  ['balancer', balancer, 'c2', 'startLoad', 'stopLoad'],
  ['store', store, 's1a', 'slowWork', 'normalWork'],
  ['store', store, 'r2', 'drain', 'enable'],
  ['store', store, 'c2', 'startLoad', 'stopLoad'],
] as const)('in %s, a card offers the way back (case %#)', async (_name, plugin, node, there, back) => {
  const story = await open(plugin);
  expect(kindsOn(story, node)).not.toContain(back);
  const changed = play(story, `${node}: ${there}`);
  expect(kindsOn(play(changed, `${node}: ${back}`), node)).toEqual(kindsOn(story, node));
});

describe('recovery', () => {
  test('the suggested crashes get a no', async () => {
    const story = await open(recovery);
    expect(finaleOf(tryThis(story, 'Crash n1')).conclusion.text).toMatch(/^No\. The primary, n1, is not serving/);
    expect(finaleOf(tryThis(story, 'Crash n3')).conclusion.text).toMatch(/^No\. Nothing can be archived or restored/);
  });

  test('a replica and a paused recovery can be promoted', async () => {
    expect(offersOf(play(await open(recovery), 'crash n1'))).toEqual(['Restart n1', 'Promote n2']);
    const paused = await open(recovery, 'inclusive-target');
    expect(offersOf(paused)[0]).toBe('Promote n4');
    expect(kindsOn(play(paused, 'n4: promote'), 'n4')).toContain('write');
  });

  test.each([
    ['restore', { a: '1', b: '2' }],
    ['restoreLatest', {}],
  ])('%s makes a spare the primary', async (kind, rows) => {
    const story = await open(recovery, 'inclusive-target');
    const beforeRestore = story.stops.findLast((stop) => story.branch.moments[stop]!.world.now < 1_000)!;
    const { moments } = clickCard(story, 'n4', kind, beforeRestore).branch;
    const states = moments.map(
      ({ world }) => world.nodes['n4']!.state as { role: string; db: { rows: KeyTable<string> } } | null,
    );
    expect(toObject(states.find((state) => state?.role === 'primary')!.db.rows)).toEqual(rows);
  });
});

describe('primary-backup', () => {
  const COMMANDS: Record<Preset, string> = {
    'postgres-async': 'rewind n2',
    'postgres-sync': 'rewind n2',
    'mysql-semisync': 'rebuild n2',
    'mariadb-semisync': 'rebuild n2',
    'mongodb-w1': 'follow n2',
    'mongodb-majority': 'follow n2',
    redis: 'follow n2',
  };
  const openWith = (preset: string) => open(primaryBackup, undefined, { preset, failover: 'operator' });
  const stateOf = (leg: Leg, node: string) => leg.branch.moments.at(-1)!.world.nodes[node]!.state as ServerState;

  function expectRejoined(leg: Leg, discarded: string): void {
    expect(finaleOf(leg).conclusion.text).toBe(`n1 rejoined as a replica of n2, and discarded ${discarded}.`);
    expect(kindsOn(leg, 'n1')).not.toContain('follow');
    const written = play(leg, 'n2: write');
    expect(stateOf(written, 'n1')).toMatchObject({ role: 'replica', primary: 'n2', link: 'streaming' });
    expect(toObject(dataOf(stateOf(written, 'n1')))).toEqual(toObject(dataOf(stateOf(written, 'n2'))));
    expect(questionsOf(leg)).not.toContain('Will there be two primaries?');
  }

  describe.each(Object.keys(PRESETS) as Preset[])('%s', (preset) => {
    test('Rejoin ends a split brain, and names the write that it discards', async () => {
      const split = play(await openWith(preset), 'partition n1,c2 | n2,n3,c1', 'n2: promote', 'n1: write', 'Heal');
      expect(cardOf(split, 'n1').find(({ kind }) => kind === 'follow')).toMatchObject({
        about: 'x = 4',
        choices: [{ command: COMMANDS[preset] }],
      });
      expect(kindsOn(split, 'n2')).not.toContain('follow');
      expectRejoined(tryThis(split, 'Rejoin n1 as a replica'), 'x = 4');
    });

    test('Rejoin discards nothing if the old primary took no further write', async () => {
      const split = play(await openWith(preset), 'n2: promote');
      expect(questionsOf(split)).not.toContain('Will there be two primaries?');
      expectRejoined(tryThis(split, 'Rejoin n1 as a replica'), 'no writes');
    });
  });

  test('the label of Rejoin stays short', async () => {
    const writes = ['a 1234567890', 'b 2', 'c 3'].map((write) => `request c1>n1 put ${write}`);
    const split = play(await openWith('postgres-async'), 'n2: promote', ...writes);
    expect(cardOf(split, 'n1').find(({ kind }) => kind === 'follow')?.about).toBe('a = 12345…, b = 2, …');
  });

  test.each(['postgres-async', 'mysql-semisync', 'mariadb-semisync'])(
    'in %s, Rejoin also repairs an old primary that was only told to follow',
    async (preset) => {
      const astray = play(await openWith(preset), 'n2: promote', 'n1: write', 'request n1 follow n2');
      expect(offersOf(astray)).not.toContain('Promote n1');
      expectRejoined(tryThis(astray, 'Rejoin n1 as a replica'), 'x = 4');
    },
  );

  test.each(['mongodb-w1', 'mongodb-majority'])('%s needs no Rejoin after its own failover', async (preset) => {
    const story = await open(primaryBackup, undefined, { preset });
    const healed = play(story, 'partition n1,c2 | n2,n3,c1', 'Heal');
    expect(stateOf(healed, 'n1')).toMatchObject({ role: 'replica', link: 'streaming' });
    expect(kindsOn(healed, 'n1')).not.toContain('follow');
  });
});
