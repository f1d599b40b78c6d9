/** Describes an event for the table, and checks whether it matches the search. */
import { clientsOf, type Branch } from '#app/run/branch.ts';
import { joinPhrases } from '#base/prose.ts';
import { timerText, type ProtocolStrings } from '#model/protocol-strings.ts';
import type { NodeId } from '#model/protocol.ts';
import { print } from '#model/text.ts';
import type { MessageView, View } from '#model/view.ts';
import type { Packet } from '#model/world.ts';
import { flagOf } from '#app/play/tracks/faults.ts';
import { serversOf } from '#model/servers.ts';
import { matchesOf, type Matches } from './filter.ts';
import type { TimelineStrings } from './strings/en.ts';

export interface EventRow {
  readonly seq: number;
  readonly at: number;
  readonly node: NodeId | null;
  readonly what: string;
  readonly came: string;
  /** The packet that the event was about. */
  readonly packet: Packet | null;
  readonly flagged: boolean;
}

export interface RowContext {
  readonly view: View;
  readonly protocolStrings: ProtocolStrings;
  readonly strings: TimelineStrings;
}

export function eventRow(branch: Branch, seq: number, context: RowContext): EventRow {
  const moment = branch.moments[seq]!;
  const before = branch.moments[seq - 1];
  const { world, node } = moment;
  const packet = moment.packet ?? moment.losses[0]?.packet ?? null;
  const flagged = before !== undefined && flagOf(moment, before.world) !== null;
  return {
    seq,
    at: world.now,
    node: node ?? moment.packet?.to ?? null,
    what: what(branch, seq, context),
    came: came(branch, seq, context),
    packet,
    flagged,
  };
}

function what(branch: Branch, seq: number, { view, protocolStrings, strings }: RowContext): string {
  const { choice, packet, world } = branch.moments[seq]!;
  if (choice === null) return strings.table.beginning;
  const torn = 'cut' in choice && choice.cut !== undefined ? ` · ${strings.table.torn}` : '';
  if (packet?.reset === true) return strings.reset(packet.from, packet.to) + torn;
  if (packet !== null) return strings.message(view.message(packet.message).type, packet.from, packet.to) + torn;
  if (choice.type === 'fire') return strings.table.fires(timerText(protocolStrings, choice.timer)) + torn;
  if (choice.type === 'restart' && world.nodes[choice.node]?.boots === 1) return strings.table.boot(choice.node) + torn;
  // A program's output can be arbitrarily long.
  return print(choice).slice(0, 300);
}

/** Describes an event's results in order of importance: losses, a change of role, claims and sent messages. */
function came(branch: Branch, seq: number, context: RowContext): string {
  const { view, protocolStrings, strings } = context;
  const moment = branch.moments[seq]!;
  const { world, node, losses, effects, refused } = moment;
  const parts: string[] = [];
  const record = node === null ? undefined : world.nodes[node];
  const before = node === null ? undefined : branch.moments[seq - 1]?.world.nodes[node];
  if (refused !== null) parts.push(strings.refused(refused));
  if (record?.error != null && before?.error !== record.error) parts.push(record.error);
  if (record?.status === 'up' && node !== null) {
    const { role, epoch } = view.node(record, node);
    const was = before?.status === 'up' ? view.node(before, node) : null;
    if (was !== null && (was.role !== role || was.epoch !== epoch))
      parts.push(
        strings.table.becomes(
          epoch === null
            ? role
            : joinPhrases([role, strings.epoch(protocolStrings.epoch, protocolStrings.epochText(epoch))]),
        ),
      );
  }
  for (const effect of effects)
    if (effect.type === 'fact' && effect.fact.type === 'decides')
      parts.push(strings.decided(protocolStrings.slotText?.(effect.fact.slot) ?? String(effect.fact.slot)));
  const looks = new Map<unknown, MessageView>();
  const look = (message: unknown): MessageView =>
    looks.get(message) ?? looks.set(message, view.message(message)).get(message)!;
  const sent = new Map<string, NodeId[]>();
  for (const effect of effects)
    if (effect.type === 'send')
      sent.set(look(effect.message).type, [...(sent.get(look(effect.message).type) ?? []), effect.to]);
  for (const [type, to] of sent) parts.push(strings.table.sends(type, to));
  for (const { packet, why } of losses)
    parts.push(strings.table.loses(look(packet.message).type, packet.to, strings.whys[why]));
  return parts.join(' · ');
}

/** Returns true if the event's node or one of its messages matches the search. */
export function matchesEvent(branch: Branch, seq: number, view: View, matches: Matches): boolean {
  if (matches.everything) return true;
  const { node, packet, losses, effects } = branch.moments[seq]!;
  if (packet !== null && matches.message(view.message(packet.message).type, packet.from, packet.to)) return true;
  if (losses.some((loss) => matches.message(view.message(loss.packet.message).type, loss.packet.from, loss.packet.to)))
    return true;
  if (node === null) return false;
  return (
    (matches.nodesOnly && matches.node(node)) ||
    effects.some(
      (effect) => effect.type === 'send' && matches.message(view.message(effect.message).type, node, effect.to),
    )
  );
}

const known = new WeakMap<Branch['moments'], { query: string; view: View; upTo: number; seqs: number[] }>();

/**
 * Returns the matching seqs below `length` in ascending order. When the run grows, only the new events are searched.
 */
export function matchingEvents(branch: Branch, length: number, view: View, query: string): readonly number[] {
  const [servers, clients] = [serversOf(branch), clientsOf(branch)];
  const found = known.get(branch.moments);
  const memo = found?.query === query && found.view === view ? found : { query, view, upTo: 0, seqs: [] };
  known.set(branch.moments, memo);
  const matches = matchesOf(query, [...servers, ...clients]);
  for (; memo.upTo < length; memo.upTo++) if (matchesEvent(branch, memo.upTo, view, matches)) memo.seqs.push(memo.upTo);
  return memo.seqs;
}
