/** What a page shows but leaves out of its link. */
import { useEffect } from 'react';
import type { Lab } from '#app/lab.ts';
import { useLab } from '#ui/shared/use-lab.ts';

/**
 * `input` is the user's files, text or code. With `servers`, the link has a file's servers but not the file, and with
 * `warnings` it also lacks the warnings about that file.
 */
export type LocalContent = 'input' | 'servers' | 'warnings';

const localContents = new WeakMap<Lab, LocalContent>();

/** Declares that the page shows something that its link leaves out, such as the user's file. */
export function useLocalContent(content: LocalContent | null): void {
  const lab = useLab();
  useEffect(() => {
    if (content !== null) localContents.set(lab, content);
    return () => void localContents.delete(lab);
  }, [lab, content]);
}

export const localContentOf = (lab: Lab): LocalContent | null => localContents.get(lab) ?? null;
