/** The views of Raft's messages: a label for each type, with the field names from the paper. */
import { toObject } from '#base/key-table.ts';
import type { CommandTexts } from '#protocols/shared/kit/view/group.ts';
import { messageViews } from '#protocols/shared/kit/view/message-view.ts';
import { configText, entryText } from '#protocols/raft/node/log.ts';
import { rejectsTerm } from '#protocols/raft/node/replication.ts';
import type { Entry, Message, Snapshot } from '#protocols/raft/node/state.ts';
import { raftCommands } from '#protocols/raft/text/commands.ts';
import type { ViewStrings } from '#protocols/raft/strings/en-view.ts';
import { writeValue } from '#model/value-text.ts';

type Vote = { readonly granted: boolean };
const VOTE = {
  kind: 'reply',
  answer: ({ granted }: Vote) => (granted ? 'yes' : 'no'),
  label: ({ granted }: Vote, name: string) => `${granted ? '✓' : '✗'} ${name}`,
} as const;

export const messageView = messageViews<Message, ViewStrings>({
  commands: raftCommands,
  looks: {
    PreVote: {},
    PreVoteResponse: { ...VOTE },
    RequestVote: {},
    RequestVoteResponse: { ...VOTE },
    // A heartbeat is an AppendEntries without entries. It and its reply are drawn as thin lines.
    AppendEntries: {
      kind: ({ entries }) => (entries.length === 0 ? 'heartbeat' : 'request'),
      label: ({ entries }, name, { heartbeat }) => (entries.length === 0 ? heartbeat : `${name} ${span(entries)}`),
    },
    AppendEntriesResponse: {
      kind: ({ heartbeat }) => (heartbeat ? 'heartbeatReply' : 'reply'),
      answer: ({ success }) => (success ? 'yes' : 'no'),
      label: (reply, _name, { oldTerm }) =>
        reply.success ? `✓ ${reply.matchIndex}` : `✗ ${rejectsTerm(reply) ? oldTerm : reply.rejectedIndex}`,
    },
    InstallSnapshot: { kind: 'snapshot', label: ({ snapshot }, name) => `${name} ≤${snapshot.lastIndex}` },
    TimeoutNow: {},
    ReadIndex: {},
    ReadIndexResponse: { kind: 'reply', label: ({ index }, name) => `${name} ${index}` },
  },
  fields: {
    entries: (entries: readonly Entry[]) => entriesText(entries),
    snapshot: ({ lastIndex, lastTerm, config, machine }: Snapshot) =>
      `≤${lastIndex} (${lastTerm}) · ${configText(config)} · ${writeValue('store', toObject(machine.store))}`,
  },
  titleOf: (field, message) => (isUnused(field, message) ? null : field === 'granted' ? 'voteGranted' : field),
  epoch: (message) => ('term' in message ? message.term : null),
});

/** The fields that Figure 2 lacks are shown only when they carry something. */
function isUnused(field: string, message: Message): boolean {
  if (field === 'round') return 'round' in message && message.round === 0;
  if (message.type === 'RequestVote') return field === 'force' && !message.force;
  if (message.type !== 'AppendEntriesResponse') return false;
  if (rejectsTerm(message)) return field !== 'term' && field !== 'success';
  return ['heartbeat', ...(message.success ? ['rejectedIndex', 'hintIndex', 'hintTerm'] : ['matchIndex'])].includes(
    field,
  );
}

/** `4..6`, or `4`. */
function span(entries: readonly Entry[]): string {
  const [first, last] = [entries[0]!.index, entries.at(-1)!.index];
  return first === last ? String(first) : `${first}..${last}`;
}

export function entriesText(entries: readonly Entry[], text?: CommandTexts['text']): string {
  return entries.map((entry) => `${entry.index}:${entry.term} ${entryText(entry, text)}`).join(' · ') || '[]';
}
