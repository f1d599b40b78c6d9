/**
 * The properties that must always hold, and the outcomes that a run should reach. The most widely relevant come first.
 */
import { at, items } from '#base/sequence.ts';
import { namesNode } from '#model/cause.ts';
import { exemptionOf, type Exemption } from '#model/property.ts';
import type { Env, Millis, NodeId, Params } from '#model/protocol.ts';
import { clientAnswered } from '#protocols/shared/kit/verify/each.ts';
import {
  firstViolation,
  propertyMakers,
  propertiesFromTable,
  type PropertyParamsOf,
} from '#protocols/shared/kit/verify/properties.ts';
import { overdue } from '#protocols/shared/kit/verify/liveness.ts';
import { explainedFactor } from '#protocols/shared/kit/verify/setbacks.ts';
import { unlockedKey } from '#protocols/shared/transactions/node/locks.ts';
import {
  numberSetting,
  countsVotes,
  decidesAlone,
  timeoutOf,
  variantOf,
} from '#protocols/three-phase/node/settings.ts';
import type {
  DecisionRecord,
  Durable,
  StateLetter,
  Message,
  Outcome,
  SiteDurable,
  State,
} from '#protocols/three-phase/node/state.ts';
import { ruleOn } from '#protocols/three-phase/node/rules.ts';
import { decisionOf } from '#protocols/three-phase/node/turn.ts';
import { isBlocked } from './blocked.ts';
import { CASES } from './cases.ts';
import { INITIAL_OBSERVED, isTimely, transactionSeen, type NewDecision, type ThreePhaseObserved } from './observer.ts';
import { recordChange, diskOf, latestOf, memoryOf, isOperational, type SiteMoment, type SiteWorld } from './records.ts';
import type { SeenTransaction } from './seen.ts';

const { always, timed, sometimes, where, withBystanders } = propertyMakers<
  State,
  Message,
  Durable,
  ThreePhaseObserved
>();

interface Around extends Pick<SiteMoment, 'world' | 'effects'> {
  readonly observed: ThreePhaseObserved;
  /** The environment of the site that decided, or null if it crashed in that step. */
  readonly env: Env | null;
}

/** Builds a property that checks each decision in an event, given what is known about its transaction. */
const ofNews =
  (property: typeof always) =>
  <const T extends Params>(
    source: string,
    ask: (news: NewDecision, known: SeenTransaction | undefined, around: Around) => T | null,
  ) =>
    where(
      (_moment, _was, { news }) => news.length > 0,
      property(source, 'states', ({ node, world, effects }, _was, observed) => {
        if (observed.news.length === 0) return null;
        const around = { world, effects, observed, env: memoryOf(world.nodes[node!])?.env ?? null };
        return firstViolation(observed.news, (news) => ask(news, transactionSeen(observed, news.ending.tid), around));
      }),
    );
const [alwaysOf, timedOf, sometimesOf] = [ofNews(always), ofNews(timed), ofNews(sometimes)];

/**
 * Builds a property that checks every other site when a transaction commits. It does not apply to the quorum-based
 * variants.
 */
function besideCommitted<const T extends Params>(
  source: string,
  ask: (beside: { tid: string; site: NodeId; other: NodeId; state: StateLetter }) => T | null,
) {
  const property = alwaysOf(source, ({ site, ending: { tid, outcome } }, known, { env, world }) =>
    outcome === 'abort' || known === undefined || env === null || countsVotes(env)
      ? null
      : firstViolation(known.sites, (other) =>
          other === site || !isOperational(world.nodes[other], tid)
            ? null
            : ask({ tid, site, other, state: known.letters[other]! }),
        ),
  );
  return {
    // A site that commits on a timeout does not wait for the others, so only their own disks can have set them back.
    ...withBystanders(
      property,
      (disk, params, _observed, { effects }) =>
        effects.some((effect) => effect.type === 'note' && effect.note === 'decides-by-timeout') &&
        !namesNode(params, disk.node),
    ),
    notApplicable: (cluster: Pick<Env, 'config'>) => (countsVotes(cluster) ? exemptionOf('quorums') : null),
    exemption: falseSuspicion,
  };
}

