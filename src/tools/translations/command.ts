/** `npm run translations` lists the texts whose translation is missing or out of date, and records what was done about them. */
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { readRecord, writeRecord } from './record.ts';
import { compare, isSelected, markDone, markOutdated, type Finding, type State } from './status.ts';
import { loadTables } from './tables.ts';

const USAGE = `Usage: npm run translations -- [--done | --outdated] [--language TAG] [NAME…]
A NAME is a table, a group of texts or one text, such as raft, raft.timers or raft.timers.election.`;

const HEADINGS: Record<State, string> = {
  missing: 'Not translated. Translate these and add --done, or add --outdated to show them in English:',
  changed: 'Changed or new in English. Add --done if the translation is right, or --outdated to show them in English:',
  unknown: 'No longer in English. Delete these from the translation:',
  outdated: 'Shown in English until they are translated. Then add --done and their names:',
};

function report(tag: string, findings: readonly Finding[]): string[] {
  if (findings.length === 0) return [`${tag}: up to date.`];
  return Object.entries(HEADINGS).flatMap(([state, heading]) => {
    const ids = findings.filter((finding) => finding.state === state).map(({ id }) => `  ${id}`);
    return ids.length === 0 ? [] : [`${tag}: ${heading}`, ...ids];
  });
}

function parseOptions(args: readonly string[]) {
  const options = { done: { type: 'boolean' }, outdated: { type: 'boolean' }, language: { type: 'string' } } as const;
  try {
    const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
    if (values.done && values.outdated) throw new Error('Choose either --done or --outdated.');
    return { ...values, names: positionals };
  } catch (error) {
    throw new Error(`${(error as Error).message}\n${USAGE}`, { cause: error });
  }
}

/** `isComplete` is false if a selected text needs attention. Throws on bad input, before it writes anything. */
export async function runCommand(
  root: string,
  args: readonly string[],
): Promise<{ readonly lines: readonly string[]; readonly isComplete: boolean }> {
  const { done, outdated, language, names } = parseOptions(args);
  const { english, translated } = await loadTables(root);
  if (language !== undefined && !translated.has(language))
    throw new Error(`There is no translation '${language}'. Choose from: ${[...translated.keys()].join(', ')}.`);
  const mark = done ? markDone : outdated ? markOutdated : null;
  const results = [...translated]
    .filter(([tag]) => language === undefined || tag === language)
    .map(([tag, tables]) => {
      const folder = join(root, 'src/translations', tag);
      const before = compare(english, tables, readRecord(folder));
      const ids = [...before.english.keys(), ...before.translated];
      const unknown = names.find((name) => !ids.some((id) => isSelected(id, [name])));
      if (unknown !== undefined) throw new Error(`There is no table or text '${unknown}'.\n${USAGE}`);
      if (mark !== null) writeRecord(folder, mark(before, names));
      const { findings } = mark === null ? before : compare(english, tables, readRecord(folder));
      return { tag, findings: findings.filter(({ id }) => isSelected(id, names)) };
    });
  return {
    lines: results.flatMap(({ tag, findings }) => report(tag, findings)),
    isComplete: results.every(({ findings }) => findings.every(({ state }) => state === 'outdated')),
  };
}
