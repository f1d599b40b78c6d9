/** The table of commands, and the one place that turns failure into a line and a number. */
import { readFileSync } from 'node:fs';
import { matchName } from '#base/names.ts';
import { escapeControls } from '#base/escape-controls.ts';
import { withSuggestion } from '#library/input.ts';
import { attach } from './commands/attach/attach.ts';
import { check } from './commands/check.ts';
import { parseFlags } from './arguments.ts';
import { BadInput, EXIT, table, writeJson, type Command, type Context, type Environment } from './command.ts';
import { compare } from './commands/compare/compare.ts';
import { explore } from './commands/explore/explore.ts';
import { fuzz } from './commands/fuzz/fuzz.ts';
import { grade } from './commands/grade/grade.ts';
import { rules, scenarios, settings } from './commands/listing.ts';
import { move } from './commands/placement/move.ts';
import { node } from './commands/node.ts';
import { place } from './commands/placement/place.ts';
import { replay } from './commands/replay.ts';
import { run } from './commands/run.ts';
import { schemes } from './commands/placement/schemes.ts';
import { serve } from './commands/serve.ts';
import { shrink } from './commands/shrink.ts';
import { FILE, PLAN } from './topics.ts';
import { trace } from './commands/trace/trace.ts';
import { cli } from './strings/strings.ts';

const help: Command = {
  usage: 'help [<command> | plan | file | nodes | document]',
  about: cli.commands.help.about,
  options: [['--json', cli.commands.help.options.json]],
  async run(args, context) {
    const {
      values: flags,
      positionals: [name],
    } = parseFlags(args, { json: { type: 'boolean' } });
    const topic = name === undefined ? undefined : topicNamed(name.toLowerCase());
    if (topic !== undefined) {
      if (flags.json === true) writeJson(context, topic);
      else context.write(`${topic.notes.join('\n')}\n\n${topic.lines.join('\n')}\n`);
      return EXIT.ok;
    }
    const chosen = name === undefined ? Object.keys(COMMANDS) : [commandNamed(name)];
    if (flags.json === true) writeJson(context, { commands: chosen.map((key) => described(key)) });
    else if (name === undefined) context.write(overview(context));
    else context.write(detail(COMMANDS[chosen[0]!]!));
    return EXIT.ok;
  },
};

const COMMANDS: { readonly [name: string]: Command } = {
  run,
  replay,
  compare,
  trace,
  check,
  explore,
  fuzz,
  shrink,
  grade,
  place,
  move,
  schemes,
  scenarios,
  rules,
  settings,
  attach,
  node,
  serve,
  help,
};

/** Runs a command line without its first two words; returns the exit code. */
export async function lab(args: readonly string[], surroundings: Environment): Promise<number> {
  const [first, ...rest] = args;
  let name = '';
  const warn = (line: string): void => surroundings.log(escapeControls(`lab${name}: ${line}`));
  const context: Context = { ...surroundings, warn, write: (text) => surroundings.write(escapeControls(text)) };
  try {
    if (first === undefined) throw new BadInput(cli.wrong.noCommand(Object.keys(COMMANDS)));
    if (/^(?:--help|-h)$/i.test(first)) return await help.run([], context);
    if (/^(?:--version|-v)$/i.test(first)) {
      context.write(`${version()}\n`);
      return EXIT.ok;
    }
    const command = commandNamed(first);
    name = ` ${command}`;
    const own = rest.includes('--') ? rest.slice(0, rest.indexOf('--')) : rest;
    return own.includes('--help') || own.includes('-h')
      ? await help.run([command], context)
      : await COMMANDS[command]!.run(rest, context);
  } catch (error) {
    if (error instanceof BadInput) {
      warn(error.message);
      return EXIT.badInput;
    }
    warn(cli.wrong.failed(error instanceof Error ? (error.stack ?? error.message) : String(error)));
    return EXIT.failure;
  }
}

/** Of the package that this file is in. */
function version(): string {
  return JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8')).version;
}

/** The topics that are no commands. */
function topicNamed(
  name: string,
): { readonly notes: readonly string[]; readonly lines: readonly string[] } | undefined {
  if (name === 'plan') return { notes: cli.help.planNotes, lines: indented(PLAN) };
  if (name === 'nodes') return { notes: cli.help.nodesNotes, lines: indented(cli.help.nodesLines) };
  if (name === 'document') {
    const { fields, placeFields, moveFields } = cli.help;
    return {
      notes: cli.help.documentNotes,
      lines: [
        ...indented(Object.entries(fields)),
        '',
        'place',
        ...indented(Object.entries(placeFields)),
        '',
        'move',
        ...indented(Object.entries(moveFields)),
      ],
    };
  }
  return name === 'file' ? { notes: cli.help.fileNotes, lines: FILE.split('\n') } : undefined;
}

function indented(rows: readonly (readonly [string, string])[]): readonly string[] {
  return table(rows.map(([first, about]) => [`  ${first}`, about]))
    .trimEnd()
    .split('\n');
}

/** In any letter case. */
function commandNamed(typed: string): string {
  const known = Object.keys(COMMANDS);
  const name = matchName(typed, known);
  if (!known.includes(name)) throw new BadInput(withSuggestion(cli.wrong.unknownCommand(typed, known), typed, known));
  return name;
}

function described(name: string): object {
  const { usage, about, options } = COMMANDS[name]!;
  return { name, usage, about, options: options.map(([flag, meaning]) => ({ flag, about: meaning })) };
}

function overview(context: Context): string {
  return [
    `${cli.help.title}\n\n`,
    table(Object.entries(COMMANDS).map(([name, { about }]) => [`  ${name}`, about])),
    `\n${cli.help.more(context.plugins.map((source) => source.name))}\n`,
    `${cli.help.exitCodes}\n`,
  ].join('');
}

function detail({ usage, about, options }: Command): string {
  return `${about}\n\n  lab ${usage}\n\n${table(options.map(([flag, meaning]) => [`  ${flag}`, meaning]))}`;
}
