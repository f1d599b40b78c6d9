/** The ticks of a time axis. */
import { scaleLinear } from 'd3';
import { alongOf, widthOf, windowOf, write, type Sheet } from './sheet.ts';

/** Draws a line across the lanes and a label on the ruler for each visible tick that `shows` accepts. */
export function paintTicks(
  sheet: Sheet,
  shows: (at: number) => boolean,
  textOf: (at: number, step: number) => string,
  positions?: readonly number[],
): void {
  const { ctx, layout, palette } = sheet;
  const [from, to] = windowOf(sheet);
  const ticks = (
    positions ?? scaleLinear([from, to], [0, layout.extent]).ticks(layout.extent / (layout.vertical ? 64 : 104))
  ).filter(shows);
  const step = (ticks[1] ?? 1) - (ticks[0] ?? 0);
  ctx.strokeStyle = palette('var(--line)');
  ctx.lineWidth = 1;
  ctx.beginPath();
  for (const at of ticks) {
    const along = Math.round(alongOf(sheet, at)) + 0.5;
    ctx.moveTo(along, layout.ruler);
    ctx.lineTo(along, layout.foot);
  }
  ctx.stroke();
  for (const at of ticks) {
    const text = textOf(at, step);
    const along = alongOf(sheet, at);
    if (layout.vertical) write(sheet, text, along, layout.ruler - 6, { fill: 'var(--ink-faint)', align: 'right' });
    else if (along + widthOf(sheet, text) / 2 < layout.width)
      write(sheet, text, along, 12, { fill: 'var(--ink-faint)', align: 'center' });
  }
}
