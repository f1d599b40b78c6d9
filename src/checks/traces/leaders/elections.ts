/** Finds the leaders: from their own lines, or else from what other servers say about them. */
import type { Departure, Election } from '#checks/traces/trace.ts';
import type { FirstChange } from './first-changes.ts';
import type { Members } from './members.ts';
import { isCampaign } from './reports.ts';
import { endsLeading, msBetween, type ReportedLog, type Tenure } from './roles.ts';
import { readVotes } from './votes.ts';

export interface Leader {
  readonly election: Election;
  /** The event from which it is known to lead, or -1 if it led when the logs begin. */
  readonly from: number;
  /** Null if its log is missing or cannot be identified. */
  readonly lane: number | null;
  /** Null if its own log does not show its election. */
  readonly tenure: Tenure | null;
  readonly end: Departure | null;
  /** Whether a follower's log shows the votes that elected it. */
  readonly hasVotes?: boolean;
}

type Reported = Pick<Leader, 'election' | 'hasVotes'>;
/** What is known about a leader. */
type Identity = Pick<Election, 'leader' | 'term'>;

/** How far apart a leader and its followers may log the same election. */
const SAME_ELECTION_MS = 5_000;

/** In the order of their terms if that is known, because clocks may differ. */
export function findLeaders(
  log: ReportedLog,
  tenures: readonly Tenure[],
  { ids }: Members,
  changes: ReadonlyMap<number, FirstChange>,
): readonly Leader[] {
  const leading = tenures.filter(({ role }) => role === 'leader');
  const own = leading.map((tenure): Leader => {
    const { lane, term, synced } = tenure;
    const end = tenure.end !== null && endsLeading(log.reports[tenure.end.event]!) ? tenure.end : null;
    const kind = log.phases !== 'none' && synced === null ? 'no-quorum' : 'elected';
    const from = synced ?? tenure.from;
    return { tenure, lane, from, end, election: { kind, event: from, leader: log.lanes[lane]!, term } };
  });
  const infer = (election: Election, from: number): Leader => {
    const lane = ids.get(election.leader ?? '') ?? null;
    const change = changes.get(lane ?? -1);
    const isEnd = change !== undefined && change.event > from && (change.hadLed || change.cause !== 'stepped-down');
    return { election, from, lane, tenure: null, end: isEnd ? change : null };
  };
  const reported = log.system === 'zookeeper' ? findFollowed(log, tenures, ids) : findNamed(log, tenures, ids);
  const all = [...own, ...reported.map((one) => ({ ...one, ...infer(one.election, one.election.event) }))];
  const terms = new Set(all.map(({ election }) => election.term));
  const key = terms.size === all.length && !terms.has(null) ? 'term' : 'event';
  const sorted = all.toSorted((a, b) => a.election[key]! - b.election[key]!);
  const earlier = log.clock === undefined ? null : findEarlier(log, ids, sorted[0]?.from ?? Infinity);
  if (earlier === null) return sorted;
  const lastCampaign = log.reports.findLastIndex(
    (one, at) =>
      at < earlier.event && one !== null && isCampaign(one) && log.events[at]!.lane === ids.get(earlier.leader!),
  );
  return [infer(earlier, lastCampaign), ...sorted];
}

/** An excerpt usually begins long after an election. Its first leader appears when a server loses it, or when it steps down. */
function findEarlier({ reports, events, lanes }: ReportedLog, ids: Members['ids'], before: number): Election | null {
  const event = reports.findIndex((one) => one !== null && (one.hasLed || Boolean(one.formerLeader)));
  if (event < 0 || event > before) return null;
  const { hasLed, formerLeader = '', system } = reports[event]!;
  const { lane } = events[event]!;
  // etcd logs the loss with its current term, which is the leader's only after a pre-vote or a lost quorum.
  const own = reports.filter((one, at) => one !== null && events[at]!.lane === lane);
  const place = own.indexOf(reports[event]!);
  const preVote = own[place - 1]?.role === 'pre-candidate' ? own[place - 1] : null;
  const stepDown = own[place]!.ending === 'lost-quorum' && own[place + 1]?.role === 'follower' ? own[place + 1] : null;
  const leader = lanes[hasLed ? lane : (ids.get(formerLeader) ?? -1)] ?? formerLeader;
  return {
    kind: 'earlier-leader',
    event,
    leader,
    term: system === 'etcd' ? ((preVote ?? stepDown)?.term ?? null) : null,
  };
}

/** Whether the logs show that this leader is new, rather than one that a server has joined or rejoined. */
export function isNewLeader({ election, hasVotes }: Leader, previous: Leader | undefined): boolean {
  if (hasVotes) return true;
  if (election.kind !== 'reported' || previous === undefined) return election.kind === 'elected';
  const { term, leader } = previous.election;
  if (term !== null && election.term !== null) return term !== election.term;
  return leader !== null && election.leader !== null && leader !== election.leader;
}

