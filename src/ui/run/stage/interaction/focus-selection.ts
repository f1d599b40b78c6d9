/**
 * Keeps the focus and the selection in sync. If the focus is on the stage, it moves to the selected element, and
 * closing a card returns the focus to the card's subject.
 */
import { activeLab } from '#app/play/compare/comparison-status.ts';
import type { Lab } from '#app/lab.ts';
import type { Selection } from '#app/state.ts';
import { endsOf, linkId } from '#model/world.ts';
import { keyOf } from './stops.ts';
import { isNowhere, keepFocus } from '#ui/shared/keyboard/focus.ts';
import { hasKeyboard } from '#ui/shared/keyboard/keyboard-owner.ts';
import { focusOn, reachedByPointer } from '#ui/shared/keyboard/reached.ts';

/** Starts watching, and returns a function that stops it. */
export function focusSelection(lab: Lab, main: HTMLElement): () => void {
  const app = main.parentElement!;
  /** The subject of the card, or its last subject if it is closed. */
  let { selection: about } = lab.store.getState();
  const ends = [
    lab.store.subscribe(({ selection }) => {
      about = selection ?? about;
    }),
    followSelection(lab, main),
    keepFocus(main, {
      owns: () => hasKeyboard(lab),
      successorOf(lost) {
        // A small window's sheet has closed. Its neighbour is the picture, in which the focus would open a tooltip.
        if (lost.closest('[data-sheet]')?.isConnected === false)
          return main.querySelector<HTMLElement>('[data-part=drawers] > :last-child');
        // The tour has a Next button of its own.
        if (lost.closest('[data-first]') !== null)
          return (
            app.querySelector<HTMLElement>('[data-tour-bar] [data-first]') ??
            main.querySelector<HTMLElement>('[data-next]')
          );
        return lost.closest('[data-card]') === null || activeLab(lab) !== lab ? null : markOf(app, about);
      },
    }),
  ];
  return () => ends.forEach((end) => end());
}

/** Moves the focus to the selection on the first stage inside an element. Returns a function that stops it. */
export function followSelection(lab: Lab, within: HTMLElement): () => void {
  return lab.store.subscribe(({ selection }, was) => {
    if (selection === was.selection || selection === null) return;
    const { activeElement } = document;
    const onStage = activeElement?.matches('svg [data-key]') === true;
    // Next has the first focus without having been chosen.
    const isOnNext = activeElement?.matches('[data-next]') === true && reachedByPointer();
    const isFree = isNowhere() || isOnNext || activeElement === within.closest('main');
    const mark = onStage || isFree ? markOf(within, selection) : null;
    // If nothing had the focus, key presses went to the lab's shortcuts, and they should continue to.
    if (mark !== null && mark !== activeElement) focusOn(mark, !onStage || reachedByPointer());
  });
}

/** Returns the selection's element on the stage. A link has one element for both directions. */
export function markOf(app: Element, selection: Selection): SVGElement | null {
  if (selection === null || selection.type === 'operation') return null;
  const keys = [keyOf(selection)];
  if (selection.type === 'link') {
    const [a, b] = endsOf(selection.link);
    keys.push(keyOf({ type: 'link', link: linkId(b, a) }));
  }
  return app.querySelector<SVGElement>(keys.map((key) => `svg [data-key="${CSS.escape(key)}"]`).join());
}
