/** JSON in a trace, with the same nesting limit as in every other reader. */
import { guardJson } from '#base/memory-guard.ts';
import { isNestedTooDeep, MAX_NESTING } from '#base/nesting.ts';
import { TraceError } from './trace-error.ts';

export type Json = null | boolean | number | string | readonly Json[] | JsonObject;
export type JsonObject = { readonly [field: string]: Json };

export function isJsonObject(value: Json | undefined): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function isJsonArray(value: Json | undefined): value is readonly Json[] {
  return Array.isArray(value);
}

/** `line` is where the text begins. Throws TraceError. */
export function parseObject(text: string, line: number): JsonObject {
  guardJson(text);
  let value: Json;
  try {
    value = JSON.parse(text) as Json;
  } catch (error) {
    // Newer versions of V8 add a line number, which counts from the start of this text instead of the file.
    const why = (error as Error).message.replace(/ \(line \d+ column \d+\)$/, '');
    throw new TraceError({ kind: 'bad-line', line, why });
  }
  if (isNestedTooDeep(value)) throw new TraceError({ kind: 'too-deep', limit: MAX_NESTING });
  return isJsonObject(value) ? value : {};
}

/** Returns null if the text is not a JSON object within the nesting limit. */
export function tryParseObject(text: string): JsonObject | null {
  guardJson(text);
  try {
    const value = JSON.parse(text) as Json;
    return isJsonObject(value) && !isNestedTooDeep(value) ? value : null;
  } catch {
    return null;
  }
}

/** A string as it is, and any other value as JSON. */
export function fieldText(value: Json | undefined): string {
  return typeof value === 'object' ? JSON.stringify(value) : String(value);
}
