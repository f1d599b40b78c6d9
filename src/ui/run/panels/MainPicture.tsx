/** The subject's main picture (logs, ring, lock chart and so on) at the event on screen. */
import { useMemo } from 'react';
import { mainPanelOf } from '#model/panels/main-panel.ts';
import type { Panel } from '#model/panels/panels.ts';
import { useLabState, useView } from '#ui/shared/use-lab.ts';
import { Filled, Fitted } from './Fitted.tsx';
import styles from './Panels.module.css';
import { PluginPanel } from './PluginPanel.tsx';
import { fillsItsArea } from './tabs.ts';
import { usePanels } from './use-panels.ts';

interface Props {
  /** How much the picture may be enlarged if there is room. */
  readonly maxScale?: number;
  /** Shows the legend below the picture. */
  readonly explained?: boolean;
  /** Further tables to show under a main table. A phone has no room for them. */
  readonly below?: readonly Panel[];
}

function useFitSubject(explained: boolean): unknown {
  const scenario = useLabState(({ branch }) => branch.scenario);
  return useMemo(() => [scenario, explained], [scenario, explained]);
}

/** It fills its parent, which must have a definite height, and is scaled so that all of it is visible. */
export function MainPicture({ maxScale = 1.6, explained = false, below }: Props) {
  const view = useView();
  const panel = mainPanelOf(view, usePanels());
  const subject = useFitSubject(explained);
  if (panel === undefined) return null;
  // The title of one of several panels, such as a transaction, says which one this is.
  const titled = panel.type === view.main?.type && panel.title !== view.main.title;
  if (fillsItsArea(panel))
    return (
      <Filled maxScale={maxScale}>
        <PluginPanel panel={panel} titled={titled} explained={explained} isMain />
      </Filled>
    );
  return (
    <Fitted maxScale={maxScale} subject={subject}>
      <PluginPanel panel={panel} titled={titled} explained={explained} />
      {below?.map((table) => (
        <div key={table.id} className={styles.below}>
          <PluginPanel panel={table} titled explained={false} />
        </div>
      ))}
    </Fitted>
  );
}

interface ScenarioProps extends Required<Omit<Props, 'below'>> {
  readonly panels: readonly Panel[];
}

/** The panels that a scenario shows below the main picture or in its place. The menu above them names the first. */
export function ScenarioPicture({ panels, maxScale, explained }: ScenarioProps) {
  const main = mainPanelOf(useView(), usePanels());
  const subject = useFitSubject(explained);
  const hasMain = panels[0] === main;
  return (
    <>
      {hasMain && <MainPicture maxScale={maxScale} explained={explained} />}
      <Fitted maxScale={maxScale} subject={subject}>
        {panels.slice(hasMain ? 1 : 0).map((panel) => (
          <div key={panel.id} className={styles.ofScenario}>
            <PluginPanel panel={panel} titled={panel !== panels[0]} explained={explained} />
          </div>
        ))}
      </Fitted>
    </>
  );
}
