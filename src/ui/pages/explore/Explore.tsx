/** The Find violations page, with the search form on one side and the progress and results on the other. */
import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { exploration } from '#app/tool-pages/explore/explore.ts';
import { pluginForSearch } from '#model/plugin.ts';
import { isOwnName } from '#model/own-name.ts';
import { usePluginsWithOwn, type LoadedPlugin } from '#ui/shared/loading/plugins.ts';
import { ViewFrame, type PageProps } from '#ui/shared/page/ViewFrame.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { Progress } from './Progress.tsx';
import { ExploreForm } from './ExploreForm.tsx';
import styles from './explore.module.css';
import { exploreStrings } from './strings/en.ts';

export function Explore({ title }: PageProps) {
  const lab = useLab();
  const strings = useStrings(exploreStrings);
  const { known } = usePluginsWithOwn();
  const draft = useStore(exploration.store, (state) => state.draft);
  const current = useLabState(({ plugin }) => plugin.protocol.name);
  useEffect(() => {
    const { protocol } = exploration.store.getState().draft;
    // Of the user's own code, only the version on screen can be checked.
    if (protocol !== '' && (protocol === current || ![protocol, current].some(isOwnName))) return;
    const searched = exploration.store.getState().job?.request.protocol ?? '';
    if (isOwnName(searched) && searched !== current) exploration.stop();
    exploration.turnTo(current, lab.store.getState().branch.scenario.off);
  }, [lab, current]);
  const chosen = known.find(({ name }) => name === draft.protocol)?.plugin ?? null;
  return (
    <ViewFrame title={title} text={strings.text} fill>
      <div className={styles.search}>
        <ExploreForm draft={draft} plugin={chosen} known={known} />
        <Results known={known} />
      </div>
    </ViewFrame>
  );
}

/** The only part of the page that re-renders while the search runs. */
function Results({ known }: { readonly known: readonly LoadedPlugin[] }) {
  const strings = useStrings(exploreStrings);
  const job = useStore(exploration.store, (state) => state.job);
  const side = useRef<HTMLDivElement>(null);
  // When the form is above the results, a search that has just started would be off screen.
  const request = job?.request ?? null;
  useEffect(() => {
    if (request === null) return undefined;
    // Scrolling immediately would force a layout inside the click handler.
    const frame = requestAnimationFrame(() => side.current?.scrollIntoView({ block: 'start' }));
    return () => cancelAnimationFrame(frame);
  }, [request]);
  const searched = known.find(({ name }) => name === request?.protocol)?.plugin ?? null;
  return (
    <div ref={side} className={styles.side}>
      {job === null || searched === null ? (
        <p className={styles.idle}>{strings.idle}</p>
      ) : (
        <Progress job={job} plugin={job.request.kind === 'explore' ? pluginForSearch(searched) : searched} />
      )}
    </div>
  );
}
