/** Compares a state with the previous one, down to the fields of maps and records. */
import type { State } from '#app/tool-pages/traces/trace.ts';

export interface Part {
  readonly name: string;
  readonly change: 'same' | 'changed' | 'new' | 'gone';
  /** The current value, or the previous one if the part was removed. */
  readonly text: string;
  /** The previous value, if it differs. */
  readonly was: string | null;
  /** The fields of a map or record. */
  readonly parts: readonly Part[];
}

/** If `before` is null, this is the first state and nothing counts as new. */
export function partsOf(now: State, before: State | null): readonly Part[] {
  const known = new Map(before);
  const here = now.map(([name, { text, fields }]): Part => {
    const was = known.get(name);
    known.delete(name);
    const change = before === null || was?.text === text ? 'same' : was === undefined ? 'new' : 'changed';
    // The fields of a new value are not marked individually.
    const compared = change === 'changed' && was?.fields != null ? was.fields : null;
    return {
      name,
      change,
      text,
      was: change === 'changed' ? was!.text : null,
      parts: fields === null ? [] : partsOf(fields, compared),
    };
  });
  return [
    ...here,
    ...[...known].map(([name, { text }]): Part => ({ name, change: 'gone', text, was: null, parts: [] })),
  ];
}
