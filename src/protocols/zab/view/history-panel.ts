/**
 * The History panel: every server's transactions with their status, and what the leader is waiting for. It is indexed
 * by position, because zxid counters restart in every epoch.
 */
import { joinClauses } from '#base/prose.ts';
import { at } from '#base/sequence.ts';
import type { LogCell, LogPanel, LogRow } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import { firstViolation } from '#protocols/shared/kit/verify/properties.ts';
import { markLostCommits } from '#protocols/shared/kit/view/lost-commits.ts';
import { packetsTo } from '#protocols/shared/kit/view/panels.ts';
import { committedAt, placeAfter, type ZabObserved } from '#protocols/zab/verify/observer.ts';
import { memoryOf, serversIn, topLeader } from '#protocols/zab/verify/records.ts';
import type { ZabMoment, ZabServer, ZabWorld } from '#protocols/zab/verify/records.ts';
import { countAfter, txnAt, type Log } from '#protocols/zab/node/history.ts';
import { isSynced } from '#protocols/zab/node/leader.ts';
import type { NoteParams } from '#protocols/zab/node/notes.ts';
import { ruleOn } from '#protocols/zab/node/rules.ts';
import { quorumSize } from '#protocols/zab/node/settings.ts';
import type { ServerState } from '#protocols/zab/node/state.ts';
import { isPlaceholder, txnLabel, txnText } from '#protocols/zab/node/txn.ts';
import { counterOf, epochOf, NO_ZXID, zxidText, type Zxid } from '#protocols/zab/node/zxid.ts';
import type { ViewStrings } from '#protocols/zab/strings/en-view.ts';
import { serversShown } from './servers.ts';
import { toneOf } from './tone.ts';

export function historyPanel(
  moment: ZabMoment,
  observed: ZabObserved,
  strings: ViewStrings,
  labelOf = txnLabel,
): LogPanel {
  const { world } = moment;
  const leader = topLeader(world);
  const positions = positionsOf(world, observed);
  return {
    type: 'logs',
    id: 'history',
    title: strings.panels.history.title,
    rows: serversShown(world).map((server) => ({
      ...rowOf(server, world.nodes[server.node]!.disk?.sync !== undefined, observed, positions, strings.log, labelOf),
      incoming: incomingOf(world, server.node, positions),
    })),
    quorum: leader === null ? null : quorumLine(leader, positions, strings),
    comparison: comparisonOf(moment, positions, strings.log),
    lines: Object.entries(observed.initial)
      .slice(-1)
      .map(([epoch, { leader: who, lastZxid }]) => strings.log.began(Number(epoch), who, lastZxid)),
  };
}

export function withLostCommits(
  panel: LogPanel,
  world: ZabWorld,
  observed: ZabObserved,
  run: readonly ZabMoment[],
): LogPanel {
  const leader = topLeader(world);
  if (leader?.phase !== 'BROADCAST' && leader?.phase !== 'SYNCHRONIZATION') return panel;
  const positions = positionsOf(world, observed);
  return markLostCommits(panel, {
    heir: leader.env.self,
    isTentative: leader.phase === 'SYNCHRONIZATION',
    isLost(index) {
      const first = positions.decided(index);
      return (
        first !== null &&
        first.epoch < leader.currentEpoch &&
        first.zxid > leader.log.base &&
        txnAt(leader.log, first.zxid) === null
      );
    },
    hasCommitted(node, { index }) {
      const state = memoryOf(world.nodes[node]);
      return state !== null && index <= positions.of(state.log, state.lastCommitted);
    },
    formerLabel(node, index) {
      for (const {
        world: { seq, nodes },
      } of run) {
        const log = seq < world.seq ? memoryOf(nodes[node])?.log : undefined;
        const txn = log && txnAt(log, positions.decided(index)!.zxid);
        if (txn != null) return isPlaceholder(txn) ? zxidText(txn.zxid) : txnLabel(txn);
      }
      return undefined;
    },
  });
}

