/** One run without a person: the programs start, clients ask under faults, the faults end, and the run is checked. */
import { violatesAt, type Branch } from '#app/run/branch.ts';
import type { Fault } from '#cli/commands/attach/faults/fault.ts';
import { Injector } from '#cli/commands/attach/faults/injector.ts';
import { randomFaults, type Nemesis } from '#cli/commands/attach/faults/random.ts';
import { LiveRun, type RunEnd } from '#cli/commands/attach/live/live-run.ts';
import { start } from '#cli/commands/attach/live/start.ts';
import { verdictOf, type RunVerdict } from '#cli/commands/attach/report/verdict.ts';
import type { Setup } from '#cli/commands/attach/setup.ts';
import { finishWorkload, runClients } from '#cli/commands/attach/workloads/clients.ts';

export interface Trial {
  readonly seed: number;
  readonly faults: readonly Fault[];
  readonly nemeses: readonly Nemesis[];
}

export interface TestResult {
  readonly seed: number;
  readonly branch: Branch;
  readonly verdict: RunVerdict;
  /** Those that happened, in order. */
  readonly faults: readonly Fault[];
  /** The limit that it reached before its end. */
  readonly limit: Exclude<RunEnd, 'closed'> | null;
}

/** Makes runs, no more than `jobs` at a time. */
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
    this.warn = (line) => void (said.size < said.add(line).size && warn(line));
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

  /** Ends the runs that go on; those that wait never begin. */
  close(): void {
    this.isClosed = true;
    for (const live of this.running) live.close();
  }

  private async runNow({ seed, faults, nemeses }: Trial): Promise<TestResult> {
    const { plugin, load } = this.setup;
    const scenario = { ...this.setup.scenario, seed };
    const live = new LiveRun(plugin, scenario, this.setup.launcher((this.count += 1)));
    const injector = new Injector(live, faults, randomFaults(scenario, load, nemeses));
    this.running.add(live);
    try {
      await start(live, this.warn);
      live.listen(({ world }) => {
        if (violatesAt(live.branch, world.seq, null)) live.close();
      });
      await runClients(live, load);
      injector.end();
      await finishWorkload(live, load);
    } catch (error) {
      this.close();
      throw error;
    } finally {
      live.close();
      this.running.delete(live);
    }
    const limit = live.end === 'closed' ? null : live.end;
    const verdict = await verdictOf(live.branch);
    const isCutShort = limit !== null && verdict.state === 'pass';
    return {
      seed,
      branch: live.branch,
      verdict: isCutShort ? { ...verdict, state: 'undecided' } : verdict,
      faults: [...new Set(injector.injected)],
      limit,
    };
  }
}
