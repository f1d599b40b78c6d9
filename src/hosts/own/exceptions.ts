/** Turns what QuickJS throws into an error that names the mistake and its place in the user's file. */
import { CodeError } from '#model/own-name.ts';
import { MEGABYTE, SANDBOX_LIMITS as LIMITS } from './limits.ts';
import { SandboxError } from './sandbox-error.ts';
import { mistakes } from './strings/mistakes.ts';
import { mapToSource } from './syntax/compile.ts';
import { findNamespaces, maskText, positionAt } from './syntax/mask.ts';
import { findThrowSite } from './syntax/throw-site.ts';

const OUT_OF_MEMORY = mistakes.outOfMemory(LIMITS.memoryBytes / MEGABYTE);

/** Explanations for QuickJS's own messages. */
const EXPLANATIONS = new Map([
  ['interrupted', mistakes.tooLong],
  ['stack overflow', mistakes.tooDeep],
  ['out of memory', OUT_OF_MEMORY],
  ['string too long', OUT_OF_MEMORY],
  ['circular reference', mistakes.circular],
  ["'state' is read-only", mistakes.stateReplaced],
  ['object is not extensible', mistakes.frozen('object is not extensible')],
]);

/** Globals of Node and of browsers that the sandbox lacks. */
const HOST_GLOBALS =
  /^(?:AbortController|Atomics|Blob|Buffer|Event(?:Target)?|FinalizationRegistry|Intl|Text(?:De|En)coder|URL(?:SearchParams)?|WeakRef|WebAssembly|WebSocket|atob|btoa|crypto|document|fetch|global|localStorage|performance|process|window)$/;

/** Syntax that Sucrase passes on, but QuickJS rejects. */
const UNSUPPORTED: readonly (readonly [RegExp, string])[] = [
  [/\bawait\b/, mistakes.asyncHandler],
  [/@\w/, mistakes.decorator],
  [/\busing +\w+ *[=:]/, mistakes.unavailable('using')],
  [/\baccessor +[\w#]/, mistakes.unavailable('accessor')],
  [/\bimport\.meta\b/, mistakes.unavailable('import.meta')],
];

export function exceptionReader(source: string): (thrown: unknown) => CodeError {
  let toOffset: ReturnType<typeof mapToSource> | undefined;
  let code: string | undefined;
  return (thrown) => {
    // QuickJS throws null if there is not even enough memory for an error.
    if (thrown === null) return new CodeError(OUT_OF_MEMORY);
    const { name, message = thrown, stack } = Object(thrown) as { readonly [key: string]: unknown };
    const text = (typeof message === 'string' ? message : String(JSON.stringify(message)))
      .slice(0, 500)
      .replaceAll(/\s+/g, ' ');
    const known = EXPLANATIONS.get(text);
    const frames = typeof stack === 'string' ? stack : '';
    const place = /protocol\.ts:(\d+)(?::(\d+))?/.exec(frames);
    if (place === null) return new CodeError(known ?? text);
    toOffset ??= mapToSource(source);
    code ??= maskText(source);
    // In a deeper frame, the error comes from a function that this place calls, such as `JSON.parse`.
    const isInFile = !frames.slice(0, place.index).includes('\n');
    const reported = toOffset(Number(place[1]), Number(place[2] ?? 1));
    const offset = isInFile ? findThrowSite(code, reported, text) : reported;
    const [line, column] = positionAt(source, offset);
    if (known !== undefined) return new CodeError(known, line, column);
    if (name === 'SyntaxError' && isInFile) {
      const lineText = code.split('\n')[line - 1]!;
      const found = UNSUPPORTED.find(([pattern]) => pattern.test(lineText));
      return found === undefined
        ? new SandboxError(['syntax', text], line, column)
        : new CodeError(found[1], line, lineText.search(found[0]) + 1);
    }
    const callee =
      code[offset] === '('
        ? /[\w$]+(?:[?!]?\.[\w$]+)*$/.exec(code.slice(Math.max(0, offset - 80), offset))?.[0]
        : undefined;
    const start = column - (callee?.length ?? 0);
    if (text === 'not a function' && isInFile && callee !== undefined)
      return new CodeError(mistakes.notCallable(callee), line, start);
    const missing = name === 'ReferenceError' ? /^'(.+)' is not defined$/.exec(text)?.[1] : undefined;
    return new CodeError((missing && explainMissing(missing, code)) ?? text, line, start);
  };
}

function explainMissing(name: string, code: string): string | undefined {
  if (findNamespaces(code).some((one) => one.name === name)) return mistakes.namespace(name);
  if (['await', 'queueMicrotask', 'setImmediate'].includes(name)) return mistakes.asyncHandler;
  if (name === 'clearTimeout' || name === 'clearInterval') return mistakes.clearTimeout;
  return HOST_GLOBALS.test(name) ? mistakes.unavailable(name) : undefined;
}
