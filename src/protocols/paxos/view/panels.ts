/**
 * The Paxos panels: the acceptor table, the matrix of votes, the ballot ladder, the quorum grid (if any), proposers and
 * learners. The matrix has one column per ballot, which shows what each promise reports and which value that forces.
 */
import { at, items } from '#base/sequence.ts';
import type { GridPanel, LadderPanel, MatrixCell, MatrixPanel, MatrixRow } from '#model/panels/panels.ts';
import type { Panel, Rung, Statement, TableCell, TablePanel } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import { latestOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { statement, tablePanel } from '#protocols/shared/kit/view/panels.ts';
import { chosenIn, firstChoices, highestVote, safeValues, votersFor } from '#protocols/paxos/verify/observer.ts';
import type { BallotRecord, PaxosObserved, PaxosMoment, PaxosWorld } from '#protocols/paxos/verify/observer.ts';
import { isQuorum, type Phase } from '#protocols/paxos/node/roles.ts';
import type { ServerState, Value } from '#protocols/paxos/node/state.ts';
import type { ViewStrings } from '#protocols/paxos/strings/en-view.ts';
import { acceptorTable } from './acceptor-table.ts';
import { toneOf } from './tone.ts';

/** Only the latest ballots of a long duel are shown. */
const COLUMNS = 40;
const RUNGS = 12;

/** The input of all panels. */
type Scene = Readonly<{ world: PaxosWorld; observed: PaxosObserved; strings: ViewStrings }>;

export function paxosPanels({ world }: PaxosMoment, observed: PaxosObserved, strings: ViewStrings): readonly Panel[] {
  const scene = { world, observed, strings };
  const columns = observed.roles?.columns ?? null;
  const grid = columns === null ? [] : [gridPanel(scene, columns)];
  return [
    acceptorTable(world, observed, strings),
    matrixPanel(scene),
    ladderPanel(scene),
    ...grid,
    proposersPanel(scene),
    learnersPanel(scene),
  ];
}

/** An acceptor, with the ballot that it has promised. */
function acceptorIn({ nodes }: PaxosWorld, node: NodeId) {
  const state = memoryOf(nodes[node]);
  const promised = latestOf(nodes[node])?.promised ?? 0;
  return { node, tone: state === null ? 'down' : toneOf(state), epoch: promised === 0 ? null : promised } as const;
}

function latestBallots({ ballots }: PaxosObserved, shown: number): readonly BallotRecord[] {
  return items(ballots).slice(-shown);
}

/** Returns the values that are safe in a ballot above all known ones. */
function safeNext(world: PaxosWorld, observed: PaxosObserved): 'any' | readonly Value[] {
  return safeValues(world, observed, at(observed.ballots, observed.ballots.length - 1)!.ballot + 1);
}

function matrixPanel(scene: Scene): MatrixPanel {
  const { observed, strings } = scene;
  const records = latestBallots(observed, COLUMNS);
  const { matrix } = strings;
  return {
    type: 'matrix',
    id: 'acceptors',
    ...strings.panels.acceptors,
    corner: matrix.corner,
    columns: records.map((record) => {
      const { ballot, chosen: label } = record;
      const column = { key: ballot, label: ballotLabel(ballot) };
      if (label === null) return { ...column, chosen: null };
      return { ...column, chosen: { epoch: ballot, label, text: matrix.chosen(label, votersFor(record, label)) } };
    }),
    rows: records.length === 0 ? [] : observed.roles!.acceptors.map((node) => rowOf(node, records, scene)),
    arrows: records.flatMap(({ ballot, proposals }) =>
      proposals.flatMap(({ from, vBal, value }) => {
        if (from === null || !records.some((record) => record.ballot === vBal)) return [];
        const text = matrix.forces(from, vBal, value, ballot);
        return [{ from: { row: from, column: vBal }, to: { row: null, column: ballot }, text }];
      }),
    ),
    lines: matrixLines(scene),
  };
}

function rowOf(node: NodeId, records: readonly BallotRecord[], { world, observed, strings }: Scene): MatrixRow {
  const { matrix } = strings;
  const acceptor = acceptorIn(world, node);
  const { epoch } = acceptor;
  const known = memoryOf(world.nodes[node])?.chosen?.value;
  return {
    ...acceptor,
    promised: epoch === null ? null : { epoch, label: ballotLabel(epoch), text: matrix.promised(node, epoch) },
    snapshot: null,
    cells: records.flatMap((record): readonly MatrixCell[] => {
      const { ballot, votes } = record;
      const label = votes.findLast((vote) => vote.node === node)?.value;
      if (label === undefined) return [];
      const other = observed.chosen !== null && observed.chosen.value !== label;
      const isChosen = chosenIn(observed, record).includes(label);
      const state = isChosen ? (known === label ? 'learned' : 'chosen') : other ? 'doomed' : 'accepted';
      return [
        {
          column: ballot,
          epoch: ballot,
          label,
          text: matrix.vote(node, label, ballot),
          state,
          subject: label,
          decision: isChosen ? '1' : undefined,
        },
      ];
    }),
  };
}

function matrixLines({ world, observed, strings: { lines } }: Scene): readonly Statement[] {
  const { roles, chosen, ballots } = observed;
  if (roles === null || ballots.length === 0) return [];
  if (chosen === null)
    return [statement('plain', lines.notChosen), statement('plain', lines.safeNext(safeNext(world, observed)))];
  const knows = (id: NodeId): boolean => memoryOf(world.nodes[id])?.chosen?.value === chosen.value;
  const others = roles.learners.filter((id) => !knows(id));
  // A proposer can know the value before any learner does.
  const knowing = (roles.learners.some(knows) ? roles.learners : roles.proposers).filter(knows);
  const mood = others.length === 0 ? 'good' : 'warn';
  return [...choiceLines(observed, lines), statement(mood, lines.learned(knowing, others), 'Paxos Made Simple §2.3')];
}

function choiceLines(observed: PaxosObserved, lines: ViewStrings['lines']): readonly Statement[] {
  return firstChoices(observed).map((record, index) => {
    const [value, voters] = [record.chosen!, votersFor(record, record.chosen)];
    return index === 0
      ? statement('good', lines.chosen(value, record.ballot, voters), 'Paxos Made Simple §2.1')
      : statement('bad', lines.chosenToo(value, record.ballot, voters));
  });
}

/** Shows each ballot's owner and value, how each acceptor replied, and which values the promises show to be safe. */
function ladderPanel(scene: Scene): LadderPanel {
  const { observed, strings } = scene;
  const rungs = latestBallots(observed, RUNGS)
    .toReversed()
    .map((record) => rungOf(record, scene));
  return { type: 'ladder', id: 'ballots', ...strings.panels.ballots, rungs, lines: ladderLines(scene) };
}

function ladderLines({ world, observed, strings: { lines } }: Scene): readonly Statement[] {
  const { liveness, chosen, ballots } = observed;
  if (ballots.length === 0) return [];
  const waits = Object.entries(chosen === null ? liveness.waiting : {}).map(([node, { since }]) =>
    statement('warn', lines.waits(node, world.now - since), 'Paxos Made Simple §2.4', node),
  );
  // With two values chosen no value is safe in any ballot.
  if (firstChoices(observed).length > 1) return [];
  const safe = lines.safeNext(chosen === null ? safeNext(world, observed) : [chosen.value]);
  return [statement(chosen === null ? 'plain' : 'good', safe, 'Paxos Made Simple §2.2, P2c'), ...waits];
}

/** How an acceptor has answered a ballot so far. */
function markOf({ votes, refusals, promises }: BallotRecord, node: NodeId): Rung['marks'][number]['kind'] {
  if (votes.some((vote) => vote.node === node)) return 'accepted';
  if (refusals.includes(node)) return 'refused';
  return promises.some((promise) => promise.node === node) ? 'promised' : 'silent';
}

function rungOf(record: BallotRecord, { world, observed, strings: { ladder } }: Scene): Rung {
  const { ballot, proposals } = record;
  const owner = record.owner ?? '';
  const value = record.chosen ?? proposals[0]?.value ?? null;
  const state = stateOf(world, record);
  return {
    epoch: ballot,
    owner,
    value,
    state,
    marks: (observed.roles?.acceptors ?? []).map((node) => {
      const kind = markOf(record, node);
      return { node, kind, text: ladder.mark(node, kind, ballot) };
    }),
    safe: ladder.safe(shownSafe(record, observed)),
    text: ladder.rung(ballot, owner, value, state),
  };
}

/**
 * Returns the values that the ballot's promises show to be safe: any value, or that of the highest reported vote.
 * Returns null if no quorum has promised.
 */
function shownSafe({ promises, proposals }: BallotRecord, { roles }: PaxosObserved): 'any' | readonly [Value] | null {
  const counted = proposals[0]?.promises;
  const known = counted === undefined ? promises : promises.filter(({ node }) => counted.includes(node));
  if (roles === null || !isQuorum(roles, 1, (id) => known.some(({ node }) => node === id))) return null;
  const best = highestVote(known);
  return best === null ? 'any' : [best.vVal!];
}

/** Only its owner's memory shows whether a ballot is still in progress. */
function stateOf(world: PaxosWorld, { ballot, owner, chosen }: BallotRecord): Rung['state'] {
  if (chosen !== null) return 'chosen';
  const state = owner === null ? null : memoryOf(world.nodes[owner]);
  if (state?.ballot !== ballot) return 'abandoned';
  if (state.phase === 'prepare' || state.phase === 'ready') return 'preparing';
  return state.phase === 'accept' ? 'accepting' : 'abandoned';
}

/** Phase 1 needs a row, phase 2 a column, and each row meets each column. Shows the highest ballot. */
function gridPanel({ world, observed, strings }: Scene, columns: number): GridPanel {
  const { acceptors, phase1, phase2 } = observed.roles!;
  const { panels, ladder, lines } = strings;
  const record = at(observed.ballots, observed.ballots.length - 1) ?? null;
  const quorums = ([1, 2] as const).flatMap((phase: Phase) => {
    const need = phase === 1 ? phase1 : phase2;
    const done = (record === null ? [] : phase === 1 ? record.promises : record.votes).map(({ node }) => node);
    return (typeof need === 'number' ? [] : need).map((nodes) => {
      const reached = nodes.every((node) => done.includes(node));
      return { phase, nodes, reached, text: lines.gridQuorum(phase, nodes) };
    });
  });
  return {
    type: 'grid',
    id: 'quorums',
    title: panels.quorums.title,
    rows: acceptors.length / columns,
    columns,
    cells: acceptors.map((node, index) => {
      const state = record === null ? 'silent' : markOf(record, node);
      const text = ladder.mark(node, state, record?.ballot ?? 0);
      return { ...acceptorIn(world, node), row: Math.floor(index / columns), column: index % columns, state, text };
    }),
    quorums,
    lines: [
      statement('plain', record === null ? panels.quorums.empty : lines.gridBallot(record.ballot)),
      ...choiceLines(observed, lines),
      acceptors.length > 1 && JSON.stringify(phase1) === JSON.stringify(phase2)
        ? statement('bad', lines.gridApart)
        : statement('muted', lines.grid, 'Flexible Paxos'),
    ],
  };
}

function proposersPanel({ world, observed: { roles }, strings }: Scene): TablePanel {
  const { phases, none, down } = strings;
  const rows = (roles?.proposers ?? []).map((node) => {
    const state = memoryOf(world.nodes[node]);
    if (state === null) return { node, cells: [node, down, '', '', '', '', ''] };
    const { phase, ballot, value, promises, accepts, requests } = state;
    const lists = [promises.map(({ from }) => from), accepts, requests.map(({ client }) => client)];
    return {
      node,
      cells: [node, phases[phase], ballotCell(ballot), value ?? none, ...lists.map((list) => list.join(' ') || none)],
    };
  });
  const columns = ['proposer', 'phase', 'ballot', 'value', 'promises', 'accepts', 'clients'] as const;
  return tablePanel(strings, 'proposers', columns, rows);
}

function ballotCell(ballot: number): TableCell {
  return { text: ballotLabel(ballot), epoch: ballot === 0 ? null : ballot };
}

/** What each learner knows, beside what is really chosen. */
function learnersPanel({ world, observed, strings }: Scene): TablePanel {
  const rows = (observed.roles?.learners ?? []).map((node) => {
    const state = memoryOf(world.nodes[node]);
    if (state === null) return { node, cells: [node, strings.down, '', ''] };
    const { chosen, accepted } = state;
    const heard = accepted.map(({ value, ballot, from }) => `${value} ${ballotLabel(ballot)}: ${from.join(' ')}`);
    const cells = [node, knowledge(state, observed, strings), ballotCell(chosen?.ballot ?? 0)];
    return { node, cells: [...cells, heard.join(' · ') || strings.none] };
  });
  return tablePanel(strings, 'learners', ['learner', 'knows', 'ballot', 'heard'], rows);
}

function knowledge(
  { chosen }: ServerState,
  observed: PaxosObserved,
  { knowledge: strings, none }: ViewStrings,
): TableCell {
  if (chosen === null)
    return observed.chosen === null ? { text: none, mood: 'muted' } : { text: strings.notYet, mood: 'warn' };
  return chosen.value === observed.chosen?.value
    ? { text: strings.knows(chosen.value), mood: 'good' }
    : { text: strings.wrong(chosen.value), mood: 'bad' };
}
