/** `attach --test`: runs under random faults; of the first that fails a short script, how often that fails, and a saved run. */
import { matchName } from '#base/names.ts';
import { withSuggestion } from '#library/input.ts';
import { isProgram } from '#protocols/attached/node/names.ts';
import { splitList, wholeNumber } from '#cli/arguments.ts';
import { printFault, printFaults, type Fault } from '#cli/commands/attach/faults/fault.ts';
import { NEMESES, USUAL_NEMESES, type Nemesis } from '#cli/commands/attach/faults/random.ts';
import type { Flags } from '#cli/commands/attach/flags.ts';
import { saveRun } from '#cli/commands/attach/save.ts';
import type { Setup } from '#cli/commands/attach/setup.ts';
import { BadInput, EXIT, writeJson, type Context } from '#cli/command.ts';
import { cli } from '#cli/strings/strings.ts';
import { MEASURED_RUNS, shrink, type Shrunk } from './shrink.ts';
import { Tester, type TestResult } from './test-run.ts';

const strings = cli.attach.test;

/** Runs mostly wait. But each has its processes, and they all start at once. */
const USUAL_JOBS = 5;
const USUAL_PROCESSES = 15;

interface Summary {
  readonly seed: number;
  readonly state: TestResult['verdict']['state'];
  readonly law: string | null;
  readonly faults: number;
  readonly limit: TestResult['limit'];
  readonly report: object;
}

export async function runTests(
  setup: Setup,
  flags: Flags,
  command: readonly string[],
  context: Context,
): Promise<number> {
  const processes = setup.scenario.servers.filter(isProgram).length;
  const jobs =
    wholeNumber('--jobs', flags.jobs, 1, 100) ??
    Math.max(1, Math.min(USUAL_JOBS, Math.floor(USUAL_PROCESSES / processes)));
  const tester = new Tester(setup, jobs, (line) => context.warn(line));
  const say = (lines: readonly string[]) =>
    flags.json === true || context.write(lines.map((line) => `${line}\n`).join(''));
  const { runs, shown } = await runAll(tester, setup, flags, say);
  const count = (state: Summary['state']) => runs.filter((run) => run.state === state).length;
  const totals = { passed: count('pass'), failed: count('fail'), undecided: count('undecided') };
  if (runs.length > 1) say([strings.totals(runs.length, totals.failed, totals.undecided)]);
  let failure = null;
  if (totals.failed > 0) {
    // Saved before it is shortened, which takes minutes and may be interrupted.
    const path = flags.save ?? `failed-seed-${shown.seed}.lab.json`;
    let file = saveRun(context, shown.branch, path);
    const shrunk =
      flags['no-shrink'] === true || (flags.faults !== undefined && flags.nemesis === undefined)
        ? null
        : await shortened(tester, shown, context, say);
    const { branch, faults, seed } = { ...(shrunk?.example ?? shown), faults: shrunk?.faults ?? shown.faults };
    if (branch !== shown.branch) file = saveRun(context, branch, path);
    const repeat = commandLine(flags, command, seed, faults);
    say([
      '',
      strings.repeat(repeat),
      ...(shrunk === null ? [] : [strings.failsIn(shrunk.failures, MEASURED_RUNS)]),
      ...(file === null ? [] : [cli.attach.saved(file)]),
    ]);
    const failsIn = shrunk === null ? null : { failures: shrunk.failures, runs: MEASURED_RUNS };
    failure = {
      seed,
      law: shown.verdict.violated!.property,
      faults: faults.map(printFault),
      failsIn,
      command: repeat,
      file,
    };
  } else if (flags.save !== undefined && saveRun(context, shown.branch, flags.save) !== null)
    say([cli.attach.saved(flags.save)]);
  if (flags.json === true) writeJson(context, { ...totals, runs, failure });
  if (totals.failed > 0) return EXIT.broken;
  return totals.undecided > 0 ? EXIT.undecided : EXIT.ok;
}

type Say = (lines: readonly string[]) => void;

/** `shown`: the first run that failed, or else was undecided, or else the first. Of the others only a summary is kept. */
async function runAll(tester: Tester, { scenario, faults }: Setup, flags: Flags, say: Say) {
  const count = wholeNumber('--runs', flags.runs, 1, 100_000) ?? 1;
  const nemeses =
    flags.nemesis === undefined ? (flags.faults === undefined ? USUAL_NEMESES : []) : nemesesIn(flags.nemesis);
  // A script names the messages of one seed.
  const step = flags.faults !== undefined && flags.nemesis === undefined ? 0 : 1;
  const rank = ({ verdict, seed }: TestResult) => ['fail', 'undecided', 'pass'].indexOf(verdict.state) * count + seed;
  let shown: TestResult | undefined;
  const one = async (index: number): Promise<Summary> => {
    const result = await tester.run({ seed: scenario.seed + index * step, faults, nemeses });
    if (shown === undefined || rank(result) < rank(shown)) shown = result;
    const { seed, verdict, limit } = result;
    return {
      seed,
      state: verdict.state,
      law: verdict.violated?.property ?? null,
      faults: result.faults.length,
      limit,
      report: verdict.document,
    };
  };
  const pending = Array.from({ length: count }, (_, index) => one(index));
  const all = Promise.all(pending);
  all.catch(() => undefined);
  for (const [index, run] of pending.entries()) {
    const { seed, state, faults: injected } = await Promise.race([run, all.then(() => run)]);
    say([strings.run(index + 1, seed, injected, state)]);
  }
  say(['', ...(count > 1 ? [strings.ofSeed(shown!.seed)] : []), ...report(shown!)]);
  return { runs: await all, shown: shown! };
}

function report({ verdict, limit }: TestResult): readonly string[] {
  return [...verdict.lines, ...(limit === null ? [] : [strings.cutShort(cli.attach.ended[limit])])];
}

async function shortened(tester: Tester, failed: TestResult, context: Context, say: Say): Promise<Shrunk> {
  context.warn(strings.shrinking(failed.seed, failed.faults.length));
  const shrunk = await shrink(tester, failed, (left) => context.warn(strings.left(left)));
  const { faults, example } = shrunk;
  say(['', strings.shrunk(failed.faults.length, faults.length), ...faults.map((fault) => `  ${printFault(fault)}`)]);
  if (example !== null && faults.length < failed.faults.length) say(report(example));
  return shrunk;
}

function nemesesIn(text: string): readonly Nemesis[] {
  const known = [...NEMESES, 'none'];
  return splitList(text).flatMap((typed) => {
    const name = matchName(typed, known);
    if (!known.includes(name)) throw new BadInput(withSuggestion(strings.noNemesis(typed, known), typed, known));
    return name === 'none' ? [] : [name as Nemesis];
  });
}

/** The flags that say how the failure was found, and not what fails. */
const OF_THE_SEARCH = new Set([
  'test',
  'seed',
  'faults',
  'nemesis',
  'runs',
  'jobs',
  'no-shrink',
  'json',
  'save',
  'logs',
  'bin',
]);

/** For a POSIX shell. */
function commandLine(flags: Flags, command: readonly string[], seed: number, faults: readonly Fault[]): string {
  const kept = Object.entries(flags).flatMap(([flag, value]) =>
    OF_THE_SEARCH.has(flag) ? [] : [`--${flag}`, String(value)],
  );
  return [
    'consensus-lab',
    'attach',
    '--test',
    ...kept,
    '--seed',
    String(seed),
    '--faults',
    printFaults(faults),
    '--',
    ...command,
  ]
    .map((word) => (/^[\w./:=,@%+-]+$/.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`))
    .join(' ');
}
