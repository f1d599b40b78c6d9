/** The entry point of `npm run soak`; see `src/testing/README.md`. */
import { spawnSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { parseArgs } from 'node:util';
import { plugins } from '#protocols/index.ts';
import { soakWalks } from '#testing/walk/walk.ts';
import { listStages, soakSubject } from './soak.ts';

const USAGE = 'Usage: npm run soak -- [SUBJECT…] [--minutes M] [--from SEED] [--deep]';
const ACTIONS_PER_MINUTE = 40;

function readProcessorMinutes(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 60e6;
}

/** Lets a random user loose on the built page. It counts actions instead of time, so that a seed can be repeated. */
function soakPage(seed: number, minutes: number): number {
  const succeeds = (...args: string[]): boolean => spawnSync(process.execPath, args, { stdio: 'inherit' }).status === 0;
  const user = ['e2e/random-user/main.ts', String(seed), String(Math.ceil(minutes * ACTIONS_PER_MINUTE))];
  if (succeeds('src/setup/build.mjs', '--if-changed') && succeeds('src/setup/run.mjs', ...user)) return 0;
  console.log(`  npm run soak -- page --from ${seed} --minutes ${minutes}`);
  return 1;
}

async function soak(): Promise<number> {
  const { values, positionals } = parseArgs({
    options: { minutes: { type: 'string', default: '5' }, from: { type: 'string' }, deep: { type: 'boolean' } },
    allowPositionals: true,
  });
  const minutes = Number(values.minutes);
  // The tests use small seeds, and `fuzz` accepts up to nine digits.
  const from = Number(values.from ?? randomInt(1_000_000, 900_000_000));
  if (!(minutes >= 0)) throw new Error('--minutes must be a positive number, or 0 for a single run.');
  if (!Number.isInteger(from) || from < 1) throw new Error('--from must be a whole number from 1.');
  const names = [...plugins.map(({ name }) => name), 'walk', 'page'];
  const unknown = positionals.find((name) => !names.includes(name));
  if (unknown !== undefined) throw new Error(`There is no subject "${unknown}". Choose from ${names.join(', ')}.`);

  let failures = 0;
  for (const source of plugins.filter(({ name }) => positionals.length === 0 || positionals.includes(name))) {
    const plugin = await source.load();
    const stages = (await listStages(plugin)).filter(({ isDeep }) => isDeep || !values.deep);
    for (const stage of stages) {
      const end = readProcessorMinutes() + minutes / stages.length;
      failures += await soakSubject(plugin, from, () => readProcessorMinutes() < end, console.log, stage);
    }
  }
  const includes = (name: string): boolean => (positionals.length === 0 && !values.deep) || positionals.includes(name);
  if (includes('walk')) {
    const end = readProcessorMinutes() + minutes;
    failures += await soakWalks(from, () => readProcessorMinutes() < end, console.log);
  }
  if (includes('page')) failures += soakPage(from, minutes);
  return failures;
}

try {
  process.exitCode = (await soak()) === 0 ? 0 : 1;
} catch (error) {
  console.error(`${error instanceof Error ? error.message : String(error)}\n${USAGE}`);
  process.exitCode = 2;
}
