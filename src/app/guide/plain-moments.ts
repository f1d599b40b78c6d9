/** Describes moments in one sentence each, and picks the stops for generated guides. */
import { countWords, firstSentence } from '#base/prose.ts';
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
import { plainStrings, type Answer } from './strings/en.ts';

/** A note with its explanation. */
export interface NoteInWords extends Why {
  readonly note: string;
  readonly with: Params;
  /** The note's index in the moment's effects. */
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

/** The maximum number of words in a caption's second line. */
const LONG = 32;

/** Returns the whole text if it fits in the second line, or else its first sentence. */
export function shortened(text: string): string {
  return countWords(text) <= LONG ? text : firstSentence(text);
}

/** A moment's caption and an optional second line. `noted` is the note that it describes, or null. */
export interface Sentence {
  readonly say: string;
  readonly more: string;
  readonly noted: NoteInWords | null;
}

/** Describes a moment by its node's note, a client's result, or the action applied to the run. */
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

/** Returns the note about becoming leader or a note marked as notable, or null if there is neither. */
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
 * Returns a goal that is first met at this moment. It matches the node's note, so that it still works after the user
 * has changed the run. The event number is added only if the note is ambiguous.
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

/** The extra weight of later events, which are closer to the point of the run. */
const LATER = 2;

/** Returns up to `most` of the most important key events between two moments, in order. */
export function pointsBetween(branch: Branch, from: number, to: number, most: number): readonly number[] {
  const points: (readonly [seq: number, weight: number])[] = [];
  const seen = new Map<string, number>();
  for (let seq = keyEvents.after(branch, from); seq !== null && seq < to; seq = keyEvents.after(branch, seq))
    points.push([seq, weightOf(branch, seq, seen) + (LATER * seq) / to]);
  const chosen = points.toSorted(([, a], [, b]) => b - a).slice(0, most);
  return chosen.map(([seq]) => seq).toSorted((a, b) => a - b);
}

/** Actions that are significant on their own. */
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

/** `seen` counts earlier notes and actions of each kind, so that repetitions are not reported. */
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
