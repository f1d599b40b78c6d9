/** How a plugin's panels are divided between the pictures and the State tab. */
import { panelIdsIn } from '#app/screen/scenario-picture.ts';
import type { Panel } from '#model/panels/panels.ts';

/** The id of the chart of terms, which every plugin with epochs gets in addition to its own pictures. */
export const TERMS = 'terms';

export const MAIN = 'main';

export interface Picture {
  readonly id: string;
  readonly title: string;
  readonly panels: readonly Panel[];
}

export interface Division {
  /** The main picture is the first. */
  readonly pictures: readonly Picture[];
  /** The tables and statements of the State tab. */
  readonly state: readonly Panel[];
}

export const isDrawing = (panel: Panel): boolean =>
  panel.type === 'table' ? panel.conclusion !== undefined : panel.type !== 'statements' && panel.type !== 'output';

/** As the main picture, these lay themselves out for the area. The others are scaled to fit it. */
export const fillsItsArea = (panel: Panel): boolean =>
  panel.type === 'ring'
    ? panel.servers !== undefined
    : isDrawing(panel) && ['logs', 'lanes', 'table', 'shards'].includes(panel.type);

/**
 * Panels with the same `tab` form one picture if one of them is a drawing, and go to the State tab otherwise. A main
 * drawing is shown alone, so that it gets the whole area. `allOf` names the list of all drawings in its group.
 */
export function dividePanels(
  panels: readonly Panel[],
  main: Panel | undefined,
  allOf: (title: string) => string,
): Division {
  const groups = Map.groupBy(panels, groupOf);
  const pictures: Picture[] = main === undefined ? [] : [{ id: MAIN, title: titleOf(main), panels: [main] }];
  const state: Panel[] = [];
  for (const [id, group] of groups) {
    const [title, drawings] = [titleOf(group[0]!), group.filter(isDrawing)];
    if (main === undefined || !group.includes(main)) {
      if (drawings.length > 0) pictures.push({ id, title, panels: group });
      else state.push(...group);
    } else if (isDrawing(main)) {
      if (drawings.length > 1) pictures.push({ id, title: allOf(title), panels: drawings });
      state.push(...group.filter((panel) => !isDrawing(panel)));
    } else pictures[0] = { id: MAIN, title, panels: group };
  }
  return { pictures, state };
}

/**
 * Puts the picture that a scenario or a link composes of `panels` first. If the subject already has a picture of the same
 * panels, only one of the two is offered.
 */
export function offerPictures(
  pictures: readonly Picture[],
  panels: readonly Panel[],
  ofScenario: string | null,
  chosen: string | null,
): readonly Picture[] {
  const id = panelIdsIn(chosen).length > 0 ? chosen : ofScenario;
  const listed = panelIdsIn(id).flatMap((wanted) => panels.filter((panel) => panel.id === wanted));
  if (id === null || listed.length === 0) return pictures;
  const same = pictures.find(
    (picture) => picture.panels.length === listed.length && picture.panels.every((panel, at) => panel === listed[at]),
  );
  const others = pictures.filter((picture) => picture !== same);
  if (same?.id === MAIN || same?.id === chosen) return [same, ...others];
  const titles = listed.map(({ title }) => title);
  const isTitleTaken = others.some(({ title }) => title === titles[0]);
  return [{ id, title: isTitleTaken ? titles.join(' · ') : titles[0]!, panels: listed }, ...others];
}

const groupOf = ({ id, tab }: Panel): string => (tab === undefined ? `own:${id}` : `own:tab:${tab}`);
const titleOf = ({ tab, title }: Panel): string => tab ?? title;
