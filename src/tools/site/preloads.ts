/** Writes into `index.html` which files each address needs for its first screen (`app/site/offline/preload.ts`). */
import { resolve } from 'node:path';
import { build, type Plugin } from 'esbuild';
import { PRELOADS_ID, type Part, type Preloads } from '#hosts/offline/site.ts';
import { REGISTRY } from '#protocols/registry.ts';
import { moduleId, SCREENS } from '#setup/screens.mjs';
import { filesOf, translationsOf, type Program } from './offline-files.ts';
import { PRELOAD_RULES, type PreloadRule } from './preload-rules.ts';

/** Leaves out the modules whose exports are not used, as the rest of their code only defines constants. */
const withoutSideEffects: Plugin = {
  name: 'without-side-effects',
  setup(bundler) {
    bundler.onResolve({ filter: /^#/ }, ({ path }) => ({ path: resolve(moduleId(path.slice(1))), sideEffects: false }));
  },
};

export async function bundlePreloadScript(): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [moduleId('app/site/offline/preload.ts')],
    bundle: true,
    write: false,
    minify: true,
    logLevel: 'error',
    plugins: [withoutSideEffects],
  });
  return outputFiles[0]!.text;
}

/**
 * Every address needs the frame, so the browser requests it together with the entry script. The frame comes first because it
 * takes longest to compile, which then overlaps with the other downloads.
 */
export function addPreloads(
  html: string,
  assets: readonly string[],
  page: Program,
  workers: readonly Program[],
): string {
  const frame = filesOf(page, [page.entry, ...SCREENS.frame.map(moduleId)]);
  // `theme/global.ts` has only styles, so it leaves no chunk by which to find them.
  const globalStyles = assets.filter((file) => /\/global-.*\.css$/.test(file));
  const links = [...globalStyles, ...frame]
    .filter((file) => isCode(file) && !html.includes(file))
    .map((file) => {
      const kind = file.endsWith('.css') ? 'rel="preload" as="style"' : 'rel="modulepreload"';
      return `<link ${kind} crossorigin href="./${file}">`;
    });
  const table = JSON.stringify(listPreloads(page, workers, frame));
  return html
    .replace('<script type="module"', (entry) => [...links, entry].join('\n'))
    .replace(new RegExp(`id="${PRELOADS_ID}">`), (tag) => tag + table);
}

const isCode = (file: string): boolean => /\.(js|css|wasm)$/.test(file);

function listPreloads(page: Program, workers: readonly Program[], frame: ReadonlySet<string>): Preloads {
  const files: string[] = [];
  const indexesOf = (names: Iterable<string>): number[] =>
    [...names]
      .filter((file) => isCode(file) && !frame.has(file))
      .map((file) => (files.includes(file) ? files.indexOf(file) : files.push(file) - 1));
  const listPart = ({ modules, worker = [] }: PreloadRule): Part => {
    const ofPage = filesOfPaths(page, modules);
    const started = workers.filter(({ entry }) => worker.map(moduleId).includes(entry));
    const translations = translationsOf(page, new Set([...frame, ...ofPage]));
    return {
      page: indexesOf(ofPage),
      workers: started.flatMap((program) => indexesOf(filesOfPaths(program, worker))),
      translations: Object.fromEntries(translations.map(([tag, names]) => [tag, indexesOf(names)])),
    };
  };
  const rules = PRELOAD_RULES.map((rule): Preloads['rules'][number] =>
    rule.isLate ? [rule.address.source, listPart(rule), true] : [rule.address.source, listPart(rule)],
  );
  const languages = translationsOf(page, frame).map(([tag]) => tag);
  return { rules, files, subjects: REGISTRY.map(({ name }) => name), languages };
}

function filesOfPaths(program: Program, paths: readonly string[]): ReadonlySet<string> {
  const unknown = paths.find((path) => !program.modules.has(moduleId(path)));
  if (unknown !== undefined) throw new Error(`preload-rules.ts names ${unknown}, which is not in the build`);
  const files = filesOf(program, paths.map(moduleId));
  // QuickJS loads the rest of itself as soon as it is used.
  const parts = program.chunks
    .flatMap(({ fileName, moduleIds }) => (files.has(fileName) ? moduleIds : []))
    .filter((id) => id.includes('/node_modules/'))
    .flatMap((id) => program.modules.get(id)?.dynamicallyImportedIds ?? []);
  return new Set([...files, ...filesOf(program, parts)]);
}
