/** The labels on Raft's messages on the stage. Protocols that embed Raft use them too. */
import type { Label } from '#model/stage-view.ts';
import type { Language } from '#model/language.ts';
import type { Plain } from '#model/protocol.ts';
import { sharedStageStrings, type SharedStageStrings } from '#protocols/shared/kit/strings/stage.ts';
import { entriesLabel } from '#protocols/shared/kit/view/stage.ts';
import type { Entry, ServerMessage } from '#protocols/raft/node/state.ts';
import { raftStageStrings } from '#protocols/raft/strings/stage.ts';
import { isPlaceholder } from './placeholder.ts';

type CommandLabel = (command: Plain) => Label | null;

/** Returns null for Raft's internal entries. */
export function entryLabel(words: SharedStageStrings, entry: Entry, labelOf: CommandLabel): Label | null {
  if (entry.kind === 'config') return { text: words.log.members(entry.config.voters.length) };
  return entry.kind === 'command' ? labelOf(entry.command) : null;
}

export function raftMessageLabel(
  message: ServerMessage,
  language: Language,
  labelOf: CommandLabel = () => null,
): Label {
  const [words, strings] = [sharedStageStrings[language], raftStageStrings[language]];
  switch (message.type) {
    case 'PreVote':
      return { text: strings.preVote };
    case 'RequestVote':
      return { text: words.log.voteRequest };
    case 'PreVoteResponse':
    case 'RequestVoteResponse':
      return { text: message.granted ? words.yes : words.no };
    case 'AppendEntries': {
      const labels = message.entries.map((entry) =>
        isPlaceholder(entry) ? { text: strings.placeholder(entry.index) } : entryLabel(words, entry, labelOf),
      );
      const isNoOp = message.entries.every(({ kind }) => kind === 'no-op');
      return entriesLabel(words, labels) ?? { text: isNoOp ? strings.noOp : words.log.copy };
    }
    case 'AppendEntriesResponse':
      return { text: message.success ? words.stored : words.no };
    case 'InstallSnapshot':
      return { text: words.log.snapshot };
    case 'TimeoutNow':
      return { text: strings.takeOver };
    case 'ReadIndex':
      return { text: strings.readIndex };
    case 'ReadIndexResponse':
      return { text: strings.index(message.index) };
  }
}
