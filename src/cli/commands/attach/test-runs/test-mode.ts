/**
 * `attach --test` and `test`: runs the tests and reports them. A failure is saved and shrunk, and a command to repeat
 * it is printed.
 */
import { isProgram } from '#protocols/attached/node/names.ts';
import { wholeNumber } from '#cli/arguments.ts';
import { printFault } from '#cli/commands/attach/faults/fault.ts';
import { nemesisOf } from '#cli/commands/attach/faults/random.ts';
import type { Flags } from '#cli/commands/attach/flags.ts';
import { warnOfUnusedFaults } from '#cli/commands/attach/ignored.ts';
import { saveRun } from '#cli/commands/attach/save.ts';
import type { Setup } from '#cli/commands/attach/setup.ts';
import { EXIT, writeJson, type Context } from '#cli/command.ts';
import { cli } from '#cli/strings/strings.ts';
import { repeatCommand, type Invocation } from './repeat-command.ts';
import { mostRounds, shrink, type Shrunk } from './shrink.ts';
import { Tester, type TestResult } from './test-run.ts';

const strings = cli.attach.test;

/** Runs spend most of their time waiting, but the number of processes is capped because they all start at once. */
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

/** What all parts of one command share. */
interface Testing {
  readonly setup: Setup;
  readonly flags: Flags;
  readonly context: Context;
  readonly tester: Tester;
  readonly jobs: number;
  /** Prints nothing with `--json`. */
  say(this: void, lines: readonly string[]): void;
}

export async function runTests(
  setup: Setup,
  flags: Flags,
  command: readonly string[],
  context: Context,
  invocation: Invocation = { name: ['attach', '--test'], flags },
): Promise<number> {
  const processes = setup.scenario.servers.filter(isProgram).length;
  const jobs =
    wholeNumber('--jobs', flags.jobs, 1, 100) ??
    Math.max(1, Math.min(USUAL_JOBS, Math.floor(USUAL_PROCESSES / processes)));
  const tester = new Tester(setup, jobs, (line) => context.warn(line));
  const say = (lines: readonly string[]) => {
    if (flags.json !== true) context.write(lines.map((line) => `${line}\n`).join(''));
  };
  const testing = { setup, flags, context, tester, jobs, say };
  const { runs, shown, unused } = await runAll(testing);
  const count = (state: Summary['state']) => runs.filter((run) => run.state === state).length;
  const totals = { passed: count('pass'), failed: count('fail'), undecided: count('undecided') };
  // A violation can end a run before its later faults.
  if (totals.failed === 0) warnOfUnusedFaults(context, unused);
  if (runs.length > 1) say([strings.totals(runs.length, totals.failed, totals.undecided)]);
  say(differencesFromMaelstrom(testing, shown));
  const failure = totals.failed > 0 ? await reportFailure(testing, shown, command, invocation) : null;
  if (failure === null) {
    const path = flags.save ?? (totals.undecided > 0 ? invocation.file : undefined);
    const file = path === undefined ? null : saveRun(context, shown.branch, path, flags.save === undefined);
    if (file !== null) say([cli.attach.saved(file)]);
    if (path === undefined && totals.undecided > 0) say([strings.howToSave]);
  }
  if (flags.json === true) writeJson(context, { ...totals, nemeses: setup.nemeses, runs, failure });
  if (totals.failed > 0) return EXIT.broken;
  return totals.undecided > 0 ? EXIT.undecided : EXIT.ok;
}

/** A script names the messages of one seed, so without random faults all runs use that seed. */
export function isScripted({ faults, nemesis }: Flags): boolean {
  return faults !== undefined && nemesis === undefined;
}

/**
 * `shown` is the first failed run, otherwise the first undecided one, otherwise the first. Only summaries of the others
 * are kept. `unused` are the scripted faults that no run has injected.
 */
