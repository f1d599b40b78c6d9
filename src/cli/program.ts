/** Connects the commands to files, stdout and stderr. */
import { setMemoryGuard } from '#base/memory-guard.ts';
import { requireMemory } from '#library/memory.ts';
import { closeSync, fstatSync, openSync, readdirSync, readFileSync, readSync, realpathSync, statSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join, resolve } from 'node:path';
import { admitFile, textOfFile } from '#app/site/files/file-text.ts';
import { enableWatchdog } from '#hosts/own/watchdog.ts';
import { draftPlugins, plugins } from '#protocols/index.ts';
import { EXIT, type Environment } from './command.ts';
import { fileProblem } from './file-text.ts';
import { lab } from './lab.ts';
import { createFile, identifyFile, leadsTo, replaceFile, requireWritable } from './save-file.ts';
import { createPrinter } from './streams.ts';
import { cli } from './strings/strings.ts';
import { unpack } from './unpack.ts';

/**
 * Lists the files in a folder and its subfolders. Returns paths relative to the folder, or null if the path is not a
 * folder. Hidden files are left out, and a file or folder that is also reached through a symbolic link is listed once.
 */
function listFolder(folder: string): readonly string[] | null {
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true) return null;
  const seen = new Set([realpathSync(folder)]);
  const walk = (relative: string): readonly string[] =>
    readdirSync(join(folder, relative)).flatMap((name) => {
      const path = join(relative, name);
      const stats = name.startsWith('.') ? undefined : statSync(join(folder, path), { throwIfNoEntry: false });
      if (stats === undefined) return [];
      const real = realpathSync(join(folder, path));
      if (seen.has(real)) return [];
      seen.add(real);
      return stats.isDirectory() ? walk(path) : stats.isFile() ? [path] : [];
    });
  return walk('');
}

/** The size of a pipe is not known in advance, so it is read in chunks until it ends or is too large. */
function readAll(file: number, admit: (bytes: number) => void): Uint8Array {
  const status = fstatSync(file);
  admit(status.size);
  if (status.isFile()) return readFileSync(file);
  const chunks: Buffer[] = [];
  const buffer = Buffer.alloc(65_536);
  for (let total = 0; ;) {
    const length = readSync(file, buffer);
    if (length === 0) return Buffer.concat(chunks);
    admit((total += length));
    chunks.push(Buffer.from(buffer.subarray(0, length)));
  }
}

/** Under `npm run`, one Ctrl-C arrives twice. A second one after this time ends the program at once. */
const REPEATED_SIGNAL_MS = 1_000;

function catchInterrupt(): AbortSignal {
  const controller = new AbortController();
  const interrupt = (): void => {
    controller.abort();
    setTimeout(() => process.off('SIGINT', interrupt), REPEATED_SIGNAL_MS).unref();
  };
  process.on('SIGINT', interrupt);
  // A shell stops its script or loop only if the signal ends the program.
  process.once('exit', (code) => {
    if (code === EXIT.interrupted) process.off('SIGINT', interrupt).kill(process.pid, 'SIGINT');
  });
  return controller.signal;
}

function createEnvironment(isCheckout: boolean): Environment {
  // `npm run` starts in the project's root folder, but paths should be relative to the user's directory.
  const folder = isCheckout ? (process.env['INIT_CWD'] ?? '.') : '.';
  const printError = createPrinter(process.stderr);
  const print = createPrinter(process.stdout, (error) => {
    printError(`consensus-lab: ${cli.wrong.notPrinted(fileProblem(error, cli.wrong.noFile))}\n`);
    process.once('exit', () => (process.exitCode = EXIT.failure));
  });
  return {
    plugins: isCheckout
      ? [...plugins, ...draftPlugins().map((draft) => ({ ...draft, unlisted: true as const }))]
      : plugins,
    folder,
    ...(process.env['npm_lifecycle_event'] === 'lab' && {
      program: 'npm run --silent lab --',
      npmVariables: process.env,
    }),
    publicUrl: process.env['LAB_PUBLIC_URL'],
    cores: availableParallelism(),
    catchInterrupt,
    write: print,
    log: (line) => printError(`${line}\n`),
    ...(process.stderr.isTTY && { progress: (line: string | null) => printError(`\r\x1b[K${line ?? ''}`) }),
    read(path, decode = textOfFile, admit = admitFile) {
      const file = path === '-' ? 0 : openSync(resolve(folder, path), 'r');
      try {
        const bytes = unpack(readAll(file, admit));
        admit(bytes.length);
        return decode(bytes);
      } finally {
        if (file !== 0) closeSync(file);
      }
    },
    list: (path) => (path === '-' ? null : listFolder(resolve(folder, path))),
    save(path, text, options) {
      const file = resolve(folder, path);
      if (options?.mustBeNew === true) return createFile(file, text);
      // Opening these again would truncate a file behind `>>`, and fails for a socket.
      if (leadsTo(file, process.stdout.fd)) return print(text);
      if (leadsTo(file, process.stderr.fd)) return printError(text);
      replaceFile(file, text);
    },
    requireWritable: (path) => requireWritable(resolve(folder, path)),
    identify: (path) => identifyFile(path === '-' ? 0 : resolve(folder, path)),
  };
}

/** Runs the command in `process.argv`, and sets the exit code. */
export async function runProgram({ isCheckout }: { readonly isCheckout: boolean }): Promise<void> {
  setMemoryGuard(requireMemory);
  enableWatchdog(cli.own.stuck, EXIT.broken);
  process.exitCode = await lab(process.argv.slice(2), createEnvironment(isCheckout));
}
