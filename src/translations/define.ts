/** Builds a language from the files of its tables. */
import type { Translation } from '#model/language.ts';
import type { TranslatedTable } from '#model/translation.ts';

/** The file of the table `raftStory` is called `raft-story.ts`. */
export function tableFileName(name: string): string {
  return `${name.replaceAll(/[A-Z]/g, (capital) => `-${capital.toLowerCase()}`)}.ts`;
}

/** A loader for each table's file, by the file's path, as `import.meta.glob` returns them. */
export type TableFiles = { readonly [path: string]: () => Promise<TranslatedTable> };

/**
 * Combines translated tables into a language. Missing tables and keys fall back to English, and so do the `outdated`
 * texts, which are named like `raft.timers.election`.
 */
export function defineTranslation(files: TableFiles, outdated: readonly string[] = []): Translation {
  const loaders = new Map(Object.entries(files).map(([path, load]) => [path.slice(path.lastIndexOf('/') + 1), load]));
  const isOutdated = new Set(outdated);
  const loaded = new Map<string, unknown>();

  async function loadFile(file: string): Promise<void> {
    loaded.set(file, (await loaders.get(file)?.())?.[1]);
  }

  function merge(id: string, translated: unknown, english: unknown): unknown {
    if (translated === undefined || isOutdated.has(id)) return english;
    if (!isRecord(translated) || !isRecord(english)) return translated;
    const merged = Object.entries(translated).map(([key, value]) => [key, merge(`${id}.${key}`, value, english[key])]);
    return { ...english, ...Object.fromEntries(merged) };
  }

  return {
    async load(names) {
      // One failure must not end the wait for the other tables, which would then be read in English.
      const missing = names.map(tableFileName).filter((file) => !loaded.has(file));
      const results = await Promise.allSettled(missing.map(loadFile));
      for (const result of results) if (result.status === 'rejected') throw result.reason;
    },
    translate: (name, english) => merge(name, loaded.get(tableFileName(name)), english),
  };
}

/** Whether a part of a table is a group of texts. Anything else is translated as a whole. */
export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
