/** The rounds of a user's protocol. A step uses the file's own sentence if it has one, and otherwise the lab's. */
import { joinSentences } from '#base/prose.ts';
import { inEachLanguage, type Localized } from '#model/language.ts';
import type { Params } from '#model/protocol.ts';
import { defineRoundTable, type Line, type Reply, type RoundTable, type Tally } from '#model/story/story.ts';
import type { Description } from '#protocols/own/description.ts';
import type { CountedReplies } from '#protocols/own/node/byzantine.ts';
import {
  explanationsIn,
  isReached,
  ROUTINE_NOTE,
  talliesIn,
  type Explanation,
} from '#protocols/own/node/explanations.ts';
import { handlersOf } from '#protocols/own/node/handlers.ts';
import { LIES_NOTE } from '#protocols/own/node/lies.ts';
import type { Durable, Message, State } from '#protocols/own/node/state.ts';
import { lieStrings } from '#protocols/own/strings/lies.ts';
import type { Observed } from '#protocols/own/verify/observer.ts';
import type { OwnProperty } from '#protocols/own/verify/properties.ts';
import { isClientAnswer } from '#protocols/shared/client/node/wire.ts';
import { causeName, inferredLine, sentIn, type Notes, type OwnLine, type OwnScene } from './inferred-line.ts';
import { liesText } from './lies.ts';
import { byNode, sentenceOf, sharingKey } from './sentences.ts';
import { textOf, truncate } from './text.ts';
import { wordsFor, type Words } from './words.ts';

const MAX_NAME_CHARS = 30;
/** A step's further sentences move to the details. */
const MAX_SENTENCES = 3;

function explanationsOf({ moment, node }: OwnScene): readonly Explanation[] {
  return explanationsIn(moment.effects).map((one) => byNode(node, one));
}

/** A step can complete one quorum and begin the next. Its round shows the complete one. */
function tallyOf({ moment }: OwnScene): Tally | undefined {
  const tallies = talliesIn(moment.effects);
  return tallies.findLast(isReached) ?? tallies.at(-1);
}

/** Without a title, the round is named after the message that the step sends, which is the one in the picture. */
function explainedLine(scene: OwnScene, explanations: readonly Explanation[], words: Words): OwnLine {
  const inferred = inferredLine(scene, words);
  const title = explanations.map(({ values }) => values['title']).findLast((one) => typeof one === 'string');
  const sent = sentIn(scene).find(({ message }) => !isClientAnswer(message));
  const sentences = (scenes: readonly OwnScene[]): readonly string[] => {
    const all = scenes.map(explanationsOf);
    return explanations.map((_, i) =>
      sentenceOf(
        all.map((ofStep) => ofStep[i]!),
        words,
      ),
    );
  };
  return {
    ...inferred,
    name: title ? truncate(words.translate(title), MAX_NAME_CHARS) : (sent?.message.type ?? causeName(scene, words)),
    weight: inferred?.weight === 'result' ? 'result' : 'step',
    isEssential: true,
    // After a request or a fault, the same sentence is worth telling again.
    same: () => [explanations.map(sharingKey), (scene.observed as Observed).story?.inputs ?? 0],
    say: (_, { scenes }) => joinSentences(sentences(scenes).slice(0, MAX_SENTENCES)),
    why: (params, group) =>
      joinSentences(sentences(group.scenes).slice(MAX_SENTENCES)) || inferred?.why?.(params, group),
  };
}

function stepLine(scene: OwnScene, words: Words): OwnLine | null {
  const explanations = explanationsOf(scene);
  if (explanations.length === 0 && scene.also(ROUTINE_NOTE) !== undefined) return null;
  const line = explanations.length > 0 ? explainedLine(scene, explanations, words) : inferredLine(scene, words);
  const tally = tallyOf(scene);
  if (line === null || tally === undefined) return line;
  return { ...line, weight: isReached(tally) || line.weight === 'result' ? 'result' : 'step', quorum: () => tally };
}

/** A step with lies is always narrated, and what the server really did moves to the details. */
function lieLine(scene: OwnScene, lies: Params, words: Words): OwnLine {
  const [line, text] = [inferredLine(scene, words), liesText(scene.node, lies, words.language)];
  return {
    ...line,
    name: stepLine(scene, words)?.name ?? lieStrings[words.language].round,
    weight: 'result',
    same: () => text,
    say: () => text,
    why: (params, group) => line?.say?.(params, group),
  };
}

/** Without this line, the rounds would end before the properties in `eventually` are first checked. */
function settledLine(scene: OwnScene, properties: readonly OwnProperty[], words: Words): OwnLine | null {
  const { moment, was, world } = scene;
  const observed = scene.observed as Observed;
  if (observed.settling?.dueFrom !== world.seq) return null;
  if (properties.some((property) => property.check(moment, was, observed) !== null)) return null;
  const { name, text } = words.story.settled;
  const titles = properties.map((property) => words.translate(property.name));
  return { name, weight: 'result', same: () => world.seq, say: () => text(titles) };
}

/** The end of an operation for which the client needed `need` matching replies. */
function matchedLine(reply: Reply, scene: OwnScene, need: number, words: Words): Line<Reply, OwnScene> | undefined {
  const { node, moment, scenario } = scene;
  const { replies = {} } = scene.state as CountedReplies;
  const last = replies[moment.packet?.from ?? ''];
  if (reply.outcome !== 'ok' || last === undefined) return undefined;
  const nodes = scenario.servers.filter((id) => replies[id] === last);
  const result = reply.result === null ? null : truncate(textOf(reply.result), MAX_NAME_CHARS);
  const { name, text } = lieStrings[words.language].matched;
  return {
    name,
    weight: 'result',
    say: () => text(node, nodes, reply.command, result),
    quorum: () => ({ nodes, need, of: scenario.servers.length }),
  };
}

export function ownRoundTable(description: Description, properties: readonly OwnProperty[]): Localized<RoundTable> {
  const eventual = properties.filter(({ name }) => description.eventually.includes(name));
  return inEachLanguage((language) => {
    const words = wordsFor(description, language);
    const entry = (_params: Params, scene: OwnScene): OwnLine | null => {
      const lies = scene.also(LIES_NOTE);
      if (lies !== undefined) return lieLine(scene, lies, words);
      const line = stepLine(scene, words);
      const isIdle = scene.state === scene.was.nodes[scene.node]!.state && explanationsOf(scene).length === 0;
      return line === null || isIdle ? (settledLine(scene, eventual, words) ?? line) : line;
    };
    return defineRoundTable<Notes, State, Message, Durable>({
      lines: { ...Object.fromEntries(handlersOf(description).map((handler) => [handler, entry])), [LIES_NOTE]: null },
      reply: (reply, scene) => matchedLine(reply, scene, description.byzantine + 1, words),
      role: (state) =>
        state.kind === 'server' && state.leads !== null
          ? words.story.role(words.translate(state.display.role ?? words.story.leader))
          : null,
    });
  });
}
