/** Labels for ZAB's messages on the stage. Protocols that embed ZAB use them too. */
import type { Label } from '#model/stage-view.ts';
import type { Language } from '#model/language.ts';
import { changeLabel } from '#protocols/shared/client/view/stage.ts';
import { sharedStageStrings, type SharedStageStrings } from '#protocols/shared/kit/strings/stage.ts';
import { valueLabel } from '#protocols/shared/kit/view/stage.ts';
import type { Handshake, Notification, QuorumPacket } from '#protocols/zab/node/state.ts';
import { isPlaceholder, type Txn } from '#protocols/zab/node/txn.ts';
import { epochOf, isEpochStart } from '#protocols/zab/node/zxid.ts';
import { zabStageStrings } from '#protocols/zab/strings/stage.ts';

/** The label for a transaction's change, or null if it changes no key. */
export function txnChange(words: SharedStageStrings, txn: Txn): Label | null {
  if (isPlaceholder(txn)) return null;
  if (txn.kind === 'set') return valueLabel(words, txn.key, txn.value);
  return txn.kind === 'delete' || txn.kind === 'command' ? changeLabel(words, txn.command) : null;
}

export function zabMessageLabel(message: Handshake | Notification | QuorumPacket, language: Language): Label | null {
  const [words, strings] = [sharedStageStrings[language], zabStageStrings[language]];
  switch (message.type) {
    case 'Notification':
      // Only an observer that knows of no candidate sends a negative epoch.
      if (message.peerEpoch < 0) return { text: strings.whoLeads };
      return { text: (message.state === 'LOOKING' ? strings.vote : strings.leads)(message.leader) };
    case 'LEADERINFO':
      return { text: strings.epoch(message.epoch) };
    case 'DIFF':
      return { text: message.txns.length === 0 ? strings.emptyDiff : strings.messages.DIFF };
    case 'NEWLEADER':
      return { text: strings.epoch(epochOf(message.zxid)) };
    case 'PROPOSAL':
    case 'INFORM':
      return txnChange(words, message.txn) ?? { text: words.log.copy };
    case 'ACK':
      return { text: isEpochStart(message.zxid) ? words.ok : words.stored };
    case 'COMMIT':
      return { text: words.log.committed };
    case 'REQUEST':
      return changeLabel(words, message.command) ?? { text: strings.forward };
    case 'ConnectResponse':
      return { text: message.accepted ? words.ok : strings.notServing };
    case 'PING':
      return null;
    default:
      return { text: strings.messages[message.type] };
  }
}
