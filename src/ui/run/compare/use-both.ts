/**
 * The positions of both runs at the same time, for text and tables. During playback it updates a few times per second.
 */
import { useEffect, useState } from 'react';
import { latestAt } from '#app/run/branch.ts';
import type { Comparison } from '#app/play/compare/comparison.ts';
import { mapPair, type Pair } from '#app/play/compare/pair.ts';
import type { Position } from '#app/play/compare/summary.ts';
import type { Millis } from '#model/protocol.ts';

/** The interval between updates during playback, in real milliseconds. */
const PACE_MS = 250;

export interface Both {
  readonly positions: Pair<Position>;
  readonly time: Millis;
}

export function useBoth(comparison: Comparison): Both {
  const [both, setBoth] = useState(() => read(comparison));
  useEffect(() => {
    let latest = -Infinity;
    const update = (): void => {
      if (comparison.labs[0].store.getState().status === 'playing' && performance.now() < latest + PACE_MS) return;
      latest = performance.now();
      setBoth(read(comparison));
    };
    update();
    const ends = comparison.labs.map(({ store }) => store.subscribe(update));
    return () => ends.forEach((end) => end());
  }, [comparison]);
  return both;
}

/** Uses the earlier of the two times, because one run may be ahead of the other within a frame. */
function read({ labs }: Comparison): Both {
  const states = mapPair(labs, ({ store }) => store.getState());
  const time = Math.floor(Math.min(states[0].time, states[1].time));
  return {
    time,
    positions: mapPair(states, ({ branch, cursor }) => ({ branch, cursor: Math.min(cursor, latestAt(branch, time)) })),
  };
}
