/** Random schedules of transactions and faults for the commit protocols, and the probe that tests their outlooks. */
import type { Scenario } from '#model/trace.ts';
import { faultSchedule, PROBE, type Draws, type ScheduleKind } from './fault-schedules.ts';
import type { Future } from '#testing/narration/outlook-check.ts';

/** With at most four participants, these keys involve all of them. */
const EVERY_KEY = 'put w 9; put x 9; put y 9; put z 9';

const command = (count: number, draws: Draws): string =>
  draws.pick([
    `put x ${count}; put y ${count}; put z ${count}`,
    `put x ${count}; put y ${count}; put z ${count}`,
    `put x ${count}; put y ${count}`,
    `get x; put y ${count}`,
    `put x ${count}; check y 0`,
  ]);

const TWO_PHASE: ScheduleKind = {
  protocol: 'two-phase',
  hub: 'n1',
  config: (draws) => ({
    presumption: draws.pick(['nothing', 'abort', 'commit']),
    cooperative: draws.chance(0.7),
    readOnlyVotes: draws.chance(0.7),
    paxosCommit: draws.chance(0.1),
    ...(draws.chance(0.15) ? { participants: 'n1,n2,n3' } : {}),
  }),
  command,
};

const THREE_PHASE: ScheduleKind = {
  protocol: 'three-phase',
  hub: 'n1',
  config: (draws) => ({ variant: draws.pick(['termination', 'termination', 'naive', 'quorum', 'e3pc']) }),
  command,
};

/** The schedules with the seeds from `first` + 1 to `first` + `count`. */
export function twoPhaseSchedules(count: number, first = 0): readonly Scenario[] {
  return Array.from({ length: count }, (_, index) => faultSchedule(TWO_PHASE, first + index + 1));
}

export function threePhaseSchedules(count: number, first = 0): readonly Scenario[] {
  return Array.from({ length: count }, (_, index) => faultSchedule(THREE_PHASE, first + index + 1));
}

/** Whether a new transaction that involves every participant commits at one of the servers, in a few attempts. */
export function commitsEverywhere(future: Future, commitNotes: RegExp, attempts: number): boolean {
  const { servers } = future.scenario;
  const hasCommitted = (): boolean =>
    future.has(commitNotes, servers, ({ tid }) => (tid as string).startsWith(`${PROBE}.`));
  return future.attempt(['n1'], EVERY_KEY, hasCommitted, attempts, 1_500);
}
