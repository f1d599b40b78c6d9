/** A model applied to a set of operations. States and calls are small integers, and each step is computed only once. */
import { canonical } from '#base/fingerprint.ts';
import type { Plain } from '#model/protocol.ts';
import type { Call, Model } from './model.ts';
import type { Operation } from './operation.ts';

export class Machine {
  /** The kind of each call. Calls of one kind have the same argument and result. */
  readonly kinds: readonly number[];
  /** The total length of the stored states as text. */
  private characters = 0;
  private readonly model: Model;
  private readonly calls: Call[] = [];
  private readonly merged: (state: Plain) => Plain;
  private readonly states: Plain[] = [];
  private readonly ids = new Map<Plain, number>();
  private readonly steps = new Map<number, readonly number[]>();

  /** If `merging` is false, states that the operations cannot distinguish are kept separate. */
  constructor(model: Model, calls: readonly Call[], merging = true) {
    this.model = model;
    this.merged = (merging ? model.merge?.(calls) : undefined) ?? ((state) => state);
    const kinds = new Map<string, number>();
    this.kinds = calls.map((call) => {
      const name = nameOf(call);
      const known = kinds.get(name);
      if (known !== undefined) return known;
      const kind = this.calls.push(call) - 1;
      kinds.set(name, kind);
      return kind;
    });
  }

  initial(): number {
    return this.id(this.model.initial);
  }

  state(id: number): Plain {
    return this.model.encoding?.decode(this.states[id]!) ?? this.states[id]!;
  }

  /** An estimate of the memory that the states hold. */
  get bytes(): number {
    return 4 * this.characters + (this.model.encoding?.bytes() ?? 0);
  }

  /** The states that a call of this kind can lead to. The list is empty if the call cannot take effect here. */
  step(state: number, kind: number): readonly number[] {
    const place = state * this.calls.length + kind;
    const known = this.steps.get(place);
    if (known !== undefined) return known;
    const next = this.model.step(this.states[state]!, this.calls[kind]!).map((to) => this.id(to));
    this.steps.set(place, next);
    return next;
  }

  /** See `Encoding.forgetting`. */
  forgetting(operations: readonly Operation[]): ((state: number, returned: number) => number) | undefined {
    const forget = this.model.encoding?.forgetting(operations);
    return forget && ((state, returned) => this.id(forget(this.states[state]!, returned)));
  }

  private id(state: Plain): number {
    const value = this.merged(state);
    // Strings and numbers are their own keys. An object's key starts with a character that no string value has.
    const name = value !== null && typeof value === 'object' ? `\u0000${canonical(value)}` : value;
    const known = this.ids.get(name);
    if (known !== undefined) return known;
    const id = this.states.push(value) - 1;
    this.ids.set(name, id);
    if (typeof name === 'string') this.characters += name.length;
    return id;
  }
}

/** A key that is equal exactly for calls with the same argument and result. */
function nameOf({ f, asked, answered, outcome, key }: Call): string {
  return `${outcome}${partOf(f)}${partOf(asked)}${partOf(answered)}${key === undefined ? '' : partOf(key)}`;
}

/**
 * Prefixes a value with its length, so that keys are unambiguous. Most values are primitives, which avoid the slower
 * canonical form.
 */
function partOf(value: Plain): string {
  const text = value !== null && typeof value === 'object' ? canonical(value) : String(value);
  return `${typeof value} ${text.length} ${text}`;
}
