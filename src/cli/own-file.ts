/** Reads the file of a user's protocol. Naming it on the command line is consent to run it in the sandbox. */
import { CodeError, normaliseSource } from '#model/own-name.ts';
import type { CodeWarning, OwnPlugin } from '#model/own-tests.ts';
import type { PluginSource } from '#model/plugin.ts';
import { BadInput } from '#library/bad-input.ts';
import { textOf, type FileReader } from './file-text.ts';
import { cli } from './strings/strings.ts';

type Warner = { readonly warn: (line: string) => void };
type Context = FileReader & { readonly plugins: readonly PluginSource[] };

export function isCodeFile(word: string): boolean {
  return /\.[cm]?[jt]s$/i.test(word);
}

/** Returns the source in a file. Throws BadInput. */
export function codeIn(context: Context, path: string): string {
  if (!isCodeFile(path)) {
    const isBuiltIn = context.plugins.some(({ name }) => name === path);
    throw new BadInput(isBuiltIn ? cli.own.isBuiltIn(path) : cli.own.notCode(path));
  }
  const text = textOf(context, path);
  if (text.startsWith('{\\rtf')) throw new BadInput(`${path}: ${cli.own.richText}`);
  return normaliseSource(text);
}

/** Turns a mistake in the file into BadInput of the form `raft.ts:12:5: reason`. */
export async function inFile<T>(path: string, work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    if (!(error instanceof CodeError)) throw error;
    throw new BadInput(
      `${[path, error.line, error.column].filter((part) => part !== null).join(':')}: ${error.reason}`,
    );
  }
}

export function printWarnings(context: Warner, path: string, warnings: readonly CodeWarning[] = []): void {
  for (const { line, column, reason } of warnings)
    context.warn(`${path}:${line}:${column}: ${cli.own.warning(reason)}`);
}

export async function pluginInFile(context: Context & Warner, path: string): Promise<OwnPlugin> {
  const source = codeIn(context, path);
  const plugin = await inFile(path, (await import('#hosts/own/load.ts')).loadOwnPlugin(source));
  printWarnings(context, path, (await import('#hosts/own/syntax/warnings.ts')).warningsOf(plugin));
  return plugin;
}
