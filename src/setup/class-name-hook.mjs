// A module hook that undoes one step of tsx, which redefines the `name` of every class. V8 then takes a slow path for
// each `new`, and a simulation needs about 40% more time than it does in the built package.
import { loadText } from './text-hook.mjs';

const NAMING = /static\{__name\(this,"\w+"\)\}/g;

/** @type {import('node:module').LoadHook} */
export async function load(url, context, nextLoad) {
  const loaded = await loadText(url, context, nextLoad);
  if (!url.endsWith('.ts') || typeof loaded.source !== 'string') return loaded;
  // The spaces keep the source map valid.
  return { ...loaded, source: loaded.source.replaceAll(NAMING, (found) => ' '.repeat(found.length)) };
}
