/** On a desktop the actions of the selection are shown in a card beside it. The card takes no focus. */
import { useCallback, useEffect, useReducer } from 'react';
import type { Lab } from '#app/lab.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import type { Selection } from '#app/state.ts';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { useLab, useLabState } from '#ui/shared/use-lab.ts';

const Popover = lazyPart(async () => (await import('./Popover.tsx')).Popover);

/** The selections whose card was closed. It stays closed when the stage is mounted again, as in a comparison. */
const closed = new WeakSet<NonNullable<Selection>>();

/**
 * It must be a sibling of the stage. The card closes after an action and when the run moves on by more than one event.
 * The selection may outlive it, so that its keys and the State drawer still work.
 */
export function SelectionPopover() {
  const lab = useLab();
  const selection = useLabState((state) => state.selection);
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  const close = useCallback((which: Selection): void => {
    if (which !== null) closed.add(which);
    redraw();
  }, []);
  useEffect(() => closeWhenOutdated(lab, close), [lab, close]);
  return (
    selection !== null &&
    !closed.has(selection) && (
      <LazyPart>
        <Popover selection={selection} onClose={() => close(selection)} />
      </LazyPart>
    )
  );
}

function closeWhenOutdated(lab: Lab, close: (selection: Selection) => void): () => void {
  // The frame that was in progress at a click still moves the run after it has paused, which is no reason to close.
  let settling: Selection = null;
  return lab.store.subscribe((state, was) => {
    const { selection } = state;
    if (selection === null || closed.has(selection)) return;
    if (selection !== was.selection) {
      settling = selection;
      void lab.screen.queue(async () => {
        if (settling === selection) settling = null;
      });
      const isOnStage = document.activeElement?.matches('svg [data-key]') === true;
      if (lab.screen.drawers.getState().tab !== 'state' || isOnStage) return;
      close(selection);
      controllerOf(lab).resumeAfterCard();
      return;
    }
    const hasLeapt = settling === null && Math.abs(state.cursor - was.cursor) > 1;
    const hasMoved = was.status !== 'playing' && (state.status === 'playing' || hasLeapt);
    if (hasMoved || state.markId > was.markId || state.dialog?.type === 'compare') close(selection);
  });
}
