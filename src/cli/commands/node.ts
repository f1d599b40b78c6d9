/** `node`: runs one server over stdin and stdout, for Maelstrom or any other tool that uses its protocol. */
import { resolve } from 'node:path';
import { assemble } from '#app/share/scenario.ts';
import { isCodeFile } from '#cli/own-file.ts';
import { badInputOf } from '#library/input.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { singleArgument, rulesIn, settingsIn, warnOfSettings } from '#cli/arguments.ts';
import { BadInput, defineCommand, pluginOf, EXIT, type Context } from '#cli/command.ts';
import { warnOfUnusedSettings } from '#cli/diagnosis.ts';
import { OFF_FLAG, SET_FLAG, type FlagTable, type FlagValues } from '#cli/flags.ts';
import { fileDisk, NO_DISK } from '#cli/maelstrom/disk.ts';
import { MaelstromNode, type NodeEnvironment, type Settings } from '#cli/maelstrom/node.ts';
import { cli } from '#cli/strings/strings.ts';

const FLAGS = {
  data: {
    value: 'FOLDER',
    usage: 'optional',
    about:
      'stores the node’s disk in this directory, so that the node can be killed and restarted (default: in memory only)',
  },
  set: { ...SET_FLAG, about: `${SET_FLAG.about}; reads=… chooses how reads are served` },
  off: OFF_FLAG,
  log: { usage: 'optional', about: 'writes every fact and note of the server to stderr, one JSON object per line' },
} as const satisfies FlagTable;

type Flags = FlagValues<typeof FLAGS>;

/**
 * Overrides for the lab's defaults, used if the protocol has the setting. The disk is real, so it needs no simulated
 * latency. Maelstrom's clients time out after one second. Every proxy needs a new session each time a node starts.
 */
const REAL: { readonly [key: string]: number } = { diskLatency: 0, giveUpAfter: 800, sessionLimit: 1_000 };

export const node = defineCommand({
  name: 'node',
  positionals: '<protocol>',
  about: 'Runs one server as a Maelstrom node (lin-kv) in real time, over stdin and stdout.',
  flags: FLAGS,
  async run({ flags, positionals }, context) {
    const name = singleArgument(positionals, cli.wrong.aProtocol);
    if (isCodeFile(name)) throw new BadInput(cli.own.noNode);
    return serving(settingsOf(context, await pluginOf(context, name), flags), flags, context);
  },
});

function settingsOf(context: Context, plugin: ProtocolPlugin, { set = [], off = [] }: Flags): Settings {
  requireStore(plugin);
  const wanted = settingsIn(plugin.protocol.settings, set);
  const real = Object.entries(REAL).filter(([name]) => plugin.protocol.settings.some(({ key }) => key === name));
  const {
    scenario,
    loadErrors: [loadError],
  } = assemble(plugin, { settings: { ...Object.fromEntries(real), ...wanted }, off: rulesIn(plugin, off) });
  if (loadError !== undefined) throw badInputOf(loadError);
  warnOfSettings(context, plugin.protocol.settings, set);
  warnOfUnusedSettings(context, plugin, scenario, Object.keys(wanted));
  // If the user sets `reads` explicitly, no barrier is added.
  const barrier = !('reads' in wanted) && plugin.guarantee(assemble(plugin, {}).scenario) !== 'linearizable';
  return { plugin, config: scenario.config, off: scenario.off, barrier };
}

/** Maelstrom's workload needs a store that supports read, write and compare-and-set. */
function requireStore({ protocol, commands }: ProtocolPlugin): void {
  try {
    for (const command of ['get 1', 'put 1 1', 'cas 1 1 2']) commands.parse(command);
  } catch {
    throw new BadInput(cli.wrong.noStore(protocol.name));
  }
}

/** Runs the node until stdin ends, stdout is closed or a signal arrives. Rejects if the node fails. */
function serving(settings: Settings, { data, log }: Flags, context: Context): Promise<number> {
  return new Promise((finish, failed) => {
    const folder = data === undefined ? null : resolve(process.env['INIT_CWD'] ?? '.', data);
    const outside: NodeEnvironment = {
      disk: (self) => (folder === null ? NO_DISK : fileDisk(folder, self)),
      write: (text) => context.write(text),
      log: (line) => context.warn(line),
      trace: log === true ? (line) => context.log(line) : null,
      now: () => performance.now(),
      today: () => Date.now(),
      chance: () => Math.random(),
      failed: (error) => {
        end();
        failed(error);
      },
    };
    const served = new MaelstromNode(settings, outside);
    const onData = inLines((lines) => served.receive(lines));
    const stop = (): void => {
      end();
      finish(EXIT.ok);
    };
    const end = (): void => {
      served.stop();
      process.stdin.off('data', onData).off('end', stop).destroy();
      process.off('SIGTERM', stop).off('SIGINT', stop);
      process.stdout.off('error', stop);
    };
    process.stdin.setEncoding('utf8').on('data', onData).on('end', stop);
    process.on('SIGTERM', stop).on('SIGINT', stop);
    process.stdout.on('error', stop);
  });
}

/** Splits chunks of input into complete lines, and passes on the lines of each chunk as one batch. */
function inLines(take: (lines: readonly string[]) => void): (piece: string) => void {
  let rest = '';
  return (piece) => {
    const lines = (rest + piece).split('\n');
    rest = lines.pop()!;
    if (lines.length > 0) take(lines);
  };
}
