/**
 * Measures service from the clients' point of view. It uses only messages and operations, so it is comparable across
 * protocols.
 */
import type { Operation } from '#checks/history.ts';
import type { Moment } from '#model/world.ts';

const counted = new WeakMap<Operation, number>();

/** Returns half the number of messages in the causal chain from an operation's call to its response. */
export function roundTrips(moments: readonly Moment[], operation: Operation): number {
  const known = counted.get(operation);
  if (known !== undefined) return known;
  const { invoked, returned } = operation;
  let messages = 0;
  for (let seq = returned?.seq ?? 0; seq > invoked.seq;) {
    const { packet } = moments[seq]!;
    if (packet !== null) messages += 1;
    seq = packet?.seq ?? timerSetAt(moments, seq, invoked.seq);
  }
  counted.set(operation, messages / 2);
  return messages / 2;
}

/** Returns the event that set the timer that fired at `seq`, or `earliest` if it was set no later than that. */
function timerSetAt(moments: readonly Moment[], seq: number, earliest: number): number {
  const { choice } = moments[seq]!;
  if (choice?.type !== 'fire') return earliest;
  for (let before = seq - 1; before > earliest; before--) {
    const { node, effects } = moments[before]!;
    if (node === choice.node && effects.some((one) => one.type === 'setTimer' && one.timer === choice.timer))
      return before;
  }
  return earliest;
}
