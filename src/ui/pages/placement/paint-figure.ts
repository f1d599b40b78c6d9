/** Draws the figure of a placement: a ring, slots, ranges or a disc of keys. */
import { arc } from 'd3';
import { angleOf, onCircle, pointOf, rangeBox, MIN_SLOT_PX, slotSpot } from './geometry.ts';
import { opacityOf, type Sheet } from './sheet.ts';

/** A ring with more virtual nodes than this is drawn in fixed slices instead of arcs. */
const FINE = 3_000;
const SLICES = 1_440;

export function paintFigure(sheet: Sheet): void {
  switch (sheet.stats.figure.shape) {
    case 'ring':
      paintRing(sheet);
      break;
    case 'slots':
      paintSlots(sheet);
      break;
    case 'ranges':
      paintRanges(sheet);
      break;
    case 'scores':
      paintDisc(sheet);
      break;
  }
}

function paintRing(sheet: Sheet): void {
  const {
    ctx,
    geometry: { centre, radius, thickness },
    stats: { figure },
  } = sheet;
  if (figure.shape !== 'ring') return;
  const { positions, owners } = figure;
  const band = arc<readonly [number, number]>()
    .innerRadius(radius - thickness)
    .outerRadius(radius)
    .startAngle(([from]) => 2 * Math.PI * from)
    .endAngle(([, to]) => 2 * Math.PI * to)
    .context(ctx);
  ctx.save();
  ctx.translate(centre.x, centre.y);
  const draw = (from: number, to: number, place: number): void => {
    ctx.beginPath();
    band([from, to]);
    ctx.globalAlpha = opacityOf(sheet, place);
    ctx.fillStyle = sheet.colour(place);
    ctx.fill();
  };
  if (positions.length > FINE) {
    for (let i = 0; i < SLICES; i += 1)
      draw(i / SLICES, (i + 1.2) / SLICES, owners[pointOf(positions, (i + 0.5) / SLICES)]!);
  } else {
    const last = positions.length - 1;
    positions.forEach((to, i) =>
      i === 0 ? draw(positions[last]! - 1, to, owners[0]!) : draw(positions[i - 1]!, to, owners[i]!),
    );
    ctx.globalAlpha = 1;
    if (positions.length <= 400) paintPoints(sheet, positions);
  }
  ctx.restore();
  if (!sheet.stats.exercise) nameArcs(sheet);
}

/** Draws a tick at each virtual node, where its arc ends. */
function paintPoints({ ctx, geometry: { radius, thickness }, palette }: Sheet, positions: Float64Array): void {
  ctx.strokeStyle = palette('var(--surface)');
  ctx.lineWidth = positions.length > 120 ? 0.6 : 1.2;
  ctx.beginPath();
  for (const position of positions) {
    const angle = angleOf(position);
    ctx.moveTo((radius - thickness) * Math.cos(angle), (radius - thickness) * Math.sin(angle));
    ctx.lineTo((radius + 2) * Math.cos(angle), (radius + 2) * Math.sin(angle));
  }
  ctx.stroke();
}

