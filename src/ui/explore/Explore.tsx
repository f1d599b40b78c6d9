/** Searches over the whole page: what to search on one side, how far it is and what it found on the other. */
import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { searching } from '#app/explore/explore.ts';
import { useExhibits, type LoadedExhibit } from '#ui/shell/plugins.ts';
import { ViewFrame } from '#ui/shell/ViewFrame.tsx';
import { useLab, useWords } from '#ui/use-lab.ts';
import { Progress } from './Progress.tsx';
import { SearchForm } from './ExploreForm.tsx';
import styles from './explore.module.css';
import { searchWords } from './strings/strings.ts';

export function Search() {
  const lab = useLab();
  const words = useWords(searchWords);
  const { known } = useExhibits();
  const draft = useStore(searching.store, (state) => state.draft);
  useEffect(() => {
    if (searching.store.getState().draft.protocol !== '') return;
    const { exhibit, branch } = lab.store.getState();
    searching.turnTo(exhibit.protocol.name, branch.scenario.off);
  }, [lab]);
  const chosen = known.find(({ name }) => name === draft.protocol)?.exhibit ?? null;
  return (
    <ViewFrame title={words.title} text={words.text} close={words.close} fill>
      <div className={styles.search}>
        <SearchForm draft={draft} exhibit={chosen} known={known} />
        <Results known={known} />
      </div>
    </ViewFrame>
  );
}

/** The only part that is drawn again as the search goes on. */
function Results({ known }: { readonly known: readonly LoadedExhibit[] }) {
  const words = useWords(searchWords);
  const job = useStore(searching.store, (state) => state.job);
  const side = useRef<HTMLDivElement>(null);
  // Where the form stands above it, what was begun would be out of sight.
  const request = job?.request ?? null;
  useEffect(() => {
    if (request === null) return undefined;
    // At once, it would force a layout in the task of the click.
    const frame = requestAnimationFrame(() => side.current?.scrollIntoView({ block: 'start' }));
    return () => cancelAnimationFrame(frame);
  }, [request]);
  const searched = known.find(({ name }) => name === request?.protocol)?.exhibit ?? null;
  return (
    <div ref={side} className={styles.side}>
      {job === null || searched === null ? (
        <p className={styles.idle}>{words.idle}</p>
      ) : (
        <Progress job={job} exhibit={searched} />
      )}
    </div>
  );
}
