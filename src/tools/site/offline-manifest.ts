/** The Vite plugins that write the lists of files which the page preloads and prefetches (`app/site/offline`). */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import { BUILD_META, MANIFEST_FILE, PRELOADS_ID, type Manifest, type Part } from '#hosts/offline/site.ts';
import { REGISTRY } from '#protocols/registry.ts';
import { moduleId } from '#setup/screens.mjs';
import { filesOf, reachableEntries, startersOf, translationsOf, type Imports, type Program } from './offline-files.ts';
import { writePacks } from './offline-packs.ts';
import { addPreloads, bundlePreloadScript } from './preloads.ts';

/** Workers are bundled separately, so their builds need a plugin of their own. */
export function offlineManifest(build: string): { readonly page: Plugin; readonly worker: () => Plugin } {
  const workers: Program[] = [];
  return {
    worker: () => ({
      name: 'offline-worker-graph',
      generateBundle(_, bundle) {
        workers.push(readProgram(this, bundle));
      },
    }),
    page: {
      name: 'offline-manifest',
      async transformIndexHtml(_, { server }) {
        const meta = { tag: 'meta', attrs: { name: BUILD_META, content: build }, injectTo: 'head' } as const;
        if (server !== undefined) return [meta];
        return [
          meta,
          { tag: 'script', attrs: { type: 'application/json', id: PRELOADS_ID }, injectTo: 'body' },
          { tag: 'script', children: await bundlePreloadScript(), injectTo: 'body' },
        ];
      },
      writeBundle({ dir = 'dist' }, bundle) {
        const files = Object.keys(bundle).filter((file) => file.startsWith('assets/'));
        const page = readProgram(this, bundle);
        const index = join(dir, 'index.html');
        writeFileSync(index, addPreloads(readFileSync(index, 'utf8'), files, page, workers));
        const parts = listParts(files, page, workers);
        const packs = writePacks(dir, { files, ...parts });
        const manifest: Manifest = { build, files, prefetcher: listPrefetcher(page), ...parts, packs };
        writeFileSync(join(dir, MANIFEST_FILE), JSON.stringify(manifest));
      },
    },
  };
}

function readProgram(context: Rolldown.PluginContext, bundle: Rolldown.OutputBundle): Program {
  const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
  const importsOf = (id: string): Imports => {
    const { importedIds = [], dynamicallyImportedIds = [] } = context.getModuleInfo(id) ?? {};
    return { importedIds, dynamicallyImportedIds };
  };
  return {
    entry: chunks.find(({ isEntry }) => isEntry)!.facadeModuleId!,
    modules: new Map([...context.getModuleIds()].map((id) => [id, importsOf(id)])),
    chunks: chunks.map(({ fileName, moduleIds, facadeModuleId, imports, viteMetadata, code }) => ({
      fileName,
      code,
      moduleIds: facadeModuleId === null ? moduleIds : [facadeModuleId, ...moduleIds],
      needs: [
        ...imports,
        ...(viteMetadata?.importedCss ?? []),
        ...[...(viteMetadata?.importedAssets ?? [])].filter((file) => /\.(woff2|wasm)$/.test(file)),
      ],
    })),
  };
}

function listPrefetcher(page: Program): string[] {
  const loaded = filesOf(page, [page.entry, moduleId('ui/root/show-lab.tsx')]);
  return [...filesOf(page, [moduleId('app/site/offline/prefetch.ts')])].filter((file) => !loaded.has(file));
}

function listParts(files: readonly string[], page: Program, workers: readonly Program[]) {
  const indexes = new Map(files.map((file, index) => [file, index]));
  const starters = workers.map((worker) => startersOf(worker, page));
  const listPart = (subject: string | null, base?: Part): Part => {
    const list = (names: Iterable<string>, listed: readonly number[] = []): number[] =>
      [...new Set(names)].flatMap((file) => indexes.get(file) ?? []).filter((index) => !listed.includes(index));
    const ofPage = filesOf(page, reachableEntries(page, subject));
    const started = workers.filter((_, index) => starters[index]!.some((file) => ofPage.has(file)));
    return {
      page: list(ofPage, base?.page),
      workers: list(
        started.flatMap((worker) => [...filesOf(worker, reachableEntries(worker, subject))]),
        base?.workers,
      ),
      translations: Object.fromEntries(
        translationsOf(page, ofPage).map(([tag, names]) => [tag, list(names, base?.translations[tag])]),
      ),
    };
  };
  const screen = listPart(null);
  return { screen, subjects: Object.fromEntries(REGISTRY.map(({ name }) => [name, listPart(name, screen)])) };
}
