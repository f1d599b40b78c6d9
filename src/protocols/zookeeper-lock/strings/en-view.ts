/** English labels for ZooKeeper's servers, clients, messages and tables. */
import type { NodeId } from '#model/protocol.ts';
import type { LockCommand } from '#protocols/shared/locks/node/commands.ts';

const number = (sequence: number) => `#${sequence}`;

/** Formats a node as `x #3`. Without a number, it describes the lock's directory. */
export const nodeText = (lock: string, sequence: number | null) =>
  sequence === null ? `the nodes of ${lock}` : `${lock} ${number(sequence)}`;

type Numbers = readonly number[];

function doing({ op, lock, options }: LockCommand): string {
  if (op === 'revoke') return `revoking ${lock}`;
  if (op === 'evict') return `evicting from ${lock}`;
  if (op === 'leader') return `finding the leader of ${lock}`;
  if (op === 'await-leader') return `awaiting a leader of ${lock}`;
  return op === 'new-session' ? 'opening a session' : `requesting session ${options![0]!}`;
}

export const englishView = {
  none: '–',
  place: (sequence: number) => `node ${sequence}`,
  node: nodeText,
  sessionOf: (session: number, client: NodeId) => `${session} of ${client}`,
  revokedNode: (path: string, version: number) => `${path} “unlock” (version ${version})`,
  leads: (lock: string) => `leader of ${lock}`,
  revoked: (lock: string) => `asked to unlock ${lock}`,
  doing,
  leaderNode: (lock: string) => `the leader node of ${lock}`,
  closing: 'being closed',
  states: { disconnected: 'disconnected', expired: 'no session' },
  stretches: {
    disconnected: (client: NodeId) =>
      `${client} has no connection and does not know whether its session is still alive.`,
    expired: (client: NodeId) => `${client} has abandoned its session and does not have a new one yet.`,
  },
  fields: {
    sessions: 'sessions',
    session: 'session',
    nodes: 'lock nodes',
    clients: 'connected clients',
    password: 'session password',
    leaders: 'leader nodes',
    server: 'connected to',
    watches: 'watches',
  },
  labels: {
    connect: (session: number | null) => (session === null ? 'new session' : `resume session ${session}`),
    connected: (session: number) => `session ${session}`,
    refused: 'refused',
    create: (lock: string) => `create in ${lock}`,
    delete: (lock: string, sequence: number | null) =>
      `delete ${sequence === null ? `first of ${lock}` : nodeText(lock, sequence)}`,
    deleteIf: (lock: string, sequence: number, version: number) =>
      `delete ${nodeText(lock, sequence)} if version ${version}`,
    badVersion: 'bad version',
    sync: 'sync',
    list: (lock: string, watch: boolean) => `list ${watch ? 'and watch ' : ''}${lock}`,
    watch: (lock: string, sequence: number | null) => `watch ${sequence === null ? lock : nodeText(lock, sequence)}`,
    read: (lock: string, sequence: number) => `read and watch ${nodeText(lock, sequence)}`,
    write: (lock: string, sequence: number) => `write “unlock” to ${nodeText(lock, sequence)}`,
    acknowledge: (lock: string) => `create leader node of ${lock}`,
    leader: (lock: string) => `read leader node of ${lock}`,
    watchLeader: (lock: string) => `watch for leader node of ${lock}`,
    leaderCreated: 'leader node created',
    unlock: '“unlock”',
    answers: {
      Create: ([sequence]: Numbers) => `created ${number(sequence!)}`,
      Delete: ([sequence]: Numbers) => (sequence === undefined ? 'no such node' : `deleted ${number(sequence)}`),
      Sync: () => 'synced',
      GetChildren: (all: Numbers) => (all.length > 4 ? `${all.length} nodes` : all.map(number).join(' ') || 'no nodes'),
      Exists: ([sequence]: Numbers) => (sequence === undefined ? 'no such node' : `${number(sequence)} exists`),
      GetData: ([sequence]: Numbers) => (sequence === undefined ? 'no such node' : 'no data'),
      SetData: ([sequence]: Numbers) => (sequence === undefined ? 'no such node' : `wrote to ${number(sequence)}`),
      Acknowledge: ([sequence]: Numbers) => (sequence === undefined ? 'not created' : 'leader node created'),
      GetLeader: ([sequence]: Numbers) => (sequence === undefined ? 'no such node' : `leader ${number(sequence)}`),
      ExistsLeader: ([sequence]: Numbers) => (sequence === undefined ? 'no such node' : `leader ${number(sequence)}`),
    },
    event: (sequence: number | null, deleted: boolean) =>
      sequence === null ? 'nodes changed' : `${number(sequence)} ${deleted ? 'deleted' : 'changed'}`,
    ping: 'ping',
    pong: 'ping reply',
    touches: (sessions: Numbers) => `heard from session ${sessions.join(', ')}`,
    forward: (request: string, client: NodeId) => `${request.toLowerCase()} for ${client}`,
    outcomes: { valid: 'session alive', synced: 'synced', expired: 'session expired', moved: 'session moved' },
  },
  panels: {
    sessions: { title: 'Sessions', empty: 'No leader is timing a session.' },
    elections: { title: 'Elections', empty: 'No election is in progress, or the servers have no leader.' },
  },
  columns: {
    session: 'session',
    client: 'client',
    server: 'server',
    timeout: 'timeout',
    expires: 'expires at',
    nodes: 'lock nodes',
    election: 'election',
    first: 'first in line',
    knows: 'knows it was elected',
    named: 'leader node points to',
  },
  yes: 'yes',
  no: 'no',
};
