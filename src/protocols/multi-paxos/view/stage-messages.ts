/** The labels on Multi-Paxos messages on the stage. Protocols that embed Multi-Paxos use them too. */
import type { Label } from '#model/stage-view.ts';
import type { Language } from '#model/language.ts';
import type { Plain } from '#model/protocol.ts';
import type { ClientMessage } from '#protocols/shared/client/node/wire.ts';
import { sharedStageStrings, type SharedStageStrings } from '#protocols/shared/kit/strings/stage.ts';
import { entriesLabel } from '#protocols/shared/kit/view/stage.ts';
import type { Message, Value } from '#protocols/multi-paxos/node/state.ts';
import { multiPaxosStageStrings } from '#protocols/multi-paxos/strings/stage.ts';

type CommandLabel = (command: Plain) => Label | null;

/** Returns null for internal values. */
export function slotLabel(words: SharedStageStrings, value: Value, labelOf: CommandLabel): Label | null {
  if (value.kind === 'config') return { text: words.log.members(value.members.length) };
  return value.kind === 'command' ? labelOf(value.command) : null;
}

export function multiPaxosMessageLabel(
  message: Exclude<Message, ClientMessage>,
  language: Language,
  labelOf: CommandLabel = () => null,
): Label | null {
  const [words, strings] = [sharedStageStrings[language], multiPaxosStageStrings[language]];
  switch (message.type) {
    case 'Prepare':
      return { text: strings.prepare };
    case 'PrepareReply':
      return { text: strings.promise };
    case 'Accept': {
      const { value } = message;
      return slotLabel(words, value, labelOf) ?? { text: value.kind === 'no-op' ? strings.noOp : words.log.copy };
    }
    case 'AcceptReply':
      return { text: strings.voted };
    case 'Nack':
      return { text: words.refused };
    case 'Commit':
      return { text: strings.decided };
    case 'CatchUp':
      return { text: strings.catchUp };
    case 'Entries': {
      const labels = message.values.map((value) => slotLabel(words, value, labelOf));
      return entriesLabel(words, labels) ?? { text: words.log.entries(labels.length) };
    }
    case 'InstallSnapshot':
      return { text: words.log.snapshot };
    case 'Heartbeat':
    case 'HeartbeatReply':
      return null;
  }
}
