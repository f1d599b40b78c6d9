/** Reports a server or client for the command line and exports, with the field names from the paper. */
import { toObject } from '#base/key-table.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { clientReport } from '#protocols/shared/kit/view/report.ts';
import type { RaftObserved } from '#protocols/raft/verify/observer.ts';
import { memoryOf, writtenOf } from '#protocols/raft/verify/records.ts';
import { configAt } from '#protocols/raft/node/configuration.ts';
import { configText, entryText } from '#protocols/raft/node/log.ts';
import type { Durable, Message, State } from '#protocols/raft/node/state.ts';
import { raftCommands } from '#protocols/raft/text/commands.ts';

type Report = ProtocolPlugin<State, Message, Durable, RaftObserved>['report'];

/** A server that is down is reported from its disk, which has no commit index beyond the snapshot. */
export const raftReport: Report = (record) => {
  const client = clientReport(record, raftCommands, (state) => ({ session: state?.session ?? null }));
  if (client !== null) return client;
  const { status } = record;
  const state = memoryOf(record);
  const latest = state ?? writtenOf(record);
  if (latest === null) {
    const nothing = { currentTerm: 0, votedFor: null, log: [], commitIndex: 0, lastApplied: 0, stateMachine: {} };
    return { status, role: 'down', ...nothing };
  }
  const { currentTerm, votedFor, log, snapshot } = latest;
  const { lastIndex, lastTerm, machine } = snapshot;
  return {
    status,
    role: state?.role ?? 'down',
    currentTerm,
    votedFor,
    log: log.entries.map((entry) => ({ index: entry.index, term: entry.term, command: entryText(entry) })),
    snapshot: lastIndex === 0 ? null : { index: lastIndex, term: lastTerm },
    commitIndex: state?.commitIndex ?? lastIndex,
    lastApplied: state?.lastApplied ?? lastIndex,
    stateMachine: toObject((state?.machine ?? machine).store),
    configuration: configText(state?.config ?? configAt(log, snapshot, Infinity).config),
  };
};
