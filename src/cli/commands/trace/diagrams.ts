/** The formats of `trace` that draw a run by rounds. */
import { defaultRange } from '#app/play/diagram/default-range.ts';
import { checkRange, MOST_FIGURE_ROUNDS } from '#app/play/diagram/figure.ts';
import { loadSource, type RoundRange } from '#app/play/diagram/source.ts';
import type { Branch } from '#app/run/branch.ts';
import type { Run } from '#app/site/exports/events.ts';
import { mermaidByRound } from '#app/site/exports/mermaid-rounds.ts';
import { printSvg } from '#app/site/exports/svg.ts';
import { escapeControls } from '#base/escape-controls.ts';
import { BadInput, type Context } from '#cli/command.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';

/** `typed` is the value of `--rounds`. */
export async function drawMermaid(run: Run, branch: Branch, typed: string | undefined): Promise<readonly string[]> {
  const source = await loadSource(branch, LANGUAGE);
  return mermaidByRound(run, source, typed === undefined ? undefined : parseRange(typed, source.rounds.length));
}

export async function drawSvg(context: Context, branch: Branch, typed: string | undefined): Promise<readonly string[]> {
  const source = await loadSource(branch, LANGUAGE);
  const count = source.rounds.length;
  const range = typed === undefined ? defaultRange(source) : parseRange(typed, count);
  const problem = checkRange(range, count);
  if (problem === 'no-rounds') throw new BadInput(cli.diagram.noRounds);
  if (problem === 'too-long') throw new BadInput(cli.diagram.tooLong(range.first, range.last, MOST_FIGURE_ROUNDS));
  if (typed === undefined && range.last - range.first + 1 < count)
    context.warn(cli.diagram.partial(range.first, range.last, count));
  return [escapeControls(await printSvg(source, range))];
}

/** Reads `6-18`, `6-` or `6`, also with `..` or with the dash of a figure's footnote. */
function parseRange(typed: string, count: number): RoundRange {
  if (count === 0) throw new BadInput(cli.diagram.noRounds);
  const [, first, last = first] = /^(\d+)(?:\s*(?:[-–]|\.\.)\s*(\d*))?$/.exec(typed.trim()) ?? [];
  const range = { first: Number(first), last: last === '' ? count : Number(last) };
  if (checkRange(range, count) === 'invalid') throw new BadInput(cli.diagram.badRange(typed, count));
  return range;
}
