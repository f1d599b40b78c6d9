/**
 * One automated test run: it starts the programs, sends requests under faults, ends the faults, and checks the result.
 */
import { violatesAt, type Branch } from '#app/run/branch.ts';
import type { Pace } from '#cli/commands/attach/report/pace.ts';
import type { Fault } from '#cli/commands/attach/faults/fault.ts';
import { Injector } from '#cli/commands/attach/faults/injector.ts';
import { nemesisOf, outageKinds, randomFaults, type Nemesis } from '#cli/commands/attach/faults/random.ts';
import { fallbackOutages, periodicOutages } from '#cli/commands/attach/faults/schedule.ts';
import type { LiveRun, RunEnd } from '#cli/commands/attach/live/live-run.ts';
import { start } from '#cli/commands/attach/live/start.ts';
import { verdictOf, type RunVerdict } from '#cli/commands/attach/report/verdict.ts';
import { createRun, type Setup } from '#cli/commands/attach/setup.ts';
import { finishWorkload } from '#cli/commands/attach/workloads/clients.ts';
import { cli } from '#cli/strings/strings.ts';
import { runLoad } from './run-load.ts';

export interface Trial {
  readonly seed: number;
  readonly faults: readonly Fault[];
  readonly nemeses: readonly Nemesis[];
}

export interface TestResult {
  readonly seed: number;
  readonly branch: Branch;
  readonly verdict: RunVerdict;
  /** The faults that were injected, in order. */
  readonly faults: readonly Fault[];
  /** The limit that cut the run short, if any. */
  readonly limit: Exclude<RunEnd, 'closed'> | null;
}

/** Executes test runs, at most `jobs` at a time. */
export class Tester {
  private readonly setup: Setup;
  private readonly warn: (line: string) => void;
  private readonly running = new Set<LiveRun>();
  private readonly queue: (() => void)[] = [];
  private free: number;
  private count = 0;
  private isClosed = false;

  constructor(setup: Setup, jobs: number, warn: (line: string) => void) {
    const said = new Set<string>();
    this.setup = setup;
    this.free = jobs;
    this.warn = (line) => {
      if (!said.has(line)) warn(line);
      said.add(line);
    };
  }

  /** Rejects with BadInput if a program does not start. */
  async run(trial: Trial): Promise<TestResult> {
    if (this.free > 0) this.free -= 1;
    else await new Promise<void>((resolve) => this.queue.push(resolve));
    try {
      return await this.runNow(trial);
    } finally {
      const next = this.isClosed ? undefined : this.queue.shift();
      if (next === undefined) this.free += 1;
      else next();
    }
  }

  /** Ends the runs in progress. Queued runs never start. */
  close(): void {
    this.isClosed = true;
    for (const live of this.running) live.close();
  }

  private async runNow(trial: Trial): Promise<TestResult> {
    const { setup } = this;
    const live = createRun(setup, { ...setup.scenario, seed: trial.seed }, (this.count += 1));
    const { injector, startOutages } = injectorFor(live, setup, trial);
    let clients: Omit<Pace, 'lag'>;
    this.running.add(live);
    try {
      await start(live, this.warn);
      live.lag.reset();
      live.listen(({ world }) => {
        if (violatesAt(live.branch, world.seq, null)) live.close();
      });
      startOutages();
      clients = await runLoad(live, setup);
      injector.end();
      await finishWorkload(live, setup.load);
    } catch (error) {
      this.close();
      throw error;
    } finally {
      live.close();
      this.running.delete(live);
    }
    const limit = live.end === 'closed' ? null : live.end;
    const cutShort = limit === null ? undefined : cli.attach.ended[limit];
    const verdict = await verdictOf(live.branch, { pace: { lag: live.lag.read(), ...clients }, cutShort });
    return { seed: trial.seed, branch: live.branch, verdict, faults: [...new Set(injector.injected)], limit };
  }
}

/** Outages either follow `--nemesis-interval` or start at random requests. In both cases each requested kind occurs. */
function injectorFor(live: LiveRun, { load, nemesisInterval }: Setup, { faults, nemeses }: Trial) {
  const { scenario } = live.branch;
  if (nemesisInterval !== null) {
    const periodic = periodicOutages(scenario, load.timeLimit, nemesisInterval, nemeses);
    const outages: readonly Nemesis[] = outageKinds(nemeses, live.nodes);
    const others = nemeses.filter((kind) => !outages.includes(kind));
    const injector = new Injector(live, [...faults, ...periodic], randomFaults(scenario, load, others));
    return { injector, startOutages: () => injector.startTimers() };
  }
  const injector = new Injector(live, faults, randomFaults(scenario, load, nemeses));
  const startOutages = () => {
    injector.startTimers();
    for (const outage of fallbackOutages(scenario, load.timeLimit, nemeses))
      injector.schedule(outage, () => !injector.injected.some((fault) => nemesisOf(fault) === nemesisOf(outage)));
  };
  return { injector, startOutages };
}
