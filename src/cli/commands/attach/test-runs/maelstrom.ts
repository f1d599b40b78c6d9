/** Translates a command line of `maelstrom test` into a test run of the lab. */
import { randomInt } from 'node:crypto';
import { mkdirSync, readlinkSync, symlinkSync, unlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { wholeNumber } from '#cli/arguments.ts';
import { checkCombinations, commandOf, type Flags } from '#cli/commands/attach/flags.ts';
import { ignoredBySetup } from '#cli/commands/attach/ignored.ts';
import { setupOf } from '#cli/commands/attach/setup.ts';
import type { TestFlags } from '#cli/commands/attach/test-flags.ts';
import { BadInput, type Context } from '#cli/command.ts';
import { warnOfIgnoredFlags } from '#cli/ignored-flags.ts';
import { fileProblem } from '#cli/input.ts';
import { checkOutputs } from '#cli/outputs.ts';
import { strings as library } from '#library/input.ts';
import { cli } from '#cli/strings/strings.ts';
import { MOST_PROGRAMS } from '#protocols/attached/node/names.ts';
import { isScripted, runTests } from './test-mode.ts';

const strings = cli.attach.wrong;

/**
 * The folder for the files of one test. It has Maelstrom's layout, which its tutorial refers to. Creates
 * `store/WORKLOAD/TIME` and points `store/latest` at it. Returns relative paths. Throws BadInput.
 */
function createStore({ folder = '.' }: Context, workload: string): { readonly logs: string; readonly run: string } {
  const name = join(workload, new Date().toISOString().replace(/[-:]/g, ''));
  const logs = join('store', name, 'node-logs');
  try {
    mkdirSync(resolve(folder, logs), { recursive: true });
  } catch (error) {
    throw new BadInput(strings.noStore(logs, fileProblem(error, strings.noFolder)));
  }
  replaceLink(resolve(folder, 'store', 'latest'), name);
  return { logs, run: join('store', name, 'run.lab.json') };
}

/** Never removes anything but a link. The test does not need the link, so a failure is ignored. */
function replaceLink(path: string, target: string): void {
  try {
    readlinkSync(path);
    unlinkSync(path);
  } catch {
    // There is no link yet.
  }
  try {
    symlinkSync(target, path, 'dir');
  } catch {
    // Something else has this name, or the system does not allow links.
  }
}

/** The defaults from Maelstrom's `core.clj`, Jepsen's `cli.clj` and Elle's transaction generator. */
const DEFAULTS = {
  workload: 'lin-kv',
  clients: '1n',
  rate: '5',
  'time-limit': '60',
  latency: '0',
  'nemesis-interval': '10',
  'key-count': '10',
  'max-txn-length': '4',
  'max-writes-per-key': '16',
} as const satisfies Flags;

const DEFAULT_NODES = 'n1,n2,n3,n4,n5';

const SEEDS = 1_000_000;

export async function runMaelstromTest(
  typed: TestFlags,
  positionals: readonly string[],
  context: Context,
): Promise<number> {
  const command = commandOf(typed.bin, positionals);
  if (command.length === 0) throw new BadInput(cli.attach.wrong.noBin);
  const flags = attachFlagsOf(typed);
  checkCombinations(flags);
  // Checks all flags before anything is written to the disk.
  const checked = await setupOf(flags, command, context, 'maelstrom');
  checkOutputs(context, flags, { others: command });
  warnOfIgnoredFlags<Flags & TestFlags>(context, typed, [
    ...ignoredBySetup(checked),
    [['nodes', 'node', 'nodes-file'], 'node-count' in typed, library.ignored.overriddenBy('--node-count')],
    [['shrink'], 'no-shrink' in typed, library.ignored.overriddenBy('--no-shrink')],
    [['shrink'], isScripted(flags), cli.ignored.scriptNotShrunk],
  ]);
  const store = flags.logs === undefined ? createStore(context, String(checked.scenario.config['workload'])) : null;
  const setup = store === null ? checked : await setupOf({ ...flags, logs: store.logs }, command, context, 'maelstrom');
  if (store !== null) context.warn(cli.attach.test.logsIn(store.logs));
  return runTests(setup, flags, command, context, { name: ['test'], flags: typed, file: store?.run });
}

function attachFlagsOf(typed: TestFlags): Flags {
  const { 'node-count': count, concurrency, 'consistency-models': models, 'test-count': runs, shrink, ...same } = typed;
  const { nodes: _, node: __, 'nodes-file': ___, ...unnamed } = same;
  const hasNames = typed.nodes !== undefined || typed.node !== undefined || typed['nodes-file'] !== undefined;
  wholeNumber('--node-count', count, 1, MOST_PROGRAMS);
  wholeNumber('--test-count', runs, 1);
  return {
    ...DEFAULTS,
    seed: String(randomInt(1, SEEDS)),
    ...(count === undefined && hasNames ? same : { ...unnamed, nodes: count ?? DEFAULT_NODES }),
    ...(concurrency !== undefined && { clients: concurrency }),
    ...(models !== undefined && { 'consistency-model': models }),
    ...(runs !== undefined && { runs }),
    ...(shrink !== true && { 'no-shrink': true }),
    test: true,
  };
}
