/**
 * The exhibits of this page, whatever labs show them, handed over once by `main.tsx`: the ui knows no protocol by name,
 * and has one at hand only when its code has come.
 */
import { useCallback, useEffect, useState } from 'react';
import type { Exhibit, ExhibitSource } from '#model/plugin.ts';

let sources: readonly ExhibitSource[] = [];
const come = new Map<string, Exhibit>();

export function provideExhibits(exhibits: readonly ExhibitSource[]): void {
  sources = exhibits;
}

export function exhibits(): readonly ExhibitSource[] {
  return sources;
}

const listed = () => sources.filter(({ unlisted }) => unlisted !== true);

/** A part that explains events comes together with the words that the first exhibit has begun without. */
export async function withExplanations<T>(part: Promise<T>): Promise<T> {
  return (await Promise.all([part, sources[0]?.load()]))[0];
}

/** What is known of an exhibit now; null: its code is on its way, or has `failed` to come. */
export interface LoadedExhibit {
  readonly name: string;
  readonly group?: ExhibitSource['group'];
  readonly exhibit: Exhibit | null;
  readonly failed: boolean;
}

export interface KnownExhibits {
  readonly known: readonly LoadedExhibit[];
  /** Asks again for those that have failed. */
  readonly retry: () => void;
}

/** All exhibits, each as soon as it is there. */
export function useExhibits(): KnownExhibits {
  const [known, setKnown] = useState(() =>
    listed().map(({ name, group }): LoadedExhibit => ({ name, group, exhibit: come.get(name) ?? null, failed: false })),
  );
  const load = useCallback(() => {
    let stays = true;
    const update = (name: string, exhibit: Exhibit | null): void => {
      if (exhibit !== null) come.set(name, exhibit);
      if (stays)
        setKnown((all) => all.map((one) => (one.name === name ? { ...one, exhibit, failed: exhibit === null } : one)));
    };
    for (const { name, load: fetch } of listed())
      if (!come.has(name))
        fetch().then(
          (exhibit) => update(name, exhibit),
          () => update(name, null),
        );
    return () => {
      stays = false;
    };
  }, []);
  useEffect(load, [load]);
  return { known, retry: load };
}
