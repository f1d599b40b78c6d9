/** How a protocol that replicates with a primary shows that log's messages. */
import type { Label } from '#model/stage-view.ts';
import type { Language } from '#model/language.ts';
import type { MessageView } from '#model/view.ts';
import type { ServerMessage } from '#protocols/primary-backup/node/messages.ts';
import { primaryBackupStageStrings } from '#protocols/primary-backup/strings/stage.ts';
import { primaryBackupStrings } from '#protocols/primary-backup/strings/en.ts';
import { messageView } from './view.ts';

export function primaryMessageView(message: ServerMessage, language: Language): MessageView {
  return messageView(message, primaryBackupStrings[language]);
}

export function primaryMessageLabel({ type }: ServerMessage, language: Language): Label | null {
  const text = primaryBackupStageStrings[language].messages[type];
  return text === undefined ? null : { text };
}
