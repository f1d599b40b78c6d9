/** Validates external JSON against a schema before it is used. */
import * as v from 'valibot';
import { guardJson } from '#base/memory-guard.ts';
import { isNestedTooDeep, MAX_NESTING } from '#base/nesting.ts';
import type { Plain } from '#model/protocol.ts';
import type { Sentence } from '#model/sentence.ts';
import type { LoadError } from './strings/load-error.ts';
import { detailed } from './strings/strings.ts';

/** Accepts any result of JSON.parse. The code that uses the value validates it (`settings`, `Protocol.format`). */
export const plain = v.custom<Plain>(() => true);

/** Parses the text and passes it to `read`. Returns a load error if it is not JSON or does not match the schema. */
export function parseChecked<T, R>(
  schema: v.GenericSchema<unknown, T>,
  text: string,
  read: (value: T) => R,
): R | LoadError {
  guardJson(text);
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch (error) {
    return { kind: 'damaged', detail: detailed((strings) => strings.notJson((error as Error).message)) };
  }
  return validated(schema, json, read);
}

/** Like `parseChecked`, but for data that is already parsed. */
export function validated<T, R>(
  schema: v.GenericSchema<unknown, T>,
  value: unknown,
  read: (value: T) => R,
): R | Extract<LoadError, { readonly kind: 'damaged' }> {
  if (isNestedTooDeep(value)) return { kind: 'damaged', detail: detailed((strings) => strings.tooDeep(MAX_NESTING)) };
  const parsed = v.safeParse(schema, value);
  return parsed.success ? read(parsed.output) : { kind: 'damaged', detail: inputError(parsed.issues[0]) };
}

function inputError(issue: v.BaseIssue<unknown>): Sentence {
  const path = v.getDotPath(issue);
  if (path !== null && issue.expected === 'never') return detailed((strings) => strings.noField(path));
  if (path !== null && issue.received === 'undefined') return detailed((strings) => strings.missingField(path));
  return detailed((strings) => strings.wrongField(path, issue.received, issue.expected));
}
