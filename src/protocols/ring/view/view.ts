/** The ring's view: each server's status, pending operations and hints, and the labels on messages. */
import { toObject } from '#base/key-table.ts';
import { joinClauses } from '#base/prose.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Field } from '#model/panels/panels.ts';
import type { MessageView, NodeView, View } from '#model/view.ts';
import { clientView } from '#protocols/shared/client/view/view.ts';
import { messageViews } from '#protocols/shared/kit/view/message-view.ts';
import { downNode, titled, viewOf } from '#protocols/shared/kit/view/view.ts';
import type { RingObserved } from '#protocols/ring/verify/observer.ts';
import { contents, memoryOf, type Disk, type RingRecord } from '#protocols/ring/verify/records.ts';
import { statusOf, versionOf, type Membership } from '#protocols/ring/node/membership.ts';
import type { Durable, Message, RingClientState, ServerState, Slots, State } from '#protocols/ring/node/state.ts';
import { ringCommands } from '#protocols/ring/text/commands.ts';
import type { RingStrings } from '#protocols/ring/strings/en.ts';
import type { ViewStrings } from '#protocols/ring/strings/en-view.ts';
import { ringIn } from './contents.ts';
import { ringRoster } from './roster.ts';
import { panelsOf } from './panels.ts';
import { toneOf } from './ring-panel.ts';
import { contextText, itemsText, RING_NOTATION } from './notation.ts';
import { ringText } from './report.ts';

export function ringView(strings: RingStrings): View<State, Message, Durable, RingObserved> {
  return viewOf({
    strings,
    commands: ringCommands,
    server: (record, id) => serverView(record, id, strings.view),
    client: (state) => clientNode(state, strings),
    message: (message) => messageView(message, strings),
    valueText: usualMessage.valueTextIn(strings.view),
    panels: (moment, observed, run) => panelsOf(moment, observed, run, strings),
    roster(scenario, world) {
      const ring = ringIn(world, scenario);
      return ring && ringRoster(world, scenario, ring);
    },
    coloursMeanServers: true,
  });
}

const MEMBERSHIP = { normal: 'member', gone: 'spare', joining: 'changing', leaving: 'changing' } as const;

function serverView(record: RingRecord, id: NodeId, strings: ViewStrings): NodeView {
  const state = memoryOf(record);
  const disk = contents(record);
  const fields = disk === null ? [] : diskFields(disk, strings);
  const membership = MEMBERSHIP[statusOf(disk?.ring ?? {}, id)];
  // A crashed server with an empty disk is not offered as a spare, because it may be a founding member.
  if (state === null) return { ...downNode(strings.down, fields), membership: disk === null ? 'member' : membership };
  const { requests, probing } = state;
  const { ring } = state.disk;
  const status = ring[id]?.status ?? 'gone';
  const open = Object.values(requests).filter(({ answered }) => !answered);
  const awaited = open[0]?.op ?? Object.keys(state.forwarded ?? {})[0];
  return {
    role: strings.statuses[status],
    tone: toneOf(state),
    membership,
    epoch: versionOf(ring),
    timer: awaited !== undefined ? `request:${awaited}` : status === 'joining' ? 'stream' : probing ? 'probe' : null,
    fields: [...fields, ...memoryFields(state, strings)],
  };
}

/** The standard client view, plus the versions that the client has read. */
function clientNode(state: RingClientState | null, strings: RingStrings): NodeView {
  const view = clientView(state, ringCommands, strings.client);
  if (state === null) return view;
  const { none, fields } = strings.view;
  const contexts = Object.entries(toObject(state.contexts)).map(
    ([key, { context }]) => `${key} ${contextText(context, strings.view)}`,
  );
  const seen = titled(fields, 'memory', {
    contexts: contexts.join(', ') || none,
    knows: state.ring && String(versionOf(state.ring)),
  });
  return { ...view, fields: [...view.fields, ...seen] };
}

const SHOWN = 12;

function slotsText(slots: Slots, strings: ViewStrings): string {
  const items = Object.entries(toObject(slots)).map(([key, { item }]) => [key, item] as const);
  return itemsText(items.slice(0, SHOWN), strings) + (items.length > SHOWN ? `… (${items.length})` : '');
}

function diskFields({ store, hints, ring, names }: NonNullable<Disk>, strings: ViewStrings): readonly Field[] {
  const kept = Object.entries(hints).map(([home, slots]) => `${home}: ${slotsText(slots, strings)}`);
  return titled(strings.fields, 'disk', {
    store: slotsText(store, strings),
    hints: joinClauses(kept) || strings.none,
    ring: ringText(ring, strings),
    names: names === 0 ? undefined : String(names),
  });
}

function memoryFields({ requests, suspects, handed, fetched }: ServerState, strings: ViewStrings): readonly Field[] {
  const coordinates = Object.values(requests).map(({ op, kind, key }) => `${op} ${kind} ${key}`);
  return titled(strings.fields, 'memory', {
    coordinates: coordinates.join(', ') || strings.none,
    suspects: suspects.join(', ') || strings.none,
    handed: Object.keys(toObject(handed)).join(', ') || undefined,
    fetched: fetched.length === 0 ? undefined : String(fetched.length),
  });
}

const usualMessage = messageViews<Message, ViewStrings>({
  commands: ringCommands,
  looks: {
    Forward: {},
    ForwardOk: { kind: 'reply', answer: 'yes' },
    Put: {},
    PutOk: { kind: 'reply', answer: 'yes' },
    Get: {},
    GetOk: { kind: 'reply', answer: 'yes' },
    Repair: {},
    Handoff: {},
    HandoffOk: { kind: 'reply', answer: 'yes' },
    Fetch: {},
    Stream: { kind: 'snapshot' },
    Compare: {},
    Exchange: {},
    Gossip: { kind: 'heartbeat' },
    Ping: { kind: 'heartbeat' },
    Pong: { kind: 'heartbeatReply' },
  },
  fields: RING_NOTATION,
  epoch: (message) => ('version' in message ? message.version : null),
});

/** Servers send the ring to each other and to clients. */
export function messageView(message: Message, strings: RingStrings): MessageView {
  const view = usualMessage(message, strings);
  const { ring } = message as { readonly ring?: Membership };
  return ring === undefined || view.kind === 'client' ? view : { ...view, epoch: versionOf(ring) };
}
