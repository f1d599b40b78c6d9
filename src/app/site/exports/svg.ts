/** A run's message diagram as an SVG file, for the command line and the manual. */
import { findConclusion } from '#app/narration/rounds/tell-run.ts';
import { drawFigure, printFigure } from '#app/play/diagram/figure.ts';
import { findScenarioTitle, nameProtocol, subtitleOf } from '#app/play/diagram/heading.ts';
import type { DiagramSource, RoundRange } from '#app/play/diagram/source.ts';

/** The range must pass `checkRange`. */
export async function printSvg(source: DiagramSource, range: RoundRange, width?: number): Promise<string> {
  const { branch, language, rounds } = source;
  const conclusion = range.last === rounds.length ? await findConclusion(branch, language) : null;
  const title = nameProtocol(branch, language, findScenarioTitle(branch, language));
  const subtitle = conclusion === null ? '' : subtitleOf(conclusion);
  return printFigure(drawFigure(source, { range, title, subtitle, width }));
}
