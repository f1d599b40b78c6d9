/** Answers "Can Paxos produce these votes?", and describes each ballot of the run that shows how. */
import type { Caption, Origin, OriginModel } from '#model/origin.ts';
import type { Env, NodeId } from '#model/protocol.ts';
import type { Disks } from '#model/start.ts';
import { LIMITS, type Moment } from '#model/world.ts';
import { isQuorum, type Roles } from '#protocols/paxos/node/roles.ts';
import type { Claims } from '#protocols/paxos/node/notes.ts';
import type { ServerDurable } from '#protocols/paxos/node/state.ts';
import { rolesIfValid } from '#protocols/paxos/start/contradiction.ts';
import { paxosOriginStrings, type OriginPhrase } from '#protocols/paxos/strings/en-origin.ts';
import { format, isPlainBallot } from '#protocols/paxos/text/format.ts';
import {
  ballotAbove,
  ballotLabel,
  ballotOf,
  proposerOf,
  roundOf,
  type Ballot,
} from '#protocols/shared/ballots/node/ballot.ts';
import { readDisks } from '#protocols/shared/kit/text/disk.ts';
import { claimsOf } from '#protocols/shared/kit/verify/claims.ts';
import { planBallots, type PlannedBallot, type Problem, type Vote } from './plan.ts';
import { stageBallots } from './staging.ts';

/** A run needs a failed ballot for every round that a proposer skips. */
const MAX_PLAYED_ROUND = 200;
const KEPT_SETTINGS = ['proposers', 'acceptors', 'learners', 'quorums', 'gridColumns', 'phase1', 'phase2'];

export const paxosOrigin: OriginModel = { strings: paxosOriginStrings, explain, captions, printState };

interface Typed extends Problem {
  /** The ballots were typed as plain numbers, so there is only one per round. */
  readonly isPlain: boolean;
}

const labelOf = (ballot: Ballot, { isPlain }: Typed): string =>
  isPlain ? String(roundOf(ballot)) : ballotLabel(ballot);

function readVotes(disks: Disks, env: Env, roles: Roles): Typed {
  const { servers } = env;
  const all = readDisks(disks, env, format);
  const voted = all.filter(({ vVal }) => vVal !== null);
  const isPlain = voted.every(({ given }) => isPlainBallot(given['vBal']));
  return {
    roles,
    isPlain,
    votes: Object.fromEntries(voted.map(({ id, vBal, vVal }) => [id, { ballot: vBal, value: vVal! }])),
    promised: Object.fromEntries(
      all.flatMap(({ id, given, promised }) => ('promised' in given ? [[id, promised]] : [])),
    ),
    ballotAfter: (ballot) =>
      isPlain
        ? format({ promised: roundOf(ballot) + 1 }, env).promised
        : Math.min(...servers.map((id) => ballotAbove(ballot, id, servers))),
  };
}

function explain(disks: Disks, env: Env): Origin<OriginPhrase> {
  const roles = rolesIfValid(env);
  const typed = roles && readVotes(disks, env, roles);
  if (typed === null || Object.keys(typed.votes).some((id) => !typed.roles.acceptors.includes(id)))
    return { answer: 'unknown', reason: [['notAcceptors']] };
  const found = planBallots(typed);
  if ('plan' in found) return describePlan(found.plan, typed, env);
  const relaxed = planBallots({ ...typed, promised: {} });
  if ('plan' in relaxed) return { answer: 'unknown', reason: [['lowPromises']] };
  const { phase1, acceptors } = typed.roles;
  if (typeof phase1 !== 'number') return { answer: 'unknown', reason: [['noPlan']] };
  const values = new Set(Object.values(typed.votes).map(({ value }) => value)).size;
  if (values - 1 > acceptors.length - phase1)
    return { answer: 'no', reason: [['manyValues', values, phase1, acceptors.length]] };
  const { stuck } = relaxed;
  if (stuck === null) return { answer: 'unknown', reason: [['noPlan']] };
  const reason: OriginPhrase[] = [['noQuorum', labelOf(stuck.ballot, typed), stuck.value, phase1]];
  return { answer: 'no', reason: [...reason, [typed.isPlain ? 'wholeNumbers' : 'ownBallots']] };
}

/** A plan for the cluster as it is, in which a proposer that is also an acceptor always promises and votes itself. */
function planInPlace(typed: Typed, { servers }: Env): readonly PlannedBallot[] | null {
  const { roles, isPlain } = typed;
  const { acceptors, proposers } = roles;
  const found = planBallots({
    ...typed,
    ownerOf: (ballot) => acceptors.find((id) => id === proposerOf(ballot, servers)),
    ballotAfter(ballot, voter) {
      const able = proposers.filter((id) => id === voter || !acceptors.includes(id));
      return isPlain
        ? typed.ballotAfter(ballot, voter)
        : Math.min(...able.map((id) => ballotAbove(ballot, id, servers)));
    },
  });
  // A server that is a quorum by itself can neither fail a ballot nor forget the chosen value.
  const canPropose = (node: NodeId): boolean =>
    proposers.includes(node) && !([1, 2] as const).some((phase) => isQuorum(roles, phase, (id) => id === node));
  return 'plan' in found && found.plan.every(({ ballot }) => canPropose(proposerOf(ballot, servers)!))
    ? found.plan
    : null;
}

