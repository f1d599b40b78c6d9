/** Tells a step by its input and its messages, where its notes say nothing. */
import { messagePhrase, timerName } from '#app/plugins/notation.ts';
import { viewOf } from '#app/plugins/plugin-view.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import type { Voice } from './voice.ts';

/** One sentence per type of message. */
export function tellSends({ plugin, language, strings }: Voice, effects: Moment['effects']): readonly string[] {
  const sent = new Map<string, readonly NodeId[]>();
  for (const effect of effects) {
    if (effect.type !== 'send') continue;
    const { type } = viewOf(plugin, language).message(effect.message);
    sent.set(type, [...(sent.get(type) ?? []), effect.to]);
  }
  return [...sent].map(([type, to]) => strings.actions.sends(messagePhrase(type, language), to));
}

function tellInput({ plugin, language, strings: { actions } }: Voice, { node, choice, packet }: Moment): string | null {
  if (node === null) return null;
  if (choice?.type === 'fire') return actions.fires(node, timerName(plugin, language, choice.timer));
  if (choice?.type === 'request') return actions.isGiven(node, choice.command);
  if (packet === null) return null;
  if (packet.reset) return actions.disconnected(node, packet.from);
  const { type } = viewOf(plugin, language).message(packet.message);
  return actions.receives(node, messagePhrase(type, language), packet.from);
}

/** What a node received, sent and synced before it crashed within a step. */
export function tellTornStep(voice: Voice, moment: Moment): readonly string[] {
  const input = tellInput(voice, moment);
  if (input === null) return [];
  const { effects } = moment;
  const synced = effects.findLastIndex(({ type }) => type === 'persist') + 1;
  return [
    input,
    ...tellSends(voice, effects.slice(0, synced)),
    ...(synced === 0 ? [] : [voice.strings.actions.syncs]),
    ...tellSends(voice, effects.slice(synced)),
  ];
}
