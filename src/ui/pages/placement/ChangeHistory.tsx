/** Lists the changes to the servers. Choosing one shows the placement just after it. */
import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { goToChange, placement } from '#app/tool-pages/placement/placement-store.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './placement.module.css';
import { placementViewStrings } from './strings/en.ts';

export function ChangeHistory() {
  const { history } = useStrings(placementViewStrings);
  const { plan, at } = useStore(placement);
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    // Only the list scrolls, so that the settings above it stay where they are.
    const { offsetTop, offsetHeight } = list.current!.children[at] as HTMLElement;
    const { scrollTop, clientHeight } = list.current!;
    list.current!.scrollTop = Math.min(offsetTop, Math.max(scrollTop, offsetTop + offsetHeight - clientHeight));
  }, [at]);
  return (
    <>
      <h3>{history.title}</h3>
      <ol ref={list} className={styles.changes} aria-label={history.title}>
        {[history.beginning(plan.members.length), ...plan.changes.map(history.change)].map((text, i) => (
          <li key={i}>
            <button
              type="button"
              className={styles.row}
              aria-current={i === at ? 'step' : undefined}
              data-ahead={i > at || undefined}
              onClick={() => goToChange(i)}
            >
              <span>{text}</span>
            </button>
          </li>
        ))}
      </ol>
    </>
  );
}
