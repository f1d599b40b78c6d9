/** The drawer for experts: stepping by event, the explanation of the event, and the space-time diagram. */
import { X } from 'lucide-react';
import { SIDES } from '#app/play/compare/pair.ts';
import { shellStrings } from '#ui/root/strings/en.ts';
import { ActiveRun } from '#ui/run/compare/ActiveRun.tsx';
import { Explanation } from '#ui/run/panels/why/Explanation.tsx';
import { Timeline } from '#ui/run/timeline/Timeline.tsx';
import { Toolbar } from '#ui/run/timeline/Toolbar.tsx';
import { useComparison } from '#ui/shared/hooks/use-comparison.ts';
import { IconButton } from '#ui/shared/theme/IconButton.tsx';
import { LabContext, useLab, useStrings } from '#ui/shared/use-lab.ts';
import { BranchMenu } from './BranchMenu.tsx';
import styles from './drawers.module.css';
import { setTimelineOpen } from './toggle-drawer.ts';
import { Transport } from './Transport.tsx';

/** On a phone, the sheet around it has the button that closes it, and the rounds stay in their strip. */
export function TimelineDrawer({ isInSheet = false }: { readonly isInSheet?: boolean }) {
  const lab = useLab();
  const strings = useStrings(shellStrings);
  const comparison = useComparison();
  return (
    <section className={styles.timeline} aria-label={strings.timeline} data-part="timeline">
      <div className={styles.tools}>
        <Transport />
        <BranchMenu />
        {comparison === null ? (
          <Toolbar />
        ) : (
          <ActiveRun comparison={comparison}>
            <Toolbar />
          </ActiveRun>
        )}
        {!isInSheet && (
          <IconButton label={strings.closeDrawer(strings.timeline)} onClick={() => setTimelineOpen(lab, false)}>
            <X size={16} aria-hidden />
          </IconButton>
        )}
      </div>
      {comparison === null ? (
        <div className={styles.body}>
          <Explanation />
          <Timeline hasRounds={!isInSheet} />
        </div>
      ) : (
        <div className={styles.body} data-pair>
          <ActiveRun comparison={comparison}>
            <Explanation />
          </ActiveRun>
          {SIDES.map((side) => (
            <div key={side} className={styles.half} onPointerDownCapture={() => comparison.activate(side)}>
              <LabContext value={comparison.labs[side]}>
                <Timeline />
              </LabContext>
            </div>
          ))}
        </div>
      )}
    </section>
  );
}
