/**
 * How many presses the page needs to reach the main event of each core scenario, and what it says there.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { beginScenario } from '#app/play/scenarios/open-scenario.ts';
import { goalTest } from '#checks/goals/goals.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { plugins } from '#protocols/index.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { pressesOf, pressOn } from '#testing/narration/presses.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { controllerOf } from './controller.ts';

const CORE = ['raft', 'paxos', 'zab', 'two-phase', 'ring'];
const USUAL_PRESSES = 12;
const MOST_PRESSES = 25;
/** Their guides let the reader make the repair that leads to the main event. */
const IN_A_TASK = ['raft/minority-leader', 'raft/cut-off-leader', 'ring/hinted-handoff'];

interface Arrival {
  readonly id: string;
  /** Infinity if the main event is never shown. */
  readonly presses: number;
  /** Null if the screen has the round's own sentence, which `story/main-events.test.ts` checks. */
  readonly caption: string | null;
}

async function arriveByRounds(plugin: ProtocolPlugin, id: string): Promise<Arrival> {
  const presses = await pressesOf(plugin, id, ({ round }) => round.key === 'event');
  const { round, text } = presses.at(-1)!;
  expect(presses.flatMap(({ folded }) => folded).filter(({ key }) => key === 'event')).toEqual([]);
  return { id, presses: round.key === 'event' ? presses.length : Infinity, caption: text === round.text ? null : text };
}

/** The opening caption and Show me count as presses. */
async function arriveByTask(plugin: ProtocolPlugin, id: string): Promise<Arrival> {
  const preset = presetOf(plugin, id);
  const isMainEvent = goalTest([(await plugin.roundTable!()).en.mainEvents![id]!].flat().at(-1)!);
  const lab = await idleLab(plugin, preset.scenario);
  await beginScenario(lab, plugin, preset);
  let arrival: Arrival | null = null;
  for (let presses = 2; presses <= MOST_PRESSES && arrival === null; presses += 1) {
    await pressOn(lab);
    const {
      branch: { moments, checkStates },
      cursor,
    } = lab.store.getState();
    if (isMainEvent({ moment: moments[cursor]!, was: moments[cursor - 1]!.world, checkState: checkStates[cursor]! }))
      arrival = { id, presses, caption: controllerOf(lab).guide!.captionAt(cursor)!.say };
  }
  lab.dispose();
  return arrival ?? { id, presses: Infinity, caption: null };
}

const loaded = await Promise.all(CORE.map((name) => plugins.find((source) => source.name === name)!.load()));
const CASES = loaded.flatMap((plugin) =>
  plugin.scenarios.map(({ id }) => ({ name: plugin.protocol.name, plugin, id })),
);
const known = new Map<string, Arrival>();

async function arrivalOf({ name, plugin, id }: (typeof CASES)[number]): Promise<Arrival> {
  const key = `${name}/${id}`;
  if (!known.has(key)) known.set(key, await (IN_A_TASK.includes(key) ? arriveByTask : arriveByRounds)(plugin, id));
  return known.get(key)!;
}

async function arrivalsIn(name: string): Promise<readonly Arrival[]> {
  const arrivals: Arrival[] = [];
  for (const one of CASES) if (one.name === name) arrivals.push(await arrivalOf(one));
  return arrivals;
}

test.each(CASES)(`$name $id shows its main event within ${MOST_PRESSES} presses`, async (one) => {
  expect((await arrivalOf(one)).presses).toBeLessThanOrEqual(MOST_PRESSES);
});

test.each(CORE)('the presses and captions of %s are as recorded', async (name) => {
  const arrivals = await arrivalsIn(name);
  const lines = arrivals.map(
    ({ id, presses, caption }) => `${presses} ${id}${caption === null ? '' : `: ${caption}`}\n`,
  );
  await expect(lines.join('')).toMatchFileSnapshot(`testdata/main-event-presses-${name}.txt`);
});

test(`nine in ten scenarios show their main event within ${USUAL_PRESSES} presses`, async () => {
  const all: Arrival[] = [];
  for (const name of CORE) all.push(...(await arrivalsIn(name)));
  const late = all.filter(({ presses }) => presses > USUAL_PRESSES).map(({ id }) => id);
  expect(late.length, late.join()).toBeLessThanOrEqual(all.length / 10);
});
