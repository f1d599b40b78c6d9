// `npm run build`: the page in `dist`, and what runs in Node in `lib`. With --if-changed, as npm runs it before it packs or
// installs from a repository, only if the sources are others than those of the last build.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { buildId } from './build-id.mjs';
import { root } from './dependencies.mjs';
import { firstLoad } from './first-load.mjs';
import { tool } from './tool.mjs';

const builtFrom = join(root, 'lib/build-id');

/** Of the library. Without the files that it imports: its types need none of them. */
const DECLARATIONS = [
  ...['index', 'types', 'bad-input'].map((name) => `src/library/${name}.ts`),
  ...['--ignoreConfig', '--noResolve', '--noCheck', '--declaration', '--emitDeclarationOnly'],
  ...['--target', 'es2023', '--module', 'esnext', '--moduleResolution', 'bundler', '--outDir', 'lib/library'],
];

/** Resolves to whether all could be built. */
export async function build(run = tool) {
  const quietly = ['--logLevel', 'warn'];
  const site = run('vite', ['build', ...quietly]);
  // One after the other, for each build empties its folder first.
  const programs = run('vite', ['build', '--ssr', ...quietly]).then((code) => code || run('tsc', DECLARATIONS));
  const codes = await Promise.all([site, programs]);
  const done = codes.every((code) => code === 0);
  if (done) writeFileSync(builtFrom, buildId());
  return done;
}

function isBuilt() {
  return (
    existsSync(join(root, 'dist/index.html')) && existsSync(builtFrom) && readFileSync(builtFrom, 'utf8') === buildId()
  );
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  if (process.argv.includes('--if-changed') && isBuilt()) console.log('already built');
  else if (await build()) console.log(firstLoad(join(root, 'dist')).text);
  else process.exitCode = 1;
}
