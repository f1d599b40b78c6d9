/** Keeps the texts of a saved timeline apart. Its reader cannot zoom in, so it takes more care than the page does. */
import { boxBetween, collide, grow, lengthInside, pointOn, type CentredBox, type Line } from '#base/geometry.ts';
import { arrowsIn, type Drawn } from '#ui/run/timeline/diagram/paint-arrows.ts';
import type { Scene } from '#ui/run/timeline/diagram/scene.ts';
import { laneAt } from '#ui/shared/drawing/layout.ts';
import { alongOf, widthOf, write } from '#ui/shared/drawing/sheet.ts';
import { isHeartbeat } from './time-range.ts';

const NAME_SIZE_PX = 11;
const LANE_PX = 14;
const MOST_NAMED_ARROWS = 120;
/** The places to try along an arrow, best first. */
const SHARES = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.12, 0.88];
/** A name that covers more of other arrows than this could be mistaken for theirs. */
const MOST_COVERED_PX = 20;

/**
 * Removes each text that a later one or a lane's name covers, and returns the boxes of the rest. `svg` must be in the
 * document.
 */
export function removeCoveredTexts({ tracks }: Scene, svg: SVGSVGElement): readonly CentredBox[] {
  const { x, y } = svg.getBoundingClientRect();
  const measured = Array.from(svg.querySelectorAll('text'), (text) => {
    const { left, right, top, bottom } = text.getBoundingClientRect();
    return { text, box: boxBetween(left - x, right - x, top - y, bottom - y) };
  });
  // A text and its halo are two elements in the same place.
  const labels = Map.groupBy(measured, ({ text }) =>
    [text.getAttribute('x'), text.getAttribute('y'), text.textContent].join(),
  );
  const rankOf = ([copy]: Readonly<typeof measured>): number =>
    Number(tracks.lanes.some(({ label }) => label === copy!.text.textContent));
  const kept: CentredBox[] = [];
  for (const copies of [...labels.values()].sort((a, b) => rankOf(a) - rankOf(b)).reverse()) {
    const { box } = copies.at(-1)!;
    if (kept.some((other) => collide(grow(box, -2), other))) for (const { text } of copies) text.remove();
    else if (box.width > 0) kept.push(box);
  }
  return kept;
}

/** Writes each message's name on its arrow, if there is room. A broadcast is named once. */
export function writeMessageNames(scene: Scene, texts: readonly CentredBox[]): void {
  const { layout, tracks, matches } = scene;
  const arrows = arrowsIn(scene).filter(
    ({ arrow }) =>
      !isHeartbeat(arrow) && (matches.everything || matches.message(arrow.type, arrow.packet.from, arrow.packet.to)),
  );
  if (scene.dense || arrows.length > MOST_NAMED_ARROWS) return;
  const lanes = tracks.lanes.map((_, lane): CentredBox => ({
    x: 0,
    y: laneAt(layout, lane),
    width: Infinity,
    height: LANE_PX,
  }));
  const taken = [...texts, ...lanes];
  const right = Math.min(layout.start + layout.extent, alongOf(scene, scene.head) - 4);
  const isFree = (box: CentredBox): boolean =>
    box.x - box.width / 2 >= layout.start &&
    box.x + box.width / 2 <= right &&
    !taken.some((other) => collide(box, other));
  for (const group of Map.groupBy(arrows, (drawn) => `${drawn.arrow.packet.sent} ${nameOf(drawn)}`).values()) {
    const name = nameOf(group[0]!);
    const size = { width: widthOf(scene, name, NAME_SIZE_PX) + 4, height: NAME_SIZE_PX + 2 };
    const others = arrows.filter((drawn) => nameOf(drawn) !== name).map(lineOf);
    const [best] = SHARES.flatMap((share) => group.map((drawn) => ({ ...pointOn(lineOf(drawn), share), ...size })))
      .filter(isFree)
      .map((box) => ({ ...box, covered: lengthInside(others, box) }))
      .sort((a, b) => a.covered - b.covered);
    if (best === undefined || best.covered > MOST_COVERED_PX) continue;
    taken.push(best);
    write(scene, name, best.x - best.width / 2 + 2, best.y, { fill: 'var(--ink)', size: NAME_SIZE_PX, covers: true });
  }
}

function nameOf({ arrow }: Drawn): string {
  return arrow.label || arrow.type;
}

function lineOf({ from, to }: Drawn): Line {
  return [
    { x: from[0], y: from[1] },
    { x: to[0], y: to[1] },
  ];
}
