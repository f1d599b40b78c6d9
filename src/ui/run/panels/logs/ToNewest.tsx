/** The button that scrolls back to the newest column. */
import { panelStrings } from '#ui/run/panels/strings/en.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import frame from './scrolling-grid.module.css';
import type { Window } from './use-window.ts';

interface Props {
  readonly window: Window;
  /** The total width of the columns, in px. */
  readonly total: number;
  /** The offset from the top, in px. */
  readonly top: number;
}

export function ToNewest({ window: { following, follow, width }, total, top }: Props) {
  const { logs } = useStrings(panelStrings);
  if (following || total <= width) return null;
  return (
    <button type="button" className={frame.back} style={{ top }} onClick={follow}>
      {logs.newest} →
    </button>
  );
}
