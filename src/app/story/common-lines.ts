/** The lines that all protocols share: a client's requests and replies, and notes that are narrated by their titles. */
import { joinSentences } from '#base/prose.ts';
import { timerText } from '#model/protocol-strings.ts';
import type { NodeId, Params } from '#model/protocol.ts';
import { reaches } from '#model/reach.ts';
import type { Line, Reply, Scene } from '#model/story.ts';
import type { Voice } from './voice.ts';

/** The note that the shared client leaves with every request. */
export const CLIENT_SENDS = 'client-sends';

/** A request that arrives at the first attempt is not narrated, because the server that handles it tells it. */
export function requestLine({ strings }: Voice, params: Params, { world, moment, node }: Scene): Line | null {
  const { to, seq, attempt, command } = params as { to: NodeId; seq: number; attempt: number; command: string };
  const arrives = reaches(world, node, to);
  const isRetry = attempt > 1 && moment.choice!.type === 'fire';
  if (arrives && !isRetry) return null;
  const { status } = world.nodes[to]!;
  return {
    name: strings.names.request,
    weight: 'step',
    retry: true,
    same: () => [seq, to],
    say: () => strings.sends(node, command, to, isRetry, arrives ? null : status === 'up' ? 'cut' : status),
  };
}

export function replyLine({ strings }: Voice, { outcome }: Reply): Line<Reply> {
  return {
    name: outcome === 'unknown' ? strings.names.noReply : strings.names.reply,
    weight: 'result',
    same: ({ op }) => op,
    say: (reply, { node }) => strings.reply(node, reply),
  };
}

/** A round without a declared name is called after the message or the timer that set it off. */
export function nameOfCause({ plugin, language, strings }: Voice, { moment: { packet, choice } }: Scene): string {
  const { names } = strings;
  if (packet?.reset === true) return names.connectionLost;
  if (packet !== null) return plugin.views[language].message(packet.message).type.replace(/^Client(?=Re)/, '');
  if (choice!.type === 'fire') return names.ofTimer(timerText(plugin.strings[language], choice!.timer.split(':')[0]!));
  return choice!.type === 'request' ? names.request : choice!.type === 'say' ? names.send : names.start;
}

/** Tells a note by its title. Nodes whose titles differ only in their subject share one sentence. */
export function titleSentence(voice: Voice, note: string, all: readonly (readonly [NodeId, Params])[]): string {
  const { plugin, language, scenario, strings } = voice;
  const titles = new Map(
    all.map(([node, params]) => [
      node,
      plugin.strings[language].notes[note]?.(params, node, scenario.off).title ?? note,
    ]),
  );
  const rests = [...titles].map(([node, title]) =>
    title.startsWith(`${node} `) ? title.slice(node.length + 1) : null,
  );
  const [rest] = rests;
  if (titles.size > 1 && rest != null && rests.every((other) => other === rest))
    return strings.sharedTitle([...titles.keys()], rest);
  return joinSentences([...new Set(titles.values())].map(strings.noteTitle));
}
