/**
 * A fast run has a new event in every frame, and redrawing text that often costs most of the frame although it cannot be
 * read. The parts of the page inside `PacedContext` therefore follow a playing run at most ten times per second.
 */
import { createContext } from 'react';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { shallow } from 'zustand/vanilla/shallow';
import type { LabState } from '#app/state.ts';
import { cachedPerObject } from '#base/maps.ts';

export type Position = Pick<LabState, 'branch' | 'cursor' | 'checkRevision'>;
type Source = Pick<StoreApi<Position & Pick<LabState, 'status'>>, 'getState' | 'subscribe'>;

export const PacedContext = createContext(false);

export const PACE_MS = 100;

export const positionOf = ({ branch, cursor, checkRevision }: Position): Position => ({
  branch,
  cursor,
  checkRevision,
});

/** It lags behind the source only while the run plays forward on one branch. */
export const pacedStoreOf = cachedPerObject(pace);

/** Ends the lag, for a change of the page that belongs to the latest event. */
export function catchUp(source: Source): void {
  pacedStoreOf(source).setState(positionOf(source.getState()));
}

function pace(source: Source): StoreApi<Position> {
  const paced = createStore(() => positionOf(source.getState()));
  let waiting = false;
  const follow = (): void => {
    const [state, shown] = [source.getState(), paced.getState()];
    if (shallow(positionOf(state), shown)) return;
    if (state.status === 'playing' && state.branch === shown.branch && state.cursor >= shown.cursor) {
      if (waiting) return;
      waiting = true;
      setTimeout(() => {
        waiting = false;
        follow();
      }, PACE_MS);
    }
    paced.setState(positionOf(state));
  };
  source.subscribe(follow);
  return paced;
}