function rowOf(
  { node, state, disk, latest }: ZabServer,
  isSyncing: boolean,
  observed: ZabObserved,
  positions: Positions,
  strings: ViewStrings['log'],
  labelOf: typeof txnLabel,
): Omit<LogRow, 'incoming'> {
  const { log, snapshot, currentEpoch } = latest;
  const base = positions.base(log);
  // Also show the transactions that a synchronising learner has only in memory.
  const last = log.txns.at(-1)?.zxid ?? log.base;
  const more = state?.following?.sync?.packetsNotCommitted.filter(({ zxid }) => zxid > last) ?? [];
  const text = joinClauses([strings.purged(log.base), strings.snapshot(snapshot.zxid, snapshot.through)]);
  const reach = snapshot.zxid > log.base && { reach: zxidText(snapshot.zxid) };
  // The observer never saw the commits in a starting snapshot, but whatever precedes its first one is committed too.
  const first = at(observed.committed, 0)?.zxid;
  const unseen = log.txns.findIndex(({ zxid }) => zxid === first);
  const delivered = state === null ? NO_ZXID : highestDelivered(state, observed);
  return {
    node,
    tone: state === null ? 'down' : toneOf(state),
    epoch: currentEpoch,
    snapshot: base === 0 ? null : { index: base, epoch: epochOf(log.base), text, ...reach },
    cells: [...log.txns, ...more].map((txn, place) => {
      const { zxid } = txn;
      const index = base + place + 1;
      const decided = positions.decided(index)?.zxid;
      const isDecided = decided === zxid || committedAt(observed, zxid) !== null;
      const facts = {
        isDoomed: decided !== undefined && isSuperseded(zxid, decided, log),
        isDelivered: zxid <= delivered,
        isCommitted: isDecided || (place < unseen && zxid <= observed.given),
        isOnDisk: disk !== null && txnAt(disk.log, zxid) !== null,
      };
      return {
        index,
        epoch: epochOf(zxid),
        label: isPlaceholder(txn) ? '' : labelOf(txn),
        corner: zxidText(zxid),
        text: strings.cell(index, zxid, isPlaceholder(txn) ? '' : txnText(txn)),
        state: cellState(zxid, state, facts),
        ...(isSyncing && !facts.isOnDisk && { waitsForDisk: true as const }),
        subject: zxidText(zxid),
        decision: isDecided ? String(zxid) : undefined,
      };
    }),
    marks: state === null ? [] : marksOf(state, positions),
  };
}

/** A transaction in flight has the position that it has in its sender's history. */
function incomingOf(world: ZabWorld, node: NodeId, positions: Positions): LogRow['incoming'] {
  return packetsTo(world, node).flatMap(({ from, message }) => {
    const log = memoryOf(world.nodes[from])?.log;
    if (log === undefined) return [];
    const txns = 'txn' in message ? [message.txn] : 'txns' in message ? message.txns : [];
    return txns
      .filter(({ zxid }) => txnAt(log, zxid) !== null)
      .map(({ zxid }) => ({ index: positions.of(log, zxid), epoch: epochOf(zxid) }));
  });
}

/** Out of order, the transaction that a server delivered last need not be its highest. */
function highestDelivered({ env, phase, lastCommitted }: ServerState, { places }: ZabObserved): Zxid {
  if (phase !== 'BROADCAST' || ruleOn(env, 'commit-in-order')) return lastCommitted;
  return Math.max(lastCommitted, places[env.self]?.most ?? NO_ZXID);
}

/** `decided` was committed at the position of `zxid`. A gap or an extra transaction shifts a log without superseding anything. */
function isSuperseded(zxid: Zxid, decided: Zxid, log: Log): boolean {
  return epochOf(decided) !== epochOf(zxid) && txnAt(log, decided) === null;
}

type CellFacts = Readonly<Record<'isDoomed' | 'isDelivered' | 'isCommitted' | 'isOnDisk', boolean>>;

/** The status of a cell. A server that is down has no memory, so the observer determines what is committed. */
function cellState(zxid: Zxid, state: ServerState | null, facts: CellFacts): LogCell['state'] {
  if (facts.isDoomed) return 'doomed';
  if (facts.isDelivered) return 'applied';
  if (state !== null && !facts.isOnDisk) return 'unsynced';
  const known = state === null ? zxid : (state.following?.sync?.packetsCommitted ?? NO_ZXID);
  if (facts.isCommitted && zxid <= known) return 'committed';
  return facts.isOnDisk ? 'local' : 'unsynced';
}

/**
 * Acknowledgements arrive in order, so a learner has every transaction before the first one it has not acknowledged.
 */
