/** The view of ZAB: each server's role and fields. The text comes from a string table. */
import { toObject } from '#base/key-table.ts';
import type { Field } from '#model/panels/panels.ts';
import type { NodeView, View } from '#model/view.ts';
import { downNode, titled, viewOf } from '#protocols/shared/kit/view/view.ts';
import type { ZabObserved } from '#protocols/zab/verify/observer.ts';
import { memoryOf, writtenOf, type ZabRecord } from '#protocols/zab/verify/records.ts';
import { lastLogged, type Log } from '#protocols/zab/node/history.ts';
import type {
  Durable,
  Electing,
  Message,
  ServerDurable,
  ServerState,
  State,
  ZabTimer,
} from '#protocols/zab/node/state.ts';
import { spanText, txnText, type Txn } from '#protocols/zab/node/txn.ts';
import { NO_ZXID, zxidText, epochOf } from '#protocols/zab/node/zxid.ts';
import { zabCommands } from '#protocols/zab/text/commands.ts';
import type { ViewStrings } from '#protocols/zab/strings/en-view.ts';
import type { ZabStrings } from '#protocols/zab/strings/en.ts';
import { zabPanels } from './panels.ts';
import { snapshotText } from './snapshot-text.ts';
import { toneOf } from './tone.ts';
import type { Plain } from '#model/protocol.ts';
import { messageViews } from '#protocols/shared/kit/view/message-view.ts';

export function zabView(strings: ZabStrings): View<State, Message, Durable, ZabObserved> {
  return viewOf({
    strings,
    commands: zabCommands,
    server: (record) => serverView(record, strings.view),
    message: (message) => messageView(message, strings),
    valueText: messageView.valueTextIn(strings.view),
    panels: (moment, observed, run) => zabPanels(moment, observed, strings.view, run),
  });
}

/** The timers that can be shown on a node, in order of priority. The first one that is running is shown. */
const TIMERS: readonly ZabTimer[] = ['finalize', 'notify', 'connect', 'init', 'read', 'tick'];

export function serverView(record: ZabRecord, strings: ViewStrings): NodeView {
  const state = memoryOf(record);
  const disk = state?.disk ?? writtenOf(record);
  const onDisk = disk === null ? [] : diskFields(disk, strings);
  if (state === null) return downNode(strings.roles.down, onDisk, disk?.currentEpoch ?? null);
  const { role, currentEpoch } = state;
  const timer = role === 'STOPPED' ? undefined : TIMERS.find((running) => running in record.timers);
  return {
    role: strings.roles[role],
    tone: toneOf(state),
    epoch: currentEpoch,
    ...(role === 'LEADING' && state.phase === 'DISCOVERY' && { isProspective: true }),
    timer: timer ?? null,
    fields: [...onDisk, ...memoryFields(state, strings)],
  };
}

function diskFields(
  { acceptedEpoch, currentEpoch, log, snapshot }: ServerDurable,
  strings: ViewStrings,
): readonly Field[] {
  return titled(strings.fields, 'disk', {
    acceptedEpoch: String(acceptedEpoch),
    currentEpoch: String(currentEpoch),
    history: historyText(log, strings),
    snapshot: snapshot.zxid === NO_ZXID ? strings.none : snapshotText(snapshot, strings),
  });
}

/** The in-memory fields, named as in ZooKeeper's code. */
function memoryFields(state: ServerState, { fields, roles, votes, none }: ViewStrings): readonly Field[] {
  const { vote, electing, following, waiting } = state;
  const sync = following?.sync ?? undefined;
  const leading = state.leading ?? undefined;
  const list = (items: readonly string[]) => items.join(', ') || none;
  const ballots = (heard: Electing['recvset']) =>
    Object.entries(heard)
      .map(([id, { leader, peerEpoch, zxid }]) => `${id} → ${votes.vote(leader, peerEpoch, zxid)}`)
      .join(' · ') || none;
  const newEpoch = (leading ?? following)?.newEpoch?.toString();
  return titled(fields, 'memory', {
    state: roles[state.role],
    zabState: state.phase,
    lastLogged: zxidText(lastLogged(state)),
    lastProcessed: zxidText(state.lastProcessed),
    lastCommitted: zxidText(state.lastCommitted),
    synced: zxidText(state.synced),
    logicalclock: String(state.round),
    vote: votes.inRound(votes.vote(vote.leader, vote.peerEpoch, vote.zxid), vote.electionEpoch),
    recvset: electing === null ? undefined : ballots(electing.recvset),
    outofelection: electing === null ? undefined : ballots(electing.outofelection),
    leader: following?.leader,
    newEpoch: newEpoch ?? (leading && none),
    packetsNotCommitted: sync && (spanText(sync.packetsNotCommitted) || none),
    packetsCommitted: sync && zxidText(sync.packetsCommitted),
    connecting: leading && list(Object.entries(leading.connecting).map(([id, epoch]) => `${id} ${epoch}`)),
    electing: leading && list(leading.electing),
    newLeaderAcks: leading && list(leading.newLeaderAcks),
    forwarding: leading && list(Object.keys(leading.learners).filter((id) => leading.learners[id]!.forwarding)),
    outstanding:
      leading &&
      (leading.outstanding.map(({ txn, acks }) => `${zxidText(txn.zxid)}: ${list(acks)}`).join(' · ') || none),
    syncs:
      leading?.syncs.map(({ client, seq, after }) => `${client}.${seq} > ${zxidText(after)}`).join(', ') || undefined,
    store: JSON.stringify(toObject(state.machine.store)),
    waiting:
      waiting
        .map(({ client, seq, command }) =>
          command === null ? `${client}.${seq}` : `${client}.${seq} ${zabCommands.print(command)}`,
        )
        .join(', ') || undefined,
  });
}