function findNamed(log: ReportedLog, tenures: readonly Tenure[], ids: Members['ids']): readonly Reported[] {
  const { lanes, events, reports, clock } = log;
  const leading = tenures.filter(({ role }) => role === 'leader');
  // A server's own account of a term comes first: etcd 3.2 can name a leader that was only a candidate.
  const accounts = tenures.filter(
    ({ role, end, term }) => term !== null && (role === 'leader' || (role === 'candidate' && end !== null)),
  );
  const known = new Set(accounts.map(({ lane, term }) => `${lanes[lane]} ${term}`));
  const firstWins = new Map(leading.toReversed().map(({ lane, from }) => [lanes[lane], from]));
  const wins = new Map(leading.map(({ lane, from }) => [from, `${lanes[lane]} null`]));
  const lastLines = new Map(events.map(({ lane }, event) => [lanes[lane], event]));
  // The address that a new follower logs can be out of date, and counts only if the servers' own addresses are known.
  const usesAddresses =
    !reports.some((one) => one?.kind === 'names-leader') && reports.some((one) => one?.self !== undefined);
  const found: Reported[] = [];
  let latest = '';
  for (const [event, report] of reports.entries()) {
    latest = wins.get(event) ?? latest;
    if (report?.leader === undefined || (report.term === null && clock === undefined)) continue;
    if (usesAddresses ? report.role !== 'follower' : report.kind !== 'names-leader') continue;
    const leader = lanes[ids.get(report.leader) ?? -1] ?? report.leader;
    const key = `${leader} ${report.term}`;
    if (known.has(key) || key === latest) continue;
    const win = report.term === null ? firstWins.get(leader) : undefined;
    const hasWon = win !== undefined && msBetween(log, event, win) < SAME_ELECTION_MS;
    if (hasWon && lastLines.get(leader)! >= event) continue;
    // A deposed leader of etcd 3.2, which has this log format, takes any server with a higher term for its successor.
    if (report.hasLed && events[event]!.title.includes('| raft: ')) continue;
    if (report.term !== null) known.add(key);
    latest = key;
    found.push({ election: { kind: 'reported', event, leader, term: report.term } });
  }
  return found;
}

/** A ZooKeeper follower shows that there is a leader, even if that leader's log is missing. */
function findFollowed(log: ReportedLog, tenures: readonly Tenure[], ids: Members['ids']): readonly Reported[] {
  if (log.clock === undefined) return [];
  const leading = tenures.filter(({ role }) => role === 'leader');
  const isFollowing = ({ role, synced }: Tenure) => role === 'follower' && (log.phases !== 'all' || synced !== null);
  const sequels = linkByLane(tenures.filter((one) => one.role === 'leader' || isFollowing(one)));
  const campaigns = new Map(
    tenures.flatMap((one) => (one.role === 'looking' && one.end ? [[one.end.event, one]] : [])),
  );
  const identify = ({ lane, term }: Tenure): Identity => ({ leader: log.lanes[lane]!, term });
  const found: Reported[] = [];
  let next = 0;
  /** Each server's latest time as leader, according to its own log. */
  const led = new Map<number, Tenure>();
  /** The latest leader, and the servers that have followed it. */
  let latest: Identity & Pick<Tenure, 'end'> = { leader: null, term: null, end: null };
  const followers = new Map<number, Tenure>();
  for (const tenure of tenures.filter(isFollowing)) {
    const { lane, from, term } = tenure;
    for (; next < leading.length && mayFollow(log, tenure, sequels.get(tenure), leading[next]!); next += 1) {
      const own = leading[next]!;
      led.set(own.lane, own);
      latest = { ...identify(own), end: own.end };
      followers.clear();
    }
    const campaign = campaigns.get(from);
    const self = [...ids.keys()].filter((id) => ids.get(id) === lane);
    const votes = campaign === undefined ? null : readVotes(log, campaign, self);
    const hasVotes = votes?.isNew === true;
    const followed = { leader: votes && (log.lanes[ids.get(votes.leader) ?? -1] ?? votes.leader), term };
    const isRepeat = followers.has(lane);
    // A paused leader does not log that it has been replaced, so it accounts only for followers that may be its own.
    const isLogged = [...led.values()].some((own) => {
      const isItsElection = !isRepeat && msBetween(log, own.from, from) < SAME_ELECTION_MS;
      return own.lane !== lane && !areDifferent(identify(own), followed) && (from <= own.last || isItsElection);
    });
    const isReplaced =
      areDifferent(latest, followed) || (latest.end?.event ?? Infinity) <= from || (isRepeat && hasVotes);
    const joinsOthers = [...followers.values()].some(({ end }) => end === null || end.event > from);
    const joinsLate = !isRepeat && leading[next - 1]?.end === null;
    if (!isLogged && (isReplaced || !(joinsOthers || joinsLate))) {
      found.push({ election: { kind: 'reported', event: from, ...followed }, hasVotes });
      latest = { ...followed, end: null };
      followers.clear();
    }
    followers.set(lane, tenure);
  }
  return found;
}

/** Maps each tenure to the next one of the same server. */
function linkByLane(tenures: readonly Tenure[]): ReadonlyMap<Tenure, Tenure | undefined> {
  const lanes = [...Map.groupBy(tenures, ({ lane }) => lane).values()];
  return new Map(lanes.flatMap((own) => own.map((tenure, at) => [tenure, own[at + 1]] as const)));
}

/** Clocks differ, so a server may follow a leader shortly before it is elected, unless its next role fits that time better. */
function mayFollow(log: ReportedLog, follower: Tenure, sequel: Tenure | undefined, leader: Tenure): boolean {
  const earlyMs = msBetween(log, follower.from, leader.from);
  const sequelMs = sequel === undefined ? Infinity : Math.abs(msBetween(log, sequel.from, leader.from));
  return earlyMs < SAME_ELECTION_MS && earlyMs <= sequelMs;
}

function areDifferent(a: Identity, b: Identity): boolean {
  const differ = (key: keyof Identity): boolean => a[key] !== null && b[key] !== null && a[key] !== b[key];
  return differ('leader') || differ('term');
}
