/** `help`: the list of commands, the flags of one command, or a topic such as the plan format. */
import {
  commandName,
  defineCommand,
  listedProtocols,
  EXIT,
  table,
  writeJson,
  type Command,
  type Context,
} from '#cli/command.ts';
import { describeFlags, JSON_FLAG, usageOfFlags } from '#cli/flags.ts';
import { cli } from '#cli/strings/strings.ts';
import { topicNamed } from '#cli/topics.ts';

/** One entry of what `help --json` prints. */
export interface CommandHelp {
  readonly name: string;
  readonly usage: string;
  readonly about: string;
  readonly options: ReturnType<typeof describeFlags>;
}

/** `commands` is a function because the table of commands contains this command too. */
export function helpCommand(commands: () => readonly Command[]): Command {
  return defineCommand({
    name: 'help',
    positionals: '[<command> | plan | file | nodes | document]',
    about: 'Describes the options of a command, or the format of plans, files, node lists or JSON output.',
    flags: { json: JSON_FLAG },
    async run({ flags, positionals: [name] }, context) {
      const topic = name === undefined ? undefined : topicNamed(name.toLowerCase());
      if (topic !== undefined) {
        if (flags.json === true) writeJson(context, topic);
        else context.write(`${topic.notes.join('\n')}\n\n${topic.lines.join('\n')}\n`);
        return EXIT.ok;
      }
      const all = commands();
      const names = all.map((command) => command.name);
      const wanted = name === undefined ? names : [await commandName(context, names, name)];
      const chosen = all.filter((command) => wanted.includes(command.name)).map(describeCommand);
      if (flags.json === true) writeJson(context, { commands: chosen });
      else context.write(name === undefined ? overview(chosen, context) : detail(chosen[0]!));
      return EXIT.ok;
    },
  });
}

function describeCommand({ name, positionals, otherUsage, about, flags }: Command): CommandHelp {
  const parts = [name, positionals ?? [], usageOfFlags(flags), otherUsage === undefined ? [] : ['|', otherUsage]];
  return { name, usage: parts.flat().join(' '), about, options: describeFlags(flags) };
}

/** Each command gets the first sentence of its description. One that no group names goes in the last group. */
function overview(commands: readonly CommandHelp[], context: Context): string {
  const { title, start, examples, groups } = cli.help;
  const { program = 'npx consensus-lab' } = context;
  const width = Math.max(...commands.map(({ name }) => name.length));
  const sections = groups.map(({ heading }) => [`\n${heading}\n`]);
  for (const { name, about } of commands) {
    const group = groups.findIndex(({ names }) => names.includes(name));
    sections.at(group)!.push(`  ${name.padEnd(width)}  ${about.split(/(?<=\.) /)[0]}\n`);
  }
  return [
    `${start}\n`,
    ...examples.map((example) => `  ${program} ${example}\n`),
    `\n${title}\n`,
    ...sections.flat(),
    `\n${cli.help.more(listedProtocols(context))}\n`,
    `${cli.help.exitCodes}\n`,
  ].join('');
}

function detail({ usage, about, options }: CommandHelp): string {
  return `${about}\n\n  consensus-lab ${usage}\n\n${table(options.map((option) => [`  ${option.flag}`, option.about]))}`;
}