/** Gives the ballots to added servers that only propose. They keep their order, and their rounds if there is room. */
function addProposers(plan: readonly PlannedBallot[], { servers: own }: Env) {
  const usual = Array.from({ length: LIMITS.servers }, (_, at) => `n${at + 1}`);
  const free = [...usual.slice(own.length), ...usual.slice(0, own.length)].filter((id) => !own.includes(id));
  const spare = free.slice(0, LIMITS.servers - own.length);
  const servers = [...own, ...spare];
  if (spare.length === 0) return null;
  const moved = new Map<Ballot, Ballot>();
  for (const { ballot } of plan) {
    const last = Math.max(ballotOf(roundOf(ballot), own[0]!, servers), ...moved.values());
    moved.set(ballot, Math.min(...spare.map((id) => ballotAbove(last, id, servers))));
  }
  const added = [...new Set([...moved.values()].map((ballot) => proposerOf(ballot, servers)!))];
  const move = <V extends Vote>(vote: V): V => ({ ...vote, ballot: moved.get(vote.ballot)! });
  const moveAll = ({ after }: PlannedBallot) =>
    Object.fromEntries(Object.entries(after).map(([id, vote]) => [id, move(vote)]));
  return { added, plan: plan.map((step) => ({ ...move(step), after: moveAll(step) })) };
}

function describePlan(general: readonly PlannedBallot[], typed: Typed, env: Env): Origin<OriginPhrase> {
  const { acceptors } = typed.roles;
  const inPlace = planInPlace(typed, env);
  const plan = inPlace ?? general;
  const isPlayable = plan.every(({ ballot, value }) => roundOf(ballot) <= MAX_PLAYED_ROUND && !/\s/.test(value));
  const played = !isPlayable ? null : inPlace === null ? addProposers(plan, env) : { plan, added: [] };
  const servers = [...env.servers, ...(played?.added ?? [])];
  const rows = plan.map(({ ballot, quorum, after }, at) => {
    const cellsOf = (vote?: Vote) =>
      vote === undefined
        ? []
        : [{ epoch: vote.ballot, text: `${vote.value} ${labelOf(vote.ballot, typed)}`, count: 1 }];
    return {
      epoch: ballot,
      label: labelOf(ballot, typed),
      leader: proposerOf(typed.isPlain && played !== null ? played.plan[at]!.ballot : ballot, servers)!,
      voters: quorum,
      after: Object.fromEntries(acceptors.map((id) => [id, cellsOf(after[id])])),
    };
  });
  const unseen = rows.filter(({ epoch }) => Object.values(typed.votes).every(({ ballot }) => ballot !== epoch));
  const reason: OriginPhrase[] = unseen.length === 0 ? [] : [['unseenBallots', unseen.map(({ label }) => label)]];
  if (played === null)
    return { answer: 'yes', reason: [...reason, ['notPlayed', LIMITS.servers, MAX_PLAYED_ROUND]], rows };
  if (inPlace === null) reason.push(['addsProposers', played.added, !typed.isPlain]);
  const config = {
    ...Object.fromEntries(KEPT_SETTINGS.map((key) => [key, env.config[key]!])),
    ...(inPlace === null && { acceptors: acceptors.join(), proposers: '' }),
    queryEvery: 0,
  };
  return { answer: 'yes', reason, rows, staging: stageBallots(played.plan, { servers, config, off: [] }) };
}

function captions(moments: readonly Moment[], servers: readonly NodeId[]): readonly Caption<OriginPhrase>[] {
  const claimed = claimsOf<Claims>();
  const proposals = moments.filter((moment) => claimed(moment, 'proposes').length > 0);
  return proposals.flatMap((moment, at): Caption<OriginPhrase>[] => {
    const { ballot, value, from, promises } = claimed(moment, 'proposes')[0]!;
    const [label, { seq }] = [ballotLabel(ballot), moment.world];
    const own = moments.slice(seq, proposals[at + 1]?.world.seq);
    const voters = servers.filter((id) => own.some((one) => one.node === id && claimed(one, 'votes').length > 0));
    const next = own.find(({ choice }) => choice?.type === 'request');
    const to = (next?.world.seq ?? seq + own.length) - 1;
    const hasLosses = moments.slice(seq, to + 1).some(({ losses }) => losses.length > 0);
    return [
      { to: seq, name: ['prepare', label], text: ['proposes', moment.node!, promises.toSorted(), value, from] },
      { to, name: ['accept', label], text: ['accepts', voters, value, hasLosses] },
    ];
  });
}

function printState({ world }: Moment<unknown, unknown, ServerDurable>, env: Env): readonly string[] {
  return (rolesIfValid(env)?.acceptors ?? []).map((id) => {
    const disk = world.nodes[id]!.durable;
    return `${id}: ${disk?.vVal == null ? '–' : `${disk.vVal} ${ballotLabel(disk.vBal)}`}`;
  });
}
