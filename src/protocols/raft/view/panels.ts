/** Raft's panels: the log grid with its commit line, follower progress, sessions and state machines. */
import { toObject } from '#base/key-table.ts';
import type { LogCell, LogPanel, LogRow, Panel, TablePanel, Tone } from '#model/panels/panels.ts';
import { ruleOn } from '#protocols/raft/node/rules.ts';
import { keyValueLabel, type KeyValueCommand } from '#protocols/shared/client/node/key-value.ts';
import type { NodeId } from '#model/protocol.ts';
import { isBlockedByDisk } from '#model/slow-disk.ts';
import type { Moment } from '#model/world.ts';
import { markLostCommits } from '#protocols/shared/kit/view/lost-commits.ts';
import type { CommandTexts } from '#protocols/shared/kit/view/group.ts';
import { contentsText, packetsTo, tablePanel } from '#protocols/shared/kit/view/panels.ts';
import { committedAt, type RaftObserved } from '#protocols/raft/verify/observer.ts';
import type { RaftMoment, RaftRecord, RaftWorld } from '#protocols/raft/verify/records.ts';
import { diskOf, latestOf, memoryOf, topLeader, writtenOf } from '#protocols/raft/verify/records.ts';
import { isVoter, quorumIndex } from '#protocols/raft/node/configuration.ts';
import { appended, entryAt, entryText, firstConflict, lastIndex, lastTerm, termAt } from '#protocols/raft/node/log.ts';
import type { NoteParams } from '#protocols/raft/node/notes.ts';
import type { Entry, ServerState } from '#protocols/raft/node/state.ts';
import type { ViewStrings } from '#protocols/raft/strings/en-view.ts';
import { isPlaceholder } from './placeholder.ts';

export function raftPanels(
  moment: RaftMoment,
  observed: RaftObserved,
  strings: ViewStrings,
  run: readonly Moment[] = [],
): readonly Panel[] {
  const { world } = moment;
  const logs = withConflicts(logsPanel(moment, observed, strings), world, observed);
  return [
    withLostCommits(logs, world, observed, strings, run as readonly RaftMoment[]),
    progressPanel(world, strings),
    sessionsPanel(world, strings),
    storesPanel(world, strings),
  ];
}

/** Two leaders of one term can commit different commands at one index, which the term's colour does not show. */
function withConflicts(panel: LogPanel, { nodes }: RaftWorld, observed: RaftObserved): LogPanel {
  // The observer keeps its reference store for as long as an index and a term identify a command.
  if (observed.reference !== null) return panel;
  const sideOf = (node: NodeId, { index, decision }: LogCell): LogCell['conflict'] => {
    if (decision === undefined) return undefined;
    const entry = entryAt(latestOf(nodes[node])!.log, index)!;
    return entryText(entry) === committedAt(observed, index)!.value ? 'first' : 'later';
  };
  const contested = new Set<number>();
  for (const { node, cells } of panel.rows) {
    const commitIndex = memoryOf(nodes[node])?.commitIndex ?? 0;
    for (const cell of cells)
      if (cell.index <= commitIndex && sideOf(node, cell) === 'later') contested.add(cell.index);
  }
  if (contested.size === 0) return panel;
  const rows = panel.rows.map((row) => ({
    ...row,
    cells: row.cells.map((cell) => (contested.has(cell.index) ? { ...cell, conflict: sideOf(row.node, cell) } : cell)),
  }));
  return { ...panel, rows };
}

/** The latest leader decides which entries are lost, even after it has stepped down or crashed. */
function withLostCommits(
  panel: LogPanel,
  { nodes, seq }: RaftWorld,
  observed: RaftObserved,
  strings: ViewStrings,
  run: readonly RaftMoment[],
): LogPanel {
  const [term, heir = ''] = Object.entries(observed.leaders).at(-1) ?? [];
  const log = latestOf(nodes[heir])?.log;
  // A former leader that has lost its disk decides nothing.
  const losesDisk = ({ choice, node }: RaftMoment, event: number): boolean =>
    event <= seq && node === heir && choice?.type === 'restart' && choice.disk !== undefined;
  const isIntact = memoryOf(nodes[heir])?.role === 'leader' || (run.length > 0 && !run.some(losesDisk));
  if (log === undefined || (!isIntact && lastTerm(log) !== Number(term))) return panel;
  return markLostCommits(panel, {
    heir,
    isLost(index) {
      const first = committedAt(observed, index);
      return first !== null && first.commitTerm < Number(term) && index > log.base && termAt(log, index) !== first.term;
    },
    hasCommitted: (node, { index }) => index <= (memoryOf(nodes[node])?.commitIndex ?? 0),
    formerLabel(node, index) {
      for (const { world } of run) {
        const former = world.seq < seq ? latestOf(world.nodes[node])?.log : undefined;
        const entry = former && entryAt(former, index);
        if (entry?.term === committedAt(observed, index)!.term) return labelOf(entry, strings) || String(entry.term);
      }
      return undefined;
    },
  });
}