/** Writes each server's name beside one of its arcs. */
function nameArcs(sheet: Sheet): void {
  const {
    ctx,
    geometry,
    stats: { members, places, labels },
    palette,
    font,
  } = sheet;
  ctx.font = `600 12px ${font}`;
  ctx.textBaseline = 'middle';
  const names = members.flatMap(({ id, up }, index) => {
    const turn = labels.get(id);
    if (turn === undefined) return [];
    const side = Math.cos(angleOf(turn)) < 0 ? -1 : 1;
    // Above and below the ring, a name needs room for half its height.
    const distance = geometry.radius + 7 + 3 * Math.abs(Math.sin(angleOf(turn)));
    return { id, up, turn, place: places[index]!, side, ...onCircle(geometry, turn, distance) };
  });
  for (const side of [-1, 1]) {
    let previous = { x: 0, y: -Infinity };
    ctx.textAlign = side < 0 ? 'right' : 'left';
    for (const { id, up, turn, place, x, y } of names
      .filter((one) => one.side === side)
      .toSorted((a, b) => a.y - b.y)) {
      const name = ctx.measureText(id).width <= (side < 0 ? x : geometry.width - x) ? id : short(id);
      // A name that would overlap the previous one goes a line lower.
      const { width } = ctx.measureText(name);
      const isClear = Math.abs(x - previous.x) > width + 8;
      previous = { x, y: isClear ? y : Math.max(y, previous.y + 13) };
      if (previous.y > geometry.height - 4) break;
      // A name that would leave the canvas covers part of the ring instead.
      const inside = side < 0 ? Math.max(x, width) : Math.min(x, geometry.width - width);
      if (inside !== x) ctx.clearRect(inside - (side < 0 ? width : 0) - 2, previous.y - 7, width + 4, 14);
      ctx.globalAlpha = up ? opacityOf(sheet, place) : 1;
      ctx.fillStyle = up ? sheet.colour(place) : palette('var(--bad)');
      ctx.fillText(name, inside, previous.y);
      if (inside !== x) continue;
      // A later server may have taken most of the arc, so a dot marks it.
      const dot = onCircle(geometry, turn, geometry.radius + 3);
      ctx.beginPath();
      ctx.arc(dot.x, dot.y, 1.8, 0, 2 * Math.PI);
      ctx.fill();
    }
  }
  ctx.globalAlpha = 1;
}

function short(name: string): string {
  return name.length <= 14 ? name : `…${name.slice(-12)}`;
}

function paintSlots(sheet: Sheet): void {
  const {
    ctx,
    geometry,
    stats: { figure },
  } = sheet;
  if (figure.shape !== 'slots') return;
  const { cell } = geometry;
  const gap = cell > 5 ? 1 : 0;
  const roomy = cell >= MIN_SLOT_PX;
  figure.owners.forEach((place, slot) => {
    const { x, y } = slotSpot(geometry, slot);
    ctx.globalAlpha = opacityOf(sheet, place);
    ctx.fillStyle = sheet.colour(place);
    ctx.globalAlpha *= 0.16;
    ctx.fillRect(x - cell / 2, y - cell / 2, cell - gap, cell - gap);
    if (!roomy) return;
    ctx.globalAlpha = opacityOf(sheet, place);
    ctx.strokeStyle = ctx.fillStyle;
    ctx.lineWidth = 1.5;
    ctx.strokeRect(x - cell / 2 + 1, y - cell / 2 + 1, cell - gap - 2, cell - gap - 2);
  });
  ctx.globalAlpha = 1;
}

function paintRanges(sheet: Sheet): void {
  const {
    ctx,
    geometry,
    stats: { figure },
    palette,
    font,
  } = sheet;
  if (figure.shape !== 'ranges') return;
  const { left: x, top: y, width, height } = rangeBox(geometry);
  const step = width / figure.owners.length;
  ctx.font = `11px ${font}`;
  ctx.textAlign = 'left';
  ctx.textBaseline = 'top';
  let free = -Infinity;
  figure.owners.forEach((place, i) => {
    ctx.globalAlpha = opacityOf(sheet, place);
    ctx.fillStyle = sheet.colour(place);
    ctx.fillRect(x + i * step, y, Math.max(0.5, step - (step > 4 ? 1 : 0)), height);
    ctx.globalAlpha = 1;
    if (x + i * step < free) return;
    const text = figure.bounds[i] === '' ? '−∞' : short(figure.bounds[i]!);
    free = x + i * step + ctx.measureText(text).width + 10;
    if (free > x + width + 10) return;
    ctx.fillStyle = palette('var(--ink-soft)');
    ctx.fillText(text, x + i * step, y + height + 5);
  });
}

function paintDisc({ ctx, geometry: { centre, radius }, palette }: Sheet): void {
  ctx.beginPath();
  ctx.arc(centre.x, centre.y, radius + 4, 0, 2 * Math.PI);
  ctx.strokeStyle = palette('var(--line)');
  ctx.lineWidth = 1;
  ctx.stroke();
}
