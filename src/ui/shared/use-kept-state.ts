import { useReducer } from 'react';
import { draftsOf } from '#app/screen/drafts.ts';
import { useLab } from './use-lab.ts';

/** Like `useState`, but the value is a draft of the tab, so it outlives the component and a reload. Null discards it. */
export function useKeptState<T>(name: string, initial: T): readonly [T, (value: T | null) => void] {
  const drafts = draftsOf(useLab());
  const [, render] = useReducer((count: number) => count + 1, 0);
  const edit = (next: T | null): void => {
    drafts.setPasted(name, next);
    render();
  };
  return [drafts.get<T>(name) ?? initial, edit];
}