/** The inspector shows the end of a history; the grid shows all of it. */
const SHOWN = 8;

function historyText({ base, txns }: Log, { none }: ViewStrings): string {
  const shown = txns.slice(-SHOWN).map((txn) => `${zxidText(txn.zxid)} ${txnText(txn)}`);
  if (shown.length === 0) return base === NO_ZXID ? none : `> ${zxidText(base)}`;
  return `${txns.length > SHOWN || base !== NO_ZXID ? '… ' : ''}${shown.join(' · ')}`;
}

/** Message appearance. The side that starts an exchange sends requests, and the other side sends replies. */
export const messageView = messageViews<Message, ViewStrings>({
  commands: zabCommands,
  looks: {
    ConnectRequest: {},
    ConnectResponse: { kind: 'reply', answer: ({ accepted }) => (accepted ? 'yes' : 'no') },
    Notification: { kind: ({ state }) => (state === 'LOOKING' ? 'request' : 'reply') },
    FOLLOWERINFO: { label: ({ acceptedEpoch }, name) => `${name} ${acceptedEpoch}` },
    OBSERVERINFO: { label: ({ acceptedEpoch }, name) => `${name} ${acceptedEpoch}` },
    LEADERINFO: { kind: 'reply', label: ({ epoch }, name) => `${name} ${epoch}` },
    ACKEPOCH: { label: ({ lastZxid }, name) => `${name} · ${zxidText(lastZxid)}` },
    DIFF: { kind: 'reply', label: ({ txns }, name) => `${name} ${spanText(txns) || '='}` },
    TRUNC: {
      kind: 'reply',
      label: ({ zxid, txns }, name) => `${name} ✂ ${zxidText(zxid)}${txns.length === 0 ? '' : ` + ${spanText(txns)}`}`,
    },
    SNAP: { kind: 'snapshot', label: ({ zxid }, name) => `${name} ≤${zxidText(zxid)}` },
    NEWLEADER: { label: ({ zxid }, name) => `${name} ${epochOf(zxid)}` },
    UPTODATE: {},
    PROPOSAL: { label: ({ txn }) => withZxid(txn) },
    COMMIT: { label: ({ zxid }, name) => `${name} ${zxidText(zxid)}` },
    INFORM: { label: ({ txn }) => withZxid(txn) },
    ACK: { kind: 'reply', answer: 'yes' },
    PING: { kind: ({ reply }) => (reply ? 'heartbeatReply' : 'heartbeat') },
    REQUEST: { label: ({ command }, name) => (command === null ? name : zabCommands.print(command)) },
    SYNC: { kind: ({ reply }) => (reply ? 'reply' : 'request') },
    EXPIRED: { kind: 'reply', answer: 'no' },
    REFUSED: { kind: 'reply', answer: 'no' },
  },
  fields: {
    zxid: (zxid: number) => (zxid < 0 ? String(zxid) : zxidText(zxid)),
    lastZxid: zxidText,
    seen: zxidText,
    stamp: zxidText,
    txn: withZxid,
    txns: (txns: readonly Txn[], { none }) => txns.map(withZxid).join(' · ') || none,
    snapshot: snapshotText,
    command: (command: Plain) => zabCommands.print(command),
  },
  epoch(message) {
    if ('peerEpoch' in message) return message.peerEpoch;
    if ('acceptedEpoch' in message) return message.acceptedEpoch;
    if ('currentEpoch' in message) return message.currentEpoch < 0 ? null : message.currentEpoch;
    if ('epoch' in message) return message.epoch;
    if ('txn' in message) return epochOf(message.txn.zxid);
    return 'zxid' in message ? epochOf(message.zxid) : null;
  },
});

function withZxid(txn: Txn): string {
  return `${zxidText(txn.zxid)} ${txnText(txn)}`;
}
