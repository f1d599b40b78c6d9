/** The English text of the drawers, which load after the run screen. */
import { formatNumber, plural, quantity } from '#base/english.ts';
import type { NodeId } from '#model/protocol.ts';
import { defineStrings } from '#model/language.ts';
import { why } from './en-why.ts';

const result = (text: string): string => (text === '' ? 'nothing' : text);

const clients = {
  startWorkload: (ms: string) => `Send every ${ms} ms`,
  stopWorkload: 'Stop sending',
  verdict: {
    name: 'Verdict on the client history',
    holds: (operations: number) =>
      operations === 0
        ? 'Not checked: no operation has returned yet'
        : `Linearizable so far (${quantity(operations, 'operation')})`,
    wrong: 'Not linearizable',
    asking: 'Checking the whole run',
    askingText: (ways: number) =>
      `The operations have more than ${formatNumber(ways)} possible orders here, too many to track while the run plays. The whole run is being checked instead.`,
    lost: 'Unknown from here on',
    lostText: 'The check of the whole run reached its limit because there are too many orders to try.',
    unchecked: 'No verdict',
    uncheckedText: {
      'starting-disks':
        'This run started with existing data on disk, and the client history that produced it is unknown.',
      checkpoint: 'This run begins in the middle of a load test, so the earlier client history is not available here.',
      'no-specification': 'This protocol does not specify what clients should see.',
    },
    /** `instead` lists the results that it could have returned. */
    returned: (client: NodeId, command: string, was: string, instead: readonly string[], mayHaveOthers: boolean) =>
      `${client}’s ${command} returned ${result(was)}. ${instead.length === 0 ? 'No order of the operations explains that' : `In every order that explains the earlier operations, it returns ${instead.map(result).join(' or ')}${mayHaveOthers ? ', or perhaps another value' : ''}`}.`,
    refused: (client: NodeId, command: string) =>
      `${client}’s ${command} was reported as failed, but earlier results can only be explained if it took effect.`,
    promised:
      'This run guarantees linearizability: each operation takes effect at one instant between its call and its return.',
    promisedLess:
      'Linearizability is not guaranteed here. This run guarantees sequential consistency: one order of all operations that respects each client’s own order, but not real time.',
    unpromised: 'Linearizability is not guaranteed here.',
    convergent:
      'Linearizability is not guaranteed here. This run guarantees convergence: once writes and faults stop, all copies of a key become equal.',
    convergence: (state: string) => `Convergence: ${state}`,
    toDifference: (seq: number) => `Go to the violation, event ${seq}`,
    /** `count` is the number of acknowledged writes that were lost. */
    lostWrites: (count: number) =>
      count === 1 ? 'An acknowledged write is lost.' : `${count} acknowledged writes are lost.`,
    lostWrite: 'lost',
    sequential: {
      asking: 'Sequential consistency: checking…',
      true: 'Sequential consistency: holds',
      false: 'Sequential consistency: violated',
      unknown: 'Sequential consistency: unknown (too many orders to try)',
    },
    toWrong: (seq: number) => `Go to the first wrong operation, event ${seq}`,
    wrongLater: (seq: number) => `Linearizability will be violated at event ${seq}`,
    showOrder: 'Show the order',
    orderHint: 'Draws a line through the operations on the timeline, in an order that explains their results',
    inside: 'Events during this operation',
    firstWrong: 'first wrong operation',
  },
  none: 'This scenario has no clients.',
  request: 'Request…',
  requestOf: (client: NodeId) => `Send a request from ${client}`,
  operations: (count: number) => quantity(count, 'operation'),
  older: (count: number) => quantity(count, 'older operation'),
  noOperations: 'No operations yet.',
  waiting: (since: string) => `waiting for ${since}`,
  outcomes: { ok: 'ok', fail: 'failed', unknown: 'unknown' },
  outcomeTexts: {
    ok: 'it took effect',
    fail: 'it did not take effect and never will',
    unknown: 'it may or may not have taken effect',
  },
};

