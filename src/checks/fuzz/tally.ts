/** The totals of random tests, which each worker keeps and the pool adds up. */
import { sumUnguaranteed, type UnguaranteedRuns } from '#checks/search-states.ts';
import { AUDIT_OBSTACLES, type AuditObstacle } from '#model/audit.ts';
import type { Millis } from '#model/protocol.ts';
import type { Refusal } from '#model/refusal.ts';
import type { Outcome } from './run.ts';

export interface AuditTally {
  readonly audited: number;
  /** The other runs, by the reason why they were not audited. */
  readonly notAudited: { readonly [reason in AuditObstacle]?: number };
}

export const NO_AUDITS: AuditTally = { audited: 0, notAudited: {} };

export function addAudits(a: AuditTally, b: AuditTally): AuditTally {
  const sums = AUDIT_OBSTACLES.map((why) => [why, (a.notAudited[why] ?? 0) + (b.notAudited[why] ?? 0)] as const);
  return { audited: a.audited + b.audited, notAudited: Object.fromEntries(sums.filter(([, runs]) => runs > 0)) };
}

/** A plan line had an effect in some run, or this is why it had none in one of them. */
export type LineEffect = 'effective' | Refusal;

function addLineEffects(a: readonly LineEffect[], b: readonly LineEffect[]): readonly LineEffect[] {
  return [...a.map((effect, line) => (b[line] === 'effective' ? 'effective' : effect)), ...b.slice(a.length)];
}

export interface Tally {
  readonly runs: number;
  readonly events: number;
  /** The simulated time of all runs together. */
  readonly millis: Millis;
  /** Runs in which a property failed without being guaranteed: in total, and by property and cause. */
  readonly unguaranteedRuns: number;
  readonly unguaranteed: readonly UnguaranteedRuns[];
  readonly audit: AuditTally;
  /** The lines of the user's plan, as far as any run has reached. */
  readonly planLines: readonly LineEffect[];
}

export const NO_RUNS: Tally = {
  runs: 0,
  events: 0,
  millis: 0,
  unguaranteedRuns: 0,
  unguaranteed: [],
  audit: NO_AUDITS,
  planLines: [],
};

/** The tally of one run. `obstacle` is null if it was audited. */
export function tallyOf(
  { events, now, unguaranteed }: Outcome,
  obstacle: AuditObstacle | null,
  planLines: readonly LineEffect[] = [],
): Tally {
  return {
    runs: 1,
    events,
    millis: now,
    unguaranteedRuns: Math.min(1, unguaranteed.length),
    unguaranteed: unguaranteed.map((one) => ({ ...one, runs: 1 })),
    audit: obstacle === null ? { audited: 1, notAudited: {} } : { audited: 0, notAudited: { [obstacle]: 1 } },
    planLines,
  };
}

export function addTallies(a: Tally, b: Tally): Tally {
  return {
    runs: a.runs + b.runs,
    events: a.events + b.events,
    millis: a.millis + b.millis,
    unguaranteedRuns: a.unguaranteedRuns + b.unguaranteedRuns,
    unguaranteed: sumUnguaranteed([...a.unguaranteed, ...b.unguaranteed]),
    audit: addAudits(a.audit, b.audit),
    planLines: addLineEffects(a.planLines, b.planLines),
  };
}
