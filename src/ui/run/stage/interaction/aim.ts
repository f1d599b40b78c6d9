/** Finds what a press on the stage is meant for. */
import type { PointerEvent } from 'react';

/** A moving message is hard to hit, so a press within this distance of its edge catches it. */
const CATCH_PX = 44;

export function keyAt(element: EventTarget): string | undefined {
  return (element as Element).closest<SVGElement>('[data-key]')?.dataset['key'];
}

/** The key of the node, link or message under the pointer, or else of the nearest message within reach. */
export function keyNear({ target, currentTarget, clientX, clientY }: PointerEvent): string | undefined {
  const messages = [...currentTarget.querySelectorAll('[data-key^="packet "]')].map((mark) => {
    const { left, right, top, bottom } = mark.getBoundingClientRect();
    const gap = Math.hypot(Math.max(0, left - clientX, clientX - right), Math.max(0, top - clientY, clientY - bottom));
    return { key: keyAt(mark), gap };
  });
  return keyAt(target) ?? messages.filter(({ gap }) => gap <= CATCH_PX).sort((a, b) => a.gap - b.gap)[0]?.key;
}
