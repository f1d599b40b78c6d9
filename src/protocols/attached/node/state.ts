/** The three kinds of nodes in a run of attached programs, their messages, notes and settings. */
import type { PacketId } from '#model/ids.ts';
import type { Env, NodeId, OpId, Setting } from '#model/protocol.ts';
import type { Table } from '#base/table.ts';
import type { NamedTurn } from '#protocols/shared/kit/node/turn.ts';
import type { Body } from './json.ts';
import type { Notice } from './output.ts';
import type { ServiceData } from './services.ts';

export interface Message {
  readonly type: string;
  readonly body: Body;
  /** The client or program under whose name the message is forwarded (see `MessageOutput`). */
  readonly src?: NodeId;
  readonly repeats?: PacketId;
}

export function messageOf(body: Body): Message {
  return { type: typeof body['type'] === 'string' && body['type'] !== '' ? body['type'] : 'message', body };
}

/** The lab cannot see a process's memory, so it only counts its messages. */
export interface ProgramState {
  readonly kind: 'program';
  readonly env: Env;
  readonly received: number;
  readonly sent: number;
}

export interface ServiceState {
  readonly kind: 'service';
  readonly env: Env;
  readonly data: ServiceData;
}

export interface ClientState {
  readonly kind: 'client';
  readonly env: Env;
  /** The `msg_id` of the client's latest request. */
  readonly requests: number;
  /** The pending requests, by operation id. */
  readonly waiting: Table<{ readonly to: NodeId; readonly body: Body }>;
}

export type State = ProgramState | ServiceState | ClientState;

/** Programs manage their own disks, so only services and clients have durable state here. */
export type Durable = Pick<ServiceState, 'kind' | 'data'> | Pick<ClientState, 'kind' | 'requests'>;

/** What a malformed reply is missing: the `expected` type, or a field with the `expected` shape. */
export type Defect = { readonly field: string; readonly expected: string };

export type NoteParams = { readonly [kind in Notice | 'log']: { readonly text: string } } & {
  readonly 'unknown-destination': { readonly dest: string };
  readonly 'late-reply': { readonly from: NodeId; readonly op: OpId };
  readonly 'not-a-reply': { readonly from: NodeId };
  /** `reply` is the beginning of the reply's text. */
  readonly 'malformed-reply': Defect & { readonly from: NodeId; readonly op: OpId; readonly reply: string };
  readonly 'timed-out': { readonly op: OpId; readonly to: NodeId; readonly outcome: 'fail' | 'unknown' };
};

export type AttachedTurn<S extends State> = NamedTurn<S, Message, Durable, NoteParams, `timeout:${OpId}`>;

export const WORKLOADS = [
  'echo',
  'unique-ids',
  'broadcast',
  'g-set',
  'g-counter',
  'pn-counter',
  'lin-kv',
  'txn-list-append',
  'txn-rw-register',
  'kafka',
] as const;

export type WorkloadName = (typeof WORKLOADS)[number];

export function workloadOf(config: Env['config']): WorkloadName {
  return (config['workload'] ?? 'broadcast') as WorkloadName;
}

/** The consistency models for transactions. Maelstrom uses these names, which come from Elle. */
export const CONSISTENCY_MODELS = [
  'read-uncommitted',
  'read-committed',
  'monotonic-atomic-view',
  'cursor-stability',
  'read-atomic',
  'repeatable-read',
  'snapshot-isolation',
  'serializable',
  'strong-session-snapshot-isolation',
  'strong-session-serializable',
  'strong-snapshot-isolation',
  'strict-serializable',
  'monotonic-view',
  'monotonic-snapshot-read',
  'update-atomic',
  'causal-cerone',
  'prefix',
  'parallel-snapshot-isolation',
  'consistent-view',
  'forward-consistent-view',
  'update-serializable',
  'strong-session-read-uncommitted',
  'strong-session-read-committed',
  'strong-read-uncommitted',
  'strong-read-committed',
] as const;

export const TOPOLOGIES = ['grid', 'line', 'total', 'tree2', 'tree3', 'tree4'] as const;

export type TopologyName = (typeof TOPOLOGIES)[number];

export const SETTINGS = [
  { key: 'workload', kind: 'choice', value: 'broadcast', options: WORKLOADS },
  { key: 'program', kind: 'text', value: '' },
  { key: 'topology', kind: 'choice', value: 'grid', options: TOPOLOGIES },
  {
    key: 'clientTimeout',
    kind: 'number',
    value: 5_000,
    min: 10,
    max: 600_000,
    unit: 'ms',
    expiry: { timer: 'timeout' },
  },
  { key: 'consistencyModel', kind: 'choice', value: 'strict-serializable', options: CONSISTENCY_MODELS },
  { key: 'availability', kind: 'number', value: 0, min: 0, max: 100, unit: '%' },
  { key: 'exponentialLatency', kind: 'switch', value: false, later: { since: 4, before: false } },
  { key: 'staleNoOpWrites', kind: 'switch', value: true, later: { since: 4, before: false } },
] as const satisfies readonly Setting[];
