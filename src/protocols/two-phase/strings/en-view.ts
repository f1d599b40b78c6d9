/** English labels for nodes, messages and panels. */
import { plural, quantity } from '#base/english.ts';
import { does, nodeList } from '#model/strings/en-phrases.ts';
import { list } from '#protocols/shared/kit/strings/en-phrases.ts';
import { queued } from '#protocols/shared/transactions/strings/en-phrases.ts';
import { DONE, VARIANTS, VOTES } from './en-phrases.ts';
import { asTyped } from '#protocols/shared/kit/strings/texts.ts';
import type { Doubt, Obstacle } from '#protocols/two-phase/view/obstacles.ts';
import type { LaneMark } from '#model/panels/panels.ts';
import type { LegendMark } from '#model/view.ts';
import type { TimeMark } from '#protocols/two-phase/verify/timeline.ts';
import type { Presumption } from '#protocols/two-phase/node/settings.ts';
import type { Decision, LogRecord } from '#protocols/two-phase/node/state.ts';
import type { Cost, CostReason } from '#protocols/two-phase/view/costs.ts';

const OBSTACLES = {
  down: 'is down',
  paused: 'is paused',
  cut: 'cannot be reached',
  'in-doubt': 'is also in doubt',
  'read-only': 'only reads, so it cannot tell the outcome',
  'no-trace': 'has no record of the transaction',
  operator: 'only has an operator’s heuristic decision',
  'takes-over': 'is asking the acceptors',
  'acceptors-apart': 'cannot reach a majority of the acceptors',
  'not-voted': 'has not voted yet',
} as const;

function obstacleText(obstacle: Obstacle): string {
  const { node } = obstacle;
  switch (obstacle.why) {
    case 'undecided':
      return `${node} has not decided yet${obstacle.missing.length === 0 ? '' : `, as it has no vote from ${nodeList(obstacle.missing, 'or')}`}`;
    case 'knows':
      return `${node} ${obstacle.finish === null ? 'can be asked' : `has ${DONE[obstacle.finish]}`}`;
    case 'no-majority':
      return `${obstacle.needed} acceptors are needed, and ${obstacle.reached.length === 0 ? 'none' : `only ${list(obstacle.reached)}`} can be reached`;
    default:
      return `${node} ${OBSTACLES[obstacle.why]}`;
  }
}

/** Describes the obstacles, combining all peers that are in doubt into one phrase. */
function obstaclesText(obstacles: readonly Obstacle[]): readonly string[] {
  const doubting = obstacles.flatMap(({ why, ...rest }) => (why === 'in-doubt' && 'node' in rest ? [rest.node] : []));
  if (doubting.length < 2) return obstacles.map(obstacleText);
  return [
    ...obstacles.filter(({ why }) => why !== 'in-doubt').map(obstacleText),
    `${list(doubting)} are also in doubt`,
  ];
}

