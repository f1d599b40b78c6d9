/** The steps of the tour. Each is one task on the run screen, which the tour can also perform for the user. */
import { nodeFaults, type FaultId } from '#app/play/faults/faults.ts';
import { allRepairsAt } from '#app/play/faults/heal.ts';
import type { Lab } from '#app/lab.ts';
import { momentOf } from '#app/state.ts';
import type { Choice } from '#model/choice.ts';
import { perform } from '#ui/run/faults/perform.ts';
import type { tourStrings } from './strings/en.ts';

/** What the user has done since the step began. */
export interface Progress {
  readonly lab: Lab;
  /** The event at which the step began. */
  readonly from: number;
  readonly hasPressedCopy: boolean;
}

interface Step {
  /** Names the step's text, and the control that `tour.css` outlines. */
  readonly id: keyof (typeof tourStrings)['en']['steps'];
  readonly isDone: (progress: Progress) => boolean;
  readonly show: (lab: Lab) => void;
}

export const COPY_LINK = '[data-copied]';

const repairsIn = ({ store }: Lab): readonly Choice[] => allRepairsAt(store.getState().branch, store.getState().cursor);

const press = (selector: string): void => document.querySelector<HTMLElement>(selector)?.click();

/** Applies the fault to the first server that allows it, preferring one that is running. */
function injectFault(lab: Lab, id: FaultId): void {
  const state = lab.store.getState();
  const { nodes } = momentOf(state).world;
  const fault = state.branch.scenario.servers
    .toSorted((a, b) => Number(nodes[a]!.status === 'down') - Number(nodes[b]!.status === 'down'))
    .flatMap((node) => nodeFaults(state, node))
    .find((one) => one.id === id && one.refused === null);
  if (fault !== undefined) perform(lab, fault);
}

export const STEPS: readonly Step[] = [
  {
    id: 'round',
    isDone: ({ lab: { store }, from }) => store.getState().cursor > from && store.getState().status !== 'playing',
    show: () => press('main [data-next]'),
  },
  {
    id: 'crash',
    isDone: ({ lab }) => repairsIn(lab).some(({ type }) => type === 'restart'),
    show: (lab) => injectFault(lab, 'crash'),
  },
  {
    id: 'partition',
    isDone: ({ lab }) => repairsIn(lab).some(({ type }) => type === 'heal'),
    show: (lab) => injectFault(lab, 'isolate'),
  },
  {
    id: 'heal',
    isDone: ({ lab }) => repairsIn(lab).length === 0,
    show: (lab) => void lab.chooseAll(repairsIn(lab), false, true),
  },
  { id: 'link', isDone: ({ hasPressedCopy }) => hasPressedCopy, show: () => press(COPY_LINK) },
  {
    id: 'drawers',
    isDone({ lab }) {
      const { timeline, tab } = lab.screen.drawers.getState();
      return timeline || tab !== null;
    },
    show: (lab) => lab.screen.drawers.setState({ tab: 'state' }),
  },
];
