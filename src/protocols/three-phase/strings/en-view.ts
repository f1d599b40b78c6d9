/** English labels for sites, messages, panels and the legend. */
import { isOrAre, list } from '#protocols/shared/kit/strings/en-phrases.ts';
import { DONE, REASONS, STATES } from './en-phrases.ts';
import { keys } from '#protocols/shared/transactions/strings/en-phrases.ts';
import { asTyped } from '#protocols/shared/kit/strings/texts.ts';
import type { LaneMark } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import type { LegendMark } from '#model/view.ts';
import type { SiteLane } from '#protocols/three-phase/verify/seen.ts';
import type { StateLetter, Outcome } from '#protocols/three-phase/node/state.ts';

type Nodes = readonly NodeId[];
type SpanStatus = SiteLane['spans'][number]['status'];

const SPANS = {
  q: 'has not voted and can still abort unilaterally',
  w: 'has voted yes and does not know how the others voted',
  p: 'has received the pre-commit',
  pa: 'has received the pre-abort',
  c: 'has committed',
  a: 'has aborted',
} as const;
const RECORDS = { q: 'start', w: 'yes', p: 'pre-commit', pa: 'pre-abort', c: 'commit', a: 'abort' } as const;
const MARKS = {
  q: 'nothing',
  w: 'its yes vote',
  p: 'its pre-commit',
  pa: 'its pre-abort',
  c: 'the commit',
  a: 'the abort',
} as const;

