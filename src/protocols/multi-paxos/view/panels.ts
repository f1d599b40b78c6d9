/**
 * The Multi-Paxos panels: the matrix of servers and slots, open proposals, the ballot ladder, sessions, state machines,
 * and the measured and expected cost per command.
 */
import { toObject } from '#base/key-table.ts';
import type { LadderPanel, MatrixCell, MatrixPanel, MatrixRow } from '#model/panels/panels.ts';
import type { Panel, Rung, Statement, TablePanel } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import { latestOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { contentsText, statement, tablePanel } from '#protocols/shared/kit/view/panels.ts';
import type { Attempt } from '#protocols/multi-paxos/verify/shown.ts';
import { recordAt, type PaxosObserved } from '#protocols/multi-paxos/verify/observer.ts';
import { mostAdvanced, statesOf, topLeader } from '#protocols/multi-paxos/verify/records.ts';
import type { PaxosMoment, PaxosWorld } from '#protocols/multi-paxos/verify/records.ts';
import { membersAt, membersNow } from '#protocols/multi-paxos/node/configuration.ts';
import { windowSize, hasWindow, isPerSlot, booleanSetting, VARIANTS } from '#protocols/multi-paxos/node/settings.ts';
import type { Variant } from '#protocols/multi-paxos/node/settings.ts';
import { inSlot, knownSlots, lastSlot, type Slots } from '#protocols/multi-paxos/node/slots.ts';
import type { ServerState, Vote } from '#protocols/multi-paxos/node/state.ts';
import { valueKey, valueText } from '#protocols/multi-paxos/node/value-text.ts';
import type { ViewStrings } from '#protocols/multi-paxos/strings/en-view.ts';
import { ballotShown, promisedShown, shortText, toneOf } from './marks.ts';

/** The number of recent slots to show. */
const COLUMNS = 12;

/** Followers are always slightly behind, so a smaller lag than this is not reported. */
const FAR = 3;

/** The input of all panels. `short` abbreviates a value's text. */
type Scene = Readonly<{
  world: PaxosWorld;
  observed: PaxosObserved;
  strings: ViewStrings;
  short: (text: string) => string;
}>;

export function multiPaxosPanels(
  { world }: PaxosMoment,
  observed: PaxosObserved,
  strings: ViewStrings,
): readonly Panel[] {
  const scene = { world, observed, strings, short: (text: string) => shortText(text, strings) };
  const tab = strings.panels.matrix.title;
  return [
    { ...matrixPanel(scene), tab },
    { ...proposalsPanel(scene), tab },
    ladderPanel(scene),
    costPanel(scene),
    sessionsPanel(scene),
    storesPanel(scene),
  ];
}

export function matrixPanel(scene: Scene): MatrixPanel {
  const { world, observed, strings } = scene;
  const { matrix } = strings;
  const states = statesOf(world);
  const reached = states.flatMap(({ accepted, commitUpTo }) => [lastSlot(accepted), commitUpTo]);
  const last = Math.max(observed.slots.length, ...reached);
  const first = Math.max(1, last - COLUMNS + 1);
  const slots = Array.from({ length: last - first + 1 }, (_, at) => first + at);
  return {
    type: 'matrix',
    id: 'matrix',
    ...strings.panels.matrix,
    corner: matrix.corner,
    columns: slots.map((slot) => {
      const { chosen } = recordAt(observed, slot);
      const column = { key: slot, label: String(slot) };
      if (chosen === null) return { ...column, chosen };
      const { ballot: epoch, value, voters } = chosen;
      const text = matrix.chosen(slot, ballotLabel(epoch), value, voters);
      return { ...column, chosen: { epoch, label: scene.short(value), text } };
    }),
    rows: observed.servers.flatMap((id) => rowOf(id, slots, scene) ?? []),
    arrows: states.flatMap((state) => arrowsOf(state, first, scene)),
    lines: linesOf(scene),
  };
}

function rowOf(node: NodeId, slots: readonly number[], scene: Scene): MatrixRow | null {
  const { world, strings } = scene;
  const state = memoryOf(world.nodes[node]);
  const kept = latestOf(world.nodes[node]);
  if (kept === null) return null;
  const { accepted, snapshot } = kept;
  const epoch = promisedShown(kept);
  const label = ballotLabel(epoch);
  const textOf = state !== null && isPerSlot(state.env) ? strings.matrix.promisedSlot : strings.matrix.promised;
  return {
    node,
    tone: state === null ? 'down' : toneOf(state),
    epoch: state === null ? null : ballotShown(state),
    promised: epoch === 0 ? null : { epoch, label, text: textOf(label) },
    snapshot:
      accepted.base === 0 ? null : { upTo: accepted.base, reach: snapshot.upTo, text: strings.snapshot(snapshot.upTo) },
    cells: slots.flatMap((slot) => cellOf(slot, state, kept.accepted, scene) ?? []),
    end: Math.max(lastSlot(accepted), state === null ? 0 : lastSlot(state.decided)),
  };
}

/** Shows the decided value if the server knows it, and otherwise the value that it has accepted. */
function cellOf(slot: number, state: ServerState | null, accepted: Slots<Vote>, scene: Scene): MatrixCell | null {
  const { observed, strings } = scene;
  const vote = inSlot(accepted, slot);
  const decided = state === null ? null : inSlot(state.decided, slot);
  const shown = decided ?? vote?.value;
  if (shown === undefined) return null;
  const { chosen } = recordAt(observed, slot);
  const key = valueKey(shown);
  const value = valueText(shown);
  const doomed = chosen !== null && chosen.key !== key;
  const decision = chosen?.key === key ? String(slot) : undefined;
  const cell = { column: slot, label: scene.short(value), decision };
  if (decided === null) {
    const { ballot: epoch } = vote!;
    const text = strings.cells.vote(slot, ballotLabel(epoch), value);
    return { ...cell, epoch, text, state: doomed ? 'doomed' : chosen === null ? 'accepted' : 'chosen' };
  }
  const own = vote !== null && valueKey(vote.value) === key ? vote : (chosen ?? vote);
  const executed = slot <= state!.applied || state!.early.includes(slot);
  return {
    ...cell,
    epoch: own?.ballot ?? 0,
    text: strings.cells.known(slot, value),
    state: doomed ? 'doomed' : executed ? 'applied' : 'learned',
  };
}

/** Draws an arrow from each reported vote to the open proposal that had to adopt it. */
function arrowsOf(state: ServerState, first: number, { observed, strings }: Scene): MatrixPanel['arrows'] {
  const { env, proposals, reported, nextSlot, role } = state;
  const open = Object.values(proposals).map((proposal) => [proposal.slot, proposal.reported] as const);
  const waiting = Object.entries(reported)
    .map(([slot, vote]) => [Number(slot), vote] as const)
    .filter(([slot]) => slot >= nextSlot || role === 'preparing');
  return [...open, ...waiting].flatMap(([column, vote]) => {
    if (vote === null || column < first) return [];
    const row = recordAt(observed, column).votes[vote.ballot]?.[0]?.voters.find((id) => id !== env.self);
    if (row === undefined) return [];
    const text = strings.matrix.forced(column, row, ballotLabel(vote.ballot), env.self);
    return [{ from: { row, column }, to: { row: env.self, column }, text }];
  });
}

function linesOf({ world, strings: { matrix: strings } }: Scene): readonly Statement[] {
  const [leader, most] = [topLeader(world), mostAdvanced(world)];
  if (most === null) return [];
  const source = 'PMMC, replica: WINDOW';
  const { configs } = most;
  const slot = most.commitUpTo + 1;
  const next = configs.find(({ from }) => from > slot);
  const since = configs.findLast(({ from }) => from <= slot)?.from ?? 1;
  const until = next === undefined ? null : next.from - 1;
  return [
    statement('plain', strings.configuration(membersAt(configs, slot), since, until), source),
    ...(next === undefined ? [] : [statement('warn', strings.next(next.members, next.from), source)]),
    ...(leader === null ? [] : [windowLine(leader, strings, source)]),
    ...statesOf(world).flatMap((state) => waitingLine(state, most, strings) ?? []),
  ];
}

/** Says how many slots are open beyond the decided prefix, and how many may be. */
function windowLine(leader: ServerState, strings: ViewStrings['matrix'], source: string): Statement {
  const { env, proposals, nextSlot, commitUpTo } = leader;
  const window = windowSize(env);
  const used = hasWindow(env) ? Math.max(0, nextSlot - 1 - commitUpTo) : Object.keys(proposals).length;
  const text = strings.window(env.self, used, window, commitUpTo + 1);
  return statement(used >= window ? 'warn' : 'plain', text, source, env.self);
}

/** Explains that a server is blocked by a gap or is lagging behind the others. */
function waitingLine(state: ServerState, most: ServerState, strings: ViewStrings['matrix']): Statement | null {
  const { decided, commitUpTo, env } = state;
  const { self } = env;
  const beyond = knownSlots(decided, commitUpTo + 1).map(([slot]) => slot);
  if (beyond.length > 0)
    return statement('warn', strings.stuck(self, commitUpTo + 1, beyond), 'PMMC, replica: perform', self);
  if (commitUpTo + FAR >= most.commitUpTo) return null;
  return statement('muted', strings.behind(self, commitUpTo, most.commitUpTo), 'PML §5, snapshots', self);
}

/** Lists the open proposals of all servers. In the `basic` variant, several servers may have one. */
function proposalsPanel({ world, strings }: Scene): TablePanel {
  const rows = statesOf(world).flatMap(({ env: { self: node }, proposals }) =>
    Object.values(proposals).map(({ slot, ballot, value, phase, promises, acks }) => {
      const said = (phase === 1 ? promises : acks).join(', ') || strings.none;
      const text = value === null ? strings.none : valueText(value);
      return { node, cells: [node, String(slot), text, { text: ballotLabel(ballot), epoch: ballot }, said] };
    }),
  );
  return tablePanel(strings, 'leader', ['server', 'slot', 'value', 'ballot', 'acks'], rows);
}

/**
 * Shows which server used each ballot, which acceptors promised or rejected it, and which values had to be proposed.
 */
function ladderPanel({ world, observed, strings }: Scene): LadderPanel {
  const { attempts, servers } = observed;
  const { ladder } = strings;
  const leader = topLeader(world);
  const env = mostAdvanced(world)?.env;
  const perSlot = env !== undefined && isPerSlot(env);
  const standing = leader === null ? ladder.nobody : ladder.leads(leader.env.self, ballotLabel(leader.ballot));
  // Ballots from different slots cannot be compared, so per-slot variants show only the attempts at the latest slot.
  const last = Math.max(1, ...attempts.map(({ slot }) => slot ?? 0));
  const rungs = attempts
    .filter(({ slot }) => slot === (perSlot ? last : null))
    .toSorted((a, b) => b.ballot - a.ballot)
    .map(({ ballot, by, slot, state, value, forced, marks }): Rung => ({
      epoch: ballot,
      owner: by,
      value,
      state,
      marks: servers.map((node) => {
        const kind = marks[node] ?? 'silent';
        return { node, kind, text: ladder.marks[kind] };
      }),
      // Before a quorum has promised, the safe values are not known.
      safe: state === 'preparing' || (state === 'abandoned' && value === null) ? '' : safeText(slot, forced, strings),
      text: ladder.rung(by, ballotLabel(ballot), slot),
    }));
  const lines = [statement('plain', perSlot ? ladder.perSlot : standing, 'PMMC')];
  return { type: 'ladder', id: 'ladder', ...strings.panels.ladder, rungs, lines };
}

function safeText(slot: number | null, forced: Attempt['forced'], { ladder }: ViewStrings): string {
  if (forced.length === 0) return ladder.anyValue;
  return slot === null ? ladder.forced(forced.map(([at]) => at)) : ladder.onlyValue(forced[0]![1]);
}

/** Sessions are replicated, so those of the most advanced server are shown. */
function sessionsPanel({ world, strings }: Scene): TablePanel {
  const sessions = Object.entries(mostAdvanced(world)?.machine.sessions ?? {});
  const rows = sessions.map(([session, { client, seq, result }]) => {
    const answer = result === null ? strings.none : JSON.stringify(result);
    return { node: client, cells: [session, client, seq === 0 ? strings.none : String(seq), answer] };
  });
  return tablePanel(strings, 'sessions', ['session', 'client', 'lastSeq', 'result'], rows);
}

function storesPanel({ world: { nodes }, strings }: Scene): TablePanel {
  const rows = Object.keys(nodes).flatMap((node) => {
    const kept = latestOf(nodes[node]);
    if (kept === null) return [];
    const { applied, machine } = 'applied' in kept ? kept : { ...kept.snapshot, applied: kept.snapshot.upTo };
    return [{ node, cells: [node, String(applied), contentsText(toObject(machine.store), strings.none)] }];
  });
  return tablePanel(strings, 'stores', ['server', 'applied', 'contents'], rows);
}

/**
 * Returns the expected cost per command without failures or duels, excluding the one-off phase 1. The proposer contacts
 * all `members`, or only a quorum with `thrifty`.
 */
export function expectedCost(variant: Variant, members: number, thrifty: boolean) {
  const others = members - 1;
  const asked = thrifty ? Math.floor(members / 2) : others;
  const perSlot = variant === 'basic' || variant === 'leader';
  const decisions = variant === 'full' ? 0 : others;
  return {
    messages: (perSlot ? 2 * others : 0) + 2 * asked + decisions,
    roundTrips: perSlot ? 2 : 1,
    forcedWrites: (perSlot ? members : 0) + asked + 1,
  };
}

/** First the figures of this run; below them the expected ones of every variant, with the current one marked. */
function costPanel({ world, observed: { cost }, strings }: Scene): TablePanel {
  const state = mostAdvanced(world);
  const cells = state === null ? [] : [measured(cost, strings), ...theories(state, strings), upkeep(cost, strings)];
  const rows = cells.map((row) => ({ node: null, cells: row }));
  const table = tablePanel(strings, 'cost', ['rung', 'messages', 'roundTrips', 'forcedWrites', 'answer'], rows);
  return { ...table, tab: table.title };
}

function theories(state: ServerState, { cost: strings }: ViewStrings) {
  const { env } = state;
  const thrifty = booleanSetting(env, 'thrifty');
  return VARIANTS.map((variant) => {
    const { messages, roundTrips, forcedWrites } = expectedCost(variant, membersNow(state).length, thrifty);
    const current = variant === env.config['variant'];
    const rung = strings.theory(strings.variants[variant], current, thrifty);
    return [rung, messages, roundTrips, forcedWrites, strings.trips(roundTrips + 1)].map((said) => ({
      text: String(said),
      mood: current ? ('plain' as const) : ('muted' as const),
    }));
  });
}

function measured(cost: PaxosObserved['cost'], { cost: strings, none }: ViewStrings): readonly string[] {
  const { messages, prepares, accepts, forcedWrites, commands, answers, waited } = cost;
  const each = [messages, prepares + accepts, forcedWrites].map((count) => share(count, commands, none));
  const wait = answers === 0 ? none : strings.millis((waited / answers).toFixed(0));
  return [strings.measured(commands), ...each, wait];
}

function share(count: number, commands: number, none: string): string {
  return commands === 0 ? none : (count / commands).toFixed(1);
}

/** Heartbeats cost the same with and without requests. */
function upkeep(cost: PaxosObserved['cost'], { cost: strings, none }: ViewStrings): readonly string[] {
  return [strings.upkeep, share(cost.upkeep, cost.commands, none), none, none, none];
}
