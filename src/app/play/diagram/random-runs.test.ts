/**
 * Compares the diagrams of random runs with the runs' own events.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { replayToBranch } from '#app/narration/rounds/tell-run.ts';
import { cutAfter } from '#app/run/branch.ts';
import { loadOwnPlugin } from '#hosts/own/load.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { plugins } from '#protocols/index.ts';
import paxos from '#protocols/paxos/index.ts';
import { secondClick } from '#testing/clicks/cases.ts';
import { act, heal, openStory } from '#testing/clicks/visit.ts';
import { Draws } from '#testing/generators/fault-schedules.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { samplePairs } from '#testing/vitest/sample.ts';
import { CORRECT_FILES } from '#testing/own-protocols/textbook-mistakes.ts';
import { defaultRange } from './default-range.ts';
import { drawFigure, placeRows, printFigure } from './figure.ts';
import { layOut, type Layout } from './layout/layout.ts';
import { loadSource, type DiagramSource } from './source.ts';
import { drawStrip, measureStrip } from './strip.ts';

function checkDirections(layout: Layout) {
  const strips = (['strip', 'vertical'] as const).map((form) => measureStrip(layout, form, 250));
  const forms = [placeRows(layout, 1200), ...strips.map((strip) => [drawStrip(strip, [0, Infinity]).row])];
  for (const rows of forms) {
    const routes = rows.flatMap((row) => row.routes);
    const backwards = routes.flatMap(({ lines }) => lines).filter(([from, to]) => !(to.x > from.x));
    expect(backwards, 'an arrow goes backwards').toEqual([]);
    const tips = routes.filter(({ hasTip }) => hasTip);
    expect(tips.length, 'an arrow goes backwards or has no tip').toBe(layout.arrows.length);
    for (const { message, lines } of tips.filter((route) => route.message.fate === 'received'))
      expect(Math.abs(lines.at(-1)![1].y - rows[0]!.grid.laneOf(message.to).y)).toBeLessThan(9);
  }
}

function checkFates({ branch: { moments } }: DiagramSource, { arrows, rounds }: Layout) {
  for (const { packet, from, to, sent, ended, fate } of arrows) {
    const end = moments[fate === 'in-flight' ? rounds.at(-1)!.to : ended]!;
    const lost = end.losses.filter(({ why }) => why === fate).map((loss) => loss.packet);
    const delivered = end.losses.some((loss) => loss.packet === end.packet) ? [] : [end.packet];
    const packets = fate === 'in-flight' ? end.world.packets : fate === 'received' ? delivered : lost;
    const real = packets.find((one) => one?.id === packet.id);
    expect([real?.from, real?.to, real?.seq], `${packet.id} is not as drawn`).toEqual([from, to, sent]);
  }
}

function checkCount({ branch: { moments }, reached, rounds }: DiagramSource, layout: Layout) {
  const { from } = layout.rounds[0]!;
  const last = layout.rounds.at(-1)!;
  const events = moments.slice(from, 1 + (last.number === rounds.length ? reached : last.to));
  const packets = events.flatMap(({ world, losses }) => [...world.packets, ...losses.map(({ packet }) => packet)]);
  const sent = new Set(
    [...moments[from - 1]!.world.packets, ...packets].filter(({ reset }) => !reset).map(({ id }) => id),
  );
  const drawn = layout.arrows.filter(({ packet }) => !packet.reset).length;
  const declared = Object.values(layout.omitted).reduce((sum, count) => sum + count);
  expect(drawn + declared, 'drawn and declared messages do not add up').toBe(sent.size);
}

function checkSource(whole: DiagramSource, seed: number) {
  const draws = new Draws(seed);
  const numbers = whole.rounds.map((_, index) => index + 1);
  const last = draws.pick(numbers);
  const part = { first: draws.pick(numbers.slice(0, last).slice(-20)), last };
  const folded = {
    ...whole,
    isFolded: ({ kind, to }: { kind: string; to: number }) => kind === 'protocol' && to % 3 > 0,
  };
  const early = { ...whole, rounds: whole.rounds.slice(0, last), reached: whole.rounds[last - 1]!.to };
  for (const [source, range] of [
    [whole, defaultRange(whole)],
    [whole, part],
    [folded, part],
    [early, part],
  ] as const) {
    const layout = layOut(source, range);
    checkDirections(layout);
    checkFates(source, layout);
    checkCount(source, layout);
    const shown = layout.columns.flatMap(({ round, fold }) => round ?? fold ?? []).map(({ number }) => number);
    expect(shown).toEqual(numbers.slice(range.first - 1, range.last));
  }
  // What has not been reached leaves no trace.
  const print = (source: DiagramSource) => printFigure(drawFigure(source, { range: part, title: '' }));
  const figure = print(early);
  expect(figure).toBe(print({ ...early, branch: cutAfter(whole.branch, early.reached) }));
  expect(figure).not.toMatch(/NaN|Infinity|undefined/);
}

const SEEDS = [1, 2, 3, 4, 5, 6];
const CORE = ['raft', 'paxos', 'zab', 'two-phase', 'ring'];
const hasRandomRun = samplePairs(
  'diagrams of random tests',
  plugins.map(({ name }) => name),
  SEEDS,
  12,
);
const isSampledClick = samplePairs('diagrams of clicks', CORE, SEEDS, 6);
/** In ZAB's first run, a notice of a lost connection vanishes without arriving. */
const hasClickedRun = (name: string, seed: number) => isSampledClick(name, seed) || (name === 'zab' && seed === 1);

describe.each(plugins)('$name', (source) => {
  test.each(SEEDS.filter((seed) => hasRandomRun(source.name, seed)))(
    'the diagram of random test %i is true',
    async (seed) => {
      const plugin = await source.load();
      const { scenario } = (await plugin.randomTests())(seed, []);
      checkSource(
        await loadSource(replayToBranch(plugin, { version: 1, scenario, script: [], length: 1_000 }), 'en'),
        seed,
      );
    },
  );

  test.each(SEEDS.filter((seed) => hasClickedRun(source.name, seed)))(
    'the diagram of clicks %i is true',
    async (seed) => {
      const plugin = await source.load();
      const { leg, stop, choices } = secondClick(
        await openStory(plugin, openingScenario(plugin).id, () => 1_000),
        seed,
      );
      const after = act(leg, stop, choices);
      checkSource(await loadSource((heal(after) ?? after).branch, 'en'), seed);
    },
  );
});

test('the diagram of a user’s protocol is true', async () => {
  const plugin = await loadOwnPlugin(CORRECT_FILES['ricart-agrawala']!);
  const source = await loadSource(playedBranch(plugin, plugin.scenarios[0]!.id), 'en');
  expect(layOut(source, defaultRange(source)).arrows.length).toBeGreaterThan(4);
  checkSource(source, 1);
});

test('the checks catch planted faults', async () => {
  const source = await loadSource(playedBranch(paxos, 'choosing-a-value'), 'en');
  const layout = layOut(source, defaultRange(source));
  const arrow = layout.arrows[5]!;
  const changed = (change: object) => ({ ...layout, arrows: layout.arrows.with(5, { ...arrow, ...change }) });
  expect(() => checkDirections(changed({ sent: arrow.ended, ended: arrow.sent }))).toThrow('backwards');
  for (const change of [{ to: arrow.from }, { from: arrow.to }, { fate: 'cut' }, { fate: 'in-flight' }])
    expect(() => checkFates(source, changed(change))).toThrow('not as drawn');
  expect(() => checkCount(source, { ...layout, arrows: layout.arrows.slice(1) })).toThrow('do not add up');
});
