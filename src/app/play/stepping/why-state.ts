/** Whether Why? is open, and the answer on screen. The pictures outline its cells, and Play leaves time to read it. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Lab } from '#app/lab.ts';
import type { WhyAnswer } from './why.ts';

interface WhyState {
  readonly isOpen: boolean;
  readonly answer: WhyAnswer | null;
}

const states = new WeakMap<Lab, StoreApi<WhyState>>();

export function whyOf(lab: Lab): StoreApi<WhyState> {
  if (!states.has(lab))
    states.set(
      lab,
      createStore<WhyState>(() => ({ isOpen: false, answer: null })),
    );
  return states.get(lab)!;
}
