import { describe, expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { readingOf } from '#app/narration/rounds/stops.ts';
import { networkFaultsIn } from '#app/run/network-faults.ts';
import { startsOfActions } from '#app/run/user-actions.ts';
import { momentOf } from '#app/state.ts';
import { repairsOf } from '#checks/fuzz/repairs.ts';
import { CATEGORY, type Choice } from '#model/choice.ts';
import { conditionsSetBy, faultsInForce, isNormal } from '#model/faults.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import type { Round } from '#model/story/story.ts';
import { parse, print } from '#model/text.ts';
import { DEFAULT_NETWORK } from '#model/trace.ts';
import type { Network, World } from '#model/world.ts';
import raft from '#protocols/raft/index.ts';
import { goTo, idleLab } from '#testing/app/idle-lab.ts';
import { healChoices } from './heal.ts';

const worldOf = (lab: Lab): World => momentOf(lab.store.getState()).world;

/** Opens Raft at 10 ms, with the message n1>n2#1 in flight. The plan's lines run at `at`. */
async function open(lines: readonly string[] = [], network: Partial<Network> = {}, at = 5): Promise<Lab> {
  const { scenario } = openingScenario(raft);
  const plan = [[4, parse('fire n1 election')] as const, ...lines.map((line) => [at, parse(line)] as const)];
  return idleLab(raft, { ...scenario, plan, network: { ...scenario.network, reorder: false, ...network } }, 10);
}

async function make(lab: Lab, lines: readonly string[]): Promise<void> {
  for (const line of lines) expect(await lab.choose(parse(line))).toBe(true);
}

function repairsIn(lab: Lab, isExercise = false): readonly Choice[] {
  const { branch, cursor } = lab.store.getState();
  return healChoices(branch, cursor, isExercise);
}

const printRepairs = (lab: Lab, isExercise = false) => repairsIn(lab, isExercise).map((choice) => print(choice));

async function roundsAfter(lab: Lab, seq: number): Promise<readonly Round[]> {
  const { branch } = lab.store.getState();
  return (await readingOf(branch, 'en')).whole(branch).filter(({ to }) => to > seq);
}

const blank = (...fields: readonly string[]) => Object.fromEntries(fields.map((field) => [field, null]));

/** Leaves out only what changes in a healthy run too, so that it includes the fields of any future fault. */
const conditionOf = (world: World) => ({
  ...world,
  ...blank('seq', 'now', 'prng', 'packets', 'backups'),
  nodes: Object.values(world.nodes).map((record) => ({
    ...record,
    ...blank('state', 'durable', 'unsynced', 'timers', 'sent', 'boots'),
    clock: record.clock.rate,
  })),
  held: world.packets.filter(({ held }) => held),
});

/** Presses Heal, and checks that the press is one repair round and one action. */
async function pressHeal(lab: Lab): Promise<Round> {
  const { cursor, undoable } = lab.store.getState();
  await lab.chooseAll(repairsIn(lab));
  const { branch } = lab.store.getState();
  const rounds = await roundsAfter(lab, cursor);
  expect(rounds.map(({ action }) => CATEGORY[action as Choice['type']])).toEqual(['repair']);
  expect(lab.store.getState().undoable).toBe(undoable + 1);
  // This is how a link restores Undo.
  expect(startsOfActions(branch, branch.script).filter(([seq]) => seq >= cursor)).toHaveLength(1);
  expect(repairsIn(lab)).toEqual([]);
  return rounds[0]!;
}

const NAMED = [
  'hold n1>n2#1',
  'hold n1-n3',
  'slow n1-n2,n1-n3 200ms',
  'lossy n2>n1 50%',
  'latency 100-200ms',
  'loss 30%',
  'duplication 10%',
  'reorder on',
  'clock n2 rate 3',
  'slow disk n2 stuck',
];
const DRAWN = ['crash n3', 'pause n2', 'cut n2>n3', 'partition n1,n2 | n3'];
const MOMENTARY = [
  'drop n1>n2#1',
  'duplicate n1>n2#1',
  'delay n1>n2#1 50ms',
  'reset n1-n2',
  'backup n1',
  'clock n1 jump 50ms',
];

describe('every kind of fault', () => {
  test('is in one of the lists', () => {
    const kinds = Object.entries(CATEGORY).flatMap(([type, category]) => (category === 'fault' ? [type] : []));
    expect(new Set([...NAMED, ...DRAWN, ...MOMENTARY].map((line) => parse(line).type))).toEqual(new Set(kinds));
  });

  test.each([...NAMED, ...DRAWN])('“%s” lasts until Heal ends it', async (line) => {
    const lab = await open();
    const healthy = conditionOf(worldOf(lab));
    await make(lab, [line]);
    await goTo(lab, 60);
    expect(conditionOf(worldOf(lab))).not.toEqual(healthy);
    expect(networkFaultsIn(lab.store.getState().branch, worldOf(lab))).toHaveLength(NAMED.includes(line) ? 1 : 0);
    await pressHeal(lab);
    expect(conditionOf(worldOf(lab))).toEqual(healthy);
  });

  test.each([...NAMED, ...DRAWN].filter((line) => line !== 'reorder on'))('“%s” ends before an audit', async (line) => {
    const lab = await open([], { latency: DEFAULT_NETWORK.latency });
    const healthy = conditionOf(worldOf(lab));
    await make(lab, [line]);
    await lab.chooseAll(repairsOf(worldOf(lab), []));
    expect(conditionOf(worldOf(lab))).toEqual(healthy);
  });

  test.each([...NAMED, ...DRAWN])('“%s” sets the values that are then in force', async (line) => {
    const lab = await open();
    await make(lab, [line]);
    const { network } = lab.store.getState().branch.scenario;
    const set = conditionsSetBy(parse(line)).filter((one) => !isNormal(one, network));
    expect(set).not.toEqual([]);
    expect(new Set(faultsInForce(worldOf(lab), network))).toEqual(new Set(set));
  });

  test.each(MOMENTARY)('“%s” leaves nothing to heal', async (line) => {
    const lab = await open();
    const healthy = conditionOf(worldOf(lab));
    await make(lab, [line]);
    expect([conditionOf(worldOf(lab)), repairsIn(lab)]).toEqual([healthy, []]);
  });

  test('ends with one press, but an exercise repairs only nodes and links', async () => {
    const lab = await open();
    const healthy = conditionOf(worldOf(lab));
    await make(lab, [...NAMED, ...DRAWN]);
    expect(printRepairs(lab, true)).toEqual(['resume n2', 'restart n3', 'heal']);
    const { name, text, details } = await pressHeal(lab);
    expect(conditionOf(worldOf(lab))).toEqual(healthy);
    expect(`${name}: ${text}`).toMatch(
      /^Heal: The network is back to normal\. n2’s disk is back to normal\. n2’s clock runs at normal speed\. n2 resumes/,
    );
    expect(details).toContain('Messages are no longer duplicated.');
  });
});

test('Heal releases the copy of a held message too', async () => {
  const lab = await open();
  await make(lab, ['hold n1>n2#1', 'duplicate n1>n2#1']);
  await pressHeal(lab);
  expect(conditionOf(worldOf(lab)).held).toEqual([]);
});

describe('a scenario’s own faults', () => {
  const OWN = ['slow n1>n2 150ms', 'latency 30ms', 'clock n1 rate 0.5', 'hold n1>n2#1'];

  test('end only if they lose or duplicate messages', async () => {
    const lab = await open([...OWN, 'lossy n1>n3 50%', 'loss 10%'], { duplicate: 0.1 });
    expect(printRepairs(lab)).toEqual(['loss 0%', 'lossy n1>n3 off', 'duplication 0%']);
  });

  test('come back if the user has replaced them', async () => {
    const lab = await open(OWN);
    const own = conditionOf(worldOf(lab));
    await make(lab, ['slow n1-n2,n1-n3 500ms', 'slow n1>n2 900ms', 'latency 99ms', 'clock n1 rate 4']);
    expect((await pressHeal(lab)).text).toContain('Several network faults end, but messages take 30 ms.');
    expect(conditionOf(worldOf(lab))).toEqual(own);
  });

  test('do not come back if the user has ended them', async () => {
    const lab = await open(OWN);
    await make(lab, ['slow n1>n2 off', 'clock n1 rate 1', 'clock n1 rate 2']);
    expect(printRepairs(lab)).toEqual(['clock n1 rate 1']);
  });

  test('stay if they have replaced the user’s', async () => {
    const lab = await open(['slow n1>n2 150ms'], {}, 20);
    await make(lab, ['slow n1-n2 500ms']);
    await goTo(lab, 30);
    expect(printRepairs(lab)).toEqual(['slow n2>n1 off']);
  });
});

test('Heal does not switch reordering on', async () => {
  const lab = await open([], { reorder: true });
  await make(lab, ['reorder off']);
  expect(repairsIn(lab)).toEqual([]);
});

test('a fault directly after a repair is another round', async () => {
  const lab = await open(['loss 30%']);
  const { seq } = worldOf(lab);
  await make(lab, ['loss 0%', 'slow n1-n2 90ms']);
  expect((await roundsAfter(lab, seq)).map(({ name }) => name)).toEqual(['Heal', 'Slow link']);
});

test.each([
  [['lossy n1-n2 100%', 'heal'], 'No link is cut or held now, but 100% of messages between n1 and n2 are lost.'],
  [['loss 30%', 'heal', 'loss 0%'], 'The network is whole again.'],
])('the plan %j says whether the network is whole', async (lines, sentence) => {
  const lab = await open(['cut n1-n3', ...lines]);
  expect((await roundsAfter(lab, 0)).at(-1)!.text).toContain(sentence);
});
