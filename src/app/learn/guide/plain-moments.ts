/** The notes of a moment in words, and the goals that find a moment again. */
import { countWords, firstSentence } from '#base/prose.ts';
import { goalTest } from '#checks/goals/goals.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Goal } from '#model/story/guide.ts';
import type { Language } from '#model/language.ts';
import type { RuleId, Params } from '#model/protocol.ts';
import { print } from '#model/text.ts';
import type { Why } from '#model/view.ts';
import type { Moment } from '#model/world.ts';
import type { Branch } from '#app/run/branch.ts';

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

/**
 * Returns a goal that is first met at this moment. It matches the node's note.
 * The event number is added only if the note is ambiguous.
 */
export function goalOf({ moments, checkStates }: Branch, seq: number, noted: NoteInWords | null): Goal {
  const { node, choice } = moments[seq]!;
  if (noted === null) return choice === null ? `event ${seq}` : `event ${seq} and does ${print(choice)}`;
  const { note, with: params } = noted;
  const plain = Object.entries(params).flatMap(([name, value]) => {
    const text = typeof value === 'string' ? value : JSON.stringify(value);
    return text === '' || /\s/.test(text) ? [] : [`${name}=${text}`];
  });
  const goal = ['note', note, node, ...plain].join(' ');
  const test = goalTest(goal);
  for (let at = 1; at < seq; at += 1)
    if (test({ moment: moments[at]!, was: moments[at - 1]!.world, checkState: checkStates[at]! }))
      return `event ${seq} and ${goal}`;
  return goal;
}
