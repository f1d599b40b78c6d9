/** The messages that the user has held and not released. */
import { conclusionStrings } from '#app/narration/rounds/strings/en-conclusion.ts';
import type { Voice } from '#app/narration/rounds/voice.ts';
import { messageName } from '#app/plugins/notation.ts';
import { viewOf } from '#app/plugins/plugin-view.ts';
import type { Statement } from '#model/story/conclusion.ts';
import type { World } from '#model/world.ts';

export function tellHeld({ plugin, language }: Voice, { packets }: World): readonly Statement[] {
  const strings = conclusionStrings[language];
  const held = packets.filter((packet) => packet.held);
  const [first] = held;
  if (first === undefined) return [];
  const type = messageName(viewOf(plugin, language).message(first.message).type, language);
  const text = held.length === 1 ? strings.held(type, first.from, first.to) : strings.severalHeld(held.length);
  return [{ rank: 'state', kind: 'open', text }];
}
