/** Lists the servers' values below a saved cluster. On screen they are in the main picture, which is not saved. */
import { rosterOf } from '#app/plugins/plugin-view.ts';
import type { LabState } from '#app/state.ts';
import { withLabel } from '#base/prose.ts';
import { cutToWidth } from '#base/text-width.ts';
import { serversIn, serversOf } from '#model/servers.ts';
import type { StageView } from '#model/stage-view.ts';
import type { Palette } from '#ui/shared/drawing/palette.ts';
import { MARGIN } from './footer.ts';
import { element } from './svg.ts';

const COLUMNS = 3;
const ROW_PX = 24;
const FONT_SIZE_PX = 15;

/** Leaves room for every server, so that all frames of an animation have the same size. */
export function valuesHeight({ branch }: LabState): number {
  return Math.ceil(serversOf(branch).length / COLUMNS) * ROW_PX + MARGIN;
}

export function drawValues(
  { branch, cursor }: LabState,
  stage: StageView,
  width: number,
  palette: Palette,
): SVGElement[] {
  const { world } = branch.moments[cursor]!;
  const { members } = rosterOf(branch, world);
  const lines = serversIn(world, branch.scenario).flatMap((id) => {
    const { values } = stage.server(world.nodes[id]!, id, branch.checkStates[cursor]!.observed);
    const text = values.map((value) => value.text).join(' · ');
    return text === '' && !members.includes(id) ? [] : [withLabel(id, text || '–')];
  });
  const columnWidth = (width - MARGIN) / COLUMNS;
  return lines.map((line, index) => {
    const place = { x: MARGIN + (index % COLUMNS) * columnWidth, y: (Math.floor(index / COLUMNS) + 1) * ROW_PX };
    const style = { 'font-size': FONT_SIZE_PX, fill: palette('var(--ink)') };
    return element('text', { ...place, ...style }, cutToWidth(line, FONT_SIZE_PX, columnWidth - MARGIN));
  });
}
