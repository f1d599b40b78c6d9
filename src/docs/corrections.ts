/** Generates the page that lists each correction once, under the format that introduced it. */
import { plugins } from '#protocols/index.ts';
import { code, page, table, type Section } from './markdown.ts';

interface ListedCorrection {
  readonly name: string;
  readonly since: number;
  readonly text: string;
  readonly subjects: string[];
}

const ABOUT = `A [correction](../compatibility.md#corrections) fixes a bug in the lab’s own code. A run that was saved in an earlier format
replays without it.`;

export async function correctionsPage(): Promise<string> {
  const corrections = await collectCorrections();
  const formats = [...new Set(corrections.map(({ since }) => since))].toSorted((a, b) => b - a);
  const sections = formats.map((format): Section => {
    const rows = corrections
      .filter(({ since }) => since === format)
      .map(({ name, text, subjects }) => [code(name), text, subjects.map((id) => `[${id}](${id}.md)`).join(', ')]);
    return { title: `Format ${format}`, text: table(['name', 'what changed', 'subjects'], rows) };
  });
  return page('Corrections', ABOUT, sections);
}

async function collectCorrections(): Promise<readonly ListedCorrection[]> {
  const listed: ListedCorrection[] = [];
  for (const { load } of plugins) {
    const { protocol } = await load();
    for (const [name, { since, text }] of Object.entries(protocol.corrections ?? {})) {
      // Unrelated subjects may use the same name for different fixes.
      const same = listed.find((other) => other.name === name && other.since === since && other.text === text);
      if (same === undefined) listed.push({ name, since, text, subjects: [protocol.name] });
      else same.subjects.push(protocol.name);
    }
  }
  return listed;
}
