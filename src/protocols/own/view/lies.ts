/** Puts the lies of a Byzantine server into words. */
import { joinSentences } from '#base/prose.ts';
import type { Language } from '#model/language.ts';
import type { NodeId, Params } from '#model/protocol.ts';
import { lieIn, type Lie } from '#protocols/own/node/lies.ts';
import type { Message } from '#protocols/own/node/state.ts';
import { lieStrings } from '#protocols/own/strings/lies.ts';
import { contentOf } from './messages.ts';
import { commandText, isRequest, textOf, truncate } from './text.ts';
import type { Words } from './words.ts';

const MAX_VALUE_CHARS = 30;
const MAX_CHANGES = 2;

function changesOf({ changes }: Lie) {
  const show = (value: Lie['changes'][number]['sent']): string =>
    truncate(isRequest(value) ? commandText(value.command) : textOf(value), MAX_VALUE_CHARS);
  return changes
    .slice(0, MAX_CHANGES)
    .map(({ field, sent, correct }) => ({ field, sent: show(sent), correct: show(correct) }));
}

/** `params` are those of the note that lists the lies of a step. */
export function liesText(node: NodeId, params: Params, language: Language): string {
  const strings = lieStrings[language];
  return joinSentences(
    (params['lies'] as readonly Lie[]).flatMap((lie) => {
      const type = lie.type === 'ClientReply' ? strings.reply : lie.type;
      if (lie.kind !== 'altered') return strings[lie.kind](node, lie.to, type);
      const more = lie.changes.length > MAX_CHANGES ? [strings.moreChanges(lie.changes.length - MAX_CHANGES)] : [];
      return [strings.altered(node, lie.to, type, changesOf(lie), lie.spared), ...more];
    }),
  );
}

/** The words on a message that is a lie, or null for any other message. */
export function lieLabel(message: Message, words: Words): string | null {
  const lie = lieIn(message);
  if (lie === undefined) return null;
  const [change] = changesOf(lie);
  return lieStrings[words.language].label(
    change === undefined ? contentOf(message, words) : `${change.field} ${change.sent}`,
  );
}