async function runAll({ tester, setup, flags, say }: Testing) {
  const { scenario, faults, nemeses, mode } = setup;
  const count = wholeNumber('--runs', flags.runs, 1, 100_000) ?? 1;
  const step = isScripted(flags) ? 0 : 1;
  const rank = ({ verdict, seed }: TestResult) => ['fail', 'undecided', 'pass'].indexOf(verdict.state) * count + seed;
  let shown: TestResult | undefined;
  const unused = new Set(faults);
  const one = async (index: number): Promise<Summary> => {
    const result = await tester.run({ seed: scenario.seed + index * step, faults, nemeses });
    if (shown === undefined || rank(result) < rank(shown)) shown = result;
    for (const fault of result.faults) unused.delete(fault);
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
  // Maelstrom runs tests one at a time, and stops at the first that does not pass.
  const started = mode === 'maelstrom' ? [] : Array.from({ length: count }, (_, index) => one(index));
  const all = Promise.all(started);
  all.catch(() => undefined);
  const runs: Summary[] = [];
  for (let index = 0; index < count; index++) {
    const pending = started[index] ?? one(index);
    const run = await Promise.race([pending, all.then(() => pending)]);
    say([strings.run(runs.push(run), run.seed, run.faults, run.state)]);
    if (mode === 'maelstrom' && run.state !== 'pass') break;
  }
  say(['', ...(runs.length > 1 ? [strings.ofSeed(shown!.seed)] : []), ...report(shown!)]);
  return { runs, shown: shown!, unused: [...unused] };
}

function report({ verdict, limit }: TestResult): readonly string[] {
  return [...verdict.lines, ...(limit === null ? [] : [strings.cutShort(cli.attach.ended[limit])])];
}

/** Explains where the defaults of `attach --test` make this test differ from one with the same flags in Maelstrom. */
function differencesFromMaelstrom({ setup, flags }: Testing, { faults, verdict, seed }: TestResult): readonly string[] {
  const { mode, nemeses, scenario } = setup;
  if (mode === 'maelstrom') return [];
  const counts = nemeses.map((kind) => [kind, faults.filter((fault) => nemesisOf(fault) === kind).length] as const);
  const hasMessageLimits = scenario.config['workload'] === 'broadcast' && scenario.servers.filter(isProgram).length > 1;
  return [
    ...(flags.nemesis === undefined && nemeses.length > 0 ? strings.defaultFaults(seed, counts) : []),
    ...(hasMessageLimits && verdict.state === 'pass' ? [strings.fewerMessages] : []),
  ];
}

async function reportFailure(testing: Testing, failed: TestResult, command: readonly string[], invocation: Invocation) {
  const { flags, context, say } = testing;
  // Saved before shrinking, which takes minutes and may be interrupted.
  const path = flags.save ?? invocation.file ?? `failed-seed-${failed.seed}.lab.json`;
  let file = saveRun(context, failed.branch, path, flags.save === undefined);
  const shrinks = flags['no-shrink'] !== true && !isScripted(flags);
  const shrunk = shrinks && failed.faults.length > 0 ? await shrinkAndReport(testing, failed) : null;
  const { branch, seed } = shrunk?.example ?? failed;
  const { faults } = shrunk ?? failed;
  if (branch !== failed.branch)
    file = saveRun(context, branch, file ?? path, file === null && flags.save === undefined) ?? file;
  const repeat = repeatCommand(invocation, command, seed, faults);
  // Without faults there is nothing to shrink, so the failed run is the only one.
  const { failures, runs } = shrunk ?? { failures: 1, runs: 1 };
  const failsIn = shrinks ? { failures, runs } : null;
  say([
    '',
    ...(failed.faults.length === 0 ? [strings.shrunk(0, 0)] : []),
    strings.repeat(repeat),
    ...(shrunk === null ? [] : [strings.failsIn(failures, runs)]),
    ...(file === null ? [] : [cli.attach.saved(file)]),
  ]);
  return {
    seed,
    law: failed.verdict.violated!.property,
    faults: faults.map(printFault),
    failsIn,
    command: repeat,
    file,
  };
}

async function shrinkAndReport({ setup, tester, jobs, context, say }: Testing, failed: TestResult): Promise<Shrunk> {
  const runMs = Math.max(setup.load.timeLimit, failed.branch.moments.at(-1)!.world.now);
  const minutes = Math.ceil((mostRounds(failed.faults.length, jobs) * runMs) / 60_000);
  context.warn(strings.shrinking(failed.seed, failed.faults.length, minutes, setup.mode === 'maelstrom'));
  const shrunk = await shrink(tester, failed, (left) => context.warn(strings.left(left)));
  const { faults, example } = shrunk;
  say(['', strings.shrunk(failed.faults.length, faults.length), ...faults.map((fault) => `  ${printFault(fault)}`)]);
  if (example !== null && faults.length < failed.faults.length) say(report(example));
  return shrunk;
}
