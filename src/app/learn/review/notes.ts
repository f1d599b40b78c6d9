import type { Branch } from '#app/run/branch.ts';
import type { Language } from '#model/language.ts';
import type { NodeId, Params } from '#model/protocol.ts';
import type { RunQuestion } from './question.ts';

export interface Note {
  readonly name: string;
  readonly node: NodeId;
  readonly params: Params;
  readonly seq: number;
}

export function notesAt({ moments }: Branch, seq: number): readonly Note[] {
  const { effects, node } = moments[seq]!;
  return effects.flatMap((effect) =>
    effect.type === 'note' ? [{ name: effect.note, node: node!, params: effect.with, seq }] : [],
  );
}

export function notesBefore(branch: Branch, end: number): readonly Note[] {
  return branch.moments.slice(0, end).flatMap((_, seq) => notesAt(branch, seq));
}

/** Describes a note with the same text as the Why card. */
export function outcomeOf(
  { plugin, scenario }: Branch,
  { name, node, params }: Note,
  language: Language,
): RunQuestion['outcome'] {
  return plugin.strings[language].notes[name]!(params, node, scenario.off);
}
