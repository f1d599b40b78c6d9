/** A live run that the user controls from the page or the terminal, with its clients, faults and commands. */
import { IsolationChecker } from '#app/run/checkers/isolation-checker.ts';
import { violatesAt } from '#app/run/branch.ts';
import { resolveLineAt } from '#app/run/reconnect.ts';
import { readText } from '#library/input.ts';
import { LEADER, type Choice } from '#model/choice.ts';
import { nodesOf } from '#model/choice-nodes.ts';
import { withLineTime } from '#model/extra-words.ts';
import { translatePlanLine, withCommas } from '#model/plan-words.ts';
import type { NodeId } from '#model/protocol.ts';
import { parse, parsePlanned, print } from '#model/text.ts';
import { explainRefusal } from '#model/strings/strings.ts';
import { isProgram } from '#protocols/attached/node/names.ts';
import { BadInput } from '#cli/command.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';
import { parseFault, type Fault } from './faults/fault.ts';
import { Injector } from './faults/injector.ts';
import type { LiveRun } from './live/live-run.ts';
import { rerun, type Divergence, type Recording } from './live/rerun.ts';
import { start } from './live/start.ts';
import { verdictOf, type RunVerdict } from './report/verdict.ts';
import { createRun, type Setup } from './setup.ts';
import { finishWorkload, runClients } from './workloads/clients.ts';

const strings = cli.attach.commands;

/**
 * While `idle`, only the user sends requests. While `finishing`, the faults have ended and the final reads are pending.
 */
export type ClientPhase = 'idle' | 'running' | 'finishing' | 'finished';

export class Session {
  /** The current run. A rerun replaces it. */
  live: LiveRun;
  /** Starts at 1 and increases with each rerun. */
  generation = 1;
  clients: ClientPhase = 'idle';
  /** The target moment of the rerun in progress, or null if there is none. */
  rerunningTo: number | null = null;
  /** Where the latest rerun diverged. */
  divergence: Divergence | null = null;
  /** Called with each new run before its first event. */
  onRun: ((live: LiveRun) => void) | null = null;
  /** Called when a violation is found some time after its event, as happens with transactions. */
  onLateViolation: ((seq: number) => void) | null = null;
  private readonly isolation = new IsolationChecker(({ seq }) => {
    this.live.stop();
    this.onLateViolation?.(seq);
  });
  private readonly setup: Setup;
  private injector: Injector;
  /** The injector of the first run, which alone has the faults of `--faults`. */
  private readonly firstInjector: Injector;
  private work = new AbortController();
  /** The verdict from when the clients finished, with the history that it covers. */
  private checked: { readonly verdict: RunVerdict; readonly history: object } | null = null;

  constructor(setup: Setup) {
    this.setup = setup;
    this.live = createRun(setup);
    this.firstInjector = this.steer(setup.faults);
    this.injector = this.firstInjector;
  }

  /** The faults of `--faults` that have not been injected. */
  get unusedFaults(): readonly Fault[] {
    return this.setup.faults.filter((fault) => !this.firstInjector.injected.includes(fault));
  }

  /** The faults that apply to all messages of a type. */
  get standingFaults(): readonly Fault[] {
    return this.injector.standing;
  }

  /** The verdict, once the clients have finished and for as long as no other operation follows. */
  get verdict(): RunVerdict | null {
    const { checked, clients, live } = this;
    return clients === 'finished' && checked?.history === live.branch.histories.at(-1) ? checked!.verdict : null;
  }

  /** Checks the run as it is now. */
  check(): Promise<RunVerdict> {
    return verdictOf(this.live.branch, { pace: { lag: this.live.lag.read() } });
  }

  /** Starts the programs. Throws BadInput if one does not start. */
  async start(warn: (line: string) => void): Promise<void> {
    await start(this.live, warn);
    this.live.lag.reset();
  }

  /**
   * Executes `stop`, `go`, `step`, `clients on`, `clients off`, `finish`, `rerun 120`, a fault (see `fault.ts`),
   * `release n0>n2 tell` or a plan action. Returns the reason if the command is refused, and otherwise ''.
   */
  async command(text: string): Promise<string> {
    try {
      await this.carryOut(text.trim().replace(/\s+/g, ' '), text.trim());
      return '';
    } catch (error) {
      if (error instanceof BadInput) return error.message;
      throw error;
    }
  }

  /** Repeats the recording with fresh processes, and stops at moment `until` or where the run diverges. */
  async rerun(recording: Recording, until: number): Promise<void> {
    const hadClients = this.clients !== 'idle';
    this.close();
    const live = createRun(this.setup);
    [this.live, this.clients, this.rerunningTo, this.divergence] = [live, 'idle', until, null];
    this.generation += 1;
    this.onRun?.(live);
    this.divergence = await rerun(live, recording, until);
    this.rerunningTo = null;
    this.injector = this.steer([]);
    if (hadClients) this.beginWork('running');
  }

