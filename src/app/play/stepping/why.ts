/** Answers Why? for a round or an event: first what the node knew in this run, and then the rule behind its step. */
import { choiceText } from '#app/play/choices/choice-text.ts';
import type { Branch } from '#app/run/branch.ts';
import { nameOperations, nameRecordedOperations } from '#app/narration/verdicts/operation-names.ts';
import { getOwn } from '#base/own.ts';
import { joinSentences, withFullStop, withoutFullStop } from '#base/prose.ts';
import type { CellPlace, Reply, Round } from '#model/story/story.ts';
import type { Why } from '#model/view.ts';
import type { Moment } from '#model/world.ts';
import { mainBeatOf, speak } from '#app/narration/rounds/beat-text.ts';
import { isReply, type Beat } from '#app/narration/rounds/beats.ts';
import { CLIENT_SENDS } from '#app/narration/rounds/common-lines.ts';
import { beatsOfRounds } from '#app/narration/rounds/narrator.ts';
import { answerStrings } from '#app/narration/rounds/strings/en-why.ts';
import type { Voice } from '#app/narration/rounds/voice.ts';

export interface WhyAnswer {
  /** One or two lines. */
  readonly lines: readonly string[];
  readonly cells: readonly CellPlace[];
}

type Noted = Pick<Beat, 'node' | 'note' | 'params'>;

/** The round may still be playing, so its events need not be in the branch yet. */
export function explainRound(voice: Voice, branch: Branch, round: Round): WhyAnswer {
  const { from, to, details = [], outlook = '' } = round;
  const answer = explainBeats(voice, branch, beatsOfRounds.get(round) ?? [], details);
  const { properties } = voice.plugin.strings[voice.language];
  const violated = branch.checkStates[to]?.violated.find(({ seq }) => seq === to);
  const demand = violated && properties[violated.property]?.text;
  if (demand !== undefined)
    return answerOf([answer?.lines[0] ?? '', answerStrings[voice.language].requires(demand)], answer?.cells);
  if (answer !== null || to >= branch.moments.length) return answer ?? answerOf([]);
  const fault = branch.moments
    .slice(from, to)
    .find(({ choice, world }) => choice!.type === round.action && world.now === round.at);
  const [cause = '', rule = ''] = explainEvent(voice, branch, fault?.world.seq ?? to).lines;
  return answerOf([cause, join([outlook, ...details]) || rule]);
}

function explainBeats(
  voice: Voice,
  branch: Branch,
  beats: readonly Beat[],
  details: readonly string[],
): WhyAnswer | null {
  const noted = explainedBeats(voice, beats);
  const reply = beats.find(isReply);
  if (noted.length === 0) return reply === undefined ? null : answerOf(explainReply(voice, branch, reply));
  const main = mainBeatOf(noted);
  const { why } = speak(
    voice,
    noted.filter(({ key }) => key === main.key),
  );
  const isRetry = main.note === CLIENT_SENDS && main.scene.moment.choice!.type === 'fire';
  const reason = why ?? (isRetry ? answerStrings[voice.language].retries : join(details));
  return named(voice, branch, explainNote(voice, main, beats.length === 1, reason), main);
}

/** Explains the event of a caption by its own note. */
export function explainEvent(voice: Voice, branch: Branch, seq: number): WhyAnswer {
  const { plugin, language } = voice;
  const moment = branch.moments[seq]!;
  if (seq === 0) return answerOf([answerStrings[language].nothingYet]);
  const main = mainNoteOf(voice, moment);
  if (main !== undefined) return named(voice, branch, explainNote(voice, main, false, ''));
  const { title, text } = choiceText(plugin, language, moment, branch.moments[seq - 1]!.world);
  return answerOf([join([withFullStop(withoutFullStop(title)), text ?? ''])]);
}

export function mainNoteOf(voice: Voice, moment: Moment): Noted | undefined {
  const { plugin, roundTable } = voice;
  const notes = moment.effects
    .flatMap((one): Noted[] => (one.type === 'note' ? [{ node: moment.node!, note: one.note, params: one.with }] : []))
    .filter((one) => plugin.notes[one.note]?.minor !== true && textOf(voice, one) !== null);
  return (
    notes.find(({ note }) => getOwn(roundTable?.reasons ?? {}, note) !== undefined) ??
    notes.find(({ note }) => plugin.notes[note]?.notable) ??
    notes.at(-1)
  );
}

export function explainedBeats(voice: Voice, beats: readonly Beat[]): readonly Beat[] {
  return beats.filter((beat) => textOf(voice, beat) !== null);
}

function textOf({ plugin, language, scenario }: Voice, { node, note, params }: Noted): Why | null {
  const why = getOwn(plugin.strings[language].notes, note)?.(params, node, scenario.off);
  return why === undefined || why.text === '' ? null : why;
}

/** A note's text continues its title, which is left out if the sentence on screen tells exactly this note. */
function explainNote(voice: Voice, noted: Noted, isTold: boolean, reason: string): WhyAnswer {
  const { node, note, params } = noted;
  const { title, text, then = '' } = textOf(voice, noted)!;
  const { rule, cells = [], needsTitle = false } = getOwn(voice.roundTable?.reasons ?? {}, note)?.(params, node) ?? {};
  const facts = isTold && !needsTitle ? text : join([voice.strings.noteTitle(title), text]);
  return answerOf([facts, rule !== undefined && isSafe(voice) ? rule : reason || then], cells);
}

/** The table's rules describe a safe protocol. Stories switch off only rules that safety does not depend on. */
function isSafe({ plugin, scenario: { off } }: Voice): boolean {
  return off.every((rule) => plugin.scenarios.some(({ isStory, scenario }) => isStory && scenario.off.includes(rule)));
}

function explainReply({ language }: Voice, { moments }: Branch, { node, params, scene }: Beat): readonly string[] {
  const strings = answerStrings[language];
  const { op, outcome } = params as Reply;
  const { packet, world } = scene.moment;
  const call = moments.findLast(({ effects }) => effects.some((one) => one.type === 'invoke' && one.op === op));
  const began = call === undefined ? '' : strings.began(node, call.world.now);
  const hasResponse = packet !== null && packet.reset !== true;
  const ended = hasResponse ? strings.responded(packet.from, world.now) : strings.stoppedWaiting(node, world.now);
  return [join([began, ended]), outcome === 'unknown' ? strings.unknown : hasResponse ? strings.known : ''];
}

/** Replaces the ids of operations with their names. */
function named({ language }: Voice, branch: Branch, { lines, cells }: WhyAnswer, beat?: Beat): WhyAnswer {
  const commandOf = (id: string): string | undefined => beat?.scene.commandOf(id) ?? undefined;
  const name = (line: string): string =>
    nameRecordedOperations(
      nameOperations(line, branch, branch.moments.length - 1, language),
      branch,
      language,
      commandOf,
    );
  return { lines: lines.map(name), cells };
}

const join = (sentences: readonly string[]): string => joinSentences(sentences.filter((one) => one !== ''));

function answerOf(lines: readonly string[], cells: readonly CellPlace[] = []): WhyAnswer {
  return { lines: lines.filter((line) => line !== ''), cells };
}
