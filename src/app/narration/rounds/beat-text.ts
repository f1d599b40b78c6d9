/** Puts the beats of one round into words. */
import { rosterOf } from '#app/plugins/plugin-view.ts';
import { displayWidth } from '#base/display-width.ts';
import { countWords, joinSentences } from '#base/prose.ts';
import type { Params } from '#model/protocol.ts';
import { reaches } from '#model/reach.ts';
import { mentionedAmong } from '#model/roster.ts';
import { serversIn } from '#model/servers.ts';
import type { Group, Quorum, Round, Tally } from '#model/story/story.ts';
import { isReply, isStep, RANK, type Beat } from './beats.ts';
import { reasonSentence, titleSentence } from './common-lines.ts';
import type { Voice } from './voice.ts';

export type Wording = Omit<Round, 'from' | 'to' | 'at'>;

/** Beyond this many characters, further sentences of each weight move to the details. Results are always told. */
const ROOM = { detail: 120, step: 170, result: Infinity };
/** In a longer round, only the first of several similar sentences is shown. */
const MOST_WORDS = 30;

interface Spoken {
  readonly first: Beat;
  readonly beats: readonly Beat[];
  readonly isDecisive: boolean;
  readonly name: string;
  readonly text: string;
  readonly why: string | undefined;
  readonly quorum: Round['quorum'];
}

const hasDecisive = (beats: readonly Beat[]): boolean => beats.some(({ isDecisive }) => isDecisive);

/** Words every group of beats, and chooses the `parts` that the round has room for. */
function compose(voice: Voice, beats: readonly Beat[]) {
  const groups = [...Map.groupBy(beats, ({ key }) => key).values()].filter(
    (group) => hasDecisive(group) || !isOvertaken(group.find(({ line }) => line.isReport) ?? group[0]!, beats),
  );
  const single = groups.map((group) => speak(voice, group));
  const all = mergeSimilar(voice, single);
  const rank = ({ first }: Spoken): number => RANK[first.line.weight];
  const foreground = all.filter((spoken) => spoken.beats.some(({ isProbe }) => !isProbe));
  const ranked = (foreground.length > 0 ? foreground : all).toSorted((a, b) => rank(b) - rank(a));
  // The end of a client's operation names the round only if no node takes a step in it.
  const main = ranked.find(({ first }) => isStep(first)) ?? ranked[0]!;
  const told = new Set([main]);
  let length = displayWidth(main.text);
  for (const spoken of ranked) {
    const { weight, isAside = false, isEssential = false, isConsequence = false } = spoken.first.line;
    const fits = !isAside && (isEssential || isConsequence || length + displayWidth(spoken.text) <= ROOM[weight]);
    if (spoken === main || !(fits || spoken.isDecisive)) continue;
    told.add(spoken);
    length += displayWidth(spoken.text) + 1;
  }
  const parts = summariseSimilar(voice, all, told);
  return { single, all, main, parts, sentences: new Set(parts.flat()) };
}

/** The sentences in a round's text, each with the beats that it tells. */
export function shownSentences(voice: Voice, beats: readonly Beat[]): readonly Pick<Spoken, 'beats' | 'text'>[] {
  if (beats.length === 0) return [];
  const { all, sentences } = compose(voice, beats);
  return all.filter(({ text }) => sentences.has(text));
}

/** The beats in a round's text. The decisive ones come first, and then those of its main sentence. */
export function rankShownBeats(voice: Voice, beats: readonly Beat[]): readonly Beat[] {
  const { all, main, sentences } = compose(voice, beats);
  const shown = [main, ...all.filter(({ text }) => sentences.has(text))].flatMap((spoken) => spoken.beats);
  return [...new Set([...shown.filter(({ isDecisive }) => isDecisive), ...shown])];
}

export function wordBeats(voice: Voice, beats: readonly Beat[]): Wording {
  const { single, main, parts, sentences } = compose(voice, beats);
  const details = [...new Set(single.flatMap(({ text, why }) => [sentences.has(text) ? [] : text, why ?? []].flat()))];
  const { name, quorum } = main;
  return {
    kind: 'protocol',
    name,
    text: joinSentences([...new Set(parts.map(joinSentences))]),
    ...(quorum === undefined ? {} : { quorum }),
    ...(details.length === 0 ? {} : { details }),
  };
}

/** Sentences are similar if they tell the same note, or the same result of different clients' requests. */
function similarityOf({ first, isDecisive, name }: Spoken): string {
  if (isDecisive || first.line.standsAlone) return String(first.seq);
  return JSON.stringify([first.note, name, isReply(first) && [first.params['outcome'], first.params['result']]]);
}

