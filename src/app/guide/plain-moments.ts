/** What moments of a run did, in a sentence each, and which are worth a stop where nobody wrote a guide. */
import { goalTest } from '#checks/goals/goals.ts';
import { CATEGORY, type Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Goal } from '#model/guide.ts';
import type { Language } from '#model/language.ts';
import type { RuleId, Params } from '#model/protocol.ts';
import { print } from '#model/text.ts';
import type { Why } from '#model/view.ts';
import type { Moment } from '#model/world.ts';
import type { Branch } from '#app/run/branch.ts';
import { choiceText } from '#app/choices/choice-text.ts';
import { keyEvents } from '#app/run/key-events.ts';
import type { Answer } from './strings/en.ts';
import { plainStrings } from './strings/strings.ts';

/** What a node noted, in words. */
export interface NoteInWords extends Why {
  readonly note: string;
  readonly with: Params;
  /** Which of the moment's effects. */
  readonly index: number;
}

export function notesOf(
  { plugin }: Pick<Branch, 'plugin'>,
  { effects, node }: Moment,
  off: readonly RuleId[],
  language: Language,
): readonly NoteInWords[] {
  const { notes } = plugin.strings[language];
  return effects.flatMap((effect, index) => {
    if (effect.type !== 'note') return [];
    const why = notes[effect.note]?.(effect.with, node ?? '', off) ?? { title: effect.note, text: '' };
    return [{ ...why, note: effect.note, with: effect.with, index }];
  });
}

/** More words than are read beside a picture. */
const LONG = 32;

/** As much of a text as a second line holds: all of it, or its first sentence. */
export function shortened(text: string): string {
  return text.split(' ').length <= LONG ? text : (text.split(/(?<=[.?!]) (?=\p{Lu})/u)[0] ?? text);
}

/** A moment's own sentence, and a second one where it is worth it. `goal`: which note of it is meant; null: none. */
export interface Sentence {
  readonly say: string;
  readonly more: string;
  readonly noted: NoteInWords | null;
}

/** What happened at a moment: what its node noted, what a client was answered, or what was done to the run. */
export function sentenceAt(branch: Branch, seq: number, language: Language): Sentence {
  const strings = plainStrings[language];
  const moment = branch.moments[seq]!;
  const notes = isFault(moment) ? [] : notesOf(branch, moment, branch.scenario.off, language);
  const noted = mainNote(branch.plugin, moment, notes) ?? notes.at(-1) ?? null;
  const answer = answerAt(branch, seq);
  if (noted !== null) return { say: strings.sentence(noted.title), more: shortened(noted.text), noted };
  if (answer !== null) return { say: strings.answered(answer), more: '', noted };
  const { title, text } = choiceText(branch.plugin, language, moment, branch.moments[seq - 1]!.world);
  return { say: strings.sentence(title), more: shortened(text ?? ''), noted };
}

/** Of what a node noted: that it leads, or what is marked as notable; null: neither. */
export function mainNote(
  plugin: ProtocolPlugin,
  { effects }: Moment,
  notes: readonly NoteInWords[],
): NoteInWords | null {
  const leads = effects.findIndex((effect) => effect.type === 'fact' && effect.fact.type === 'leads');
  const leading = leads < 0 ? undefined : notes.findLast(({ index }) => index < leads);
  return leading ?? notes.find(({ note }) => plugin.notes[note]?.notable === true) ?? null;
}

function isFault({ choice }: Moment): boolean {
  return choice !== null && CATEGORY[choice.type] !== 'step';
}

function answerAt({ plugin, moments }: Branch, seq: number): Answer | null {
  const { effects, node } = moments[seq]!;
  const reply = effects.find((effect) => effect.type === 'reply');
  if (reply?.type !== 'reply') return null;
  const { op, outcome, result } = reply;
  const asked = moments
    .slice(0, seq + 1)
    .flatMap((moment) => moment.effects)
    .find((effect) => effect.type === 'invoke' && effect.op === op);
  return {
    op,
    client: node ?? '',
    command: asked?.type === 'invoke' ? plugin.commands.print(asked.command) : op,
    outcome,
    result: result === null ? null : typeof result === 'string' ? result : JSON.stringify(result),
  };
}

/**
 * A goal that comes true at this moment, and not before it: what the node noted, so that it also finds a run to which the
 * reader has done something; with the number of the event only where that alone is not clear.
 */
export function goalOf({ moments, checkStates }: Branch, after: number, seq: number, noted: NoteInWords | null): Goal {
  const { node, choice } = moments[seq]!;
  if (noted === null) return choice === null ? `event ${seq}` : `event ${seq} and does ${print(choice)}`;
  const { note, with: params } = noted;
  const plain = Object.entries(params).flatMap(([name, value]) => {
    const text = typeof value === 'string' ? value : JSON.stringify(value);
    return text === '' || /\s/.test(text) ? [] : [`${name}=${text}`];
  });
  const goal = ['note', note, node, ...plain].join(' ');
  const test = goalTest(goal);
  for (let at = after + 1; at < seq; at += 1)
    if (test({ moment: moments[at]!, was: moments[at - 1]!.world, checkState: checkStates[at]! }))
      return `event ${seq} and ${goal}`;
  return goal;
}

/** So much more counts what happens later in a run: it leads to the point. */
const LATER = 2;

/** The most important key events between two moments, at most so many, in their order. */
export function pointsBetween(branch: Branch, from: number, to: number, most: number): readonly number[] {
  const points: (readonly [seq: number, weight: number])[] = [];
  const seen = new Map<string, number>();
  for (let seq = keyEvents.after(branch, from); seq !== null && seq < to; seq = keyEvents.after(branch, seq))
    points.push([seq, weightOf(branch, seq, seen) + (LATER * seq) / to]);
  const chosen = points.toSorted(([, a], [, b]) => b - a).slice(0, most);
  return chosen.map(([seq]) => seq).toSorted((a, b) => a - b);
}

/** Acts that change what follows, by themselves. */
const STRONG: ReadonlySet<Choice['type']> = new Set([
  'crash',
  'partition',
  'pause',
  'cut',
  'reset',
  'heal',
  'restart',
  'resume',
]);

/** `seen`: how often each note and each kind of act came before; repetitions are not reported. */
function weightOf({ plugin, moments }: Branch, seq: number, seen: Map<string, number>): number {
  const { choice, effects } = moments[seq]!;
  const again = (what: string): number => {
    const times = (seen.get(what) ?? 0) + 1;
    seen.set(what, times);
    return times;
  };
  const weights = effects.map((effect) => {
    if (effect.type === 'fact' && effect.fact.type === 'leads') return 4 / again('leads');
    if (effect.type === 'reply') return (effect.outcome === 'ok' ? 3 : 4) / again(effect.outcome);
    if (effect.type !== 'note' || plugin.notes[effect.note]?.notable !== true) return 0;
    return 4 / again(effect.note);
  });
  return Math.max(choice !== null && STRONG.has(choice.type) ? 5 / again(choice.type) : 0, ...weights);
}
