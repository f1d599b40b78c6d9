/** Turns TypeScript into the scripts that the sandbox evaluates. */
import { transform } from 'sucrase';
import api from '#protocols/own/api.ts?raw';
import ambient from './guest/ambient.ts?raw';
import describe from './guest/describe.ts?raw';
import json from './guest/json.ts?raw';
import prelude from './guest/prelude.ts?raw';
import step from './guest/step.ts?raw';
import { SandboxError } from './sandbox-error.ts';
import mistakes from './strings/mistakes.ts?raw';

/** The guest's modules by file name. Each comes after those that it imports. */
const MODULES = { api, mistakes, ambient, json, describe, step, prelude };

/** Removing types keeps every line in place, so errors have the line numbers of the file as it was written. */
function asFunction(source: string): string {
  const { code } = transform(source, { transforms: ['typescript', 'imports'], disableESTransforms: true });
  return `((require, exports, module) => {{ ${code}\n}})`;
}

let script: string | undefined;

/** A script whose value is the function `start` of `guest/prelude.ts`. */
export function guestScript(): string {
  script ??= `(() => {
    const modules = {};
    const require = (path) => modules[path.slice(path.lastIndexOf('/') + 1, -'.ts'.length)];
    ${Object.entries(MODULES)
      .map(([name, source]) => `${asFunction(source)}(require, (modules.${name} = {}));`)
      .join('\n')}
    return modules.prelude.start;
  })()`;
  return script;
}

/** A script whose value is the user's file as a CommonJS function. Throws a CodeError if the file cannot be parsed. */
export function fileScript(source: string): string {
  try {
    return asFunction(source.replace(/^\uFEFF?(?:#!.*)?/, ''));
  } catch (error) {
    const { message, loc } = error as Error & { readonly loc?: { readonly line: number } };
    throw new SandboxError(['syntax', message.replace(/ \(\d+:\d+\)$/, '')], loc?.line ?? null);
  }
}
