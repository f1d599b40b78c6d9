/** Generates the page that lists each correction once, under the format that introduced it. */
import { FIXED_LANGUAGE } from '#model/language.ts';
import { plugins } from '#protocols/index.ts';
import { code, page, table, type Section } from './markdown.ts';

interface ListedCorrection {
  readonly name: string;
  readonly since: number;
  readonly text: string;
  readonly subjects: string[];
}

const ABOUT = `A [correction](../compatibility.md#corrections) fixes a bug in the lab’s own code. A run that was recorded in an earlier format
replays without it.`;

const ABOUT_SWITCHES =
  'These fixes are settings. A new run has the default, and an older saved run has the other value. The lab shows them only in such a run.';

export async function correctionsPage(): Promise<string> {
  const corrections = await collectCorrections();
  const formats = [...new Set(corrections.map(({ since }) => since))].toSorted((a, b) => b - a);
  const sections = formats.map((format): Section => {
    const rows = corrections
      .filter(({ since }) => since === format)
      .map(({ name, text, subjects }) => [code(name), text, linkTo(subjects)]);
    return { title: `Format ${format}`, text: table(['name', 'what changed', 'subjects'], rows) };
  });
  return page('Corrections', ABOUT, [...sections, await switchesSection()]);
}

function linkTo(subjects: readonly string[]): string {
  return subjects.map((id) => `[${id}](${id}.md)`).join(', ');
}

async function switchesSection(): Promise<Section> {
  const loaded = await Promise.all(plugins.map(({ load }) => load()));
  const switches = loaded.flatMap(({ protocol }) => protocol.settings.filter(({ forOldRuns }) => forOldRuns));
  const rows = [...new Set(switches.map(({ key }) => key))].toSorted().map((key) => {
    const having = loaded.filter(({ protocol }) => protocol.settings.some((setting) => setting.key === key));
    const { protocol, strings } = having[0]!;
    const { value } = protocol.settings.find((setting) => setting.key === key)!;
    const { title, text } = strings[FIXED_LANGUAGE].settings[key]!;
    return [code(key), code(String(value)), `**${title}.** ${text}`, linkTo(having.map((one) => one.protocol.name))];
  });
  return { title: 'Switches', text: `${ABOUT_SWITCHES}\n\n${table(['name', 'default', '', 'subjects'], rows)}` };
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
