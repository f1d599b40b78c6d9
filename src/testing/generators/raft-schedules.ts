import type { Scenario } from '#model/trace.ts';
import { faultSchedule, type ScheduleKind } from './fault-schedules.ts';

const RAFT: ScheduleKind = {
  protocol: 'raft',
  config: (draws) => ({ preVote: draws.chance(), checkQuorum: draws.chance(), sessions: false }),
  command: (count) => `put x ${count}`,
  warmUp: 900,
};

/** Random schedules of writes and faults for Raft, with the seeds from 1 to `count`. */
export function raftSchedules(count: number): readonly Scenario[] {
  return Array.from({ length: count }, (_, index) => faultSchedule(RAFT, index + 1));
}
