// Measures the JavaScript that each screen fetches, after gzip, and compares it with the limit. The nodes' worker
// counts. Style sheets and the typeface do not.
import { readFileSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { gzipSync } from 'node:zlib';
import { moduleId, SCREENS } from './screens.mjs';

export const FIRST_LOAD_LIMIT_KB = 475;

const REPORT = 'load-sizes.json';

/** @typedef {{ kilobytes: number, files: string[] }} Load */
/**
 * `translations` has what the readers of each other language fetch in addition.
 * @typedef {Record<keyof typeof SCREENS, Load & { translations: Record<string, Load> }>} Report
 */
/** @typedef {Record<string, { readonly name?: string, readonly isEntry?: boolean, readonly moduleIds?: readonly string[] }>} Bundle */

/** A Vite plugin that writes each screen's scripts and their size into the built site. */
export function reportLoadSizes() {
  return {
    name: 'load-sizes',
    /** @param {{ readonly dir?: string | undefined }} options @param {object} bundle */
    writeBundle({ dir = 'dist' }, bundle) {
      writeFileSync(join(dir, REPORT), JSON.stringify(measure(dir, /** @type {Bundle} */ (bundle))));
    },
  };
}

/** @param {string} site the built folder @param {Bundle} bundle */
function measure(site, bundle) {
  const files = Object.keys(bundle);
  const worker = nodeWorker(site, files);
  const sizes = Object.entries(SCREENS).map(([screen, paths]) => {
    const ids = new Set(paths.map(moduleId));
    const own = files.filter((file) => bundle[file]?.isEntry || bundle[file]?.moduleIds?.some((id) => ids.has(id)));
    const fetched = withImports(site, [...own, ...worker]);
    const translations = translatedScripts(bundle, screen).map(([tag, scripts]) => {
      const added = withImports(site, scripts).filter((file) => !fetched.includes(file));
      return [tag, loadOf(site, added)];
    });
    return [screen, { ...loadOf(site, fetched), translations: Object.fromEntries(translations) }];
  });
  return Object.fromEntries(sizes);
}

/** @param {string} site @param {string[]} files @returns {Load} */
function loadOf(site, files) {
  const bytes = files.reduce((sum, file) => sum + gzipSync(readFileSync(join(site, file))).length, 0);
  return { kilobytes: bytes / 1000, files };
}

/**
 * Each language's index, and the scripts with its tables for a screen, which `translationChunks` names after the screen.
 * @param {Bundle} bundle
 * @param {string} screen
 * @returns {(readonly [tag: string, scripts: readonly string[]])[]}
 */
function translatedScripts(bundle, screen) {
  const chunks = Object.entries(bundle);
  return chunks.flatMap(([index, { moduleIds = [] }]) => {
    const tag = posix.basename(posix.dirname(index));
    if (!moduleIds.includes(moduleId(`translations/${tag}/index.ts`))) return [];
    const tables = chunks.filter(([, { name = '' }]) => name.startsWith(`${tag}-`) && name.split('-').includes(screen));
    return [/** @type {const} */ ([tag, [index, ...tables.map(([file]) => file)]])];
  });
}

/**
 * The nodes' worker and the node code of Raft. Workers are bundled separately, so only their text is available.
 * @param {string} site
 * @param {readonly string[]} files
 */
function nodeWorker(site, files) {
  const worker = files.find((file) => /\/node\.worker-.*\.js$/.test(file)) ?? 'node.worker.js';
  const text = readFileSync(join(site, worker), 'utf8');
  const [, raft] = /\/raft\/node-entry\.ts["'`]:.*?import\(["'`](\.\/[^"'`]+\.js)["'`]\)/.exec(text) ?? [];
  if (raft === undefined) throw new Error(`${worker} does not import the node code of Raft`);
  return [worker, posix.join(posix.dirname(worker), raft)];
}

/**
 * These files and all their static imports.
 * @param {string} site
 * @param {readonly string[]} files
 */
function withImports(site, files) {
  const fetched = new Set(files);
  for (const file of fetched) {
    const text = readFileSync(join(site, file), 'utf8');
    for (const [, imported = ''] of text.matchAll(/(?:from|import)\s*["'`](\.\/[^"'`]+\.js)["'`]/g))
      fetched.add(posix.join(posix.dirname(file), imported));
  }
  return [...fetched];
}

/** @param {string} site the built folder @returns {Report} */
export function readLoadReport(site) {
  return JSON.parse(readFileSync(join(site, REPORT), 'utf8'));
}

/**
 * The size of the first load in KB, which is that of the run screen, and whether it is within the limit.
 * Drawers load when they are opened, like dialogs, so they are only reported, as are translations.
 * @param {Report} report
 */
export function checkLoadSizes({ run, drawers }) {
  const firstLoad = run.kilobytes;
  const ok = firstLoad <= FIRST_LOAD_LIMIT_KB;
  const added = Object.entries(run.translations).map(
    ([tag, { kilobytes }]) =>
      `; ${tag} adds ${kilobytes.toFixed(1)} KB (${drawers.translations[tag]?.kilobytes.toFixed(1)})`,
  );
  const sizes =
    `JavaScript after gzip: first load ${firstLoad.toFixed(1)} of ${FIRST_LOAD_LIMIT_KB} KB ` +
    `(${drawers.kilobytes.toFixed(1)} with drawers)${added.join('')}`;
  const advice = 'That is over the limit. Load code that is not needed at once with import().';
  return { firstLoad, ok, text: ok ? sizes : `${sizes}. ${advice}` };
}
