/** A summary of the selected node, link, message or operation, with its actions and a link to its state. */
import { useLayoutEffect, useRef } from 'react';
import type { Lab } from '#app/lab.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import type { Selection } from '#app/state.ts';
import { boxAround, type Box } from '#base/geometry.ts';
import { operationOf } from '#ui/run/panels/clients/operations.ts';
import { drawerStrings } from '#ui/run/panels/strings/drawers.ts';
import { markOf } from '#ui/run/stage/interaction/focus-selection.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import { packetOf } from '#ui/run/panels/selected/fate.ts';
import { nowOf } from '#ui/run/now.ts';
import { gapBetween, placePopover } from './place-popover.ts';
import { Summary } from '#ui/run/panels/selected/Selected.tsx';
import styles from '#ui/run/panels/selected/Selected.module.css';

interface Props {
  readonly selection: NonNullable<Selection>;
  /** Closes the card, but keeps the selection. */
  readonly onClose: () => void;
}

export function Popover({ selection, onClose }: Props) {
  const lab = useLab();
  const { selected } = useStrings(drawerStrings);
  const popover = useRef<HTMLElement>(null);
  // It does not follow a moving message, so that its buttons stay under the pointer.
  useLayoutEffect(() => {
    const element = popover.current!;
    const place = (): void => moveBeside(element, anchorOf(lab, element.parentElement!, selection));
    place();
    let frame = 0;
    // The stage is redrawn for a new size only after the observer has been notified.
    const observer = new ResizeObserver(() => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(() => (frame = requestAnimationFrame(place)));
    });
    observer.observe(element.parentElement!);
    return () => {
      cancelAnimationFrame(frame);
      observer.disconnect();
    };
  }, [lab, selection]);
  const showDetails = (): void => {
    lab.screen.drawers.setState({ tab: 'state', item: null });
    controllerOf(lab).resumeAfterCard();
    onClose();
  };
  return (
    <section ref={popover} className={styles.popover} aria-label={selected.title} data-card>
      <Summary selection={selection}>
        <button type="button" className={`${controls.plain} ${styles.details}`} onClick={showDetails}>
          {selected.details}
        </button>
      </Summary>
    </section>
  );
}

/** An operation is represented by its client, and a message that is not on the stage by its receiver. */
function anchorOf(lab: Lab, stage: Element, selection: NonNullable<Selection>): Box | undefined {
  const box = markOf(stage, selection)?.getBoundingClientRect();
  if (box !== undefined)
    return selection.type === 'link' ? boxAround({ x: box.x + box.width / 2, y: box.y + box.height / 2 }, 12) : box;
  const { branch, cursor } = lab.store.getState();
  const node =
    selection.type === 'operation'
      ? operationOf(branch.histories.at(-1)!, selection.op)?.client
      : selection.type === 'packet'
        ? packetOf(nowOf(branch, cursor), selection.packet, selection.seq)?.to
        : undefined;
  return node === undefined ? undefined : markOf(stage, { type: 'node', node })?.getBoundingClientRect();
}

/** A card that would be further than this from its anchor, or above the stage, tries its low, wide form instead. */
const NEAR_PX = 32;

function moveBeside(popover: HTMLElement, anchor: Box | undefined): void {
  const placeAs = (isCompact: boolean): Box => {
    popover.toggleAttribute('data-compact', isCompact);
    return boxBeside(popover, anchor);
  };
  const { top } = popover.parentElement!.getBoundingClientRect();
  const distanceOf = (box: Box): number => gapBetween(box, anchor ?? box) + Math.max(0, top - box.top);
  let box = placeAs(false);
  if (distanceOf(box) > NEAR_PX) {
    const compact = placeAs(true);
    if (distanceOf(compact) < distanceOf(box)) box = compact;
    else popover.removeAttribute('data-compact');
  }
  popover.style.translate = `${box.left}px ${box.top}px`;
}

function boxBeside(popover: HTMLElement, anchor: Box | undefined): Box {
  const stage = popover.parentElement!;
  const area = stage.getBoundingClientRect();
  const boxesOf = (selector: string) =>
    [...stage.querySelectorAll(selector)].map((mark) => mark.getBoundingClientRect());
  const size = popover.getBoundingClientRect();
  // The card never covers the bar, so that Next round can always be pressed.
  const barTop = stage.closest('main')?.querySelector('[data-bar]')?.getBoundingClientRect().top;
  const { left, top } = placePopover({
    size,
    anchor: anchor ?? boxAround({ x: area.left, y: area.top }, 0),
    obstacles: boxesOf('svg [data-key^="node "]:not([data-hidden])'),
    avoided: [
      ...boxesOf('svg :is([data-key^="packet "], [data-values], [data-counter])'),
      { left: 0, top: 0, right: window.innerWidth, bottom: area.top },
      { left: area.left, top: area.bottom, right: area.right, bottom: window.innerHeight },
    ],
    stage: area,
    bounds: { left: 0, top: 0, right: window.innerWidth, bottom: barTop ?? window.innerHeight },
  });
  return { left, top, right: left + size.width, bottom: top + size.height };
}
