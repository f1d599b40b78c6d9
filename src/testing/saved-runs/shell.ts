/** Runs the command lines of `cli/compatibility.txt` in this process. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { vi } from 'vitest';
import * as launchers from '#cli/commands/attach/process/system-launcher.ts';
import { verifierInPlace } from '#hosts/own/in-place.ts';
import * as threads from '#library/thread.ts';
import { attachedSource, plugins } from '#protocols/index.ts';
import { inPlaceLauncher, onTestClock, type ProgramCode } from '#testing/attach/in-place.ts';
import { numberedBroadcast } from '#testing/attach/numbered-broadcast.ts';
import * as programs from '#testing/attach/workloads/programs.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

// Loading code takes seconds on a busy machine. Here it does not count toward the time limit of the first test that needs it.
await Promise.all([...[...plugins, attachedSource].map(({ load }) => load()), import('#cli/commands/attach/modes.ts')]);

export type Output = Awaited<ReturnType<typeof commandLine>>;

/** The programs that `attach` and `test` can start here, by name. */
const PROGRAMS: { readonly [name: string]: ProgramCode } = {
  echo: programs.echo(),
  'faulty-echo': programs.echo('lower-case'),
  ids: programs.ids(),
  broadcast: numberedBroadcast({ hasMistake: false }),
  'faulty-broadcast': numberedBroadcast({ hasMistake: true }),
  set: programs.set(),
  counter: programs.gossipCounter(),
  store: programs.proxy('lin-kv'),
  transactions: programs.transactions('lin-kv'),
  'faulty-transactions': programs.transactions('lin-kv', 'blind-write'),
  kafka: programs.kafka(),
};

/** Long enough for a single Maelstrom node to elect itself and respond. */
const REQUEST_INTERVAL_MS = 2_000;

/** Supports `<file` and `>/dev/full`. Files are read from and saved to `files`. `attach`, `test` and `node` run on fake timers. */
export async function runInShell(line: string, files: { [path: string]: string }): Promise<Output> {
  const [, typed = '', input, output] = /^lab ?(.*?)(?: <(\S+))?( >\/dev\/full)?$/.exec(line)!;
  const text = input === undefined ? '' : files[input]!;
  const stdin = Readable.from(typed.startsWith('node ') ? spacedLines(text) : [text]);
  const spies = [
    vi.spyOn(process, 'stdin', 'get').mockReturnValue(stdin as typeof process.stdin),
    vi
      .spyOn(launchers, 'systemLauncher')
      .mockImplementation(({ args: [program] }) => inPlaceLauncher(PROGRAMS[program!]!)),
    ...(typed.startsWith('verify ') ? [vi.spyOn(threads, 'workerThread').mockImplementation(verifierInPlace)] : []),
  ];
  // `--logs` creates real folders.
  const folder = typed.includes(' --logs ') ? mkdtempSync(join(tmpdir(), 'lab-logs-')) : undefined;
  const run = () => commandLine(typed, { plugins, files, folder, full: output !== undefined });
  try {
    if (!/^(?:attach|test|node) /.test(typed)) return await run();
    vi.useFakeTimers();
    return await onTestClock(run());
  } finally {
    vi.useRealTimers();
    for (const spy of spies) spy.mockRestore();
    if (folder !== undefined) rmSync(folder, { recursive: true });
  }
}

/** The JSON documents in a command's output: either one that is indented, or one per line. */
export function documentsIn(out: string): readonly unknown[] {
  const texts = /^\{.*\}\n\{/.test(out) ? out.trimEnd().split('\n') : [out];
  return texts.map((text): unknown => JSON.parse(text));
}

async function* spacedLines(text: string): AsyncGenerator<string> {
  for (const line of text.match(/.+\n/g) ?? []) {
    yield line;
    await new Promise((resolve) => setTimeout(resolve, REQUEST_INTERVAL_MS));
  }
}
