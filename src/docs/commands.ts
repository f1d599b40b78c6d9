/** Generates the command-line reference page from the output of `help --json`. */
import type { CommandHelp } from '#cli/commands/help.ts';
import { lab } from '#cli/lab.ts';
import { plugins } from '#protocols/index.ts';
import { block, code, page, table } from './markdown.ts';

export async function commandsPage(): Promise<string> {
  const { commands } = await help();
  const sections = commands.map(({ name, usage, about, options }) => {
    const flags = table(
      ['option', 'description'],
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

const INTRODUCTION = `If you [installed the package](../install.md), run a command with \`npx consensus-lab COMMAND\`. In a clone of the
repository, use \`npm run --silent lab -- COMMAND\`. \`help COMMAND\` prints the same text as this page. Results go to stdout and diagnostics to stderr.`;

const EXIT_CODES = table(
  ['exit code', ''],
  [
    ['0', 'success'],
    ['1', 'a property was violated, a replay diverged, or an expectation was missed'],
    ['2', 'bad input; one line on stderr says what is wrong and where'],
    ['3', 'internal error or unwritable stdout'],
    ['4', 'undecided, for example because a limit was reached'],
    ['130', 'interrupted by Ctrl-C; `fuzz` and `explore` first report what they have covered'],
  ],
);

async function help(): Promise<{ readonly commands: readonly CommandHelp[] }> {
  const written: string[] = [];
  const refuse = (): never => {
    throw new Error('help must not read or save files');
  };
  const context = { plugins, write: (text: string) => written.push(text), read: refuse, save: refuse };
  const exit = await lab(['help', '--json'], { ...context, log: (line) => written.push(line) });
  if (exit !== 0) throw new Error(written.join(''));
  return JSON.parse(written.join(''));
}
