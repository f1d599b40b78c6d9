/** Random schedules of requests and faults for Paxos and Multi-Paxos. */
import type { Scenario } from '#model/trace.ts';
import { faultSchedule, type ScheduleKind } from './fault-schedules.ts';

const PAXOS: ScheduleKind = {
  protocol: 'paxos',
  config: (draws) => ({
    distinguished: draws.chance(0.3),
    nack: draws.chance(0.8),
    learning: draws.pick(['broadcast', 'via-proposer', 'query']),
    ...draws.pick([{}, {}, { proposers: 'n1,n2' }, { acceptors: 'n2,n3', learners: 'n1' }]),
    ...draws.pick([{}, {}, {}, { quorums: 'custom', phase2: 1 + draws.below(3) }]),
  }),
  command: (count, draws) =>
    draws.chance(0.2) ? 'read' : `propose ${['tea', 'cake', 'soup', 'rice', 'pie'][count - 1]}`,
};

const MULTI_PAXOS: ScheduleKind = {
  protocol: 'multi-paxos',
  config: (draws) => ({
    variant: draws.pick(['basic', 'leader', 'multi', 'pipelined', 'full', 'full']),
    thrifty: draws.chance(0.2),
    lease: draws.chance(0.2),
    sessions: false,
  }),
  command: (count) => `put x ${count}`,
  warmUp: 900,
};

/** The schedules with the seeds from `first` + 1 to `first` + `count`. */
export function paxosSchedules(count: number, first = 0): readonly Scenario[] {
  return Array.from({ length: count }, (_, index) => faultSchedule(PAXOS, first + index + 1));
}

export function multiPaxosSchedules(count: number, first = 0): readonly Scenario[] {
  return Array.from({ length: count }, (_, index) => faultSchedule(MULTI_PAXOS, first + index + 1));
}