/**
 * A false suspicion explains the failure if the site that is behind was left out, or gave up on one that has committed.
 * It does not excuse a coordinator for leaving out a site because a rule is off.
 */
function falseSuspicion(
  params: Params,
  observed: ThreePhaseObserved,
  { node, world, effects }: SiteMoment,
): Exemption | null {
  const { misjudged, letters } = transactionSeen(observed, String(params['tid']))!;
  // Without this rule, the coordinator suspects the sites that it has never asked to pre-commit.
  if (!ruleOn(memoryOf(world.nodes[node!])!.env, 'unanimous')) return null;
  const hasSkipped = effects.some(
    (effect) => effect.type === 'note' && ['commits-unacknowledged', 'tr4-shortcut'].includes(effect.note),
  );
  const explains = (site: NodeId): boolean => namesNode(params, site) || (!hasSkipped && letters[site] === 'c');
  return misjudged.some(({ site }) => explains(site)) ? exemptionOf('false-suspicion') : null;
}

/**
 * The liveness bound, in timeouts. It allows for waiting once for each site, and for coordinators interrupting each
 * other.
 */
const MOST_TIMEOUTS = 40;

/** Sites that have backed off during a fault keep their longer timeouts until they decide. */
function largestBackOff({ nodes }: SiteWorld, observed: ThreePhaseObserved, { tid, sites }: SeenTransaction): number {
  const faultsEnded = Math.max(observed.lastFault, observed.slowUntil);
  const factors = sites.map((id) => {
    const reached = memoryOf(nodes[id])?.live[tid]?.backOff.factor ?? 1;
    return Math.min(reached, explainedFactor(observed.setbacks, tid, id, faultsEnded));
  });
  return Math.max(...factors);
}

type Overdue = Pick<SeenTransaction, 'tid' | 'sites'> & { site: NodeId; state: StateLetter; since: Millis; env: Env };

/** Builds a property that checks each overdue undecided transaction at the acting site. */
function ofOverdue<const T extends Params>(source: string, ask: (late: Overdue, world: SiteWorld) => T | null) {
  return timed(source, ({ node: site, world }, _was, observed) => {
    const memory = site === null ? null : memoryOf(world.nodes[site]);
    if (memory === null) return null;
    const { env, live } = memory;
    const limit = numberSetting(env, 'lockWait') + MOST_TIMEOUTS * timeoutOf(env);
    if (world.now - observed.lastFault <= limit) return null;
    return firstViolation(Object.values(live), ({ entry: { tid, state } }) => {
      const known = state === 'q' ? undefined : transactionSeen(observed, tid);
      const since = overdue(world.now, limit, observed.lastFault, observed.slowUntil, known?.began);
      if (known === undefined || since === null || !isTimely(world, env)) return null;
      if (since < limit * largestBackOff(world, observed, known)) return null;
      return ask({ tid, site: site!, sites: known.sites, state, since, env }, world);
    });
  });
}

/** How many timeouts it takes for all slow messages to arrive. */
const SETTLED = 10;

