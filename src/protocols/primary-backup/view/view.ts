/** How servers, clients and messages are shown, the commands in their menus, and the tables of the State tab. */
import { toObject } from '#base/key-table.ts';
import type { Field, TablePanel } from '#model/panels/panels.ts';
import type { Plain } from '#model/protocol.ts';
import type { MessageView, NodeView, View } from '#model/view.ts';
import type { NodeRecord } from '#model/world.ts';
import { keyValueText } from '#protocols/shared/client/node/key-value.ts';
import { clientView } from '#protocols/shared/client/view/view.ts';
import { latestOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { messageViews } from '#protocols/shared/kit/view/message-view.ts';
import { contentsText, tablePanel } from '#protocols/shared/kit/view/panels.ts';
import { clientReport } from '#protocols/shared/kit/view/report.ts';
import { downNode, titled, viewOf } from '#protocols/shared/kit/view/view.ts';
import { dataOf, errantKeys } from '#protocols/primary-backup/node/errant.ts';
import { EPOCH_STAMP, lastIndex, positionsOf } from '#protocols/primary-backup/node/log.ts';
import type { Message } from '#protocols/primary-backup/node/messages.ts';
import type {
  Branch,
  Candidate,
  ClientState,
  Durable,
  Entry,
  Log,
  ServerDurable,
  ServerState,
  State,
} from '#protocols/primary-backup/node/state.ts';
import type { ViewStrings } from '#protocols/primary-backup/strings/en-view.ts';
import type { PrimaryBackupStrings } from '#protocols/primary-backup/strings/en.ts';
import { primaryBackupCommands } from '#protocols/primary-backup/text/commands.ts';
import { hasCommand } from '#protocols/primary-backup/text/operator.ts';
import type { ClusterWorld, Observed } from '#protocols/primary-backup/verify/observer.ts';
import { rulerPanel, toneOf } from './ruler.ts';

type ServerRecord = NodeRecord<State, Durable>;

export function primaryBackupView(strings: PrimaryBackupStrings): View<State, Message, Durable, Observed> {
  const { view } = strings;
  return viewOf({
    strings,
    commands: primaryBackupCommands,
    server: (record) => serverView(record, view),
    client: (state) => ({ ...clientView(state, primaryBackupCommands, strings.client), acts: clientCommands(state) }),
    message: (message) => messageView(message, strings),
    panels: ({ world }, observed) => [
      rulerPanel(world, observed, view),
      lostTable(observed, view),
      serverTable(world, observed, view),
    ],
  });
}

function serverView(record: ServerRecord, strings: ViewStrings): NodeView {
  const [server, state] = [latestOf(record), memoryOf(record)];
  const fields = server === null ? [] : diskFields(server, strings);
  if (state === null) return downNode(strings.roles.down, fields, server?.epoch ?? null);
  const { role, epoch, policy, link, synced, applied } = state;
  const memory = {
    synced: String(synced),
    applied: String(applied),
    store: contentsText(toObject(dataOf(state)), strings.none),
    link: role === 'replica' ? strings.links[link] : undefined,
  };
  return {
    role: strings.roles[role],
    tone: toneOf(state),
    epoch,
    timer:
      role === 'primary' ? (state.alarm === null ? null : 'wait') : policy.failover === 'operator' ? null : 'election',
    fields: role === 'monitor' ? fields : [...fields, ...titled(strings.fields, 'memory', memory)],
    acts: operatorCommands(state),
  };
}

function diskFields(
  { role, epoch, primary, log, rolledBack }: ServerState | ServerDurable,
  strings: ViewStrings,
): readonly Field[] {
  return titled(strings.fields, 'disk', {
    epoch: String(epoch),
    primary: primary ?? strings.none,
    received: role === 'monitor' ? undefined : String(lastIndex(log)),
    rolledBack: rolledBack.join(', ') || undefined,
  });
}

/** The commands that have an effect in the server's state. The request dialog accepts the others too. */
function operatorCommands(state: ServerState): readonly string[] {
  const { role, env, policy, link, blocked, paused, waiting, leaving, peers } = state;
  if (leaving !== null) return leaving.kind === 'switchover' ? ['switchover abort'] : [];
  if (role === 'monitor') return [];
  const offered = (...ops: readonly Parameters<typeof hasCommand>[1][]) =>
    ops.filter((op) => hasCommand(env.config, op));
  const others = policy.members.filter((id) => id !== env.self);
  if (role === 'primary')
    return [
      ...(waiting.length > 0 ? ['cancel'] : []),
      ...others.filter((id) => peers[id]!.connected).map((id) => `switchover ${id}`),
      ...others.map((id) => `follow ${id}`),
      ...offered('checkpoint', 'save', 'shutdown'),
    ];
  return [
    'promote',
    ...(blocked === 'diverged' ? offered('rewind') : []),
    ...(blocked === null && errantKeys(state).length === 0 ? [] : ['rebuild']),
    link === 'stopped' ? 'connect' : 'disconnect',
    paused.apply ? 'resume-apply' : 'pause-apply',
    'shutdown',
  ];
}

function clientCommands(state: ClientState | null): readonly string[] {
  if (state === null) return [];
  return state.current !== null ? ['cancel'] : hasCommand(state.env.config, 'WAIT') ? ['WAIT 1 1000'] : [];
}

const spanOf = (entries: readonly Entry[]): string =>
  entries.length < 2 ? String(entries[0]?.index ?? '') : `${entries[0]!.index}–${entries.at(-1)!.index}`;

export const messageView: (message: Message, strings: PrimaryBackupStrings) => MessageView = messageViews<
  Message,
  ViewStrings
>({
  commands: primaryBackupCommands,
  looks: {
    Follow: {},
    CatchUp: {
      kind: 'reply',
      answer: 'yes',
      label: ({ entries }, name) => `${name} ${spanOf(entries)}`.trim(),
    },
    Snapshot: { kind: 'snapshot' },
    Reject: { kind: 'reply', answer: 'no' },
    Append: {
      kind: ({ entries }) => (entries.length === 0 ? 'heartbeat' : 'request'),
      label: ({ entries }, name, { heartbeat }) => (entries.length === 0 ? heartbeat : `${name} ${spanOf(entries)}`),
    },
    Ack: { kind: 'reply', answer: 'yes', label: ({ received }, name) => `${name} ${received}` },
    Announce: { kind: 'heartbeat' },
    Ping: { kind: 'heartbeat' },
    Pong: { kind: 'heartbeatReply' },
    RequestVote: {},
    Vote: { kind: 'reply', answer: 'yes' },
    Promote: {},
    RequestEpoch: {},
    Takeover: {},
    Hello: { kind: 'client' },
    HelloReply: { kind: 'client' },
    Watch: { kind: 'heartbeat' },
    Cancel: { kind: 'client' },
    WriteError: { kind: 'client', answer: 'no' },
  },
  fields: {
    entries: (entries: readonly Entry[], { none }) => spanOf(entries) || none,
    history: (history: readonly Branch[], strings) => history.map(strings.branch).join(', ') || strings.none,
    log: (log: Log, strings) => strings.snapshot(contentsText(toObject(log.base.store), strings.none), log.base.index),
    base: (base: Log['base'] | number, strings) =>
      typeof base === 'number'
        ? String(base)
        : strings.snapshot(contentsText(toObject(base.store), strings.none), base.index),
    seen: stampText,
    stamp: stampText,
    last: ({ epoch, index }: Candidate, strings) => strings.position(index, epoch),
  },
  epoch: (message) => ('epoch' in message && message.type !== 'HelloReply' ? message.epoch : null),
});

function lostTable({ writes }: Observed, strings: ViewStrings): TablePanel {
  const rows = writes.lost.map((write) => ({
    node: null,
    cells: [write.op, { text: keyValueText(write.command), code: true, mood: 'bad' as const }, strings.whyLost(write)],
  }));
  return tablePanel(strings, 'lost', ['operation', 'command', 'why'], rows);
}

function serverTable({ nodes }: ClusterWorld, { policy }: Observed, strings: ViewStrings): TablePanel {
  const rows = (policy?.members ?? []).flatMap((node) => {
    const state = memoryOf(nodes[node]);
    if (state === null) return [];
    const { received, synced, applied } = positionsOf(state);
    const catchUp = state.catchUp === null ? strings.none : strings.caughtUp(state.catchUp.by, state.catchUp.bytes);
    return [{ node, cells: [node, strings.roles[state.role], ...[received, synced, applied].map(String), catchUp] }];
  });
  return tablePanel(strings, 'servers', ['server', 'role', 'received', 'synced', 'applied', 'catchUp'], rows);
}

/** A node's state for the command line and exports. */
export function primaryBackupReport(record: ServerRecord): { readonly [field: string]: Plain } {
  const [client, server, state] = [clientReport(record, primaryBackupCommands), latestOf(record), memoryOf(record)];
  if (server === null) return client ?? { status: record.status };
  const { role, epoch, primary, rolledBack } = server;
  const common = { status: record.status, role, epoch, primary };
  if (role === 'monitor') return common;
  const { blocked, catchUp, degraded } = state ?? {};
  const running =
    state === null
      ? {}
      : {
          store: toObject(dataOf(state)),
          ...(errantKeys(state).length > 0 && { errant: errantKeys(state) }),
          ...(state.leaving && { pending: state.leaving.kind }),
          ...(blocked && { blocked }),
          ...(catchUp && { catchUp }),
          ...(degraded && { degraded }),
        };
  return { ...common, ...positionsOf(server), ...running, rolledBack };
}

function stampText(stamp: number, strings: ViewStrings): string {
  return strings.position(stamp % EPOCH_STAMP, Math.floor(stamp / EPOCH_STAMP));
}
