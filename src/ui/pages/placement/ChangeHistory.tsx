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
    const element = list.current!;
    // Only the list scrolls, so that the settings above it stay where they are. It shrinks when they grow.
    const sizes = new ResizeObserver(() => {
      const current = element.children[at] as HTMLElement | undefined;
      if (current === undefined) return;
      const { offsetTop, offsetHeight } = current;
      element.scrollTop = Math.min(
        offsetTop,
        Math.max(element.scrollTop, offsetTop + offsetHeight - element.clientHeight),
      );
    });
    sizes.observe(element);
    return () => sizes.disconnect();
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
