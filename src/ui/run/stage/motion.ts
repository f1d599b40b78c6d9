/**
 * Animates the stage without React. Each moving part writes its own attributes, and the stage calls all parts whenever
 * virtual time advances. React re-renders only when the moment changes.
 */
import { createContext, use, useEffect, useLayoutEffect, useMemo } from 'react';
import type { Millis } from '#model/protocol.ts';
import { useLab, useLabState } from '#ui/shared/use-lab.ts';
import { useMedia } from '#ui/shared/hooks/use-media.ts';

/** Positions a part for a virtual time. */
export type Mover = (time: Millis) => void;

export const MotionContext = createContext<Set<Mover> | null>(null);

/** Returns the set of moving parts for one stage, and calls them when the lab's time changes. */
export function useMotion(): Set<Mover> {
  const { store } = useLab();
  const movers = useMemo(() => new Set<Mover>(), []);
  useEffect(
    () =>
      store.subscribe(({ time }, was) => {
        if (time !== was.time) for (const move of movers) move(time);
      }),
    [store, movers],
  );
  return movers;
}

/** Registers a part while its component is mounted. The part is positioned immediately, before the browser paints. */
export function useMoving(move: Mover): void {
  const movers = use(MotionContext);
  const { store } = useLab();
  useLayoutEffect(() => {
    move(store.getState().time);
    movers?.add(move);
    return () => void movers?.delete(move);
  });
}

/** Setting an SVG attribute invalidates the element's style or layout, even if the value is the same. */
export function updateAttribute(element: Element, name: string, value: string): void {
  if (element.getAttribute(name) !== value) element.setAttribute(name, value);
}

/** Returns the user's motion preference, which defaults to the system setting. */
export function useReducedMotion(): boolean {
  const system = useMedia('(prefers-reduced-motion: reduce)');
  const request = useLabState(({ preferences }) => preferences.motion);
  return request === 'reduced' || (request === 'system' && system);
}
