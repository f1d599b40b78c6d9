/** The table of commands, and the only place that turns an error into a message and an exit code. */
import { readFileSync } from 'node:fs';
import { escapeControls } from '#base/escape-controls.ts';
import { attach } from './commands/attach/attach.ts';
import { test } from './commands/attach/test.ts';
import { balance } from './commands/balance/balance.ts';
import { check } from './commands/check.ts';
import { BadInput, commandNamed, EXIT, type Command, type Context, type Environment } from './command.ts';
import { compare } from './commands/compare/compare.ts';
import { dedup } from './commands/dedup/dedup.ts';
import { explore } from './commands/explore/explore.ts';
import { fuzz } from './commands/fuzz/fuzz.ts';
import { grade } from './commands/grade/grade.ts';
import { helpCommand } from './commands/help.ts';
import { rules, scenarios, settings } from './commands/listing.ts';
import { move } from './commands/placement/move.ts';
import { node } from './commands/node.ts';
import { place } from './commands/placement/place.ts';
import { replay } from './commands/replay.ts';
import { run } from './commands/run.ts';
import { schemes } from './commands/placement/schemes.ts';
import { serve } from './commands/serve.ts';
import { shrink } from './commands/shrink.ts';
import { store } from './commands/store/store.ts';
import { trace } from './commands/trace/trace.ts';
import { cli } from './strings/strings.ts';

const help = helpCommand(() => COMMANDS);

/** All commands, in the order in which the help lists them. */
export const COMMANDS: readonly Command[] = [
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
  balance,
  store,
  dedup,
  scenarios,
  rules,
  settings,
  attach,
  test,
  node,
  serve,
  help,
];

/** Runs a command line, given the arguments after the program's name. Returns the exit code. */
export async function lab(args: readonly string[], surroundings: Environment): Promise<number> {
  const [first, ...rest] = args;
  let name = '';
  const warn = (line: string): void => surroundings.log(escapeControls(`consensus-lab${name}: ${line}`));
  const context: Context = { ...surroundings, warn, write: (text) => surroundings.write(escapeControls(text)) };
  try {
    if (first === undefined) throw new BadInput(cli.wrong.noCommand(COMMANDS.map((command) => command.name)));
    if (/^(?:--help|-h)$/i.test(first)) return await help.run([], context);
    if (/^(?:--version|-v)$/i.test(first)) {
      context.write(`${version()}\n`);
      return EXIT.ok;
    }
    const command = commandNamed(COMMANDS, first);
    name = ` ${command.name}`;
    const own = rest.includes('--') ? rest.slice(0, rest.indexOf('--')) : rest;
    return own.includes('--help') || own.includes('-h')
      ? await help.run([command.name], context)
      : await command.run(rest, context);
  } catch (error) {
    if (error instanceof BadInput) {
      warn(error.message);
      return EXIT.badInput;
    }
    warn(cli.wrong.failed(error instanceof Error ? (error.stack ?? error.message) : String(error)));
    return EXIT.failure;
  }
}

/** The version of the package that contains this file. */
function version(): string {
  return JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8')).version;
}