export const englishView = {
  none: '–',
  roles: {
    ...asTyped('coordinator', 'participant', 'blocked', 'down'),
    elected: 'elected coordinator',
    inDoubt: 'voted yes',
    recovering: 'recovering',
  },
  states: STATES,
  waits: {
    ...asTyped('locks', 'votes', 'decision', 'states'),
    answers: 'replies',
    preCommit: 'pre-commit',
    acks: 'acknowledgements',
    elected: 'the elected coordinator',
    order: 'the new coordinator',
    blocked: 'enough votes',
    retry: 'another attempt',
  },
  fields: {
    ...asTyped('undecided', 'decided', 'store', 'locks', 'sites', 'rank', 'reads', 'why', 'state'),
    waits: 'waits for',
    up: 'considers up',
    ranks: 'rank (last_elected)',
    tid: 'transaction',
    ops: 'operations',
    after: 'recovered sites',
    reported: 'state',
    heard: 'considers up',
  },
  labels: {
    CanCommit: 'can commit?',
    Yes: '✓ yes',
    No: '✗ no',
    PreCommit: 'pre-commit',
    PreAbort: 'pre-abort',
    Ack: '✓ ack',
    DoCommit: 'commit',
    Abort: 'abort',
    Elect: 'take over',
    StateReq: 'state?',
    State: 'state',
    Newer: '✗ newer rank',
    Blocked: 'blocked',
    DecisionReq: 'decided?',
    Undecided: 'unknown',
  },
  panels: {
    concurrency: { title: 'Concurrency sets', empty: 'No state has occurred yet.' },
    termination: { title: 'Termination', empty: 'No site is collecting votes, states or acknowledgements.' },
    lanes: { title: 'Transactions', empty: 'No transaction has begun yet.' },
    sites: { title: 'Sites', empty: 'No site has started yet.' },
    locks: { title: 'Locks', empty: 'No running site has a locked key.' },
    quorums: { title: 'Votes', empty: 'No transaction is undecided.' },
    verdicts: { title: 'Agreement', empty: 'No transaction is decided yet.' },
  },
  columns: {
    ...asTyped('transaction', 'site', 'state', 'coordinator', 'rank', 'rule', 'key', 'waiting', 'decided'),
    answers: 'replies',
    ...asTyped('undecided', 'store', 'committable', 'abortable', 'uncertain'),
    waits: 'waits for',
    holder: 'held by',
    theory: 'expected',
    seen: 'seen in this run',
    commit: 'Vc',
    abort: 'Va',
    attempt: 'latest attempt',
  },
  lanes: {
    title: (command: string) => `The transaction: ${command}`,
    span: (letter: StateLetter, status: SpanStatus) =>
      status === 'down'
        ? `its log says it is ${STATES[letter]}`
        : `${SPANS[letter]}${status === 'recovering' ? '; it is recovering and asking for the decision' : ''}`,
    label: (letter: StateLetter, status: SpanStatus) =>
      status === 'down' ? 'down' : `${STATES[letter]}${status === 'paused' ? ' (paused)' : ''}`,
    mark: (kind: LaneMark['kind'], letter: StateLetter) =>
      kind === 'yes' || kind === 'no'
        ? ''
        : kind === 'forced'
          ? `forces ${MARKS[letter]} to disk`
          : 'logs which sites it considers up',
    markLabel: (kind: LaneMark['kind'], letter: StateLetter) =>
      kind === 'yes' || kind === 'no' ? kind : kind === 'forced' ? RECORDS[letter] : '',
    decided: (outcome: Outcome, by: NodeId) => `${by} decides first: ${outcome}`,
  },
  lines: {
    uncertain: (site: NodeId, leader: NodeId) =>
      `${site} cannot decide: it is uncertain and is waiting for ${leader}. It does not know whether all sites voted yes.`,
    mayAbort: (site: NodeId) => `${site} has not voted, so it can still abort unilaterally.`,
    waitsForCoordinator: (site: NodeId, leader: NodeId, state: string) =>
      `${site} is ${state} and is waiting for ${leader}.`,
    asksStates: (site: NodeId, missing: Nodes) =>
      `${site} has taken over but cannot decide yet: it is waiting for the state of ${list(missing)}.`,
    awaitsAcks: (site: NodeId, missing: Nodes) =>
      `${site} cannot decide yet: it is waiting for acknowledgements from ${list(missing)}.`,
    awaitsVotes: (site: NodeId, missing: Nodes) =>
      `${site} cannot pre-commit yet: it has no yes vote from ${list(missing)}.`,
    waitsForLocks: (site: NodeId, names: readonly string[]) =>
      `${site} has not voted: it is waiting for ${keys(names)}.`,
    byTimeout: (site: NodeId, outcome: Outcome) =>
      `${site} will ${outcome} after its own timeout if it receives nothing.`,
    blocked: (site: NodeId, commit: number, abort: number, of: number) =>
      `${site} cannot decide: committing needs ${commit} of ${of} sites to be committable, and aborting needs ${abort} to be abortable.`,
    recovering: (site: NodeId, crashed: boolean, missing: Nodes) =>
      `${site} cannot decide: it ${crashed ? 'crashed' : 'was replaced as coordinator'} before the decision. ${missing.length === 0 || !crashed ? 'It is asking the others.' : `When it crashed, it considered ${list(missing)} to be up.`}`,
    down: (site: NodeId, state: string) => `${site} is down. Its log says it is ${state}.`,
    split: (commit: Nodes, abort: Nodes) => `conflicting decisions: ${list(commit)} committed, ${list(abort)} aborted.`,
    misjudged: (whom: readonly { readonly sites: Nodes; readonly by: Nodes }[]) =>
      `wrongly assumed to have crashed: ${whom.map(({ sites, by }) => `${list(sites)} (by ${list(by)})`).join('; ')}.`,
    assumption: (alone: boolean) =>
      alone
        ? 'Each site decides after its own timeout. This is safe only if all of them are in the same state.'
        : 'Three-phase commit assumes that a silent site has crashed: no partitions, no lost or late messages, no pauses.',
    canDecide: (up: Nodes, rule: string) => `${list(up)} can decide. ${rule}.`,
    totalFailure: () => 'No site can decide: all have crashed or are recovering.',
    agreed: (count: number) =>
      `${count === 1 ? 'One transaction is' : `${count} transactions are`} decided, and no two sites have decided differently.`,
  },
  rules: {
    tr1: 'TR1: a site has aborted, so abort',
    tr2: 'TR2: a site has committed, so commit',
    tr3: (uncertain: Nodes) => `TR3: ${list(uncertain)} ${isOrAre(uncertain)} uncertain, so abort`,
    tr4: (committable: Nodes, first: boolean) =>
      `TR4: ${list(committable)} ${isOrAre(committable)} committable, so ${first ? 'pre-commit the others, then commit' : 'commit'}`,
    quorum: (commit: number, abort: number, w: number, p: number, pa: number) =>
      `${p} committable, ${pa} abortable, ${w} uncertain; Vc ${commit}, Va ${abort}`,
    attempt: (of: string, committable: boolean) =>
      `latest attempt ${of}: ${committable ? 'committable' : 'not committable'}`,
    asks: 'collecting states',
    first: 'first coordinator',
  },
  reasons: REASONS,
  outcomes: DONE,
  legend: {
    leading: 'the coordinator',
    following: 'a participant',
    seeking: 'an elected coordinator that is collecting states',
    learning: 'recovering: asking for the decision',
    working: 'working: has not voted (q)',
    inDoubt: 'uncertain: has voted yes (w)',
    committable: 'committable: has received the pre-commit (p)',
    abortable: 'abortable: has received the pre-abort (pa)',
    committed: 'committed (c)',
    aborted: 'aborted (a)',
    down: 'is down',
    forced: 'a record that was forced to disk',
    unforced: 'a record that was written but not forced',
    yes: 'votes yes',
    no: 'votes no',
    lockHeld: 'keys it has locked',
    lockWaiting: 'keys it is waiting for',
    decision: 'the first decision',
  } satisfies { readonly [M in LegendMark]?: string },
};

export type ViewStrings = typeof englishView;