function progressPanel(world: RaftWorld, strings: ViewStrings): TablePanel {
  const leader = topLeader(world);
  const peers = Object.entries(leader?.leading?.peers ?? {});
  const rows = peers.map(([node, { mode, nextIndex, matchIndex, active }]) => ({
    node,
    cells: [node, strings.modes[mode], String(matchIndex), String(nextIndex), active ? '✓' : strings.none],
  }));
  const panel = tablePanel(strings, 'progress', ['follower', 'mode', 'matchIndex', 'nextIndex', 'active'], rows);
  return leader == null ? panel : { ...panel, title: strings.followersOf(leader.env.self) };
}

/** Sessions are replicated, so those of the server that applied the most are shown. */
function sessionsPanel(world: RaftWorld, strings: ViewStrings): TablePanel {
  const states = Object.values(world.nodes).flatMap((record) => memoryOf(record) ?? []);
  const latest = states.toSorted((a, b) => b.lastApplied - a.lastApplied)[0];
  const rows = Object.entries(latest?.machine.sessions ?? {}).map(([session, { client, seq, result }]) => ({
    node: client,
    cells: [
      session,
      client,
      seq === 0 ? strings.none : String(seq),
      result === null ? strings.none : JSON.stringify(result),
    ],
  }));
  return tablePanel(strings, 'sessions', ['session', 'client', 'lastSeq', 'result'], rows);
}

function storesPanel(world: RaftWorld, strings: ViewStrings): TablePanel {
  const rows = Object.entries(world.nodes).flatMap(([node, record]) => {
    const state = memoryOf(record);
    const snapshot = writtenOf(record)?.snapshot;
    const applied = state?.lastApplied ?? snapshot?.lastIndex;
    const store = (state ?? snapshot)?.machine.store;
    return store === undefined
      ? []
      : [{ node, cells: [node, String(applied), contentsText(toObject(store), strings.none)] }];
  });
  return tablePanel(strings, 'stores', ['server', 'applied', 'contents'], rows);
}

/** Returns the role to display. A non-voter is shown as a learner or non-member rather than a follower. */
export function shownRole({ role, config, env: { self } }: ServerState): keyof typeof TONES {
  if (role === 'leader' || isVoter(config, self)) return role;
  return config.learners.includes(self) ? 'learner' : 'nonVoter';
}

export const TONES = {
  follower: 'following',
  preCandidate: 'seeking',
  candidate: 'seeking',
  leader: 'leading',
  learner: 'learning',
  nonVoter: 'idle',
} as const satisfies { readonly [role: string]: Tone };

/** Shows every server's log and commit state, the leader's match and next marks, and why it cannot commit yet. */
export function logsPanel(
  moment: RaftMoment,
  observed: RaftObserved,
  strings: ViewStrings,
  commands?: CommandTexts,
): LogPanel {
  const { world } = moment;
  const rows = Object.keys(world.nodes).flatMap((id) => rowOf(id, world, observed, strings, commands) ?? []);
  const leader = topLeader(world);
  const { config, configIndex = 0, commitIndex = 0, log } = leader ?? {};
  const isConfigCommitted =
    configIndex <= commitIndex || committedAt(observed, configIndex)?.term === termAt(log!, configIndex);
  return {
    type: 'logs',
    id: 'logs',
    title: strings.panels.logs.title,
    rows,
    quorum: leader === null ? null : quorumLine(leader, observed.committed.length, strings),
    comparison: comparisonOf(moment, strings),
    lines: config === undefined ? [] : [strings.log.config(config, configIndex, isConfigCommitted)],
  };
}

function rowOf(
  node: NodeId,
  world: RaftWorld,
  observed: RaftObserved,
  strings: ViewStrings,
  commands?: CommandTexts,
): LogRow | null {
  const record = world.nodes[node]!;
  const state = memoryOf(record);
  const latest = state ?? writtenOf(record);
  if (latest === null) {
    // A server may crash before it has written anything.
    const isServer = Object.values(world.nodes).some((other) => other.state?.env.servers.includes(node));
    return isServer && record.boots > 0
      ? { node, tone: 'down', epoch: 0, snapshot: null, cells: [], marks: [], incoming: [] }
      : null;
  }
  const { log, snapshot, currentTerm } = latest;
  const { base: index, baseTerm: epoch } = log;
  const text = strings.log.snapshot(snapshot.lastIndex, snapshot.lastTerm);
  const reach = snapshot.lastIndex > index && { reach: String(snapshot.lastIndex) };
  return {
    node,
    tone: state === null ? 'down' : TONES[shownRole(state)],
    epoch: currentTerm,
    snapshot: index === 0 ? null : { index, epoch, text, ...reach },
    cells: log.entries.map((entry) => {
      const decided = committedAt(observed, entry.index)?.term === entry.term;
      const isLate = record.disk?.sync !== undefined && !isOnDisk(entry, record);
      return {
        ...describeEntry(entry, strings, commands),
        ...(isLate && { waitsForDisk: true as const }),
        state: cellState(entry, record, observed),
        subject: `${entry.index}@${entry.term}`,
        decision: decided ? decisionName(entry.index, entry.term) : undefined,
      };
    }),
    ...(isBlockedByDisk(record) && {
      syncing: entriesWaitingAt(world, node, state!).map((entry) => ({
        ...describeEntry(entry, strings, commands),
        state: 'unsynced' as const,
        waitsForDisk: true as const,
      })),
    }),
    incoming: packetsTo(world, node)
      .flatMap(({ message }) => (message.type === 'AppendEntries' ? message.entries : []))
      .map((entry) => ({ index: entry.index, epoch: entry.term })),
    marks: Object.entries(state?.leading?.peers ?? {}).flatMap(([of, { matchIndex, nextIndex }]) => [
      { kind: 'match' as const, index: matchIndex, of },
      { kind: 'next' as const, index: nextIndex, of },
    ]),
  };
}