  close(): void {
    this.work.abort();
    this.isolation.stop();
    this.live.close();
  }

  private async carryOut(line: string, whole: string): Promise<void> {
    const { live } = this;
    if (this.rerunningTo !== null) throw new BadInput(strings.rerunning);
    const until = /^rerun (\d+)$/.exec(line)?.[1];
    if (until !== undefined) {
      if (Number(until) > live.world.seq) throw new BadInput(strings.noEvent(until, live.world.seq));
      return this.rerun(live.branch, Number(until));
    }
    if (live.end !== null) throw new BadInput(cli.attach.ended[live.end]);
    if (line === 'stop') return live.stop();
    if (line === 'go') return live.go();
    if (line === 'clients on') return this.clients === 'running' ? undefined : this.beginWork('running');
    if (line === 'finish') return this.clients === 'finishing' ? undefined : this.beginWork('finishing');
    if (line === 'clients off') {
      this.work.abort();
      this.clients = 'idle';
    } else if (line !== 'step') this.act(line, whole);
    else if (!(await live.step())) throw new BadInput(strings.nothingDue);
    await live.programs.settled();
  }

  /** `whole` is the line with its original spaces, which are significant in a request. */
  private act(line: string, whole: string): void {
    const { scenario, plugin, moments } = this.live.branch;
    const fault = parseFault(line.replace(/^release /, 'hold '), scenario);
    if (fault?.kind === 'hold' && line.startsWith('release')) return this.injector.release(fault.on);
    if (fault !== null) return this.injector.add(fault);
    const { world } = moments.at(-1)!;
    const choice = readText(() => parseAction(whole, Object.keys(world.nodes)));
    const impossible = whyImpossible(choice);
    if (impossible !== null) throw new BadInput(impossible);
    if (choice.type === 'request') readText(() => plugin.commands.parse(choice.command));
    for (const named of resolveLineAt(this.live.branch, world.seq, choice)) {
      // Print and parse the choice, so that it is exactly what a saved run will contain.
      const refusal = this.live.act(parse(print(named)));
      if (refusal !== null) throw new BadInput(explainRefusal(refusal, LANGUAGE));
    }
  }

  private beginWork(phase: 'running' | 'finishing'): void {
    this.work.abort();
    this.work = new AbortController();
    const { live, injector } = this;
    const { signal } = this.work;
    const { load } = this.setup;
    this.clients = phase;
    if (phase === 'running') injector.startTimers();
    void (async () => {
      if (phase === 'running') await runClients(live, load, signal);
      if (signal.aborted) return;
      this.clients = 'finishing';
      injector.end();
      await finishWorkload(live, load, signal);
      if (signal.aborted) return;
      this.clients = 'finished';
      // Otherwise, the timeline would scroll past the interesting events, and heartbeats would exhaust the event limit.
      live.stop();
      const history = live.branch.histories.at(-1)!;
      this.checked = { verdict: await this.check(), history };
    })();
  }

  /** Makes the run stop automatically at a violation, and returns the injector for its faults. */
  private steer(faults: readonly Fault[]): Injector {
    const { live } = this;
    live.listen(({ world }) => {
      if (violatesAt(live.branch, world.seq, null)) live.stop();
      this.isolation.follow(live.branch);
    });
    return new Injector(live, faults);
  }
}

/** Parses a plan action, or `isolate` or `reconnect`. */
function parseAction(text: string, nodes: readonly NodeId[]): Choice {
  const cluster = { servers: nodes, clients: [] };
  if (!/^(?:isolate|reconnect)\b/.test(text)) return parse(withCommas(text, cluster));
  return withLineTime(null, () => parsePlanned(translatePlanLine(`0ms ${text}`, cluster))![1]);
}

/** Explains why a choice that the kernel supports cannot be applied to a real process. Returns null if it can. */
function whyImpossible(choice: Choice): string | null {
  if (choice.type === 'say' || choice.type === 'plan') return strings.notManual(choice.type);
  if (nodesOf(choice).some((id) => id === LEADER || id === 'follower')) return strings.noLeader;
  if ((choice.type === 'clock' || choice.type === 'fire') && isProgram(choice.node)) return strings.ownClock;
  const isTorn = ('cut' in choice && choice.cut !== undefined) || ('lose' in choice && choice.lose !== undefined);
  return isTorn ? strings.ownDisk : null;
}
