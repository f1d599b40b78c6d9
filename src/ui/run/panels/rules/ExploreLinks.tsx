/** Links from the current run to the tools that check many runs. */
import { Radar, TableProperties } from 'lucide-react';
import type { Lab } from '#app/lab.ts';
import { exploration } from '#app/tool-pages/explore/explore.ts';
import { isOwnName } from '#model/own-name.ts';
import { drawerStrings } from '#ui/run/panels/strings/drawers.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { isSavedPage } from '#ui/shared/saved-page.ts';
import styles from './Rules.module.css';

/** Opens the search for violations, with the rules of the run on screen. */
export function openSearch(lab: Lab): void {
  const { plugin, branch } = lab.store.getState();
  exploration.turnTo(plugin.protocol.name, branch.scenario.off);
  lab.openDialog({ type: 'search' });
}

export function ExploreLinks() {
  const lab = useLab();
  const { rules: strings } = useStrings(drawerStrings);
  const embedded = useLabState((state) => state.embedded);
  const isOwn = useLabState(({ plugin }) => isOwnName(plugin.protocol.name));
  if (embedded || isSavedPage) return null;
  return (
    <p className={styles.links}>
      <button type="button" className={controls.button} onClick={() => openSearch(lab)}>
        <Radar size={14} aria-hidden />
        {strings.search}
      </button>
      {!isOwn && (
        <button type="button" className={controls.button} onClick={() => lab.openDialog({ type: 'rules' })}>
          <TableProperties size={14} aria-hidden />
          {strings.lab}
        </button>
      )}
    </p>
  );
}
