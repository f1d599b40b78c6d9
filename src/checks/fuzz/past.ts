/** What an audit needs to know about the run so far. */
import { items } from '#base/sequence.ts';
import { NO_HISTORY, recordMoment, type History, type Operation } from '#checks/history.ts';
import { CATEGORY, type Choice } from '#model/choice.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Scripted } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';

/** An immutable fold over the moments, so a run can be audited from any of them. */
export interface Past {
  readonly history: History;
  readonly actions: readonly Choice[];
  readonly hasDuplicates: boolean;
  /** The event in which each node last started. */
  readonly started: { readonly [node: NodeId]: number };
}

export const NO_PAST: Past = { history: NO_HISTORY, actions: [], hasDuplicates: false, started: {} };

export function recordPast(past: Past, moment: Moment): Past {
  const { choice, refused, world } = moment;
  const history = recordMoment(past.history, moment);
  if (choice === null || refused !== null || CATEGORY[choice.type] === 'step')
    return history === past.history ? past : { ...past, history };
  return {
    history,
    actions: [...past.actions, choice],
    hasDuplicates: past.hasDuplicates || choice.type === 'duplicate' || world.network.duplicate > 0,
    started: choice.type === 'restart' ? { ...past.started, [choice.node]: world.seq } : past.started,
  };
}

/** The operations in progress. A client that has restarted has forgotten its earlier ones. */
export function pendingOperations({ history, started }: Past): readonly Operation[] {
  return items(history.operations).filter(
    ({ client, invoked, returned }) => returned === null && invoked.seq > (started[client] ?? 0),
  );
}

/** Returns the part of a script before its audit, and the time at which the audit begins, if there is one. */
export function splitAtAudit(script: readonly Scripted[]): readonly [readonly Scripted[], Millis | null] {
  const index = script.findIndex(([, , { type }]) => type === 'audit');
  return index < 0 ? [script, null] : [script.slice(0, index), script[index]![1]];
}
