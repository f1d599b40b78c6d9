/** The view that a protocol imports when it uses Raft as its log. */
import type { LogPanel } from '#model/panels/panels.ts';
import { legendOfGroup, type CommandTexts, type GroupView } from '#protocols/shared/kit/view/group.ts';
import type { RaftObserved } from '#protocols/raft/verify/observer.ts';
import type { RaftMoment, RaftRecord } from '#protocols/raft/verify/records.ts';
import type { RaftDisk, RaftMessage, RaftState } from '#protocols/raft/node/group.ts';
import { entryText, lastIndex, lastTerm } from '#protocols/raft/node/log.ts';
import type { Claims, ServerState } from '#protocols/raft/node/state.ts';
import type { RaftGroupStrings } from '#protocols/raft/strings/group.ts';
import { entriesText, messageView } from './message-view.ts';
import { decisionName, logsPanel } from './panels.ts';
import { serverView } from './view.ts';

export { raftMessageLabel } from './stage-messages.ts';

export function raftGroupView(
  strings: RaftGroupStrings,
  commands: CommandTexts,
): GroupView<RaftState, RaftMessage, RaftDisk, RaftObserved, LogPanel> {
  return {
    node: (record) => ({ ...serverView(record as RaftRecord, strings.view, commands.text), acts: [] }),
    message(message) {
      const seen = messageView(message, strings);
      if (message.type !== 'AppendEntries') return seen;
      const value = entriesText(message.entries, commands.text);
      return { ...seen, fields: seen.fields.map((field) => (field.name === 'entries' ? { ...field, value } : field)) };
    },
    logs: (moment, observed) => ({ ...logsPanel(moment as RaftMoment, observed, strings.view, commands), lines: [] }),
    decision(fact) {
      if (fact.type === 'decides') return decisionName(fact.slot, fact.epoch);
      if (fact.type !== 'claims' || fact.claim !== 'commits') return null;
      const { index, entryTerm } = fact.with as Claims['commits'];
      return decisionName(index, entryTerm);
    },
    legend: legendOfGroup(strings.view.legend),
  };
}

/** A short summary of a disk, for servers that belong to many groups. An empty string means no value. */
export function briefDisk({ currentTerm, votedFor, log }: RaftDisk) {
  return {
    currentTerm: String(currentTerm),
    votedFor: votedFor ?? '',
    log: lastIndex(log) === 0 ? '' : `${lastIndex(log)} (${lastTerm(log)})`,
  };
}

/** Like `briefDisk`, but for a member's in-memory state. */
export function briefMemory(member: RaftState, strings: RaftGroupStrings) {
  const { role, leaderId, commitIndex } = member as ServerState;
  return { role: strings.view.roles[role], leader: leaderId ?? '', commitIndex: String(commitIndex) };
}

/** Reports a member for the command line and exports. A member that is down is reported from its disk. */
export function memberReport(member: RaftState | undefined, disk: RaftDisk | undefined, text: CommandTexts['text']) {
  const state = member as ServerState | undefined;
  const latest = state ?? disk;
  const entries = latest?.log.entries ?? [];
  return {
    role: state?.role ?? 'down',
    currentTerm: latest?.currentTerm ?? 0,
    log: entries.map((entry) => ({ index: entry.index, term: entry.term, command: entryText(entry, text) })),
    commitIndex: state?.commitIndex ?? 0,
  };
}