/** Replaces one node's similar sentences by a single one, if their line has one. */
function mergeSimilar(voice: Voice, all: readonly Spoken[]): readonly Spoken[] {
  const merged = [...Map.groupBy(all, similarityOf).values()].flatMap((similar) => {
    if (similar.length === 1) return similar;
    const beats = similar.flatMap((one) => one.beats);
    const group = groupOf(beats);
    const text = group.nodes.length === 1 ? beats[0]!.line.sayAll?.(group) : undefined;
    if (text === undefined) return similar;
    return { ...similar.at(-1)!, first: beats[0]!, beats, text: withUnreached(voice, text, beats) };
  });
  return merged.toSorted((a, b) => a.first.seq - b.first.seq);
}

/** The sentences that are `told`. If they are too long, the first of each kind stands for the others, which are counted. */
function summariseSimilar({ strings }: Voice, all: readonly Spoken[], told: ReadonlySet<Spoken>): readonly string[][] {
  if (told.size === 1) return [...told].map(({ text }) => [text]);
  const textsOf = (some: readonly Spoken[]): readonly string[] => [...new Set(some.map(({ text }) => text))];
  const shown = all.filter((spoken) => told.has(spoken));
  const isLong = countWords(joinSentences(textsOf(shown))) > MOST_WORDS;
  const kinds = Map.groupBy(all, similarityOf);
  return shown.flatMap((spoken) => {
    const similar = kinds.get(similarityOf(spoken))!;
    const repeats = similar.filter((one) => told.has(one));
    const [count, isResult] = [textsOf(repeats).length, isReply(spoken.first)];
    // Two nodes that take the same step are usually rivals, or on different sides of a partition.
    const isRepeat = isResult || repeats.every(({ first }) => first.node === spoken.first.node);
    const isSummarised = count > 2 ? isLong || isResult : count === 2 && isLong && isRepeat;
    if (!isSummarised) return [[spoken.text]];
    if (spoken !== repeats[0]) return [];
    const others = similar.filter((one) => one !== spoken).map(({ first }) => first.node);
    const isShared = isResult && !others.includes(spoken.first.node);
    return [[spoken.text, isShared ? strings.sameResult(others) : strings.similarSteps(others.length)]];
  });
}

/** The last of the beats that share the round's main sentence. */
export function mainBeatOf(beats: readonly Beat[]): Beat {
  const ranked = beats.toSorted((a, b) => RANK[b.line.weight] - RANK[a.line.weight]);
  return beats.findLast(({ key }) => key === ranked[0]!.key)!;
}

/** A response or a count is left out if the round also has what it led to. A count yields to any result. */
function isOvertaken({ line, owner, seq }: Beat, beats: readonly Beat[]): boolean {
  if (line.weight !== 'detail' || line.isConsequence) return false;
  return beats.some(
    (other) =>
      (other.line.weight !== 'detail' && other.node === owner && other.seq > seq) ||
      (other.line.weight === 'result' && isStep(other) && line.quorum !== undefined && !line.isReport),
  );
}

export function groupOf(beats: readonly Beat[]): Group<Params> {
  const nodes = [...new Set(beats.map(({ node }) => node))];
  const all = beats.map((beat) => ({ ...beat.params, by: beat.node }));
  return { ...beats.at(-1)!.scene, nodes, all, scenes: beats.map(({ scene }) => scene) };
}

export function speak(voice: Voice, beats: readonly Beat[]): Spoken {
  const last = beats.at(-1)!;
  const { line, note, params } = last;
  const group = groupOf(beats);
  const sentence =
    line.say?.(params, group) ??
    (line.givesReason
      ? reasonSentence(voice, note, last.node, params)
      : titleSentence(
          voice,
          note,
          beats.map((beat) => [beat.node, beat.params]),
        ));
  const text = last.opening === undefined ? sentence : joinSentences([last.opening, sentence]);
  const tally = line.quorum?.(params, group);
  return {
    first: beats[0]!,
    beats,
    isDecisive: hasDecisive(beats),
    name: line.name,
    text: group.nodes.length === 1 ? withUnreached(voice, text, beats) : text,
    why: line.why?.(params, group),
    quorum: tally && quorumOf(tally),
  };
}

function quorumOf({ nodes, need, of, old }: Tally): Quorum {
  const counted = [...new Set(nodes)];
  return { have: counted.length, need, of, nodes: counted, ...(old === undefined ? {} : { old: quorumOf(old) }) };
}

/** Says so if none of a step's messages will be handled, because the run would otherwise seem to stop for no reason. */
function withUnreached(voice: Voice, text: string, beats: readonly Beat[]): string {
  const { scene, line } = beats.at(-1)!;
  const { moment, node, world } = scene;
  const servers = serversIn(world, voice.scenario);
  if (!servers.includes(node) || line.weight === 'detail' || moment.choice!.type === 'fire') return text;
  const to = beats
    .flatMap((beat) => beat.scene.moment.effects)
    .flatMap((one) => (one.type === 'send' && servers.includes(one.to) ? [one.to] : []));
  const isLost = to.length > 0 && !to.some((other) => reaches(world, node, other));
  const unreached = isLost ? mentionedAmong(rosterOf(voice, world), to) : [];
  return unreached.length > 0 ? joinSentences([text, voice.strings.unreached(node, unreached)]) : text;
}
