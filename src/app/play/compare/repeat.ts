/** The choices that repeat an action in a run whose servers or messages may differ. */
import { addNodes, removeNodes } from '#app/play/start/other-nodes.ts';
import { dropsLastMessage, dropsOf, messagesFrom } from '#app/run/last-messages.ts';
import type { Choice } from '#model/choice.ts';
import { endsOf } from '#model/world.ts';
import { counterpart, type Situation } from './counterpart.ts';
import { ownSpares } from './spares.ts';

/** Returns null if the other run has no such message, node or command. */
export function repeatChoice(choice: Choice, from: Situation, to: Situation): readonly Choice[] | null {
  const isOtherSystem = from.scenario.protocol !== to.scenario.protocol || from.scenario.config !== to.scenario.config;
  if (isOtherSystem && 'packet' in choice && [from, to].every(({ world }) => dropsLastMessage(world, choice)))
    return loseLastMessages(choice.packet, from, to);
  const shared = from.scenario.servers.filter((id) => to.scenario.servers.includes(id));
  const resized = addNodes(removeNodes(choice, ownSpares(from, to)), ownSpares(to, from), shared);
  const same = counterpart(resized, from, to);
  return same && [same];
}

/**
 * A crash takes the server's last messages with it, whatever their type and number. Once one run has lost all of them on
 * a link, or on every link, so has the other.
 */
function loseLastMessages(packet: string, from: Situation, to: Situation): readonly Choice[] | null {
  const [sender, receiver] = endsOf(packet);
  const sent = messagesFrom(from.world, sender);
  const theirs = messagesFrom(to.world, sender);
  const onLink = dropsOf(theirs.filter((one) => one.to === receiver));
  if (onLink.length === 0) return null;
  if (dropsOf(sent).length === 1) return dropsOf(theirs);
  if (dropsOf(sent.filter((one) => one.to === receiver)).length === 1) return onLink;
  const same = counterpart({ type: 'drop', packet }, from, to);
  // The link's last drop still needs a message to lose.
  return onLink.length > 1 ? [same ?? onLink[0]!] : [];
}
