/**
 * How translations are bundled. Their scripts are in `assets/TAG/`. The tables of the first screens share a few scripts,
 * like their code, and every other table has its own.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { normalizePath, type Plugin } from 'vite';
import { moduleId, SCREENS, sourcesOf } from '#setup/screens.mjs';

type Graph = Parameters<typeof sourcesOf>[1];

const languageOf = (id: string): string | undefined => /\/src\/translations\/([^/]+)\//.exec(id)?.[1];

/** The translated tables that these modules declare, and the files that those import. */
function translatedSources(modules: ReadonlySet<string>, graph: Graph): ReadonlySet<string> {
  const namesIn = (id: string, call: RegExp): string[] =>
    id.endsWith('.ts') && existsSync(id) ? [...readFileSync(id, 'utf8').matchAll(call)].map(([, name]) => name!) : [];
  const names = new Set([...modules].flatMap((id) => namesIn(id, /\bdefineStrings(?:<.*>)?\(\s*'([^']+)'/g)));
  const tables = readdirSync(moduleId('translations'), { recursive: true, encoding: 'utf8' })
    .map((file) => `translations/${normalizePath(file)}`)
    .filter((path) => namesIn(moduleId(path), /\btranslate<[^(]*\(\s*'([^']+)'/g).some((name) => names.has(name)));
  return sourcesOf(tables, graph);
}

/** The bundler's group for the translated tables of the first screens. */
export function translationChunks() {
  let sources: (readonly [screen: string, ids: ReadonlySet<string>])[] | undefined;
  return {
    includeDependenciesRecursively: false,
    name(id: string, graph: Graph): string | null {
      const tag = languageOf(id);
      if (tag === undefined) return null;
      sources ??= Object.entries(SCREENS).map(([screen, paths]) => [
        screen,
        translatedSources(sourcesOf(paths, graph), graph),
      ]);
      const screens = sources.filter(([, ids]) => ids.has(id)).map(([screen]) => screen);
      return screens.length === 0 ? null : [tag, ...screens].join('-');
    },
  };
}

export function chunkFileName({ moduleIds }: { readonly moduleIds: readonly string[] }): string {
  const tag = moduleIds.map(languageOf).find((one) => one !== undefined);
  return `assets/${tag === undefined ? '' : `${tag}/`}[name]-[hash].js`;
}

interface Chunk {
  readonly fileName: string;
  readonly imports: readonly string[];
  readonly moduleIds: readonly string[];
}

/** Describes each script that would make an English reader download a translation. */
export function findLeaks(chunks: readonly Chunk[]): string[] {
  const translated = chunks.filter(({ moduleIds }) => moduleIds.some(languageOf)).map(({ fileName }) => fileName);
  return chunks
    .filter(({ fileName }) => !translated.includes(fileName))
    .flatMap(({ fileName, imports }) =>
      imports.filter((file) => translated.includes(file)).map((file) => `${fileName} imports the translation ${file}`),
    );
}

export function separateTranslations(): Plugin {
  return {
    name: 'separate-translations',
    generateBundle(_, bundle) {
      const leaks = findLeaks(Object.values(bundle).filter((file) => file.type === 'chunk'));
      if (leaks.length > 0) this.error(leaks.join('\n'));
    },
  };
}
