/** Helpers for testing the audit that ends a random test. */
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import { explain } from '#app/share/strings/strings.ts';
import { AUDIT } from '#checks/audit-requests.ts';
import { Run } from '#checks/fuzz/run.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { Audit, AuditPlan } from '#model/audit.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Input, Protocol, Step } from '#model/protocol.ts';
import { traceUntil } from '#model/trace.ts';

/** Runs a plan and audits it `afterMs` after its last line. No property is checked, so only the audit can fail. */
export async function auditPlan(plugin: ProtocolPlugin, plan: string, parts: ScenarioParts = {}, afterMs = 1_000) {
  const { scenario, loadErrors } = assemble(plugin, { plan: plan.split(/;\s*(?=\d)/), ...parts });
  if (loadErrors.length > 0) throw new Error(explain(loadErrors[0]!, 'en'));
  const { audit } = await plugin.randomTests();
  const test = { scenario, until: scenario.plan.at(-1)![0] + afterMs };
  const run = new Run(plugin, test, clockScheduler(scenario), new Set(), { properties: [AUDIT], audit });
  const { violation, events } = run.advance(Infinity)!;
  return {
    failure: violation?.params ?? null,
    obstacle: run.auditObstacle,
    trace: traceUntil(scenario, run.auditScript, events),
  };
}

/** Replaces parts of the subject's audit. */
export function withAuditPlan(plugin: ProtocolPlugin, change: Partial<AuditPlan>): ProtocolPlugin {
  return {
    ...plugin,
    async randomTests() {
      const tests = await plugin.randomTests();
      const audit: Audit = (run) => ({ ...tests.audit!(run), ...change });
      return Object.assign(tests.bind(null), { audit });
    },
  };
}

/** Plants a fault by wrapping the protocol's `step`. */
export function withStep<S, M>(
  plugin: ProtocolPlugin,
  wrap: (state: S, input: Input<M>, step: Protocol<S, M>['step']) => Step<S, M, unknown>,
): ProtocolPlugin {
  const protocol = plugin.protocol as Protocol<S, M>;
  const step = (state: S, input: Input<M>) => wrap(state, input, (...given) => protocol.step(...given));
  const { variant } = plugin;
  return {
    ...plugin,
    protocol: { ...protocol, step } as Protocol,
    ...(variant && { variant: (scenario) => withStep(variant(scenario), wrap) }),
  };
}
