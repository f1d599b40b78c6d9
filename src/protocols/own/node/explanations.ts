/** What a step says about itself: its sentences, its quorum counts and the labels of its messages. */
import type { Effect } from '#model/protocol.ts';
import type { Tally } from '#model/story/story.ts';
import type { Fields, Message } from './state.ts';

export const EXPLAIN_NOTE = 'explain';
export const QUORUM_NOTE = 'quorum';

export type Explanation = { readonly sentence: string; readonly values: Fields };

/** The note of a step that is left out of the rounds unless it also has a sentence. */
export const ROUTINE_NOTE = 'routine';

type Effects = readonly Effect<unknown, unknown>[];

function notesIn(effects: Effects, name: string): readonly unknown[] {
  const found: unknown[] = [];
  for (const effect of effects) if (effect.type === 'note' && effect.note === name) found.push(effect.with);
  return found;
}

export const explanationsIn = (effects: Effects) => notesIn(effects, EXPLAIN_NOTE) as readonly Explanation[];
export const talliesIn = (effects: Effects) => notesIn(effects, QUORUM_NOTE) as readonly Tally[];
export const isReached = ({ nodes, need }: Tally): boolean => nodes.length >= need;

export function isExplaining(effect: Effects[number]): boolean {
  return effect.type === 'note' && [EXPLAIN_NOTE, QUORUM_NOTE, ROUTINE_NOTE].includes(effect.note);
}

/** Labels are kept beside the messages, so that neither the receiver nor the model checker sees them. */
export const messageLabels = new WeakMap<Message, string>();