function describeEntry(entry: Entry, strings: ViewStrings, commands?: CommandTexts): Omit<LogCell, 'state'> {
  return {
    index: entry.index,
    epoch: entry.term,
    label: labelOf(entry, strings, commands?.label),
    text: strings.cells.cell(entry.index, entry.term, isPlaceholder(entry) ? '' : entryText(entry, commands?.text)),
  };
}

/** The entries that the messages which wait at a follower will add to the end of its log. */
function entriesWaitingAt(world: RaftWorld, node: NodeId, state: ServerState): readonly Entry[] {
  let { log, currentTerm } = state;
  for (const { message, due, held } of packetsTo(world, node)) {
    if (message.type !== 'AppendEntries' || due > world.now || held || message.term < currentTerm) continue;
    currentTerm = message.term;
    if (termAt(log, message.prevLogIndex) !== message.prevLogTerm || firstConflict(log, message.entries) !== null)
      continue;
    const end = lastIndex(log);
    log = appended(
      log,
      message.entries.filter(({ index }) => index > end),
    );
  }
  return log.entries.slice(state.log.entries.length);
}

/** Names a decision by index and term, because with a rule off an index can be decided twice. */
export function decisionName(index: number, term: number): string {
  return `${index} of ${term}`;
}

/** A server that is down has no commit index, so the observer determines which of its entries are committed. */
function cellState(entry: Entry, record: RaftRecord, observed: RaftObserved): LogCell['state'] {
  const { index, term } = entry;
  const state = memoryOf(record);
  const decided = committedAt(observed, index);
  if (decided !== null && decided.term !== term) return 'doomed';
  if (state !== null && index <= state.lastApplied) return 'applied';
  if (state === null ? decided !== null : index <= state.commitIndex) return 'committed';
  return isOnDisk(entry, record) ? 'local' : 'unsynced';
}

function isOnDisk({ index, term }: Entry, record: RaftRecord): boolean {
  const log = diskOf(record)?.log;
  return log !== undefined && termAt(log, index) === term;
}

/** Returns a label that fits in a cell, for example `x = 1`. */
function labelOf(entry: Entry, { cells }: ViewStrings, label = keyValueLabel): string {
  if (entry.kind === 'register') return `${cells.register}${entry.client}`;
  if (entry.kind === 'config') return entry.config.old === null ? cells.config : cells.jointConfig;
  if (entry.kind === 'no-op') return cells.noop;
  return isPlaceholder(entry) ? '' : label(entry.command as KeyValueCommand);
}

/**
 * Shows the index that a quorum has stored, and whether the leader may commit it (Figure 8). `committed` is the highest
 * index that any server has committed; a deposed or newly elected leader may know less.
 */
function quorumLine(leader: ServerState, committed: number, { log: strings }: ViewStrings): LogPanel['quorum'] {
  const { env, config, synced, leading, currentTerm, commitIndex, log } = leader;
  const index = quorumIndex(env, config, (id) => (id === env.self ? synced : (leading?.peers[id]?.matchIndex ?? 0)));
  const term = termAt(log, Math.min(index, lastIndex(log)));
  if (commitIndex < committed && index <= committed)
    return { index: commitIndex, allowed: true, text: strings.leaderBehind(env.self, commitIndex, committed) };
  if (index <= commitIndex || term === null)
    return { index: commitIndex, allowed: true, text: strings.nothingToCommit(commitIndex) };
  const allowed = term === currentTerm || !ruleOn(env, 'current-term-commit');
  const text = allowed ? strings.mayCommit(index) : strings.mayNotCommit(index, term, currentTerm);
  return { index, allowed, text };
}

type Refusals = NoteParams['append-refused-too-short'] & NoteParams['append-refused-conflict'];

function comparisonOf({ node, effects }: RaftMoment, { log: strings }: ViewStrings): LogPanel['comparison'] {
  for (const effect of effects) {
    if (effect.type !== 'note') continue;
    const { prevLogIndex: index, lastIndex: end, prevLogTerm, ownTerm } = effect.with as Refusals;
    if (effect.note === 'append-refused-too-short') return { node: node!, index, text: strings.tooShort(index, end) };
    if (effect.note === 'append-refused-conflict')
      return { node: node!, index, text: strings.conflict(index, prevLogTerm, ownTerm) };
  }
  return null;
}