const PROPERTIES = {
  /** `assumed` is true for variants that guarantee this only without partitions and false suspicion. */
  AC1: withBystanders(
    alwaysOf('BHG §7.3, AC1', ({ site, ending: { tid, outcome } }, known, { observed, env }) => {
      const first =
        known === undefined
          ? items(observed.firsts).find((each) => each?.tid === tid)
          : at(observed.firsts, known.number - 1);
      if (first == null || first.outcome === outcome) return null;
      const misjudged = [...new Set(known?.misjudged.map((mistake) => mistake.site))];
      const assumed = env !== null && !countsVotes(env);
      return { tid, site, outcome, first: first.by, firstOutcome: first.outcome, assumed, misjudged };
    }),
    (_disk, { tid, site, outcome, first, assumed, misjudged }, _observed, { world }) => {
      if (!assumed) return false;
      const { env } = memoryOf(world.nodes[site])!;
      // A site that has lost its vote aborts for another reason than a timeout in doubt.
      const endings = latestOf(world.nodes[outcome === 'abort' ? site : first])?.endings;
      const why = endings && decisionOf({ env, endings }, tid)?.why;
      return (misjudged.length > 0 || decidesAlone(env)) && (why == null || why === 'all-uncertain' || why === 'alone');
    },
  ),
  /** A transaction commits only if all sites voted yes. */
  AC2: alwaysOf('BHG §7.3, AC3', ({ site, ending: { tid, outcome } }, known) => {
    if (outcome === 'abort' || known?.whole !== true) return null;
    const { sites, votes } = known;
    const missing = sites.filter((voter) => votes[voter] !== 'yes' && voter !== sites[0]);
    if (missing.length === 0) return null;
    return { tid, site, missing, said: missing.some((voter) => votes[voter] === 'no') ? 'no' : 'nothing' };
  }),
  /** A transaction commits if all sites voted yes and there was no fault during or shortly before it. */
  AC3: timedOf('BHG §7.3, AC4', ({ site, ending: { tid, outcome } }, known, { observed, world, env }) => {
    if (outcome === 'commit' || known?.whole !== true || env === null) return null;
    const { sites, votes, began } = known;
    const allYes = sites.every((voter, place) => place === 0 || votes[voter] === 'yes');
    const calm = Math.max(observed.lastFault + SETTLED * timeoutOf(env), observed.slowUntil) < began;
    return calm && allYes && isTimely(world, env) ? { tid, site, sites } : null;
  }),
  /** A decision is final. */
  AC4: alwaysOf('BHG §7.3, AC2', ({ site, was, ending: { tid, outcome } }) =>
    was === null || was.outcome === outcome ? null : { tid, site, was: was.outcome, is: outcome },
  ),
  /** Liveness: once all sites have been up for long enough, all of them know the outcome. */
  AC5: ofOverdue('BHG §7.3, AC5', ({ tid, site, sites, state, since, env }, { nodes }) =>
    sites.every((other) => nodes[other]?.status === 'up') && mayDecide(env, sites.length, sites.length)
      ? { tid, site, state, since }
      : null,
  ),
  /**
   * Liveness as 3PC guarantees it: the surviving sites decide without the crashed ones. In E3PC they must form a
   * quorum.
   */
  NB: {
    ...ofOverdue('Skeen §4, BHG §7.5', ({ tid, site, sites, state, since, env }, { nodes }) => {
      const up = sites.filter((other) => isOperational(nodes[other], tid));
      if (!isOperational(nodes[site], tid) || sites.some((other) => nodes[other]?.status === 'paused')) return null;
      return !countsVotes(env) || (variantOf(env) === 'e3pc' && mayDecide(env, sites.length, up.length))
        ? { tid, site, state, since, up }
        : null;
    }),
    notApplicable: (cluster: Pick<Env, 'config'>) => (variantOf(cluster) === 'quorum' ? exemptionOf('quorums') : null),
  },
  /** The purpose of the third phase: no site is uncertain while another one has committed, so no site is blocked. */
  NB1: besideCommitted('Skeen §4, the nonblocking theorem', ({ tid, site, other, state }) =>
    state === 'w' ? { tid, site, uncertain: other } : null,
  ),
  NB2: besideCommitted('BHG §7.5, rule NB', (beside) => (beside.state === 'p' || beside.state === 'c' ? null : beside)),
  /**
   * Sites obey only the newest coordinator, even across restarts. A decision is accepted from any site, because it is
   * final.
   */
  Rank: always('BHG §7.5; E3PC, last_elected', ({ node, packet, effects }, _was, observed) => {
    const message = packet?.message;
    if (message?.type !== 'PreCommit' && message?.type !== 'PreAbort' && message?.type !== 'StateReq') return null;
    const { tid, type, rank } = message;
    const obeyed = node === null ? 0 : (transactionSeen(observed, tid)?.obeyed[node] ?? 0);
    const did = effects.some(
      (effect) => effect.type === 'send' && (effect.message.type === 'Ack' || effect.message.type === 'State'),
    );
    return rank < obeyed && did ? { tid, site: node!, message: type, from: packet!.from, rank, obeyed } : null;
  }),
  /**
   * Skeen '82: Vc sites are committable before any site commits, and Va sites are abortable before a pre-abort becomes
   * an abort.
   */
  Quorum: {
    ...always('Skeen ’82; E3PC', 'states', (moment, was, observed) => {
      const change = observed.news.length === 0 ? null : recordChange(moment, was);
      const env = change === null ? undefined : (memoryOf(change.after) ?? memoryOf(change.before))?.env;
      if (env === undefined || !countsVotes(env)) return null;
      return firstViolation(observed.news, ({ site, ending: { tid, outcome, why } }) => {
        const known = transactionSeen(observed, tid);
        if (known?.whole !== true || (outcome === 'abort' && why !== 'pre-aborted')) return null;
        const need = requiredVotes(env, known.sites.length)[outcome];
        const have = largest(known.attempts, outcome === 'commit' ? 'p' : 'pa', variantOf(env) === 'e3pc');
        return have.length < need ? { tid, site, outcome, need, have } : null;
      });
    }),
    notApplicable: (cluster: Pick<Env, 'config'>) => (countsVotes(cluster) ? null : exemptionOf('no-quorums')),
  },
  /** No message reports state that a power failure could erase. */
  WAL: always('BHG §7.5, recovery', ({ node, effects }, was) => {
    let disk = node === null ? null : diskOf(was.nodes[node]);
    return firstViolation(effects, (effect) => {
      if (effect.type === 'persist') disk = effect.durable.kind === 'server' ? effect.durable : null;
      if (effect.type !== 'send') return null;
      const { to, message } = effect;
      const tid = 'tid' in message ? message.tid : message.type === 'ClientReply' ? `${to}.${message.seq}` : null;
      const missing = tid === null ? null : unwritten(message, tid, disk);
      return missing === null ? null : { tid: tid!, site: node!, to, message: message.type, missing };
    });
  }),
  /** A site that has voted yes and does not know the outcome keeps its locks, even after a restart. */
  InDoubtLocks: always('BHG §7.5, recovery', 'states', (moment, was) => {
    const change = recordChange(moment, was);
    const [now, before] = change === null ? [null, null] : [memoryOf(change.after), memoryOf(change.before)];
    if (now === null || (now.live === before?.live && now.locks === before.locks) || now.env.servers.length === 1)
      return null;
    return firstViolation(Object.values(now.live), ({ entry: { tid, state, ops } }) => {
      const key = state === 'q' ? undefined : unlockedKey(now.locks, tid, ops);
      return key === undefined ? null : { tid, site: change!.id, state, key };
    });
  }),
  Committed: sometimesOf('BHG §7.5', ({ site, ending: { tid, outcome } }) =>
    outcome === 'commit' ? { tid, site } : null,
  ),
  Aborted: sometimesOf('BHG §7.5', ({ site, ending: { tid, outcome } }) =>
    outcome === 'abort' ? { tid, site } : null,
  ),
  /** A site other than the first coordinator decided the transaction. */
  Terminated: sometimesOf('BHG §7.5, termination', ({ site, ending: { tid } }, known, { effects }) => {
    const last = known?.coordinators.at(-1);
    const decides = effects.some((effect) => effect.type === 'fact' && effect.fact.type === 'decides');
    return last?.node === site && decides ? { tid, site, rank: last.rank } : null;
  }),
  /** The quorum-based variants block if no quorum is reachable. In the others, only a recovering site can block. */
  Blocked: {
    ...sometimes('Skeen ’82; BHG §7.5, total failure', ({ node, choice, world }, _was, { lastFault }) => {
      // A blocked site keeps timing out, so until there is a fault it is enough to look at timeouts.
      const hasHadFault = lastFault !== INITIAL_OBSERVED.lastFault;
      const sites = hasHadFault ? Object.keys(world.nodes) : choice?.type === 'fire' ? [node!] : [];
      return firstViolation(sites, (site) => {
        const tid = Object.keys(memoryOf(world.nodes[site])?.live ?? {}).find((one) => isBlocked(world, site, one));
        return tid === undefined ? null : { tid, site };
      });
    }),
    failureOf: () => ({ property: 'non-blocking', exemption: exemptionOf('no-quorum') }),
  },
  Answered: sometimes('BHG §7.1', clientAnswered),
};

