/** Generates the reference pages on the command line from the output of `help --json`. */
import type { CommandHelp } from '#cli/commands/help.ts';
import { lab } from '#cli/lab.ts';
import { plugins } from '#protocols/index.ts';
import { block, code, page, table } from './markdown.ts';

interface Topic {
  readonly notes: readonly string[];
  readonly lines: readonly string[];
}

export async function commandsPage(): Promise<string> {
  const { commands } = await help<{ readonly commands: readonly CommandHelp[] }>();
  const sections = commands.map(({ name, usage, about, options }) => {
    const flags = table(
      ['option', 'what it does'],
      options.map(({ flag, about: text }) => [code(flag), text]),
    );
    return {
      title: name,
      text: [about, block(`consensus-lab ${usage}`), options.length > 0 ? flags : ''].join('\n\n'),
    };
  });
  const list = table(
    ['command', ''],
    commands.map(({ name, about }) => [`[${code(name)}](#${name})`, about]),
  );
  return page('Commands', `${INTRODUCTION}\n\n${list}\n\n${EXIT_CODES}`, sections);
}

const INTRODUCTION = `Installed as a package, each command is \`npx consensus-lab COMMAND\`; in a checkout of the
project it is \`npm run --silent lab -- COMMAND\`. \`help COMMAND\` prints what stands here. Results go to stdout, messages to stderr.`;

const EXIT_CODES = table(
  ['exit code', ''],
  [
    ['0', 'all is well'],
    ['1', 'a law or a promise to clients was broken, or a replay differed'],
    ['2', 'bad input: one line on stderr says what and where'],
    ['3', 'the lab itself failed'],
    ['4', 'undecided within the budget'],
  ],
);

export async function plansPage(): Promise<string> {
  const topics = [
    ['Plans', 'plan'],
    ['Scenario and run files', 'file'],
    ['Lists of nodes for placement', 'nodes'],
    ['The JSON document of a run', 'document'],
  ] as const;
  const sections = topics.map(async ([title, topic]) => {
    const { notes, lines } = await help<Topic>(topic);
    const indent = Math.min(...lines.filter((line) => line !== '').map((line) => line.search(/\S/)));
    return { title, text: `${notes.join('\n')}\n\n${block(lines.map((line) => line.slice(indent)).join('\n'))}` };
  });
  return page(
    'Plans, files and documents',
    'What people write by hand, and what programs read.',
    await Promise.all(sections),
  );
}

async function help<T>(...topic: readonly string[]): Promise<T> {
  const written: string[] = [];
  const refuse = (): never => {
    throw new Error('help reads and saves no files');
  };
  const context = { plugins, write: (text: string) => written.push(text), read: refuse, save: refuse };
  const exit = await lab(['help', ...topic, '--json'], { ...context, log: (line) => written.push(line) });
  if (exit !== 0) throw new Error(written.join(''));
  return JSON.parse(written.join('')) as T;
}
