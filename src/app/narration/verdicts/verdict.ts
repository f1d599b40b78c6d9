/**
 * The verdict on the client history at a moment: whether it is linearizable so far, which guarantee applies, and the first
 * operation that cannot be explained. All of it is read from the branch's columns.
 */
import { canonical } from '#base/fingerprint.ts';
import { checksAt } from '#checks/checked-run.ts';
import { hasResults, lostWritesOf } from '#checks/run-checks.ts';
import type { Monitored } from '#checks/monitor.ts';
import type { Guarantee } from '#model/spec.ts';
import type { NodeId, OpId, Plain } from '#model/protocol.ts';
import { guaranteeOf, type Branch } from '#app/run/branch.ts';

export { MOST_WAYS } from '#checks/monitor.ts';

export interface WrongOperation {
  readonly op: OpId;
  readonly client: NodeId;
  /** The command as text, for example `get x`. */
  readonly command: string;
  readonly result: Plain;
  /** The event at which it returned. */
  readonly seq: number;
  /** True if the operation was reported as failed, although its effect had been observed. */
  readonly refused: boolean;
  /** What it would have returned in each possible state. Empty if only its timing was wrong. */
  readonly instead: readonly Plain[];
  /** Set if `instead` may lack some results. */
  readonly mayHaveOthers?: true;
}

export interface Verdict {
  /**
   * `holds`: linearizable so far. `asking`: there are too many possible orders to track, so the whole run is being
   * checked. `lost`: that check also hit its limit. `unjudged`: the expected results are unknown.
   */
  readonly state: 'holds' | 'wrong' | 'asking' | 'lost' | 'unjudged';
  readonly promise: Guarantee | null;
  /**
   * Why the history is not checked, or null if it is. The initial disks do not determine earlier results, the run
   * begins at a checkpoint, or there is no specification.
   */
  readonly unchecked: 'starting-disks' | 'checkpoint' | 'no-specification' | null;
  /** False until an operation has succeeded, because there is nothing to check before that. */
  readonly hasResults: boolean;
  readonly wrong: WrongOperation | null;
  /** The event that violated the guarantee, or null. */
  readonly violated: number | null;
}

export function verdictAt(branch: Branch, seq: number): Verdict {
  const monitor = branch.monitors[seq]!;
  const promise = guaranteeOf(branch);
  const violated = branch.promises[seq]!;
  if (monitor === null) {
    const unchecked =
      branch.plugin.spec === null ? 'no-specification' : branch.origin === undefined ? 'starting-disks' : 'checkpoint';
    return { state: 'unjudged', unchecked, promise, hasResults: false, wrong: null, violated };
  }
  const { wrong } = monitor;
  return {
    state: wrong === null ? stateOf(monitor) : 'wrong',
    unchecked: null,
    promise,
    hasResults: hasResults(branch.plugin.spec, branch.histories[seq]!),
    wrong: wrong === null ? null : described(branch, wrong),
    violated,
  };
}

function stateOf({ lost, whole }: Monitored): Verdict['state'] {
  if (lost === null) return 'holds';
  return whole === null ? 'asking' : whole === 'unknown' ? 'lost' : 'holds';
}

export type Found = NonNullable<NonNullable<Branch['monitors'][number]>['wrong']>;

const LISTED_RESULTS = 12;

function described({ plugin, moments }: Branch, found: Found): WrongOperation {
  const { op, seq, command, result, refused, states, hasMoreStates = false } = found;
  const results = refused ? [] : states.map((state) => plugin.spec!.apply(state, command)[1]);
  const instead = [...new Map(results.map((one) => [canonical(one), one])).values()].filter(
    (one) => canonical(one) !== canonical(result),
  );
  return {
    op,
    client: moments[seq]!.node!,
    command: plugin.commands.print(command),
    result,
    seq,
    refused,
    instead: instead.slice(0, LISTED_RESULTS),
    ...((hasMoreStates || instead.length > LISTED_RESULTS) && { mayHaveOthers: true }),
  };
}

/** Acknowledged writes that no read can ever return (see `lost-writes.ts`). */
export function lostAt(branch: Branch, seq: number): readonly OpId[] {
  return lostWritesOf(branch, checksAt(branch, seq), branch.moments[seq]!.world);
}
