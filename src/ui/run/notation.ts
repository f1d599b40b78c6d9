/**
 * The page writes a write as `x = 1` and a no-op as "no-op". Some texts of the protocols use `x ← 1` and `∅` instead, and
 * must keep doing so, because saved runs, exports and the command line contain them.
 */
import { withAssignments } from '#model/strings/en-phrases.ts';

/** An arrow or a `put` that is part of an assigned value was typed by the user, and does not match. */
const ARROW = /(?<=[\p{L}\d]) ?(?=←)(?<!(?:[=←] ?|\bput \S+ )[^\s,;]+)← ?(?=\S)/gu;
const PUT = /\bput (?<!= ?[^\s,;]*put )([^\s,;=]+) ([^\s,;]+)/g;

export function inPageNotation(text: string): string {
  return withAssignments(text)
    .replaceAll(ARROW, ' = ')
    .replace(/(?<=^\d+: )∅$/, 'no-op');
}

/** The same for a field or a label. It is not a sentence, so `put` is not an ordinary verb. */
export function valueInPageNotation(text: string): string {
  return inPageNotation(text).replaceAll(PUT, '$1 = $2');
}
