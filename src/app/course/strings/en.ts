import { lessons } from './en-lessons.ts';
import type { CourseStrings } from './types.ts';

export const en: CourseStrings = {
  parts: {
    copies: 'Replicas and quorums',
    raft: 'Raft',
    reads: 'Reads, clocks and membership',
    paxos: 'Paxos',
    zab: 'ZAB and ZooKeeper',
    commit: 'Atomic commit',
    rings: 'Leaderless stores and placement',
    locks: 'Locks',
  },
  lessons,
  placement: {
    before: 'Four nodes hold 20,000 keys, placed once by a hash ring and once by hash mod N.',
    ask: 'A fifth node joins. About how many of the keys move?',
    option: (ring, modulo) => `Ring ${ring}%, mod N ${modulo}%`,
    task: 'Add a fifth node.',
    action: 'Add the node',
    moved: (before, ring, modulo) =>
      `When N went from ${before} to ${before + 1}, the ring moved ${ring.toFixed(1)}% of the keys and mod N moved ${modulo.toFixed(1)}%.`,
  },
  continued: 'back to the lesson',
  cannotOpen: 'This lesson cannot be opened.',
  unknownLesson: (name) =>
    `There is no lesson named “${name}”. Check the link, or choose one under “Learn” in the menu.`,
  notFetched: 'Its protocol could not be fetched. Check the connection and reload the page.',
  notProgress: 'this is not a progress file; choose one that was saved with “Export”',
  badRecord: (where) => `the file is damaged at “${where}”; export it again`,
  tooManyRecords: (where, most) => `“${where}” would have more than ${most} records; export the file again`,
};
