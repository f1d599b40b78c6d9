/** Lets a field tell a page that updates while the user types that its text is not in effect. */
import { createContext, useContext, useLayoutEffect, type Dispatch, type SetStateAction } from 'react';

/** The range that a number must be in, or `empty` for a list without items. */
export type Refused = { readonly min: number; readonly max: number; readonly isWhole: boolean } | 'empty';

export const RefusedInputs = createContext<Dispatch<SetStateAction<readonly Refused[]>>>(() => {});

/** `refused` must keep its identity between renders. */
export function useRefusedInput(refused: Refused | null): void {
  const update = useContext(RefusedInputs);
  useLayoutEffect(() => {
    if (refused === null) return undefined;
    update((all) => [...all, refused]);
    return () => update((all) => all.filter((other) => other !== refused));
  }, [update, refused]);
}
