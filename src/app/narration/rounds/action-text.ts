/** Words for what the user did and for what came of it, where the protocol's round table has nothing to say. */
import { messageName, timerName } from '#app/plugins/notation.ts';
import { viewOf } from '#app/plugins/plugin-view.ts';
import { canonical } from '#base/fingerprint.ts';
import { firstSentence, joinSentences } from '#base/prose.ts';
import type { ChoiceOf } from '#model/choice.ts';
import { leaderOf } from '#kernel/plan.ts';
import { isTrafficWaiting } from '#model/clients.ts';
import type { PacketId } from '#model/ids.ts';
import type { NodeId, Plain } from '#model/protocol.ts';
import { reaches } from '#model/reach.ts';
import { paramsOnPage } from '#model/setting-titles.ts';
import { keyReadBy } from '#model/strings/en-phrases.ts';
import type { Moment, World } from '#model/world.ts';
import type { Wording } from './beat-text.ts';
import { CLIENT_SENDS } from './common-lines.ts';
import { tellFault } from './fault-text.ts';
import { tellSends } from './step-text.ts';
import type { Voice } from './voice.ts';

interface Told {
  readonly name: string;
  readonly text: string;
  /** The text already says what the node does. */
  readonly isComplete?: boolean;
}

/** The messages whose arrival the user is waiting for after this action. */
export function packetsToFollow({ choice, world }: Moment, was: World): readonly PacketId[] {
  if (choice!.type === 'hold' || choice!.type === 'release' || choice!.type === 'delay') return [choice!.packet];
  if (choice!.type !== 'request' && choice!.type !== 'duplicate') return [];
  const known = new Set(was.packets.map(({ id }) => id));
  const added = world.packets.map(({ id }) => id).filter((id) => !known.has(id));
  // The responses to a broadcast are shown together, by the round table.
  return added.length === 1 ? added : [];
}

/** Tells an event's choice without its consequences. */
export function tellChoice(voice: Voice, moment: Moment, was: World): Told {
  const { plugin, language, strings } = voice;
  const { names, actions } = strings;
  const choice = moment.choice!;
  if (choice.type === 'request') return tellRequest(voice, choice, moment, was);
  if (choice.type === 'fire' && choice.cut === undefined)
    return { name: names.timeout, text: actions.fires(choice.node, timerName(plugin, language, choice.timer)) };
  if (choice.type === 'deliver' && choice.cut === undefined) {
    const { from, to, message, reset } = was.packets.find(({ id }) => id === choice.packet)!;
    const type = reset ? names.connectionLost : viewOf(plugin, language).message(message).type;
    const isRequest = type === 'ClientRequest' || type === 'RegisterClient';
    const isResponse = type === 'ClientReply' || type === 'ClientRegistered';
    const name = isRequest ? names.request : isResponse ? names.reply : type;
    const isDown = was.nodes[to]!.status === 'down';
    if (moment.losses.some(({ packet }) => packet.id === choice.packet))
      return { name, text: actions.undelivered(messageName(type, language), from, to, isDown), isComplete: true };
    if (isRequest) return { name, text: actions.receivesRequest(to, from) };
    if (isResponse) return { name, text: actions.receivesResponse(to, from) };
    return { name, text: reset ? actions.disconnected(to, from) : actions.receives(to, name, from) };
  }
  const { name, text } = tellFault(voice, { moment, was, farewell: null });
  return { name, text };
}

function tellRequest(voice: Voice, { node, command, held }: ChoiceOf<'request'>, moment: Moment, was: World): Told {
  const { plugin, language, strings } = voice;
  const { effects, world, refused } = moment;
  const name = strings.names.request;
  const complete = (text: string): Told => ({ name, text, isComplete: true });
  if (refused?.kind === 'postponed') return complete(strings.actions[held ? 'holds' : 'postpones'](node, command));
  const [before, after] = [was, world].map(({ nodes }) => nodes[node]!.timers['workload']);
  if (before !== after && isTrafficWaiting(world, node) && leaderOf(plugin.protocol, world) === null)
    return complete(strings.actions.awaitsCluster(node));
  if (before !== after)
    return complete(after === undefined ? strings.actions.stopsRequests(node) : strings.actions.startsRequests(node));
  for (const effect of effects) {
    if (effect.type !== 'note') continue;
    const to = effect.with['to'] as NodeId;
    if (effect.note === 'client-registers') return complete(strings.actions.registers(node, command, to));
    if (effect.note === 'client-connects') return complete(strings.actions.connects(node, command, to));
    if (effect.note !== CLIENT_SENDS) continue;
    const { status } = world.nodes[to]!;
    const obstacle = status === 'up' ? 'cut' : status;
    return complete(strings.sends(node, command, to, false, reaches(world, node, to) ? null : obstacle));
  }
  const queued = ({ nodes }: World): number => viewOf(plugin, language).node(nodes[node]!, node).queue?.length ?? 0;
  if (queued(world) > queued(was)) {
    const { current } = was.nodes[node]!.state as { readonly current?: { readonly command?: Plain } | null };
    const earlier = queued(was) === 0 && current?.command !== undefined ? plugin.commands.print(current.command) : null;
    return complete(strings.actions.queues(node, command, earlier && keyReadBy(earlier)));
  }
  return { name, text: strings.actions.isGiven(node, command) };
}

/** The title and the text of a step's main note. */
export function explainStep(
  { plugin, language, scenario }: Voice,
  { node, effects }: Moment,
): { readonly title: string; readonly text: string } | undefined {
  const notes = effects.filter((effect) => effect.type === 'note');
  const note = notes.findLast((one) => !plugin.notes[one.note]?.minor) ?? notes.at(-1);
  if (note === undefined) return undefined;
  const params = paramsOnPage(note.with, language, plugin);
  const explained = plugin.strings[language].notes[note.note]?.(params, node!, scenario.off);
  // A minor note without an explanation, such as the name of a handler, says less than the step's messages.
  return explained?.text === '' && plugin.notes[note.note]?.minor ? undefined : explained;
}

/**
 * Tells an event's choice and the node's reaction, from its note if it left one and otherwise from its messages. If the user
 * is waiting for a message that changes nothing, it also gives the reason.
 */
export function wordAction(voice: Voice, moment: Moment, was: World, isAwaited = false): Wording {
  const { strings } = voice;
  const { name, text, isComplete = false } = tellChoice(voice, moment, was);
  const { node } = moment;
  if (isComplete || node === null) return { kind: 'protocol', name, text };
  const explained = explainStep(voice, moment);
  if (explained === undefined)
    return { kind: 'protocol', name, text: joinSentences([text, ...reactionIn(voice, node, moment, was)]) };
  const title = strings.noteTitle(explained.title);
  const details = explained.text === '' ? {} : { details: [explained.text] };
  const isIgnored = moment.packet !== null && explained.text !== '' && keepsState(node, moment, was);
  const told = joinSentences(isAwaited && isIgnored ? [title, firstSentence(explained.text)] : [text, title]);
  return { kind: 'protocol', name, text: told, ...details };
}

export const keepsState = (node: NodeId, { world }: Moment, was: World): boolean =>
  canonical(world.nodes[node]!.state) === canonical(was.nodes[node]!.state);

function reactionIn(voice: Voice, node: NodeId, moment: Moment, was: World): readonly string[] {
  const { strings } = voice;
  const sends = tellSends(voice, moment.effects);
  if (sends.length > 0) return sends;
  const isSame = keepsState(node, moment, was);
  return [isSame && moment.effects.length === 0 ? strings.actions.noEffect : strings.actions.sendsNothing];
}
