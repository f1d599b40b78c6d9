/** Straight lines and arrowheads on a canvas. */

/** The number of lines per path. Long paths are slow to draw. */
const LINES_PER_PATH = 128;

export interface Line {
  readonly from: readonly [along: number, across: number];
  readonly to: readonly [along: number, across: number];
}

/** Strokes the lines in the current style. */
export function strokeAll(ctx: CanvasRenderingContext2D, drawn: readonly Line[]): void {
  for (let i = 0; i < drawn.length; i += LINES_PER_PATH) {
    ctx.beginPath();
    for (const { from, to } of drawn.slice(i, i + LINES_PER_PATH)) {
      ctx.moveTo(from[0], from[1]);
      ctx.lineTo(to[0], to[1]);
    }
    ctx.stroke();
  }
}

/** Draws an arrowhead at the end of a line in the current fill colour. */
export function fillHead(ctx: CanvasRenderingContext2D, { from, to }: Line, size: number): void {
  const angle = Math.atan2(to[1] - from[1], to[0] - from[0]);
  ctx.beginPath();
  ctx.moveTo(to[0], to[1]);
  ctx.lineTo(to[0] - size * Math.cos(angle - 0.38), to[1] - size * Math.sin(angle - 0.38));
  ctx.lineTo(to[0] - size * Math.cos(angle + 0.38), to[1] - size * Math.sin(angle + 0.38));
  ctx.fill();
}

/** The distance in pixels from a point to a line segment. */
export function distanceTo({ from: [x0, y0], to: [x1, y1] }: Line, x: number, y: number): number {
  const length = (x1 - x0) ** 2 + (y1 - y0) ** 2;
  const share = length === 0 ? 0 : Math.max(0, Math.min(1, ((x - x0) * (x1 - x0) + (y - y0) * (y1 - y0)) / length));
  return Math.hypot(x - x0 - share * (x1 - x0), y - y0 - share * (y1 - y0));
}
