/** Raft's view: the role and votes of each node, and the labels on messages. */
import { toObject } from '#base/key-table.ts';
import type { Field } from '#model/panels/panels.ts';
import type { NodeView, View } from '#model/view.ts';
import type { CommandTexts } from '#protocols/shared/kit/view/group.ts';
import { downNode, titled, viewOf } from '#protocols/shared/kit/view/view.ts';
import type { RaftObserved } from '#protocols/raft/verify/observer.ts';
import { memoryOf, writtenOf, type RaftRecord } from '#protocols/raft/verify/records.ts';
import { configText } from '#protocols/raft/node/log.ts';
import type { Durable, Message, ServerDurable, ServerState, State } from '#protocols/raft/node/state.ts';
import { raftCommands } from '#protocols/raft/text/commands.ts';
import type { RaftStrings } from '#protocols/raft/strings/en.ts';
import type { ViewStrings } from '#protocols/raft/strings/en-view.ts';
import { entriesText, messageView } from './message-view.ts';
import { decisionName, raftPanels, shownRole, TONES } from './panels.ts';
import { isForBeginners, plainLogs } from './plain.ts';

export function raftView(strings: RaftStrings): View<State, Message, Durable, RaftObserved> {
  return viewOf({
    strings,
    commands: raftCommands,
    server: (record) => serverView(record, strings.view),
    message: (message) => messageView(message, strings),
    valueText: messageView.valueTextIn(strings.view),
    panels: (moment, observed, run, _, topics) =>
      isForBeginners(topics)
        ? [plainLogs(moment, observed, strings.view)]
        : raftPanels(moment, observed, strings.view, run),
    asksAboutElections: true,
    decision: (fact) => (fact.type === 'decides' ? decisionName(fact.slot, fact.epoch) : null),
  });
}

export function serverView(record: RaftRecord, strings: ViewStrings, text?: CommandTexts['text']): NodeView {
  const state = memoryOf(record);
  const disk = state?.disk ?? writtenOf(record);
  const onDisk = (): readonly Field[] => (disk === null ? [] : diskFields(disk, strings, text));
  if (state === null) return downNode(strings.roles.down, onDisk(), disk?.currentTerm ?? null);
  const { currentTerm } = state;
  const standing = shownRole(state);
  return {
    role: strings.roles[standing],
    tone: TONES[standing],
    epoch: currentTerm,
    timer: 'election',
    // The timeline asks for the role after every event, and never reads these.
    get fields() {
      return [...onDisk(), ...memoryFields(state, strings)];
    },
    acts: state.stopping === true ? [] : ['stop'],
  };
}

function diskFields(
  { currentTerm, votedFor, log, snapshot }: ServerDurable,
  strings: ViewStrings,
  text?: CommandTexts['text'],
): readonly Field[] {
  // The inspector shows the end of a log; the log grid shows all of it.
  const shown = entriesText(log.entries.slice(-SHOWN), text);
  return titled(strings.fields, 'disk', {
    currentTerm: String(currentTerm),
    votedFor: votedFor ?? strings.none,
    log: log.entries.length === 0 ? strings.none : `${log.entries.length > SHOWN ? '… ' : ''}${shown}`,
    snapshot: snapshot.lastIndex === 0 ? strings.none : strings.log.snapshot(snapshot.lastIndex, snapshot.lastTerm),
  });
}

const SHOWN = 8;

/** Fields whose value is undefined are not shown. */
function memoryFields(state: ServerState, strings: ViewStrings): readonly Field[] {
  const { role, leaderId, commitIndex, lastApplied, synced, config, votes, leading, reads, machine, heardAt } = state;
  const millis = (time: number | null | undefined) => (time == null ? undefined : `${time} ms`);
  const waiting = reads.map(({ client, seq, index }) => `${client}.${seq}@${index ?? '?'}`);
  return titled(strings.fields, 'memory', {
    role: strings.roles[role],
    leaderId: leaderId ?? strings.none,
    commitIndex: String(commitIndex),
    lastApplied: String(lastApplied),
    synced: String(synced),
    config: configText(config),
    store: JSON.stringify(toObject(machine.store)),
    heardAt: millis(heardAt),
    votes: votes?.granted.join(', '),
    termStart: leading?.termStart.toString(),
    round: leading?.round.toString(),
    lease: millis(leading?.leaseFrom),
    reads: waiting.length === 0 ? undefined : waiting.join(', '),
  });
}
