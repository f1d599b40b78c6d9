/**
 * How Multi-Paxos is shown: roles and promises beside a node, and nodes on the command line. The texts come
 * from a string table.
 */
import { firstItems } from '#base/cut-list.ts';
import { toObject } from '#base/key-table.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Field } from '#model/panels/panels.ts';
import type { Plain } from '#model/protocol.ts';
import type { NodeView, View } from '#model/view.ts';
import type { NodeRecord } from '#model/world.ts';
import { ballotLabel, ballotText } from '#protocols/shared/ballots/node/ballot.ts';
import { diskOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { withoutEmpty } from '#protocols/shared/kit/view/panels.ts';
import { clientReport } from '#protocols/shared/kit/view/report.ts';
import { serverNode, titled, viewOf } from '#protocols/shared/kit/view/view.ts';
import type { PaxosObserved } from '#protocols/multi-paxos/verify/observer.ts';
import { membersNow } from '#protocols/multi-paxos/node/configuration.ts';
import { knownLeader } from '#protocols/multi-paxos/node/leadership.ts';
import { hasLeader } from '#protocols/multi-paxos/node/settings.ts';
import { knownSlots, type Slots } from '#protocols/multi-paxos/node/slots.ts';
import type { Durable, Message, ServerDurable, ServerState, State, Vote } from '#protocols/multi-paxos/node/state.ts';
import { valueText } from '#protocols/multi-paxos/node/value-text.ts';
import { multiPaxosCommands } from '#protocols/multi-paxos/text/commands.ts';
import type { MultiPaxosStrings } from '#protocols/multi-paxos/strings/en.ts';
import type { ViewStrings } from '#protocols/multi-paxos/strings/en-view.ts';
import { ballotShown, messageView, promisedShown, shownRole, toneOf } from './marks.ts';
import { multiPaxosPanels } from './panels.ts';

export function multiPaxosView(strings: MultiPaxosStrings): View<State, Message, Durable, PaxosObserved> {
  const { view } = strings;
  return viewOf({
    strings,
    commands: multiPaxosCommands,
    server: (record) => serverView(record, view),
    message: (message) => messageView(message, strings),
    panels: (moment, observed) => multiPaxosPanels(moment, observed, view),
  });
}

export function serverView(record: NodeRecord<State, Durable>, strings: ViewStrings): NodeView {
  return serverNode(record, {
    role: strings.roles.down,
    epoch: promisedShown,
    fields: (disk) => diskFields(disk, strings),
    up: (state) => upView(state, strings),
  });
}

function upView(state: ServerState, strings: ViewStrings): NodeView {
  return {
    role: strings.roles[shownRole(state)],
    tone: toneOf(state),
    epoch: ballotShown(state),
    timer: hasLeader(state.env) ? 'election' : 'retry',
    fields: [...diskFields(state.disk, strings), ...memoryFields(state, strings)],
  };
}

function diskFields(disk: ServerDurable, strings: ViewStrings): readonly Field[] {
  const { round, promised, promises, accepted, snapshot } = disk;
  return titled(strings.fields, 'disk', {
    promised: ballotLabel(promised),
    ...(promises.items.length === 0 ? {} : { promises: slotsText(promises, ballotLabel, strings) }),
    round: ballotLabel(round),
    accepted: slotsText(accepted, voteText, strings),
    snapshot: snapshot.upTo === 0 ? strings.none : strings.snapshot(snapshot.upTo),
  });
}

function memoryFields(state: ServerState, strings: ViewStrings): readonly Field[] {
  const { role, ballot, leader, commitUpTo, applied, decided, nextSlot, prepared, queue, machine, reads } = state;
  const leads = role !== 'follower';
  const open = Object.values(state.proposals).map(({ slot, value, acks, promises, phase }) => {
    const said = (phase === 1 ? promises : acks).join(', ');
    return `${slot}: ${value === null ? '?' : valueText(value)} (${said})`;
  });
  const beyond = knownSlots(decided, commitUpTo + 1).map(([slot, value]) => `${slot}: ${valueText(value)}`);
  const reported = Object.entries(state.reported).map(([slot, vote]) => `${slot}: ${voteText(vote)}`);
  const own = Object.entries(state.own).map(([slot, value]) => `${slot}: ${valueText(value)}`);
  const time = (millis: number | null) => (millis === null ? '' : `${millis} ms`);
  const values = withoutEmpty({
    role: strings.roles[shownRole(state)],
    leader: leads ? '' : ballotLabel(leader),
    ballot: leads ? ballotLabel(ballot) : '',
    prepared: leads ? prepared.join(', ') || strings.none : '',
    nextSlot: leads ? String(nextSlot) : '',
    commitUpTo: String(commitUpTo),
    applied: String(applied),
    decided: beyond.join(' · '),
    proposals: open.join(' · '),
    reported: firstItems(reported, SHOWN).join(' · '),
    queue: queue.map(valueText).join(', '),
    own: own.join(' · '),
    members: membersNow(state).join(', '),
    store: JSON.stringify(toObject(machine.store)),
    reads: reads.map(({ client, seq, index }) => `${client}.${seq}@${index ?? '?'}`).join(', '),
    lease: time(state.leaseFrom),
    heardAt: time(state.heardAt),
  });
  return titled(strings.fields, 'memory', values);
}

function voteText({ ballot, value }: Vote): string {
  return `${ballotLabel(ballot)} ${valueText(value)}`;
}

/** The inspector shows the last slots; the matrix shows more. */
const SHOWN = 8;

function slotsText<T>(slots: Slots<T>, text: (item: T) => string, { none }: ViewStrings): string {
  const all = knownSlots(slots).map(([slot, item]) => `${slot}: ${text(item)}`);
  return all.length === 0 ? none : `${all.length > SHOWN ? '… ' : ''}${all.slice(-SHOWN).join(' · ')}`;
}

type Report = { readonly [field: string]: Plain };

/** A server that is down is reported from its disk, which has no decisions after the snapshot. */
export const multiPaxosReport: ProtocolPlugin<State, Message, Durable, PaxosObserved>['report'] = (record) => {
  const client = clientReport(record, multiPaxosCommands, (state) => ({ session: state?.session ?? null }));
  if (client !== null) return client;
  const { status } = record;
  const state = memoryOf(record);
  if (state !== null) return { status, role: state.role, ...diskReport(state), ...memoryReport(state) };
  const disk = diskOf(record);
  const { upTo, machine } = disk?.snapshot ?? { upTo: 0, machine: null };
  const kept = disk === null ? { promised: '–', accepted: {}, snapshot: null } : diskReport(disk);
  return { status, role: 'down', ...kept, commitUpTo: upTo, applied: upTo, stateMachine: toObject(machine?.store) };
};

function diskReport({ promised, promises, accepted, snapshot, round }: ServerDurable | ServerState): Report {
  return {
    promised: ballotText(promised),
    ...(promises.items.length === 0 ? {} : { promises: bySlot(promises, ballotText) }),
    accepted: bySlot(accepted, ({ ballot, value }) => ({ ballot: ballotText(ballot), value: valueText(value) })),
    round: ballotText(round),
    snapshot: snapshot.upTo === 0 ? null : { upTo: snapshot.upTo },
  };
}

function memoryReport(state: ServerState): Report {
  const { role, ballot, prepared, decided, commitUpTo, applied, nextSlot, machine } = state;
  const proposals = Object.values(state.proposals);
  const acks = Object.fromEntries(proposals.map((proposal) => [proposal.slot, proposal.acks]));
  return {
    ballot: ballotText(ballot),
    knownLeader: knownLeader(state),
    commitUpTo,
    applied,
    decided: bySlot(decided, valueText),
    ...(role === 'follower' && proposals.length === 0 ? {} : { prepareReplies: prepared, nextSlot, acks }),
    stateMachine: toObject(machine.store),
    configuration: membersNow(state).join(),
  };
}

function bySlot<T>(slots: Slots<T>, text: (item: T) => Plain): Report {
  return Object.fromEntries(knownSlots(slots).map(([slot, item]) => [slot, text(item)]));
}