function marksOf({ log, leading }: ServerState, positions: Positions): LogRow['marks'] {
  if (leading === null) return [];
  const { learners, outstanding, initial, lastProposed } = leading;
  const end = positions.of(log, Math.max(initial, lastProposed));
  return Object.entries(learners).flatMap(([of, learner]) => {
    const first = outstanding.find(({ acks }) => !acks.includes(of));
    const index = first === undefined ? end : positions.of(log, first.txn.zxid) - 1;
    return [
      ...(isSynced(learner) && !learner.observer ? [{ kind: 'match' as const, index, of }] : []),
      ...(learner.forwarding ? [{ kind: 'next' as const, index: end + 1, of }] : []),
    ];
  });
}

/** What the leader may commit, or what it is waiting for. */
function quorumLine(leader: ServerState, positions: Positions, strings: ViewStrings): LogPanel['quorum'] {
  const { env, phase, leading, lastCommitted, log } = leader;
  if (leading === null || phase === 'ELECTION' || phase === 'DISCOVERY') return null;
  const needed = quorumSize(env);
  const index = positions.of(log, lastCommitted);
  if (phase === 'SYNCHRONIZATION')
    return { index, allowed: false, text: strings.standing.synchronises(leading.newLeaderAcks, needed) };
  const [first] = leading.outstanding;
  if (first === undefined)
    return { index, allowed: true, text: strings.log.nothingOutstanding(env.self, lastCommitted) };
  return { index, allowed: false, text: strings.log.waitsForAcks(first.txn.zxid, first.acks, needed) };
}

type Compared = NoteParams['proposal-gap'] & NoteParams['committed-out-of-order'];

/** Marks where a history was truncated in this event, or where it diverges from the expected one. */
function comparisonOf(moment: ZabMoment, positions: Positions, strings: ViewStrings['log']): LogPanel['comparison'] {
  const { node, effects, world } = moment;
  const state = node === null ? null : memoryOf(world.nodes[node]);
  if (node === null || state === null) return null;
  return firstViolation(effects, (effect) => {
    if (effect.type !== 'note') return null;
    const { zxid, lastZxid, earlier } = effect.with as unknown as Compared;
    const cell = (place: Zxid, text: string) => ({ node, index: positions.of(state.log, place), text });
    if (effect.note === 'truncated' || effect.note === 'truncate-skipped') return cell(zxid, strings.truncates(zxid));
    if (effect.note === 'proposal-gap' || effect.note === 'commit-unknown')
      return cell(lastZxid, strings.gap(zxid, lastZxid));
    return effect.note === 'committed-out-of-order' ? cell(zxid, strings.outsideOrder(zxid, earlier)) : null;
  });
}

type Positions = ReturnType<typeof positionsOf>;

/**
 * Maps transactions to grid columns, which are 1-based positions in the global history. zxids do not give the position,
 * because the counter restarts in each epoch. Purged transactions are counted on servers that still have them.
 */
function positionsOf(world: ZabWorld, observed: ZabObserved) {
  const logs = serversIn(world).map(({ latest }) => latest.log);
  /** Finds a transaction's position on a server that has it and has purged nothing. */
  const placeIn = (zxid: Zxid) =>
    firstViolation(logs, ({ base, txns }) => {
      const place = base === NO_ZXID ? txns.findIndex((txn) => txn.zxid === zxid) : -1;
      return place < 0 ? null : place + 1;
    });
  const first = at(observed.committed, 0)?.zxid ?? null;
  const offset =
    first === null || observed.given === NO_ZXID
      ? 0
      : (placeIn(first) ?? counterOf(Math.min(first, observed.given + 1))) - 1;
  /** How many transactions come before this log. */
  const base = (log: Log) => {
    if (log.base === NO_ZXID) return 0;
    if (first !== null && first <= log.base) return offset + placeAfter(observed, log.base);
    return placeIn(log.base) ?? counterOf(log.base);
  };
  return {
    base,
    /** The position of the last transaction in the log at or before that zxid. */
    of: (log: Log, zxid: Zxid) => base(log) + log.txns.length - countAfter(log, zxid),
    /** The transaction committed at that position, or null if there is none yet. */
    decided: (position: number) => at(observed.committed, position - 1 - offset) ?? null,
  };
}
