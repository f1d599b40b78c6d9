import { joinList, quantity, roughDuration } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { Millis, NodeId } from '#model/protocol.ts';

/** Servers, or sites where all of their servers are meant. */
type Names = readonly string[];

const does = (names: Names, one: string, several: string): string =>
  `${joinList(names)} ${names.length === 1 ? one : several}`;
const times = (count: number): string => (count === 2 ? 'twice' : `${count} times`);
const disks = (names: Names, one: string, several: string): string =>
  names.length === 1 ? `The disk of ${names[0]} ${one}` : `The disks of ${joinList(names)} ${several}`;

const en = {
  headline: {
    neverStopped: 'Writes never stopped.',
    noLeader: 'There is no leader yet.',
    stillStopped: (from: string) => `Writes stopped at ${from}, and have not resumed.`,
    noWrites: 'No write was acknowledged.',
    noWait: 'No write had to wait.',
  },
  details: {
    earlierOutages: (count: number, totalMs: Millis) =>
      count === 1
        ? `Before that, they stopped for ${roughDuration(totalMs)}.`
        : `Before that, they stopped ${times(count)}, for ${roughDuration(totalMs)} in total.`,
    unserved: (client: NodeId, ms: Millis) => `${client} waited ${roughDuration(ms)} without success.`,
    lost: (count: number) =>
      count === 0
        ? 'No acknowledged write was lost.'
        : `${quantity(count, 'acknowledged write')} ${count === 1 ? 'was' : 'were'} lost.`,
    violated: 'The run violates a property.',
  },
  cluster: {
    servers: (count: number) => quantity(count, 'server'),
    timeout: (ms: Millis) => `timeout ${roughDuration(ms)}`,
    /** Each is written as `Frankfurt–Dublin 25 ms`. */
    roundTrips: (pairs: readonly string[]) =>
      `${pairs.length === 1 ? 'round trip' : 'round trips'} ${pairs.join(', ')}`,
    latency: (range: string) => `one-way latency ${range} ms`,
  },
  headings: {
    from: 'From',
    to: 'To',
    cause: 'What happened',
    leader: 'Leader',
    writes: 'Writes',
    writeTime: 'Write time',
  },
  causes: {
    start: 'The cluster starts',
    elected: (leader: NodeId) => `${leader} is elected`,
    resumes: (leader: NodeId) => `${leader} can commit again`,
    deposed: (leader: NodeId) => `${leader} can no longer commit`,
    quorumLost: 'No majority is left',
    quorumBack: 'A majority is back',
    flapping: (count: number) => `The leader is lost ${times(count)}`,
    crash: (names: Names) => does(names, 'crashes', 'crash'),
    siteDown: (names: Names) => does(names, 'goes down', 'go down'),
    powerFailure: (names: Names) => does(names, 'loses power', 'lose power'),
    restart: (names: Names) => does(names, 'restarts', 'restart'),
    pause: (names: Names) => does(names, 'is paused', 'are paused'),
    resume: (names: Names) => does(names, 'resumes', 'resume'),
    cutOff: (names: Names) => does(names, 'is cut off', 'are cut off'),
    split: (groups: readonly Names[]) =>
      `The network splits into ${groups.map((group) => group.join(', ')).join(' | ')}`,
    /** Each link is written as `a–b`, or as `a → b`. */
    cut: (links: Names) => does(links, 'is cut', 'are cut'),
    mend: (links: Names) => does(links, 'is restored', 'are restored'),
    linkCount: (count: number, isCut: boolean) => `${count} links are ${isCut ? 'cut' : 'restored'}`,
    heal: 'The network heals',
    diskStuck: (names: Names) => disks(names, 'gets stuck', 'get stuck'),
    diskSlow: (names: Names, ms: Millis) =>
      `${disks(names, 'slows down', 'slow down')} to ${roughDuration(ms)} per sync`,
    diskRestored: (names: Names) => disks(names, 'recovers', 'recover'),
    server: (names: Names) => does(names, 'is started', 'are started'),
  },
  leader: { none: 'none', several: 'several' },
  writes: {
    possible: 'Possible',
    starting: 'Not yet',
    stopped: (ms: Millis) => `Stopped for ${roughDuration(ms)}`,
    stillStopped: 'Stopped',
    stoppedOften: (count: number, totalMs: Millis) => `Stopped ${times(count)}, for ${roughDuration(totalMs)}`,
    withoutQuorum: (stopped: string) => `${stopped}: no majority`,
  },
  writeTime: {
    through: (ms: Millis, server: NodeId) => `${roughDuration(ms)} through ${server}`,
    waited: (client: NodeId, ms: Millis) => `${client} waited ${roughDuration(ms)}`,
    unserved: (client: NodeId, ms: Millis) => `${client} waited ${roughDuration(ms)} without success`,
  },
  method: 'These are simulated times.',
};

export const summaryStrings = defineStrings('summary', en);
