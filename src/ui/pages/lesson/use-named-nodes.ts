import { useEffect, useState, type HTMLAttributes } from 'react';
import { keyOf } from '#ui/run/stage/interaction/stops.ts';

const nodesIn = (text: string): readonly string[] => text.match(/\b[nc]\d+\b/g) ?? [];

/**
 * While a text is pointed at or has the focus, which a tap gives it too, the nodes that it names stand out on the stage.
 * Returns the attributes of its element.
 */
export function useNamedNodes(text: string): HTMLAttributes<HTMLElement> {
  const [pointed, setPointed] = useState(false);
  const [focused, setFocused] = useState(false);
  const active = pointed || focused;
  useEffect(() => {
    const names = active ? nodesIn(text) : [];
    const marks = names.map((node) => document.querySelector(`svg [data-key="${keyOf({ type: 'node', node })}"]`));
    const light = (on: boolean): void => marks.forEach((mark) => mark?.toggleAttribute('data-named', on));
    light(true);
    return () => light(false);
  }, [text, active]);
  return {
    tabIndex: nodesIn(text).length > 0 ? 0 : -1,
    onPointerEnter: () => setPointed(true),
    onPointerLeave: () => setPointed(false),
    onFocus: () => setFocused(true),
    onBlur: () => setFocused(false),
  };
}
