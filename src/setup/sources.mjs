// Node runs the project's TypeScript itself. This adds what it lacks.
import { readFileSync } from 'node:fs';
import module from 'node:module';

const NO_TYPESCRIPT =
  'Consensus Lab’s sources need a Node that runs TypeScript, and this one does not. Remove --no-strip-types if you set it, or install the build from https://nodejs.org.';

/** Imports a file as text with `?raw`, as Vite does. @type {import('node:module').LoadHookSync} */
const loadText = (url, context, nextLoad) => {
  if (!url.startsWith('file:') || !new URL(url).searchParams.has('raw')) return nextLoad(url, context);
  const text = readFileSync(new URL(url), 'utf8');
  return { format: 'module', source: `export default ${JSON.stringify(text)};`, shortCircuit: true };
};

/** Call this in each thread before it imports any TypeScript. */
export function prepareForSources() {
  if (!process.features.typescript) throw new Error(NO_TYPESCRIPT);
  // Without the cache, Node would strip the types of every file at each start.
  module.enableCompileCache();
  module.registerHooks({ load: loadText });
}
