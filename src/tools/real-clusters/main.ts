/** The entry point of `npm run real`; see docs/contributing/real-clusters.md. */
import { openSync } from 'node:fs';
import { readArguments, USAGE } from './arguments.ts';
import { compare, runInLab, SEEDS } from './lab-run.ts';
import { listCaveats, prepareJob } from './prepare.ts';
import { findMissingRequirement, readVersion, runOnRealCluster } from './real-run.ts';
import { agrees, REPEATS, replaceRecordings, type Recording } from './recordings.ts';
import { formatComparison } from './report.ts';

async function main(args: readonly string[]): Promise<void> {
  if (args.includes('--help')) return console.log(USAGE);
  const { system, names, flags, chosen } = readArguments(args);
  const jobs = new Map(chosen.map(([name, options]) => [name, prepareJob(system, options)]));
  const queue = jobs.entries();
  const missing = findMissingRequirement(system, [...jobs.values()]);
  if (missing !== null) throw new Error(missing);
  const version = readVersion(system)!;
  const log = flags.logs === undefined ? 'ignore' : openSync(flags.logs, 'w');

  const work = async (): Promise<void> => {
    for (const [experiment, job] of queue) {
      const settings = Object.keys(system.closest).map((key) => `${key}=${String(job.scenario.config[key])}`);
      console.error(
        `Running ${experiment} for at least ${Math.ceil((job.until * job.scale) / 1_000)} s. The lab uses ${settings.join(' ')}.`,
      );
      for (const caveat of listCaveats(system, job.scenario)) console.error(caveat);
      const labRuns = SEEDS.map((seed) => runInLab(system, job, seed));
      const runs: Recording[] = [];
      do {
        const real = await runOnRealCluster(job, log);
        const lab = compare(labRuns, real.facts);
        console.log(
          `\n${names.length > 0 ? `${experiment}: ` : ''}${formatComparison(`${system.title} ${version}`, real, lab)}`,
        );
        runs.push({ experiment, version, seed: lab.seed, differences: lab.differences, ...real });
      } while (flags.record && !runs.every(agrees) && runs.length <= REPEATS);
      if (flags.record) replaceRecordings(system, experiment, runs);
      if (!runs.every(agrees)) process.exitCode = 1;
    }
  };
  await Promise.all(Array.from({ length: Number(flags.parallel ?? 1) }, work));
}

try {
  await main(process.argv.slice(2));
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exit(2);
}
