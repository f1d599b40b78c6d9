/**
 * Scrolls a picture that is too tall to the rows that matter, which have a `data-weight` (see `kinds/parts/row-weights.ts`).
 * A picture with such rows has `data-rows`, so that a phone gives it only the room that is in view. A heading or footer
 * with `data-pinned` stays in view, and covers the rows inside its parent.
 */
import { useEffect, useRef, type RefObject } from 'react';
import type { NodeId } from '#model/protocol.ts';
import { useLabState } from '#ui/shared/use-lab.ts';
import { chooseScrollTop, LOSS_WEIGHT, type WeightedRow } from './reveal.ts';

/**
 * A position that the user has scrolled to is kept until another run opens. The row of `actingNode` is revealed too.
 * Returns the scroll handler of the frame.
 */
export function useRevealedRows(frame: RefObject<HTMLElement | null>, actingNode: NodeId | null = null): () => void {
  const start = useLabState(({ branch }) => branch.runId);
  /** The position that this hook has set, or null if the user has scrolled. */
  const own = useRef<number | null>(0);
  useEffect(() => {
    own.current = 0;
    frame.current!.scrollTo(0, 0);
  }, [frame, start]);
  useEffect(() => {
    const view = frame.current!;
    const reveal = (): void => {
      if (own.current === null) return;
      const rows = measureRows(view, actingNode);
      view.toggleAttribute(
        'data-has-loss',
        rows.some(({ weight }) => weight >= LOSS_WEIGHT),
      );
      if (rows.length > 0)
        view.scrollTop = chooseScrollTop(rows, view.clientHeight, view.scrollTop, lastPositionOf(view));
      own.current = view.scrollTop;
    };
    const sizes = new ResizeObserver(reveal);
    for (const element of [view, ...view.children]) sizes.observe(element);
    const weights = new MutationObserver((changes) => {
      if (changes.some(({ type, addedNodes }) => type === 'attributes' || [...addedNodes].some(hasWeight))) reveal();
    });
    // A picture that fills its frame can load late, without changing any size.
    weights.observe(view, { subtree: true, childList: true, attributeFilter: ['data-weight'] });
    return () => {
      sizes.disconnect();
      weights.disconnect();
    };
  }, [frame, start, actingNode]);
  return () => {
    const view = frame.current!;
    // The browser also scrolls when the content gets shorter.
    if (own.current !== null && Math.abs(view.scrollTop - Math.min(own.current, lastPositionOf(view))) > 1)
      own.current = null;
  };
}

const hasWeight = (node: Node): boolean =>
  node instanceof Element && node.matches('[data-weight], :has([data-weight])');

const lastPositionOf = (view: HTMLElement): number => view.scrollHeight - view.clientHeight;

function measureRows(view: HTMLElement, actingNode: NodeId | null): readonly WeightedRow[] {
  const name = actingNode === null ? null : view.querySelector(`[data-node="${actingNode}"]`);
  const acting = name === null ? [] : [name.closest<HTMLElement>('[role="row"], li') ?? name.parentElement!];
  const origin = view.getBoundingClientRect().top - view.scrollTop;
  const pinned = [...view.querySelectorAll<HTMLElement>('[data-pinned]')];
  return [...view.querySelectorAll<HTMLElement>('[data-weight]'), ...acting].flatMap((row) => {
    const { top, bottom, height } = row.getBoundingClientRect();
    const coverAt = (edge: string): number =>
      pinned.find((one) => one.dataset['pinned'] === edge && one.parentElement!.contains(row))?.getBoundingClientRect()
        .height ?? 0;
    if (height === 0) return [];
    const margin = parseFloat(getComputedStyle(row).scrollMarginBottom);
    const end = Math.min(view.scrollHeight, bottom - origin + margin + coverAt('bottom'));
    return [
      {
        top: Math.round(top - origin - coverAt('top')),
        bottom: Math.round(end),
        weight: Number(row.dataset['weight'] ?? 1),
      },
    ];
  });
}
