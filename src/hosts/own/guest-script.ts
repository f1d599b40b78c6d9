/** Turns TypeScript into the scripts that the sandbox evaluates. */
import api from '#protocols/own/api.ts?raw';
import ambient from './guest/ambient.ts?raw';
import builtins from './guest/builtins.ts?raw';
import collation from './guest/collation.ts?raw';
import describe from './guest/describe.ts?raw';
import json from './guest/json.ts?raw';
import prelude from './guest/prelude.ts?raw';
import stateCodec from './guest/state-codec.ts?raw';
import step from './guest/step.ts?raw';
import mistakes from './strings/mistakes.ts?raw';
import { compile } from './syntax/compile.ts';
import { explainSyntaxError } from './syntax/syntax-error.ts';

/** The guest's modules by file name. Each comes after those that it imports. */
const MODULES = {
  api,
  mistakes,
  ambient,
  json,
  collation,
  builtins,
  describe,
  'state-codec': stateCodec,
  step,
  prelude,
};

let script: string | undefined;

/** A script whose value is the function `start` of `guest/prelude.ts`. */
export function guestScript(): string {
  script ??= `(() => {
    const modules = {};
    const require = (path) => modules[path.slice(path.lastIndexOf('/') + 1, -'.ts'.length)];
    ${Object.entries(MODULES)
      .map(([name, source]) => `${compile(source)}(require, (modules['${name}'] = {}));`)
      .join('\n')}
    return modules.prelude.start;
  })()`;
  return script;
}

/** A script whose value is the user's file as a CommonJS function. Throws a CodeError if the file cannot be parsed. */
export function fileScript(source: string): string {
  try {
    return compile(source);
  } catch {
    throw explainSyntaxError(source);
  }
}
