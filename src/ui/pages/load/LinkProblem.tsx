/** Says why the test in the address could not be opened. */
import { useStore } from 'zustand';
import { loadPage } from '#app/tool-pages/load/load-store.ts';
import { sentenceIn } from '#model/sentence.ts';
import page from '#ui/shared/page/page.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './load.module.css';
import { loadPageStrings } from './strings/en.ts';

export function LinkProblem() {
  const { badLink } = useStrings(loadPageStrings);
  const language = useLabState((state) => state.language);
  const problem = useStore(loadPage, ({ linkProblem }) => linkProblem);
  if (problem === null) return null;
  return (
    <p className={`${page.problem} ${styles.linkProblem}`} role="alert">
      {badLink(sentenceIn(problem, language))}
    </p>
  );
}
