/** English labels for nodes, messages, panels and the legend. */
import { capitalise, plural, quantity } from '#base/english.ts';
import type { Rung } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import type { LegendMark } from '#model/view.ts';
import type { rolesOf } from '#protocols/paxos/node/roles.ts';
import type { MessageOf } from '#protocols/paxos/node/state.ts';
import { ballotLabel, type Ballot } from '#protocols/shared/ballots/node/ballot.ts';
import { list } from '#protocols/shared/kit/strings/en-phrases.ts';
import { inBallot } from '#protocols/shared/kit/strings/en-ballot-phrases.ts';
import { asTyped } from '#protocols/shared/kit/strings/texts.ts';

const STATES = {
  preparing: 'phase 1',
  accepting: 'phase 2',
  chosen: 'chosen',
  abandoned: 'abandoned',
} as const;

const MARKS = {
  accepted: (ballot: Ballot) => `voted in ${inBallot(ballot)}`,
  promised: (ballot: Ballot) => `promised ${inBallot(ballot)}, has not voted in it`,
  refused: (ballot: Ballot) => `refused ${inBallot(ballot)}`,
  silent: (ballot: Ballot) => (ballot === 0 ? 'has not replied yet' : `has not replied in ${inBallot(ballot)}`),
};

type Nodes = readonly NodeId[];
/** The values that are safe to propose. */
type Safe = 'any' | readonly string[];

function safe(values: Safe): string {
  if (values === 'any') return 'any value';
  return values.length === 0 ? 'none yet' : values.length === 1 ? `only ${values[0]!}` : values.join(' or ');
}

