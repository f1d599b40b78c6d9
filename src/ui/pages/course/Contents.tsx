/** Leads to the sections that stand beside it, most of which begin far below the first screen. */
import { useCallback, useState } from 'react';
import controls from '#ui/shared/theme/controls.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './learn.module.css';
import { learnStrings } from './strings/strings.ts';

export function Contents() {
  const strings = useStrings(learnStrings);
  const [headings, setHeadings] = useState<readonly HTMLElement[]>([]);
  // Sections come and go: some are fetched later, and some depend on the reader's progress.
  const watch = useCallback((nav: HTMLElement) => {
    const view = nav.parentElement!;
    const read = (): void => setHeadings([...view.querySelectorAll('h2')]);
    const observer = new MutationObserver(read);
    observer.observe(view, { childList: true });
    read();
    return () => observer.disconnect();
  }, []);
  return (
    <nav ref={watch} className={styles.contents} aria-label={strings.contents}>
      {headings.map((heading) => (
        <button key={heading.id} type="button" className={controls.button} onClick={() => goTo(heading)}>
          {heading.textContent}
        </button>
      ))}
    </nav>
  );
}

function goTo(heading: HTMLElement): void {
  heading.focus();
  heading.scrollIntoView();
}
