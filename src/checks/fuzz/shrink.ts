/**
 * Shrinks a failing run for as long as it still violates the same property and, if rules are off, does not violate it
 * with all rules on. It is deterministic and works in slices.
 */
import { canonical } from '#base/fingerprint.ts';
import { scriptScheduler } from '#kernel/schedule.ts';
import type { Audit } from '#model/audit.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Params } from '#model/protocol.ts';
import { choicesOf, type Planned, type Scenario, type Trace } from '#model/trace.ts';
import { splitAtAudit } from './past.ts';
import { isDueToRules, passesWithoutFaults } from './fuzzer.ts';
import { findNamedPackets, withMatchedPackets, type NamedPackets } from './packet-lines.ts';
import { Run } from './run.ts';
import { hasUnworkableSettings } from './settings-error.ts';
import { SHRINK_PASSES, type ShrinkCase } from './shrink-passes.ts';

/** The size of a run is its number of events, plus these weights for each plan line, node, setting and so on. */
const WORTH = { line: 6, torn: 8, node: 20, setting: 3, network: 4 } as const;

/** The maximum number of events over all candidates. */
const EVENT_BUDGET = 2_000_000;

export interface ShrinkProgress {
  readonly tried: number;
  /** The number of events in the smallest run so far. */
  readonly events: number;
  /** The number of lines in its plan and script. */
  readonly choices: number;
  /** The details of its violation, which may differ from the original's. Null until a smaller run has been found. */
  readonly params: Params | null;
}

interface ShrinkOptions {
  readonly budget?: number;
  readonly audit?: Audit | undefined;
  /** A further condition that every smaller run must meet. */
  readonly accepts?: (scenario: Scenario) => boolean;
}

export class Shrink {
  private readonly plugin: ProtocolPlugin;
  private readonly property: string;
  private readonly budget: number;
  private readonly work: Generator<void, void>;
  private readonly audit: Audit | undefined;
  private readonly accepts: (scenario: Scenario) => boolean;
  /** A line of its plan stands for the audit, which is carried out again for each proposal. */
  private best: ShrinkCase;
  /** The same run with the audit's own choices. */
  private shown: ShrinkCase;
  private packets: NamedPackets;
  private params: Params | null = null;
  private tried = 0;
  private played = 0;
  private readonly known = new Set<string>();

  /** `trace` must violate `property` at its last moment. If it has an audit, `audit` must be the subject's. */
  constructor(
    plugin: ProtocolPlugin,
    { scenario, script, length }: Trace,
    property: string,
    { budget = EVENT_BUDGET, audit, accepts = () => true }: ShrinkOptions = {},
  ) {
    this.plugin = plugin;
    this.property = property;
    this.budget = budget;
    this.audit = audit;
    this.accepts = accepts;
    this.shown = { scenario, script, length };
    this.best = withAuditInPlan(this.shown);
    this.packets = findNamedPackets(plugin.protocol, this.shown);
    this.work = this.working();
  }

  get progress(): ShrinkProgress {
    return { tried: this.tried, events: this.best.length, choices: choicesOf(this.shown), params: this.params };
  }

  /** Replays to the violation, which is its last moment. */
  get trace(): Trace {
    return { version: 1, ...this.shown };
  }

  /** Plays about this many more events. Returns true when nothing smaller can be found or the budget is used up. */
  advance(events: number): boolean {
    for (const until = this.played + events; this.played < until;) if (this.work.next().done === true) return true;
    return false;
  }

  private *working(): Generator<void, void> {
    for (let before = Infinity; weight(this.best) < before;) {
      before = weight(this.best);
      for (const pass of SHRINK_PASSES) {
        const proposals = pass(this.plugin, () => this.best);
        for (let next = proposals.next(); next.done !== true; next = proposals.next(this.take(next.value))) {
          if (this.played > this.budget) return;
          yield;
        }
      }
    }
  }

