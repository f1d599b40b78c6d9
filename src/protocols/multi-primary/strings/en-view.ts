/** The English labels of servers, messages and the main picture. */
import { joinList, quantity } from '#base/english.ts';
import type { LostWrite } from '#protocols/multi-primary/verify/lost-writes.ts';
import type { Loss } from '#protocols/multi-primary/verify/updates.ts';

const MAX_NAMED_KEYS = 4;

export const valueOrNone = (value: string | null): string => (value === null ? 'no value' : `“${value}”`);

/** Explains a loss in a sentence or two. */
export function describeLoss({ node, key, op, command, kept, total, timestamps, excuse }: Loss): string {
  if (total !== null)
    return `The updates of ${key} that ${node} has received add up to ${total}, but it shows ${kept}.`;
  const start = `${node} has received ${op} (${command}), but keeps ${valueOrNone(kept)}`;
  if (excuse === 'type-conflict') return `${start}, because another server created ${key} with a different type.`;
  if (timestamps === null) return `${start}.`;
  const [lost, winner] = timestamps;
  return lost === winner
    ? `${start}. Both writes have the timestamp ${lost}.`
    : `${start}, whose timestamp is greater (${winner} > ${lost}).`;
}

function whyLost({ node, loss, fault }: LostWrite): string {
  if (loss !== null) return `No copy has it any more. ${describeLoss(loss)}`;
  if (fault === null) return `No copy has it any more. ${node} lost it in a crash.`;
  const disk = fault.kind === 'empty-disk' ? 'with an empty disk' : 'from an older copy of its disk';
  return `No copy has it any more. ${node} lost it when it restarted ${disk}.`;
}

export const view = {
  whyLost,
  primary: 'primary',
  down: 'down',
  none: 'none',
  store: 'store',
  labels: {
    Replicate: ({ key }: { readonly key: string }) => `copy of ${key}`,
    SyncRequest: 'what am I missing?',
    SyncResponse: 'missing updates',
  },
  legend: {
    following: 'a primary: it accepts reads and writes',
  },
  copies: {
    title: 'Copies',
    empty: 'Nothing has been written yet.',
    key: 'key',
    types: { register: 'register', counter: 'counter', set: 'set' },
    same: 'All servers have the same data.',
    differ: (keys: readonly string[]) =>
      `The servers have different copies of ${keys.length > MAX_NAMED_KEYS ? `${keys.length} keys` : joinList(keys)}.`,
    overdrawn: (key: string, total: number) =>
      `The accepted updates of ${key} add up to ${total}. More was taken than was available.`,
    someKeys: (shown: number, all: number) => `Only the newest ${shown} of ${all} keys are shown.`,
    skew: (millis: number) => `clock ${Math.abs(millis)} ms ${millis > 0 ? 'ahead' : 'behind'}`,
    noValue: 'no value',
    noElements: 'empty',
    deleted: 'deleted',
    writtenHere: 'written here',
    writtenAt: (server: string) => `written at ${server}`,
    caughtUp: (peer: string) => `caught up with ${peer}`,
    timestamp: (millis: number) => `timestamp ${millis}`,
    vector: (vector: string) => `seen ${vector}`,
    increments: (vector: string) => `added ${vector}`,
    decrements: (vector: string) => `taken ${vector}`,
    missing: (count: number) => `${quantity(count, 'update')} missing`,
    lost: (latest: number | null) => (latest === null ? 'Lost updates' : `The latest ${latest} lost updates`),
    loss: describeLoss,
  },
  stage: {
    add: (element: string) => `add ${element}`,
    remove: (element: string) => `remove ${element}`,
    outcome: (write: string, isDone: boolean) => `${write}: ${isDone ? 'done' : 'refused'}`,
    deleted: (key: string) => `${key} deleted`,
    keys: (count: number) => quantity(count, 'key'),
  },
};

export type ViewStrings = typeof view;
