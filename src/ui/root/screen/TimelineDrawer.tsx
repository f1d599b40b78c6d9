/** The Timeline: the message diagram by round, or the space-time diagram with the tools for single events. */
import { ImageDown, X } from 'lucide-react';
import { useLayoutEffect, useState, type ReactNode } from 'react';
import { activeLab } from '#app/play/compare/comparison-status.ts';
import { SIDES, type Side } from '#app/play/compare/pair.ts';
import { runsWithoutRounds, timelineViewOf } from '#app/play/stepping/timeline-view.ts';
import type { TimelineView } from '#app/screen/drawers.ts';
import { shellStrings } from '#ui/root/strings/en.ts';
import { Explanation } from '#ui/run/panels/why/Explanation.tsx';
import { saveFigure } from '#ui/run/save-figure.ts';
import { RoundDiagram } from '#ui/run/timeline/by-round/RoundDiagram.tsx';
import { timelineStrings } from '#ui/run/timeline/strings/en.ts';
import { Timeline } from '#ui/run/timeline/Timeline.tsx';
import { Toolbar } from '#ui/run/timeline/Toolbar.tsx';
import { useControl, useController } from '#ui/run/use-controller.ts';
import { useReading } from '#ui/run/use-round.ts';
import { useComparison } from '#ui/shared/hooks/use-comparison.ts';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { IconButton } from '#ui/shared/theme/IconButton.tsx';
import { LabContext, useLab, useStrings } from '#ui/shared/use-lab.ts';
import { BranchMenu } from './BranchMenu.tsx';
import styles from './drawers.module.css';
import { ForActiveRun } from './ForActiveRun.tsx';
import { setTimelineOpen } from './toggle-drawer.ts';
import { Transport } from './Transport.tsx';

/** On a phone, the sheet around it has the button that closes it, and the rounds stay in their strip. */
export function TimelineDrawer({ isInSheet = false }: { readonly isInSheet?: boolean }) {
  const lab = useLab();
  const strings = useStrings(shellStrings);
  const view = useTimelineView();
  const isSingle = useComparison() === null;
  const isNarrow = useMedia('(width < 700px) and (orientation: portrait)');
  const [noteSlot, setNoteSlot] = useState<HTMLElement | null>(null);
  const [secondNoteSlot, setSecondNoteSlot] = useState<HTMLElement | null>(null);
  return (
    <section className={styles.timeline} aria-label={strings.timeline} data-part="timeline" data-view={view}>
      <div className={styles.tools}>
        <ViewSwitch view={view} isRemembered={!isInSheet} />
        {view === 'time' ? <Transport /> : <div ref={setNoteSlot} className={styles.noteSlot} />}
        {view === 'rounds' && !isSingle && <div ref={setSecondNoteSlot} className={styles.noteSlot} />}
        {(isInSheet || !isSingle) && <BranchMenu />}
        <ForActiveRun>{view === 'time' && <Toolbar />}</ForActiveRun>
        <SaveFigure view={view} />
        {!isInSheet && (
          <IconButton label={strings.closeDrawer(strings.timeline)} onClick={() => setTimelineOpen(lab, false)}>
            <X size={16} aria-hidden />
          </IconButton>
        )}
      </div>
      {view === 'time' ? (
        <div className={styles.body} data-pair={!isSingle || undefined}>
          <ForActiveRun>
            <Explanation />
          </ForActiveRun>
          <ForEachRun>{() => <Timeline hasRounds={isSingle && !isInSheet} />}</ForEachRun>
        </div>
      ) : (
        <div className={styles.diagrams}>
          <ForEachRun>
            {(side) => (
              <RoundDiagram
                isVertical={isNarrow && isSingle}
                noteSlot={isNarrow ? null : side === 0 ? noteSlot : secondNoteSlot}
              />
            )}
          </ForEachRun>
        </div>
      )}
    </section>
  );
}

function useTimelineView(): TimelineView {
  const controller = useController();
  const reading = useReading();
  useLayoutEffect(() => {
    const { branch } = controller.lab.store.getState();
    if (reading?.after(branch, 0) === null) runsWithoutRounds.add(branch.moments[0]!);
    else runsWithoutRounds.delete(branch.moments[0]!);
    controller.refresh();
  }, [controller, reading]);
  return useControl(({ lab }) => timelineViewOf(lab));
}

function ViewSwitch({ view, isRemembered }: { readonly view: TimelineView; readonly isRemembered: boolean }) {
  const lab = useLab();
  const { views } = useStrings(timelineStrings);
  const choose = (timelineView: TimelineView): void => {
    lab.screen.drawers.setState({ timelineView });
    if (isRemembered) setTimelineOpen(lab, true);
  };
  return (
    <div className={styles.views} role="group" aria-label={views.label}>
      {(['rounds', 'time'] as const).map((one) => (
        <button
          key={one}
          type="button"
          className={controls.plain}
          aria-pressed={one === view}
          onClick={() => choose(one)}
        >
          {views[one]}
        </button>
      ))}
    </div>
  );
}

/** By time, the toolbar has room only for an icon. */
function SaveFigure({ view }: { readonly view: TimelineView }) {
  const lab = useLab();
  const label = useStrings(timelineStrings).saveFigure;
  return view === 'rounds' ? (
    <button type="button" className={controls.button} onClick={() => saveFigure(activeLab(lab), 'diagram')}>
      {label}
    </button>
  ) : (
    <IconButton label={label} className={styles.save} onClick={() => saveFigure(activeLab(lab), 'timeline')}>
      <ImageDown size={15} aria-hidden />
    </IconButton>
  );
}

/** In a comparison, shows its children once for each run. */
function ForEachRun({ children }: { readonly children: (side: Side) => ReactNode }) {
  const comparison = useComparison();
  if (comparison === null) return children(0);
  return SIDES.map((side) => {
    const activate = (): void => comparison.activate(side);
    return (
      <div key={side} className={styles.half} onPointerDownCapture={activate} onFocusCapture={activate}>
        <LabContext value={comparison.labs[side]}>{children(side)}</LabContext>
      </div>
    );
  });
}