  /** True if it violates the property and is smaller than the best. */
  private take(proposal: ShrinkCase): boolean {
    const { scenario, script } = proposal;
    const room = weight(this.best) - weight({ ...proposal, length: 0 }) - 1;
    if (room <= 0 || scenario.servers.length === 0 || !this.accepts(scenario)) return false;
    const name = canonical([scenario, script] as never);
    if (this.known.has(name)) return false;
    this.known.add(name);
    this.tried += 1;
    const found = this.violation(proposal, room);
    if (found === null) return false;
    this.shown = found.cut;
    this.best = withAuditInPlan(found.cut);
    if (this.packets.size > 0) this.packets = findNamedPackets(this.plugin.protocol, found.cut);
    this.params = found.params;
    return true;
  }

  /**
   * Plays the proposal and cuts it at its violation. Returns null if it is invalid or violates nothing within `most`
   * events.
   */
  private violation(proposal: ShrinkCase, most: number): { cut: ShrinkCase; params: Params } | null {
    const { script } = proposal;
    const auditAt = proposal.scenario.plan.find(([, { type }]) => type === 'audit')?.[0];
    const audit = auditAt === undefined ? undefined : this.audit;
    const plan = proposal.scenario.plan.filter(([, { type }]) => type !== 'audit');
    const [scenario, clock] = withMatchedPackets({ ...proposal.scenario, plan }, this.packets);
    try {
      const run = new Run(
        this.plugin,
        { scenario, until: auditAt ?? Infinity },
        scriptScheduler(script, clock),
        new Set(),
        {
          properties: [this.property],
          most,
          audit,
        },
      );
      const { events, now, violation } = run.advance(Infinity)!;
      this.played += events;
      if (violation === null || (audit !== undefined && this.stopsServing(scenario, audit))) return null;
      const [auditSeq = violation.seq] = run.auditScript[0] ?? [];
      const cut = {
        scenario: withoutTail(scenario, Math.min(now, auditAt ?? now)),
        script: [...script.filter(([seq]) => seq < auditSeq), ...run.auditScript],
        length: violation.seq,
      };
      this.played += violation.seq;
      return isDueToRules(this.plugin, { version: 1, ...cut }, this.property, now, audit)
        ? { cut, params: violation.params }
        : null;
    } catch {
      return null; // The protocol rejected a setting, or the world did not permit the script.
    }
  }

  /** Whether other settings or fewer servers would fail the audit for a new reason: that they cannot work at all. */
  private stopsServing(scenario: Scenario, audit: Audit): boolean {
    const { plugin, best } = this;
    if (scenario.config === best.scenario.config) return false;
    if (hasUnworkableSettings(plugin, scenario) && !hasUnworkableSettings(plugin, best.scenario)) return true;
    return !passesWithoutFaults(plugin, scenario, audit) && passesWithoutFaults(plugin, best.scenario, audit);
  }
}

function withAuditInPlan(run: ShrinkCase): ShrinkCase {
  const [script, at] = splitAtAudit(run.script);
  if (at === null) return run;
  const plan: readonly Planned[] = [...withoutTail(run.scenario, at).plan, [at, { type: 'audit' }]];
  return { ...run, scenario: { ...run.scenario, plan }, script };
}

function withoutTail(scenario: ShrinkCase['scenario'], now: number): ShrinkCase['scenario'] {
  const plan = scenario.plan.filter(([at]) => at <= now);
  return plan.length === scenario.plan.length ? scenario : { ...scenario, plan };
}

function weight({ scenario: { plan, servers, clients, config, network }, script, length }: ShrinkCase): number {
  const calm = network.loss === 0 && network.duplicate === 0 && network.latency[0] === network.latency[1];
  return (
    length +
    plan.length * WORTH.line +
    script.length * WORTH.torn +
    (servers.length + clients.length) * WORTH.node +
    Object.keys(config).length * WORTH.setting +
    (calm ? 0 : WORTH.network)
  );
}
