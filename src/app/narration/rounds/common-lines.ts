/** The lines that all protocols share: a client's requests and replies, and notes that are narrated by their titles. */
import { getOwn } from '#base/own.ts';
import { firstSentence, joinSentences } from '#base/prose.ts';
import { items } from '#base/sequence.ts';
import type { History } from '#checks/history.ts';
import { timerText } from '#model/protocol-strings.ts';
import type { NodeId, Params } from '#model/protocol.ts';
import { reaches } from '#model/reach.ts';
import { paramsOnPage } from '#model/setting-titles.ts';
import type { Line, Reply, Scene } from '#model/story/story.ts';
import { isMadeUp } from './made-up-value.ts';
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
    // A retry that arrives nowhere is narrated once, whichever servers the client tries.
    same: () => [node, seq, isRetry && !arrives ? null : to],
    say: () => strings.sends(node, command, to, isRetry, arrives ? null : status === 'up' ? 'cut' : status),
  };
}

export function replyLine(voice: Voice, { outcome }: Reply, history: History): Line<Reply> {
  const { strings } = voice;
  return {
    name: outcome === 'unknown' ? strings.names.noReply : strings.names.reply,
    weight: 'result',
    same: ({ op }) => op,
    say(reply, scene) {
      if (isMadeUp(voice, reply.result, () => items(history.operations))) return strings.readsInitial(scene.node);
      const reason = outcome === 'fail' ? reasonFor(voice, reply, scene) : undefined;
      return reason === undefined ? strings.reply(scene.node, reply) : strings.fails(scene.node, reply.command, reason);
    },
  };
}

function reasonFor({ strings, roundTable }: Voice, { command, result }: Reply, scene: Scene): string | undefined {
  if (scene.also('client-gives-up') !== undefined) return strings.timedOut;
  const reason = typeof result === 'string' ? getOwn(roundTable?.refusals ?? {}, result) : undefined;
  return typeof reason === 'function' ? reason(command) : reason;
}

/** Adds to the sentence of a reply that its value is stale, if the history proves that. */
export function withStaleness(
  { staleReads, strings, plugin }: Voice,
  line: Line<Reply>,
  { op }: Reply,
  history: History,
): Line<Reply> {
  const { say } = line;
  const stale = staleReads?.find(history, op) ?? null;
  if (stale === null || say === undefined) return line;
  return {
    ...line,
    standsAlone: true,
    say(reply, group) {
      const { client, command } = stale.newer;
      const proof =
        stale.kind === 'read'
          ? strings.staleAfterRead(client)
          : strings.staleAfterWrite(client, plugin.commands.print(command));
      return joinSentences([say(reply, group), proof]);
    },
  };
}

/** Tells a note by its title and the first sentence of its explanation. */
export function reasonSentence(
  { plugin, language, scenario, strings }: Voice,
  note: string,
  node: NodeId,
  params: Params,
): string {
  const { title, text } = plugin.strings[language].notes[note]!(
    paramsOnPage(params, language, plugin),
    node,
    scenario.off,
  );
  return joinSentences([strings.noteTitle(title), firstSentence(text)]);
}

/** A round without a declared name is called after the message or the timer that set it off. */
export function nameOfCause(
  { plugin, language, strings }: Voice,
  { moment: { packet, choice } }: Pick<Scene, 'moment'>,
): string {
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