export type PropertyParams = PropertyParamsOf<typeof PROPERTIES>;
export type ThreePhaseProperty = keyof PropertyParams;

export const THREE_PHASE_PROPERTIES = propertiesFromTable(PROPERTIES, CASES);

/** The quorums that the settings require among a transaction's sites. One that is not set just overlaps the other. */
function requiredVotes(env: Env, sites: number): { readonly commit: number; readonly abort: number } {
  const [Vc, Va] = [numberSetting(env, 'Vc'), numberSetting(env, 'Va')];
  const implied = Va > 0 ? Math.max(1, env.servers.length + 1 - Va) : Math.floor(sites / 2) + 1;
  const commit = Math.min(sites, Vc > 0 ? Vc : implied);
  return { commit, abort: Math.min(sites, Va > 0 ? Va : sites + 1 - commit) };
}

/** With larger quorums than necessary, Skeen's protocol may wait forever even if all sites are up. */
function mayDecide(env: Env, votes: number, here: number): boolean {
  if (!countsVotes(env)) return true;
  const { commit, abort } = requiredVotes(env, votes);
  return here >= Math.max(commit, abort) && (variantOf(env) === 'e3pc' || commit + abort <= votes + 1);
}

/** The record that a message depends on but the disk does not have, or null. */
function unwritten(message: Message, tid: string, disk: SiteDurable | null) {
  const entry = disk?.entries[tid];
  switch (message.type) {
    case 'Yes':
      return entry === undefined ? 'yes' : null;
    case 'Ack':
      return entry?.state === message.state ? null : 'pre-commit';
    case 'State':
    case 'StateReq':
      return entry !== undefined && entry.elected >= message.rank ? null : 'rank';
    case 'DoCommit':
      return outcomeOn(disk, tid) === 'commit' ? null : 'decision';
    case 'Abort':
    case 'No':
      return outcomeOn(disk, tid) === 'abort' ? null : 'decision';
    case 'ClientReply':
      if (message.status !== 'ok' && message.status !== 'refused') return null;
      return outcomeOn(disk, tid) === (message.status === 'ok' ? 'commit' : 'abort') ? null : 'decision';
    default:
      return null;
  }
}

/** Searches from the end, because the disk holds every decision of the run and the wanted one is usually recent. */
function outcomeOn(disk: SiteDurable | null, tid: string): Outcome | undefined {
  const isWanted = (ending: DecisionRecord | null): boolean => ending?.tid === tid;
  return disk?.endings.chunks.findLast((chunk) => chunk.findLast(isWanted))?.findLast(isWanted)?.outcome;
}

/** The largest set of sites that were moved to the goal state. In E3PC they must belong to the same attempt. */
function largest(attempts: SeenTransaction['attempts'], goal: 'p' | 'pa', same: boolean): readonly string[] {
  const groups = Object.values(attempts).flatMap((attempt) => (attempt.goal === goal ? [attempt.sites] : []));
  if (!same) return [...new Set(groups.flat())];
  return groups.toSorted((a, b) => b.length - a.length)[0] ?? [];
}
