import { useStore } from 'zustand';
import { panelIdsIn, scenarioPictureOf } from '#app/screen/scenario-picture.ts';
import { mainPanelOf } from '#model/panels/main-panel.ts';
import { serversIn } from '#model/servers.ts';
import { useNow } from '#ui/run/now.ts';
import { useOpenQuestion } from '#ui/run/use-controller.ts';
import { useLab, useLabState, useProtocolStrings, useStrings, useView } from '#ui/shared/use-lab.ts';
import { panelStrings } from './strings/en.ts';
import { dividePanels, MAIN, offerPictures, TERMS, type Division, type Picture } from './tabs.ts';
import { haveEpochs } from './terms/epochs.ts';
import { usePanels } from './use-panels.ts';

/** The plugin's pictures and tables at the event on screen, and the chart of terms if it has any. */
export function usePictures(): Division {
  const { tabs } = useStrings(panelStrings);
  const { epoch } = useProtocolStrings();
  const view = useView();
  const panels = usePanels();
  const { branch, world } = useNow();
  const { pictures, state } = dividePanels(panels, mainPanelOf(view, panels), tabs.allOf);
  if (!haveEpochs(view, world, serversIn(world, branch.scenario))) return { pictures, state };
  const title = pictures.some((picture) => picture.title === tabs.terms(epoch)) ? tabs.overTime : tabs.terms(epoch);
  return { pictures: [...pictures, { id: TERMS, title, panels: [] }], state };
}

/** The pictures in the menu, and the one on screen. */
export function usePictureChoice(): { readonly pictures: readonly Picture[]; readonly picture: Picture | undefined } {
  const chosen = useStore(useLab().screen.drawers, (state) => state.picture);
  const pictures = offerPictures(usePictures().pictures, usePanels(), useLabState(scenarioPictureOf), chosen);
  // Only the main picture can show its facts without giving away the answer.
  const wanted = useOpenQuestion() && panelIdsIn(chosen).length > 0 ? MAIN : chosen;
  const picture = pictures.find(({ id }) => id === wanted) ?? pictures.find(({ id }) => id === MAIN) ?? pictures[0];
  return { pictures, picture };
}
