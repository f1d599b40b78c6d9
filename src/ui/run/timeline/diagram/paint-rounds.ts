/** Paints the rounds as a row of bars. Each reaches from the time of its round to that of the next. */
import type { Round } from '#model/story/story.ts';
import { alongOf, widthOf, write } from '#ui/shared/drawing/sheet.ts';
import type { Scene } from './scene.ts';

export interface PlacedRound {
  readonly round: Round;
  /** Its ends, in px from the diagram's left edge. */
  readonly from: number;
  readonly to: number;
  readonly isCurrent: boolean;
}

/** The same as in the style sheet. */
const HEIGHT_PX = 26;
const GAP_PX = 2;
/** Rounds that happen at the same time still get a bar that can be clicked. */
const NARROWEST_PX = 6;
/** The length of the last bar, which has no end yet. */
const OPEN_PX = 40;
const NAME_SIZE_PX = 11.5;

/** Of rounds that are too close together, the later one hides the earlier, unless that is the current one. */
export function placeRounds(scene: Scene, rounds: readonly Round[], current: Round | null): readonly PlacedRound[] {
  const { start, extent } = scene.layout;
  const placed = rounds.flatMap((round, index): PlacedRound[] => {
    const [begin, next] = [alongOf(scene, round.at), rounds[index + 1]];
    const end = next === undefined ? Math.max(alongOf(scene, scene.head), begin + OPEN_PX) : alongOf(scene, next.at);
    const [from, to] = [Math.max(start, begin), Math.min(start + extent, Math.max(end, begin + NARROWEST_PX))];
    const isCurrent = round.to === current?.to;
    const isHidden = !isCurrent && end - begin < 1 && !isMarked(round);
    return to <= from || isHidden ? [] : [{ round, from, to, isCurrent }];
  });
  return [...placed.filter(({ isCurrent }) => !isCurrent), ...placed.filter(({ isCurrent }) => isCurrent)];
}

function isMarked({ kind }: Round): boolean {
  return kind === 'fault' || kind === 'failure' || kind === 'violation';
}

export function paintRounds(canvas: HTMLCanvasElement, scene: Scene, placed: readonly PlacedRound[]): void {
  const { ratio, layout, palette, state } = scene;
  const [width, height] = [Math.round(layout.width * ratio), Math.round(HEIGHT_PX * ratio)];
  if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
  const ctx = canvas.getContext('2d')!;
  const sheet = { ...scene, ctx };
  ctx.setTransform(ratio, 0, 0, ratio, 0, 0);
  ctx.clearRect(0, 0, layout.width, HEIGHT_PX);
  const current = placed.find(({ isCurrent }) => isCurrent);
  const currentLength = current === undefined ? 0 : widthOf(sheet, current.round.name, NAME_SIZE_PX, true);
  const currentFrom = Math.min(current?.from ?? Infinity, layout.width - currentLength - GAP_PX);
  for (const { round, from, to, isCurrent } of placed) {
    const own = round.kind === 'violation' ? 'var(--bad)' : isMarked(round) ? 'var(--warn)' : undefined;
    const isReached = round.to <= state.cursor;
    ctx.fillStyle = palette(isCurrent ? 'var(--accent)' : isReached ? (own ?? 'var(--line-strong)') : 'var(--line)');
    ctx.beginPath();
    ctx.roundRect(from, isCurrent ? 4 : 5, Math.max(1, to - from - GAP_PX), isCurrent ? 6 : 4, 3);
    ctx.fill();
    const end = from + widthOf(sheet, round.name, NAME_SIZE_PX) + 2 * GAP_PX;
    const fits = end <= to && (end <= currentFrom || from >= currentFrom + currentLength + 2 * GAP_PX);
    if (!isCurrent && !fits) continue;
    const fill = isCurrent ? 'var(--accent)' : (own ?? 'var(--ink-soft)');
    write(sheet, round.name, isCurrent ? currentFrom : from, 19, { fill, size: NAME_SIZE_PX, bold: isCurrent });
  }
}
