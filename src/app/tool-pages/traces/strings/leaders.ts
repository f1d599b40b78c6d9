import { groupedQuantity, joinList } from '#base/english.ts';
import type { LeaderGap, LoggedRole, LoggedSystem } from '#checks/traces/trace.ts';
import { defineStrings } from '#model/language.ts';

const en = {
  title: 'Leaders',
  systems: { etcd: 'etcd', zookeeper: 'ZooKeeper', hashicorp: 'HashiCorp’s Raft' } satisfies Record<
    LoggedSystem,
    string
  >,
  roles: {
    leader: 'leader',
    follower: 'follower',
    candidate: 'candidate',
    'pre-candidate': 'pre-candidate',
    looking: 'looking',
    observer: 'observer',
  } satisfies Record<LoggedRole, string>,
  term: (system: LoggedSystem, term: number) => `${system === 'zookeeper' ? 'epoch' : 'term'} ${term}`,
  band: (role: string, term: string) => `${role}, ${term}`,
  line: (line: number) => `line ${line}`,
  about: (duration: string) => `about ${duration}`,
  aMoment: 'a second or less',
  range: (least: string | null, most: string | null): string => {
    if (least === null) return most === null ? 'an unknown time' : `up to ${most}`;
    return most === null || most === least ? `${least} or more` : `between ${least} and ${most}`;
  },
  server: (id: string) => `Server ${id}`,
  elections: (count: number, isMinimum: boolean) =>
    `The logs show ${isMinimum ? 'at least ' : ''}${count === 0 ? 'no successful election' : groupedQuantity(count, 'election')}.`,
  noElection: 'The logs show a leader, but not its election.',
  onlyJoins: (count: number) =>
    `The logs show that a server found a leader ${groupedQuantity(count, 'time')}, but not whether that leader was new.`,
  serverGapCount: (server: string, count: number) =>
    `${server} was without a leader ${groupedQuantity(count, 'time')}.`,
  longestCase: (text: string) => `In the longest case, ${text}`,
  longest: (range: string, isOpen: boolean) =>
    `The longest period without a known leader lasted ${range}${isOpen ? ', until the logs end' : ''}.`,
  briefLeader: (time: string, duration: string) =>
    `That gap was noticed at ${time}, and includes ${duration} with a short-lived leader.`,
  widest: (time: string, most: string, isSeparate: boolean) =>
    `${isSeparate ? `A separate gap, noticed at ${time},` : `The gap noticed at ${time}`} may have lasted up to ${most}.`,
  earlierLeader: (leader: string, term: string | null) =>
    `${leader} had been leader${term === null ? '' : ` in ${term}`}.`,
  elected: (leader: string, term: string | null) => `${leader} became leader${term === null ? '' : ` in ${term}`}.`,
  noQuorum: (leader: string) => `${leader} was elected, but did not log that a quorum had joined it.`,
  reported: (server: string, leader: string | null, term: string | null) =>
    `${server} followed ${leader ?? 'a leader'}${term === null ? '' : ` in ${term}`}. No line was found in which that leader won.`,
  gap: (range: string, isOpen: boolean, cause: string) =>
    `No leader is known for ${range}${isOpen ? ', until the logs end' : ''}: ${cause}.`,
  serverGap: (cause: string, duration: string, isOpen: boolean) =>
    `${cause}, and knew no leader for ${duration}${isOpen ? ', until its log ends' : ''}.`,
  stepDown: (cause: string) => `${cause}.`,
  restarts: (servers: readonly string[]) => `A majority restarted: ${joinList(servers)}.`,
  unmeasured: (count: number) =>
    `A server was without a leader ${groupedQuantity(count, 'time')}, but the logs do not show for how long.`,
  endUnknown: 'The logs do not show when this ended.',
  fatalError: (server: string, error: string) => `${server} logged a fatal error (“${error}”)`,
  removed: (server: string) => `${server} was removed as a member`,
  handover: {
    leader: (server: string) => `${server} began a planned handover`,
    successor: (server: string) => `${server} was asked to take over in a planned handover`,
  },
  causes: {
    'no-leader': (server: string) => `${server} could not serve a request`,
    'gave-up': (server: string) => `${server} entered an election`,
    'stopped-following': (server: string) => `${server} stopped following the last leader`,
    'stepped-down': (server: string) => `${server} stopped leading`,
    'lost-quorum': (server: string) => `${server} stepped down after losing its quorum`,
    removed: (server: string) => `${server} was removed as a voter while it was leader`,
    restarted: (server: string) => `${server} restarted`,
    stopped: (server: string) => `${server} shut down`,
  } satisfies Record<Exclude<LeaderGap['cause'], 'fatal-error'>, unknown>,
  silence: (leader: string, duration: string) => `${leader} had logged nothing for ${duration}.`,
  skew: (server: string, leader: string, duration: string) =>
    `The clocks differ, so the periods are unreliable: ${server} followed ${leader} ${duration} before ${leader} logged its election.`,
  sameTerm: (term: string) =>
    `Two elections were won in ${term}. These logs may be from several clusters, or from one that was rebuilt.`,
  caveat:
    'An outage can begin before any server logs it. A silent server may be idle, paused or down, or its lines may have been filtered out. The servers’ clocks may differ.',
  oneServer: 'This is one server’s log. The others may have had a leader while it knew none.',
  noTimes: 'Only elections are listed, because the timestamps are missing or out of order.',
  onlySystem: (system: string) => `These logs are from several systems, and only the roles in ${system} are shown.`,
  rolesOf: (server: string) => `Roles that ${server} logged`,
  legend: {
    leader: 'leader',
    candidate: 'candidate',
    unconfirmed: 'silent or replaced',
    gap: 'no known leader',
    possibleGap: 'possibly no leader',
  },
  more: (count: number) => `Show more (${count} left)`,
};

export const leaderStrings = defineStrings('logLeaders', en);
