/** Draws the servers of a ring exercise outside the ring and its keys inside, each named at its position. */
import type { Box } from '#base/geometry.ts';
import { cutToWidth } from '#base/text-width.ts';
import { MARK } from '#placement/lab/marks.ts';
import { boxAt, isFree } from '#ui/run/stage/geometry/free-space.ts';
import { angleOf, onCircle } from './geometry.ts';
import { opacityOf, type Sheet } from './sheet.ts';

const FONT_PX = 13;
const MAX_NAME_PX = 80;
/** A name that has no room beside its dot moves away, or aside by a share of its width, and is otherwise left out. */
const GAPS_PX = [2, 16, 30];
const ASIDES = [0, 0.2, -0.2, 0.4, -0.4, 0.6, -0.6, 0.8, -0.8];
/** On a smaller ring, only the table gives the positions of named keys. */
const ROOMY_RADIUS_PX = 110;

interface Mark {
  readonly name: string;
  readonly position: number;
  readonly place: number;
  readonly isBold: boolean;
}

export function paintExercise(sheet: Sheet, lit: boolean): void {
  const { exercise, members, places, owners, marks } = sheet.stats;
  const { radius, thickness } = sheet.geometry;
  const servers = members.flatMap(({ id, positions = [] }, i) =>
    positions.map((position) => ({ name: id, position, place: places[i]!, isBold: true })),
  );
  const keys = exercise!.keys.map((key, i) => ({
    ...key,
    place: owners[i]!,
    isBold: lit && marks?.[i] === MARK.moved,
  }));
  paintMarks(sheet, servers, radius - thickness / 2, thickness / 2 + 3, 1);
  paintMarks(sheet, keys, radius - thickness - 8, 3.5, -1);
}

/** `direction` is 1 for names outside the dots, and -1 for names inside. */
function paintMarks(sheet: Sheet, marks: readonly Mark[], radius: number, dotRadius: number, direction: 1 | -1): void {
  const { ctx, geometry, font, palette } = sheet;
  const canvas = { left: 0, top: 0, right: geometry.width, bottom: geometry.height };
  const taken: Box[] = [];
  ctx.save();
  ctx.textAlign = 'left';
  ctx.textBaseline = 'top';
  ctx.strokeStyle = palette('var(--surface)');
  for (const { name, position, place, isBold } of marks) {
    const turn = position / sheet.stats.exercise!.size;
    const isBrief =
      name.replace(/^\D+/, '') === String(position) || (direction < 0 && geometry.radius < ROOMY_RADIUS_PX);
    const text = cutToWidth(name, FONT_PX, MAX_NAME_PX) + (isBrief ? '' : ` (${position})`);
    const dot = onCircle(geometry, turn, radius);
    ctx.globalAlpha = Math.max(0.45, opacityOf(sheet, place));
    ctx.fillStyle = sheet.colour(place);
    ctx.beginPath();
    ctx.arc(dot.x, dot.y, dotRadius, 0, 2 * Math.PI);
    ctx.fill();
    ctx.stroke();
    ctx.font = `${isBold ? 700 : 400} ${FONT_PX}px ${font}`;
    const size = { width: ctx.measureText(text).width + 4, height: FONT_PX };
    const reach =
      (Math.abs(Math.cos(angleOf(turn))) * size.width + Math.abs(Math.sin(angleOf(turn))) * size.height) / 2;
    const box = GAPS_PX.map((gap) => radius + direction * (dotRadius + reach + gap))
      .filter((out) => out > 0)
      .flatMap((out) =>
        ASIDES.map((aside) => onCircle(geometry, turn + (aside * size.width) / (2 * Math.PI * radius), out)),
      )
      .map(({ x, y }) => boxAt({ x, y: Math.max(FONT_PX / 2, Math.min(geometry.height - FONT_PX / 2, y)) }, size))
      .find((one) => isFree(one, taken, canvas));
    if (box === undefined) continue;
    taken.push(box);
    ctx.fillText(text, box.left + 2, box.top);
  }
  ctx.restore();
}
