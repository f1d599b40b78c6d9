/** Passes the checkers' results to the pictures, so that no picture approves of a run that has violated a property. */
import type { CheckedRun } from '#checks/checked-run.ts';
import { PROMISES, type Verdict } from '#checks/properties.ts';
import type { Panel } from '#model/panels/panels.ts';
import type { PropertyFailure } from '#model/view.ts';

export type CheckResults = Pick<CheckedRun, 'plugin' | 'moments' | 'checkStates' | 'monitors' | 'promises'>;

/** The first failure of each property up to event `seq`, with the violations first. */
export function failuresAt(run: CheckResults, seq: number): readonly PropertyFailure[] {
  const { violated, excused } = run.checkStates[seq]!;
  const failureOf = (verdict: Verdict, isViolation: boolean): PropertyFailure => ({
    property: verdict.property,
    params: verdict.params,
    keys: verdict.keys ?? [],
    // A run that begins at a checkpoint does not have the earlier events.
    at: run.moments[Math.max(0, verdict.seq - run.moments[0]!.world.seq)]!.world.now,
    isViolation,
  });
  return [
    ...[...violated, ...wrongResultsAt(run, seq)].map((verdict) => failureOf(verdict, true)),
    ...excused.map(({ failure }) => failureOf(failure, false)),
  ];
}

/** The client's result that violated the consistency guarantee, if there is one. */
function wrongResultsAt({ plugin, monitors, promises }: CheckResults, seq: number): readonly Verdict[] {
  const violatedAt = promises[seq] ?? null;
  if (violatedAt === null) return [];
  const wrong = monitors[seq]?.wrong;
  if (wrong?.seq !== violatedAt) return [{ property: PROMISES.sequential, seq: violatedAt, params: {} }];
  const keys = plugin.spec?.touches?.(wrong.command);
  return [{ property: PROMISES.linearizable, seq: violatedAt, params: {}, keys }];
}

/** Keeps all of a panel's statements, but none is drawn in green or with a tick. */
export function withoutApproval(panel: Panel): Panel {
  if (panel.type !== 'logs') return withPlainMoods(panel);
  return panel.quorum?.allowed ? { ...panel, quorum: { ...panel.quorum, allowed: null } } : panel;
}

function withPlainMoods<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(withPlainMoods) as T;
  const fields = Object.entries(value).map(([key, field]: [string, unknown]) => [
    key,
    key === 'mood' && field === 'good' ? 'plain' : withPlainMoods(field),
  ]);
  return Object.fromEntries(fields) as T;
}
