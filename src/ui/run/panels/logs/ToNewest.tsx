/** The way back to the newest column after scrolling away from it. */
import { panelStrings } from '#ui/run/panels/strings/strings.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './ToNewest.module.css';
import type { Window } from './use-window.ts';

interface Props {
  readonly window: Window;
  /** Of all columns, px. */
  readonly total: number;
  /** px */
  readonly top: number;
}

export function ToNewest({ window: { following, follow, width }, total, top }: Props) {
  const { logs } = useStrings(panelStrings);
  if (following || total <= width) return null;
  return (
    <button type="button" className={styles.newest} style={{ top }} onClick={follow}>
      {logs.newest} →
    </button>
  );
}