export const englishView = {
  roles: {
    ...asTyped('coordinator', 'participant', 'acceptor', 'down'),
    both: 'coordinator and participant',
    inDoubt: 'in doubt',
  },
  none: '–',
  fields: {
    ...asTyped('log', 'store', 'locks'),
    unforced: 'unforced log',
    finished: 'finished',
    incarnation: 'times started',
    coordinating: 'coordinating',
    participating: 'participating in',
    acceptor: 'accepted votes',
    takeovers: 'taking over',
  },
  labels: {
    WORK: 'work',
    WORKED: 'done',
    PREPARE: 'prepare',
    VOTE: 'vote',
    COMMIT: 'commit',
    ABORT: 'abort',
    ACK: 'ack',
    INQUIRY: 'inquiry',
    DECISION_REQ: 'decision?',
    DECISION: 'reply:',
    PHASE_1A: '1a',
    PHASE_1B: '1b',
    PHASE_2A: '2a',
    PHASE_2B: '2b',
    FORGOTTEN: 'forgotten',
  },
  votes: VOTES,
  unknown: 'unknown',
  /** How a transaction ended on a server. */
  outcomes: { commit: 'commit', abort: 'abort', readOnly: 'readOnly' },
  /** The phase of a transaction on a coordinator, a participant or a server that takes it over. */
  phases: {
    waiting: 'waiting',
    working: 'working',
    voting: 'voting',
    prepared: 'prepared',
    committed: 'committed',
    aborted: 'aborted',
    promising: 'promising',
    accepting: 'accepting',
  },
  record: (record: LogRecord) =>
    `${record.kind} ${record.tid}${'heuristic' in record && record.heuristic ? ' (operator)' : ''}`,
  panels: {
    costs: { title: 'Costs of the commit protocol: measured / expected', empty: 'No transaction has begun yet.' },
    locks: { title: 'Locks', empty: 'No running server has a locked key.' },
    logs: { title: 'Logs', empty: 'No records have been written yet.' },
    stores: { title: 'Stores', empty: 'No values have been stored yet.' },
    acceptors: { title: 'Acceptors', empty: 'No acceptor has received a vote yet.' },
  },
  columns: {
    ...asTyped('server', 'transaction', 'messages', 'key', 'contents', 'promised'),
    onDisk: 'on disk',
    notForced: 'not forced yet',
    coordinator: 'coordinator writes (forced)',
    participants: 'participant writes (forced)',
    why: 'remarks',
    holder: 'held by',
    waiting: 'waiting',
    accepted: 'accepted votes',
  },
  lanes: {
    tab: 'Transactions',
    empty: 'No transaction has begun yet.',
    title: (client: string, command: string) => `${client}’s transaction: ${command}`,
    coordinating: 'coordinating',
    spans: {
      working: { label: 'working', text: 'is working on the transaction' },
      inDoubt: { label: 'in doubt', text: 'has voted yes and does not know the decision' },
      committed: { label: 'committed', text: 'has committed it' },
      aborted: { label: 'aborted', text: 'has aborted it' },
      down: { label: 'crashed', text: 'is down' },
    },
    mark: (kind: LaneMark['kind'], what: TimeMark['what'], coordinates: boolean) => {
      const name = what === 'readOnly' ? 'read-only' : what;
      if (kind === 'lost') return { label: `${name} record lost`, text: 'lost in a power failure' };
      const record = kind === 'forced' || kind === 'unforced';
      const texts: { readonly [K in LaneMark['kind']]?: string } = {
        forced: coordinates && what === 'commit' ? 'the commit point' : '',
        damage: 'differs from the outcome',
        heuristic: name,
      };
      return { label: record || kind === 'readOnly' ? name : kind, text: texts[kind] ?? '' };
    },
    decision: (outcome: Decision, by: string | null, presumed: boolean) =>
      presumed ? `${outcome} (presumed)` : `${by ?? 'no server'} decides to ${outcome}`,
    nobodyDecided: 'The transaction has not been decided yet.',
    cannotDecide: ({ nodes, why, blocked }: Doubt) =>
      blocked
        ? `${nodeList(nodes)} cannot learn the outcome, because ${list(why, 'there is no server to ask')}.`
        : `${does(nodes, 'is', 'are')} waiting for the outcome.${why.length === 0 ? '' : ` ${list(why)}.`}`,
    obstacles: obstaclesText,
    waits: (node: string, names: readonly string[], blockers: readonly string[]) =>
      `${node} is waiting for ${queued(names, blockers)}.`,
    damage: (node: string, decided: Decision, outcome: Decision) =>
      `An operator has ${DONE[decided]} the transaction at ${node}, but the outcome is ${outcome}.`,
    guess: (node: string, decided: Decision, known: boolean) =>
      `An operator has ${DONE[decided]} the transaction at ${node}${known ? ', which matches the outcome' : '. The real outcome has not been decided yet'}.`,
    presumption: (answer: Decision, paxos: boolean) =>
      paxos
        ? 'Any server can take over and ask the acceptors.'
        : `A coordinator with no record of the transaction replies ${answer}.`,
  },
  costs: {
    variant: (variant: Presumption, paxos: boolean) => (paxos ? 'Paxos Commit' : VARIANTS[variant]),
    remark: (outcome: Decision | null, why: string) =>
      `${outcome === null ? 'Open' : outcome === 'commit' ? 'Committed' : 'Aborted'}. ${why}`,
    writes: ({ all, forced }: Cost['coordinator']) => `${all}\u00A0(${forced})`,
    reasons: {
      running: () => 'The counts are not final.',
      votedNo: ({ nodes }) => `${list(nodes)} voted no: no prepared record, and no decision sent.`,
      forcedNo: ({ nodes }) =>
        `${list(nodes)} forced ${plural(nodes.length, 'its abort record', 'their abort records')} before voting no, which presumed abort does not require.`,
      votedReadOnly: ({ nodes }) => `${list(nodes)} voted read-only: no records, and no decision sent.`,
      notAsked: ({ nodes }) => `${list(nodes)} did not vote.`,
      sameNode: ({ nodes, count }) =>
        `${list(nodes)} ${plural(count, 'has', 'have')} two roles, so no messages are needed between those roles.`,
      asked: ({ count }) => `${quantity(count, 'message')} for inquiries ${plural(count, 'is', 'are')} not counted.`,
      repeated: ({ count }) => `${quantity(count, 'message')} ${plural(count, 'was', 'were')} repeated.`,
      tookOver: ({ count }) => `${quantity(count, 'message')} ${plural(count, 'was', 'were')} sent for a takeover.`,
    } satisfies { readonly [why in CostReason['why']]: (reason: CostReason) => string },
    expected: (variant: string) => `As expected with ${variant}.`,
    other: (variant: string) => `This differs from what ${variant} needs.`,
  },
  modes: { shared: 'reads', exclusive: 'writes' },
  ballots: { accepted: (node: string, vote: string, ballot: string) => `${node} ${vote} (ballot ${ballot})` },
  legend: {
    leading: 'the coordinator',
    following: 'a participant',
    working: 'is working on the transaction and can still abort',
    inDoubt: 'in doubt: has voted yes and does not know the decision',
    committed: 'has committed',
    aborted: 'has aborted',
    down: 'is down',
    forced: 'a record that was forced to disk',
    unforced: 'a record that was written but not forced',
    lost: 'a record that was lost in a power failure',
    yes: 'votes yes',
    no: 'votes no',
    readOnly: 'votes read-only and is finished',
    heuristic: 'an operator’s heuristic decision',
    damage: 'heuristic decision that differs from the outcome',
    lockHeld: 'keys it has locked',
    lockWaiting: 'keys it is waiting for',
    decision: 'the transaction is decided',
  } satisfies { readonly [M in LegendMark]?: string },
};

export type ViewStrings = typeof englishView;
