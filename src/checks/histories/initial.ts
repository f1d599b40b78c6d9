/** Lets an object start with a value other than its model's default. */
import { canonical } from '#base/fingerprint.ts';
import type { Model } from '#checks/linearizability/model.ts';
import type { Plain } from '#model/protocol.ts';
import { isMap } from './event.ts';
import { printableText, ValueReader } from './values.ts';
import { historyError } from './strings/strings.ts';

/** Parses a typed value as EDN or JSON. A bare word is a string. Throws a TextError. */
export function initialValue(text: string): Plain {
  if (/^\s*null\s*$/.test(text)) return null;
  const reader = new ValueReader(text, /^\s*\{\s*"[^"]*"\s*:/.test(text));
  const value = reader.data();
  if (reader.peek() !== '') throw historyError(null, (strings) => strings.trailing(reader.rest()));
  return value;
}

/**
 * Returns the model with another initial value, which in a store applies to every key. Throws a TextError if the model
 * cannot hold that value.
 */
export function withInitialValue(model: Model, initial: Plain | undefined): Model {
  if (initial === undefined) return model;
  const refuse = (example: string): Error =>
    historyError(null, (strings) => strings.badStart(model.name, printableText(JSON.stringify(initial)), example));
  if (model.startingWith !== undefined) {
    const started = model.startingWith(initial);
    if (started === null) throw refuse(exampleFor(model));
    return started;
  }
  if (Array.isArray(model.initial)) {
    if (!Array.isArray(initial)) throw refuse('[1 2]');
    // Only a FIFO queue keeps the given order. Other collections are sorted by their items' text.
    const items = initial as readonly Plain[];
    const sorted = items.toSorted((a, b) => (canonical(a) < canonical(b) ? -1 : 1));
    return { ...model, initial: model.name === 'fifo-queue' ? items : sorted };
  }
  if (model.name === 'mutex' && initial !== 'free' && initial !== 'held') throw refuse('held');
  if (isMap(model.initial) && !isMap(initial)) throw refuse('{"x": 1}');
  return { ...model, initial };
}

function exampleFor({ name }: Model): string {
  if (name.startsWith('versioned')) return '{"value": "a", "version": 1}';
  if (name.endsWith('multi-register')) return '{"x": 1}';
  return name === 'counter' ? '10' : '100 or {0 60, 1 40}';
}
