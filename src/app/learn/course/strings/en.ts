import type { PartId } from '#app/learn/course/course.ts';
import { defineStrings } from '#model/language.ts';
import { lessons } from './en-lessons.ts';

const en = {
  parts: {
    copies: 'Replicas and quorums',
    raft: 'Raft',
    reads: 'Reads, clocks and membership',
    paxos: 'Paxos',
    zab: 'ZAB and ZooKeeper',
    commit: 'Atomic commit',
    rings: 'Leaderless stores and placement',
    locks: 'Locks',
    replication: 'Replication without consensus',
    load: 'Load balancing and overload',
    systems: 'Whole systems',
  } satisfies Record<PartId, string>,
  lessons,
  /** The lesson in the placement tool. Shares are percentages. */
  placement: {
    before: 'Four nodes hold twenty keys. The same keys are placed with a hash ring and with hash mod N.',
    ask: 'A fifth node joins. About how many of the keys move?',
    option: (ring: number, modulo: number) => `Ring ${ring}%, mod N ${modulo}%`,
    task: 'Add a fifth node.',
    action: 'Add the node',
    moved: (before: number, ring: number, modulo: number) =>
      `When N went from ${before} to ${before + 1}, the ring moved ${ring.toFixed(0)}% of the keys and mod N moved ${modulo.toFixed(0)}%.`,
    figure: 'Where the keys are',
    count: (moved: number, all: number) => `${moved} of ${all}`,
    move: 'keys move',
    arc: (node: string) => `The range of ${node}`,
    key: (key: string, node: string) => `${key}, stored by ${node}`,
  },
  cannotOpen: 'This lesson cannot be opened.',
  unknownLesson: (name: string) =>
    `There is no lesson named “${name}”. Check the link, or choose a lesson under “Learn”.`,
  notFetched: 'Its protocol could not be loaded. Check your connection and reload the page.',
  notProgress: 'this is not a progress file; choose one that was saved with “Export”',
  badRecord: (where: string) => `the file is damaged at “${where}”; export it again`,
  tooManyRecords: (where: string, most: number) =>
    `“${where}” would have more than ${most} records; export the file again`,
};

export const courseStrings = defineStrings('course', en);
