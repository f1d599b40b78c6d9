/** The layout only estimates the sizes of texts. This measures them, in the page's font and in the system's. */
import { beforeAll, expect, test, vi } from 'vitest';
import { openingScenario } from '#model/scenario-preset.ts';
import { parsePlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { Draws } from '#testing/generators/fault-schedules.ts';
import { LANGUAGES } from '#testing/languages/languages.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { sample } from '#testing/vitest/sample.ts';
import { loadTypeface } from '#ui/shared/theme/typeface.ts';
import { svgNode, toMarkup, type SvgNode } from './drawing/svg.ts';
import { defaultRange } from './default-range.ts';
import { drawFigure } from './figure.ts';
import { layOut } from './layout/layout.ts';
import { loadSource } from './source.ts';
import { drawStrip, measureStrip } from './strip.ts';

beforeAll(async () => {
  loadTypeface();
  await vi.waitUntil(() => document.documentElement.hasAttribute('data-typeface'), 20_000);
});

/** A text's box includes its font's line spacing, so this takes one em around the baseline instead. */
function boxOf(text: SVGTextElement) {
  const { x, width } = text.getBBox();
  const size = Number(text.getAttribute('font-size'));
  const baseline = Number(text.getAttribute('y'));
  const corners = [new DOMPoint(x, baseline - 0.85 * size), new DOMPoint(x + width, baseline + 0.2 * size)];
  const [a, b] = corners.map((corner) => corner.matrixTransform(text.getCTM()!)) as [DOMPoint, DOMPoint];
  return new DOMRect(a.x, a.y, b.x - a.x, b.y - a.y);
}

function findOverlaps(nodes: SvgNode['children'], font: string) {
  const host = document.body.appendChild(document.createElement('div'));
  host.innerHTML = toMarkup(svgNode('svg', { 'font-family': font }, nodes), (colour) => colour);
  const texts = [...host.querySelectorAll('text')].map((text) => ({ words: text.textContent, box: boxOf(text) }));
  host.remove();
  expect(texts.length).toBeGreaterThan(1);
  return texts.flatMap(({ words, box: a }, index) =>
    texts
      .slice(index + 1)
      .filter(({ box: b }) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)
      .map((other) => `${words} / ${other.words}`),
  );
}

const CORE = ['raft', 'paxos', 'zab', 'two-phase', 'ring'];
const cases = plugins.flatMap((source) => [1, 2, 3].map((id) => ({ name: source.name, id, source })));
const isCore = ({ name, id }: (typeof cases)[number]) => CORE.includes(name) && id === 1;

test.each(sample('overlaps in diagrams', cases, { oneIn: 30, always: isCore }))(
  'no texts overlap in $name with faults $id',
  async ({ source: subject, id: seed }) => {
    const plugin = await subject.load();
    const { id, scenario } = openingScenario(plugin);
    const draws = new Draws(seed);
    const [crashed, paused] = [draws.pick(scenario.servers), draws.pick(scenario.servers)];
    const at = draws.pick([125, 145, 505]);
    const faults = [
      `${at}ms crash ${crashed}`,
      `900ms restart ${crashed}`,
      `905ms pause ${paused}`,
      `1300ms resume ${paused}`,
    ];
    const plan = [...scenario.plan, ...parsePlan(faults.join('\n'))].sort((a, b) => a[0] - b[0]);
    const branch = playedBranch(plugin, id, { plan, until: 1_800 });
    for (const language of LANGUAGES) {
      const source = await loadSource(branch, language);
      const range = defaultRange(source);
      const layout = layOut(source, range);
      const strips = [
        measureStrip(layout, 'strip', 260),
        measureStrip(layout, 'strip', 150),
        measureStrip(layout, 'vertical', 390),
      ];
      const drawings = [
        drawFigure(source, { range, title: id }).root.children,
        ...strips.flatMap((strip) => [drawStrip(strip, [0, Infinity]).nodes, strip.names]),
      ];
      for (const font of ["'Inter Variable', sans-serif", 'sans-serif'])
        expect(
          drawings.flatMap((nodes) => findOverlaps(nodes, font)),
          `${language}, ${font}`,
        ).toEqual([]);
    }
  },
);

test('a planted overlap is found', () => {
  const texts = ['Prepare', 'Promise'].map((words, index) =>
    svgNode('text', { x: 30 * index, y: 20 + 8 * index, 'font-size': 12 }, [words]),
  );
  expect(findOverlaps(texts, 'sans-serif')).toEqual(['Prepare / Promise']);
});