const selected = {
  title: 'Selected',
  details: 'Show state',
  clear: 'Clear the selection',
  disk: 'On disk',
  memory: 'In memory',
  lostMemory: 'Lost in the crash.',
  noFields: 'No fields.',
  unsynced: (writes: number) =>
    `${quantity(writes, 'write is', 'writes are')} not synced to disk yet, so a power failure may lose ${plural(writes, 'it', 'them')}.`,
  timers: 'Timers',
  noTimers: 'No timers are running.',
  remaining: (remaining: string) => `${remaining} left`,
  overdue: (by: string) => `${by} overdue`,
  clock: 'Local clock',
  clockReads: (reading: string, rate: number) => (rate === 1 ? reading : `${reading}, runs at ${rate} ×`),
  boots: (boots: number) => (boots === 1 ? 'started once' : `started ${boots} times`),
  was: (value: string) => `was ${value}`,
  changed: 'changed in this event',
  threw: 'The node’s code threw an error',
  message: (type: string, from: NodeId, to: NodeId) => `${type} from ${from} to ${to}`,
  fields: 'Fields',
  resetName: (from: NodeId, to: NodeId) => `${to}: connection to ${from} lost`,
  /** Notifies `to` that its connection to `from` was lost. */
  reset: (from: NodeId, to: NodeId) =>
    `${from} did not send this. The network is notifying ${to} that its connection to ${from} was lost, along with any messages still in flight on it.`,
  sent: (at: string, seq: number) => `sent at ${at}, event ${seq}`,
  due: (at: string, remaining: string) => `arrives at ${at}, in ${remaining}`,
  heldFate: 'held: it stays in flight until it is released',
  notSentYet: (seq: number) => `not sent yet: event ${seq} will send it`,
  arrived: (seq: number) => `delivered in event ${seq}`,
  lostAt: (seq: number, reason: string) => `lost in event ${seq}: ${reason}`,
  unknownFate: 'no longer in flight',
  link: (a: NodeId, b: NodeId) => `Link ${a} – ${b}`,
  direction: (from: NodeId, to: NodeId) => `${from} → ${to}`,
  site: {
    nodes: 'Servers and clients',
    roundTrips: 'Round trips',
    roundTrip: 'Round trip',
    slowed: (millis: number, normal: number) => `${millis} ms (normally ${normal} ms)`,
  },
  healthy: 'healthy',
  cut: 'cut',
  heldLink: 'held',
  slow: (latency: string) => `takes ${latency}`,
  lossy: (percent: string) => `loses ${percent}`,
  inFlight: (count: number) => quantity(count, 'message in flight', 'messages in flight'),
  operation: (client: NodeId, command: string) => `${client}: ${command}`,
  called: 'Called',
  returned: 'Returned',
  outcome: 'Outcome',
  result: 'Result',
  took: 'Took',
  stillWaiting: 'still waiting',
  notCalledYet: 'This operation has not been called yet at the current event.',
  at: (time: string, seq: number) => `${time}, event ${seq}`,
};

const rules = {
  search: 'Search for a violation',
  lab: 'All rules',
  intro:
    'Each rule helps keep the cluster safe. Switch one off to replay the same scenario and your actions without it.',
  more: (count: number) => quantity(count, 'more rule'),
  compare: 'Compare on and off',
  rules: 'Rules',
  settings: 'Scenario settings',
  none: 'This protocol has no rules to switch off.',
  noSettings: 'This protocol has no settings.',
  guards: 'Protects',
  on: 'on',
  off: 'off',
  ofDefault: (value: string) => (value === '' ? 'empty by default' : `default ${value}`),
  allowed: (min: number, max: number, unit: string, isWhole: boolean) =>
    `Enter a ${isWhole ? 'whole number' : 'number'} from ${min} to ${`${max} ${unit}`.trim()}.`,
  notAllowed: (typed: string) => `“${typed}” is not allowed.`,
  options: 'Options',
  measured: 'Measured:',
  documented: 'From documentation:',
};

const properties = {
  sighted: 'seen',
  unseen: 'not seen yet',
  violatedAt: (seq: number) => `Go to the violation, event ${seq}`,
  failedAt: (seq: number) => `Go to the failure, event ${seq}`,
  sightedAt: (seq: number) => `Go to where it was seen, event ${seq}`,
  violatedLater: (seq: number) => `Will be violated at event ${seq}`,
  /** Links to an operation that is involved in a violation. */
  toOperation: (client: NodeId, command: string) => `Go to ${client}’s ${command}`,
};

export type VerdictStrings = (typeof clients)['verdict'];
export type SelectedStrings = typeof selected;

export const drawerStrings = defineStrings('drawers', { clients, selected, rules, properties, why });