export const englishView = {
  none: '–',
  down: 'down',
  leader: 'leader',
  role: ({ proposer, acceptor, learner }: ReturnType<typeof rolesOf>) => {
    if (proposer && acceptor && learner) return 'all roles';
    return (
      [proposer ? 'proposer' : '', acceptor ? 'acceptor' : '', learner ? 'learner' : '']
        .filter((word) => word !== '')
        .join(', ') || 'no role'
    );
  },
  phases: {
    idle: 'idle',
    prepare: 'phase 1',
    ready: 'phase 1 complete',
    accept: 'phase 2',
    backoff: 'backing off',
    done: 'has learned the value',
  },
  fields: {
    ...asTyped('promised', 'vBal', 'vVal', 'round', 'phase', 'ballot', 'value', 'promises', 'chosen'),
    accepts: 'votes',
    seen: 'highest ballot seen',
    tries: 'failed attempts',
    requests: 'waiting clients',
    leaderId: 'leader',
    accepted: 'votes received',
  },
  labels: {
    Prepare: ({ ballot }: MessageOf<'Prepare'>) => `prepare ${ballotLabel(ballot)}`,
    Promise: ({ ballot, vBal, vVal }: MessageOf<'Promise'>) =>
      `✓ ${ballotLabel(ballot)}${vVal === null ? '' : ` · ${vVal} @ ${ballotLabel(vBal)}`}`,
    Accept: ({ ballot, value }: MessageOf<'Accept'>) => `accept ${ballotLabel(ballot)} ${value}`,
    Accepted: ({ ballot, value }: MessageOf<'Accepted'>) => `✓ ${ballotLabel(ballot)} ${value}`,
    Nack: ({ ballot, promised }: MessageOf<'Nack'>) => `✗ ${ballotLabel(ballot)} < ${ballotLabel(promised)}`,
    Chosen: ({ value }: MessageOf<'Chosen'>) => `chosen: ${value}`,
    Query: () => 'query votes',
    Heartbeat: () => 'heartbeat',
  },
  panels: {
    servers: { title: 'Acceptors', empty: 'No server has started yet.' },
    acceptors: { title: 'Votes by ballot', empty: 'No ballot has started yet.' },
    ballots: { title: 'Ballots', empty: 'No ballot has started yet.' },
    quorums: { title: 'Quorums', empty: 'No ballot has started yet.' },
    proposers: { title: 'Proposers', empty: 'There are no proposers.' },
    learners: { title: 'Learners', empty: 'There are no learners.' },
  },
  columns: {
    ...asTyped('proposer', 'phase', 'ballot', 'value', 'promises', 'clients', 'learner'),
    knows: 'learned',
    accepts: 'votes',
    heard: 'votes received',
  },
  table: {
    columns: ['Server', 'Promised', 'Accepted', 'Learned'],
    none: 'none',
    notAcceptor: 'not an acceptor',
    proposer: 'proposer',
    ballot: inBallot,
    learned: (node: NodeId, value: string) => `${node} has learned “${value}”`,
    /** `acceptors` is null if a quorum is not just a number of acceptors. */
    chosenOnce: (acceptors: number | null) =>
      `A value is chosen once ${acceptors === null ? 'a phase 2 quorum has' : `${quantity(acceptors, 'acceptor')} ${plural(acceptors, 'has', 'have')}`} accepted it in one ballot.`,
    chosen: (values: readonly string[]) =>
      `${list(values.map((value) => `“${value}”`))} ${values.length === 1 ? 'is' : values.length === 2 ? 'are both' : 'are all'} chosen.`,
    acceptedBy: (voters: Nodes, value: string, ballot: Ballot) =>
      `${list(voters)} accepted “${value}” in ${inBallot(ballot)}.`,
  },
  matrix: {
    corner: 'ballot',
    chosen: (value: string, voters: Nodes) => `“${value}”, with votes from ${list(voters)}`,
    promised: (node: NodeId, ballot: Ballot) => `${node} has promised ${inBallot(ballot)}`,
    vote: (node: NodeId, value: string, ballot: Ballot) => `${node} voted for “${value}” in ${inBallot(ballot)}`,
    forces: (from: NodeId, vBal: Ballot, value: string, ballot: Ballot) =>
      `${from}’s vote for “${value}” in ${inBallot(vBal)} was reported and adopted in ${inBallot(ballot)}`,
  },
  ladder: {
    mark: (node: NodeId, kind: Rung['marks'][number]['kind'], ballot: Ballot) => `${node} ${MARKS[kind](ballot)}`,
    /** `values` is null until a quorum has promised. */
    safe: (values: Safe | null) => (values === null ? 'not known yet' : safe(values)),
    rung: (ballot: Ballot, owner: NodeId, value: string | null, state: Rung['state']) =>
      capitalise(
        `${inBallot(ballot)} of ${owner}: ${value === null ? 'no value yet' : `“${value}”`}, ${STATES[state]}`,
      ),
  },
  lines: {
    notChosen: 'No value is chosen yet.',
    chosen: (value: string, ballot: Ballot, voters: Nodes) =>
      `“${value}” is chosen: ${list(voters)} voted for it in ${inBallot(ballot)}.`,
    chosenToo: (value: string, ballot: Ballot, voters: Nodes) =>
      `“${value}” is chosen too: ${list(voters)} voted for it in ${inBallot(ballot)}. This violates Agreement.`,
    learned: (knowing: Nodes, others: Nodes) =>
      knowing.length === 0
        ? `No learner has learned it yet (${list(others)}).`
        : others.length === 0
          ? `All learners have learned it: ${list(knowing)}.`
          : `Learned by ${list(knowing)}, not yet by ${list(others)}.`,
    safeNext: (values: Safe) =>
      values === 'any'
        ? 'In a higher ballot any value is safe.'
        : values.length === 0
          ? 'In a higher ballot no value is safe yet: lower ballots may still choose one.'
          : `In a higher ballot ${safe(values)} is safe.`,
    waits: (node: NodeId, millis: number) =>
      `${node} has been able to reach its quorums for ${millis} ms, but no value is chosen yet.`,
    grid: 'Each row is a phase 1 quorum, and each column is a phase 2 quorum. Every row shares an acceptor with every column.',
    gridApart: 'The rule “Quorums intersect” is off: a row is a quorum in both phases, and two rows share no acceptor.',
    gridBallot: (ballot: Ballot) => `Showing ${inBallot(ballot)}, the highest so far.`,
    gridQuorum: (phase: number, nodes: Nodes) => `phase ${phase}: ${list(nodes)}`,
  },
  knowledge: {
    notYet: 'not yet',
    knows: (value: string) => value,
    wrong: (value: string) => `${value}, which was not chosen`,
  },
  legend: {
    leading: 'proposer with a quorum of promises, or leader',
    following: 'acceptor',
    seeking: 'proposer in phase 1',
    learning: 'learner that has not learned the value',
    promised: 'highest ballot that the acceptor has promised',
    force: 'a reported vote whose value a later ballot adopted',
    accepted: 'the acceptor voted for this value',
    chosen: 'chosen, but this acceptor does not know yet',
    learned: 'chosen by a quorum, and known to this acceptor',
    doomed: 'voted for, but another value is chosen',
    refused: 'refused',
    silent: 'no reply yet',
    phase1: 'phase 1 quorum: a row',
    phase2: 'phase 2 quorum: a column',
  } satisfies { readonly [M in LegendMark]?: string },
};

export type ViewStrings = typeof englishView;
