import { formatNumber, quantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { Counter } from '#model/stage-view.ts';
import type { NodeRecord } from '#model/world.ts';

const en = {
  stage: 'Nodes and messages. Arrow keys move between nodes, messages and links; Shift+F10 opens the action menu.',
  hint: {
    mouse: 'Click a server or a message. Draw a line to split the network.',
    touch: 'Tap a server or a message. Draw a line to split the network.',
    crash: 'Choose the server to crash.',
    partition: 'Draw a line between the servers, or choose one to isolate.',
  },
  /** A node's state, if it is not simply up. */
  state: { down: 'down', paused: 'paused', unborn: 'not started' } satisfies Record<
    Exclude<NodeRecord['status'], 'up'> | 'unborn',
    string
  >,
  /** Precedes a client's name in its box. */
  clientWord: 'client',
  client: (id: string, state: string | null, waiting: string | null, queue: readonly string[], holds?: string) => [
    `client ${id}`,
    ...(state === null ? [] : [state]),
    ...(holds === undefined ? [] : [holds]),
    waiting === null ? 'idle' : `waiting for ${waiting}`,
    ...queue.map((command) => `then ${command}`),
  ],
  status: { down: 'crashed', stopped: 'stopped', paused: 'paused' },
  clock: (rate: number) => `clock speed ×${rate}`,
  disk: { slow: (millis: number) => `disk ${millis} ms`, stuck: 'disk stuck', waiting: 'waiting for disk' },
  /** The last line of a client's box. */
  progress: {
    waiting: 'waiting',
    held: 'awaiting leader',
    due: 'not sent yet',
    idle: 'idle',
    fail: 'failed',
    unknown: 'no reply',
  },
  timeLeft: (millis: number) => `times out in ${millis} ms`,
  queued: (count: number) => `+${count} queued`,
  heldMessage: (words: string) => `${words} (held)`,
  lostMessage: (words: string) => `${words} (lost)`,
  /** Follows the names of the first faults. */
  moreFaults: (count: number) => `· and ${count} more`,
  connectionLost: 'connection lost',
  /** A value as a screen reader says it. */
  value: (text: string, state: string) =>
    state === 'pending' ? `${text} (pending)` : state === 'wrong' || state === 'excused' ? `${text} (wrong)` : text,
  valuesOf: (node: string, values: string) => `${node}: ${values}`,
  counter: {
    units: {
      vote: (count: number) => quantity(count, 'vote'),
      promise: (count: number) => quantity(count, 'promise'),
      lock: (count: number) => quantity(count, 'lock'),
      server: (count: number) => quantity(count, 'server'),
      ack: (count: number) => quantity(count, 'ack'),
      reply: (count: number) => quantity(count, 'reply', 'replies'),
    } satisfies Record<Counter['unit'], (count: number) => string>,
    /** Replaces “0 acks” while the only copy is still being written to disk. */
    syncing: (count: number) => `${count} syncing`,
    amongOld: (have: string) => `${have} (old)`,
    amongNew: (have: string) => `${have} (new)`,
    needed: (count: number) => `${count} needed`,
    enough: 'enough',
    name: (node: string, have: string, needed: string) => `${node} has ${have}, ${needed}`,
  },
  /** The label of one side of a partition: a count, and what follows it. */
  side: {
    count: (have: number, of: number) => `${have} of ${of}`,
    countUp: (have: number, of: number) => `${have} of ${of} up`,
    servers: ' servers',
    majority: ' · a majority',
    minority: ' · no majority',
    none: 'no server',
  },
  lost: (count: number) => `${quantity(count, 'message')} lost`,
  message: (type: string, from: string, to: string, held: boolean) =>
    `message ${type} from ${from} to ${to}${held ? ', held' : ''}`,
  /** Notifies `to` that its connection to `from` was lost. */
  reset: (from: string, to: string, held: boolean) =>
    `notice to ${to} that its connection to ${from} is lost${held ? ', held' : ''}`,
  link: (a: string, b: string, conditions: readonly string[]) =>
    [`link between ${a} and ${b}`, ...conditions].join(', '),
  conditions: {
    cut: 'cut',
    cutOneWay: (from: string, to: string) => `cut from ${from} to ${to}`,
    held: 'held',
    slow: (min: number, max: number) => (min === max ? `${min} ms` : `${min}–${max} ms`),
    lossy: (percent: number) => `${percent}% lost`,
  },
  crowd: (more: number) => `and ${formatNumber(more)} more messages in flight`,
  groups: (sizes: string) => `Partition ${sizes}`,
  draft: {
    cut: (a: string, b: string) => `Cut ${a} – ${b}`,
    mend: (a: string, b: string) => `Restore ${a} – ${b}`,
    cutOneWay: (from: string, to: string) => `Cut ${from} → ${to} only`,
    mendOneWay: (from: string, to: string) => `Restore ${from} → ${to} only`,
    cutMany: (links: number) => `Cut ${quantity(links, 'link')}`,
    partition: (groups: string) => `Partition ${groups}`,
    start: 'Esc cancels',
  },
};

export type StageStrings = typeof en;

export const stageStrings = defineStrings('stage', en);
