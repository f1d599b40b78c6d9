/** Packs the built site into the two templates of a saved page (`app/share/web-page.ts`). */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants, gzipSync } from 'node:zlib';
import { build } from 'esbuild';
import { RUN_META, TEMPLATE_FILES, wrapLines, type TemplateKind } from '#app/share/web-page-html.ts';
import { MANIFEST_FILE, type Manifest } from '#hosts/offline/site.ts';
import { listCoreFiles } from '#tools/site/offline-packs.ts';
import { linkChunks } from './link-chunks.ts';

/** Quality 10 saves a tenth but takes five times as long, so only the template that most pages use gets it. */
const QUALITY: Readonly<Record<TemplateKind, number>> = { core: 10, full: 9 };
/** The workers repeat much of the page's code, which a window of 16 MB finds and gzip does not. */
const WINDOW_BITS = 24;

/** `leftOut` names the chunks that neither template contains. The core one has only what the site keeps for offline use. */
export async function writeTemplates(site: string, leftOut: readonly string[]): Promise<void> {
  const manifest = JSON.parse(readFileSync(join(site, MANIFEST_FILE), 'utf8')) as Manifest;
  const coreFiles = new Set(Object.values(listCoreFiles(manifest)).flat());
  const others = manifest.files.filter((_, index) => !coreFiles.has(index)).map((file) => basename(file));
  const [core, full] = await Promise.all([
    createTemplate(site, 'core', new Set([...leftOut, ...others])),
    createTemplate(site, 'full', new Set(leftOut)),
  ]);
  // The full template comes last, because it marks a finished build.
  for (const [kind, html] of [
    ['core', core],
    ['full', full],
  ] as const) {
    // Another process may be serving or packing the same file.
    const path = join(site, TEMPLATE_FILES[kind]);
    writeFileSync(`${path}.${process.pid}`, html);
    renameSync(`${path}.${process.pid}`, path);
  }
}

/** The result is ASCII in short lines, so that a change of encoding or line endings does not damage it. */
async function createTemplate(site: string, kind: TemplateKind, leftOut: ReadonlySet<string>): Promise<string> {
  const read = (...path: string[]): string => readFileSync(join(site, ...path), 'utf8');
  const index = read('index.html');
  const decoder = createRequire(import.meta.url).resolve('brotli-dec-wasm/web/bg.wasm');
  const files = await linkChunks(join(site, /<script type="module"[^>]* src="([^"]+)"/.exec(index)![1]!), leftOut);
  for (const name of readdirSync(join(site, 'assets'))) if (name.endsWith('.css')) files[name] = read('assets', name);
  const decoderLicence = readFileSync(join(decoder, '../../LICENSE-MIT.txt'), 'utf8');
  files['licenses.md'] = [read('LICENSE.txt'), read('licenses.md'), '## brotli-dec-wasm', decoderLicence].join('\n\n');
  const loader = await bundleLoader();
  const archive = await promisify(brotliCompress)(JSON.stringify(files), {
    params: { [constants.BROTLI_PARAM_QUALITY]: QUALITY[kind], [constants.BROTLI_PARAM_LGWIN]: WINDOW_BITS },
  });
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policyFor(loader)}">
<meta name="${RUN_META}" content="">
${index.match(/<meta name="(?:viewport|color-scheme|darkreader-lock|public-url|consensus-lab-build)"[^>]*>/g)!.join('\n')}
<title>Consensus Lab</title>
<link rel="icon" href="data:image/svg+xml;base64,${wrapLines(Buffer.from(read('favicon.svg')).toString('base64'))}">
${/<style>.*?<\/style>/s.exec(index)![0]}
<style>${readFileSync(join(import.meta.dirname, 'summary.css'), 'utf8')}</style>
<script>${loader}</script>
</head>
<body>
<article id="summary"></article>
<div id="root"></div>
<div id="loading"><b>Consensus Lab</b><p aria-live="polite">Loading&hellip;</p></div>
<script type="text/plain" id="decoder">${wrapLines(gzipSync(readFileSync(decoder)).toString('base64'))}</script>
<!-- The lab and its licences, as JSON compressed with Brotli. -->
<script type="text/plain" id="archive" data-kind="${kind}">${wrapLines(archive.toString('base64'))}</script>
</body>
</html>
`;
}

async function bundleLoader(): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [join(import.meta.dirname, 'loader.ts')],
    bundle: true,
    write: false,
    minify: true,
    lineLimit: 400,
    logLevel: 'error',
  });
  return outputFiles[0]!.text;
}

function policyFor(loader: string): string {
  return [
    "default-src 'none'",
    `script-src 'sha256-${createHash('sha256').update(loader).digest('base64')}' blob: 'wasm-unsafe-eval'`,
    'worker-src blob:',
    "style-src 'unsafe-inline'",
    'img-src data: blob:',
    'font-src data:',
    'connect-src data:',
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
}
