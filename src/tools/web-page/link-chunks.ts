/** Joins the site's built chunks into classic scripts, because a page at a `file:` address cannot start module workers. */
import { readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { build } from 'esbuild';

const WORKER = /new URL\(new URL\(`([^`]+\.js)`,import\.meta\.url\)\.href,``\+import\.meta\.url\),\{type:`module`/g;
const ASSET = /new URL\(`([^`]+\.(wasm|woff2))`,import\.meta\.url\)\.href/g;
/** The files that Vite preloads for a chunk's imports. A saved page needs only the style sheets among them. */
const PRELOADED = /^const __vite__mapDeps=.*?m\.f=(\[.*?\]).*?;/m;
const IMPORT = /\bimport\(`([^`]+\.js)`\)/g;
/** `isDownloadError` recognises this wording, and the page then says what the file lacks. */
const REJECTION = 'Promise.reject(Error("A dynamically imported module is not in this file"))';
const OTHER_FILE = /new URL\(`[^`]+\.\w+`,import\.meta\.url\)/;

/** Replaces Vite's references to files with data, or with calls to the functions of `loader.ts`. */
function rewriteChunk(path: string, workers: Set<string>, leftOut: ReadonlySet<string>): string {
  const source = readFileSync(path, 'utf8');
  const preloaded = JSON.parse(PRELOADED.exec(source)?.[1] ?? '[]') as string[];
  const code = source
    .replace(PRELOADED, '')
    .replace(/__vite__mapDeps\((\[[\d,]*\])\)/g, (_, indexes: string) => {
      const names = (JSON.parse(indexes) as number[]).map((index) => basename(preloaded[index]!));
      return `addPackedStyles(${JSON.stringify(names.filter((name) => name.endsWith('.css')))})`;
    })
    .replace(IMPORT, (call, file: string) => (leftOut.has(basename(file)) ? REJECTION : call))
    .replace(WORKER, (_, file: string) => {
      workers.add(join(dirname(path), file));
      return `packedScript("${basename(file)}"),{type:"classic"`;
    })
    .replace(ASSET, (_, file: string, extension: string) => {
      const type = extension === 'wasm' ? 'application/wasm' : 'font/woff2';
      return `"data:${type};base64,${readFileSync(join(dirname(path), file), 'base64')}"`;
    });
  const other = OTHER_FILE.exec(code);
  if (other !== null) throw new Error(`${path} refers to a file that a saved page would not contain: ${other[0]}`);
  return code;
}

/** Returns `page.js` and every worker that it can start. `leftOut` names the chunks that `import()` must not reach. */
export async function linkChunks(entry: string, leftOut: ReadonlySet<string>): Promise<Record<string, string>> {
  const scripts: Record<string, string> = {};
  const entries = new Set([entry]);
  for (const file of entries) {
    const { outputFiles } = await build({
      entryPoints: [file],
      bundle: true,
      write: false,
      minify: true,
      charset: 'utf8',
      logLevel: 'error',
      banner: { js: '\uFEFF"use strict";' },
      define: { 'import.meta.url': '"file:///"' },
      plugins: [
        {
          name: 'built-chunks',
          setup(bundler) {
            bundler.onLoad({ filter: /\.js$/ }, ({ path }) => ({ contents: rewriteChunk(path, entries, leftOut) }));
          },
        },
      ],
    });
    scripts[file === entry ? 'page.js' : basename(file)] = outputFiles[0]!.text;
  }
  return scripts;
}
