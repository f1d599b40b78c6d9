/** Runs parts one after another and prints their results and durations. */
import { spawnSync } from 'node:child_process';
import { cpus } from 'node:os';
import { line } from './figures.ts';
import type { Benchmark, Part } from './parts.ts';

/** Returns the exit code. The project is built, if it has changed, just before the first part that needs a build. */
export async function runParts(parts: readonly Part[], mode: keyof Benchmark): Promise<number> {
  const start = performance.now();
  print(`${cpus().length} × ${cpus()[0]?.model ?? 'unknown processor'}, Node ${process.version}`);
  if (mode === 'summary') {
    print('This summary measures headline figures with fewer rounds, so they vary more than those of a full run.');
    print('Run a part in full with `npm run bench -- NAME`, or every part with `npm run bench -- all`.');
  }
  const firstToNeedBuild = parts.find(({ needsBuild }) => needsBuild);
  for (const part of parts) {
    if (part === firstToNeedBuild && !buildIfChanged()) return 1;
    await runPart(part, mode);
  }
  print(`\nTotal: ${formatElapsed(start)}`);
  return 0;
}

async function runPart({ name, description, cases = [], load }: Part, mode: keyof Benchmark): Promise<void> {
  const start = performance.now();
  print(`\n${name}: ${description}`);
  const benchmark = await load();
  for await (const result of await benchmark[mode](cases)) print(typeof result === 'string' ? result : line(result));
  print(`${name} took ${formatElapsed(start)}`);
}

/** Returns whether the build succeeded. */
function buildIfChanged(): boolean {
  const start = performance.now();
  print('\nbuild: the remaining parts use the built page and command line');
  const { status } = spawnSync(process.execPath, ['src/setup/build.mjs', '--if-changed'], { stdio: 'inherit' });
  print(`build ${status === 0 ? 'took' : 'failed after'} ${formatElapsed(start)}`);
  return status === 0;
}

function formatElapsed(startMs: number): string {
  return `${((performance.now() - startMs) / 1000).toFixed(1)} s`;
}

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}
