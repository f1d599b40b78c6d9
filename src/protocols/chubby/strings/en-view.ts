/** English for what stands beside master and clients, on their messages and in the panels. */
import type { NodeId } from '#model/protocol.ts';
import { ballotLabel } from '#protocols/ballots/node/ballot.ts';
import type { EventKind } from '#protocols/chubby/node/messages.ts';
import type { Metadata } from '#protocols/chubby/node/tables.ts';

const EVENTS: { readonly [kind in EventKind]: (file: string) => string } = {
  'contents-changed': (file) => `${file} written`,
  'child-added': (file) => `${file} added`,
  'child-removed': (file) => `${file} removed`,
  'child-changed': (file) => `${file} changed`,
  'handle-invalid': (file) => `handle on ${file} invalid`,
  'lock-acquired': (file) => `${file} locked`,
  'conflicting-request': (file) => `${file} is wanted`,
  'master-failed-over': () => 'master failed over',
};

export const englishView = {
  none: '–',
  master: 'master',
  leading: 'leader of Multi-Paxos, which becomes the master',
  lapsed: 'no master lease',
  failingOver: 'fail-over',
  standings: { none: 'asks for a session', safe: 'safe', jeopardy: 'in jeopardy' },
  notInUse: 'not in use',
  graceUntil: (time: string) => `in jeopardy, grace until ${time}`,
  cacheOff: 'off',
  dropped: (file: string) => `${file} dropped`,
  event: (kind: EventKind, file: string) => EVENTS[kind](file),
  file: (file: string, ephemeral: boolean) => (ephemeral ? `${file} (ephemeral)` : file),
  acl: (acl: Metadata['acl']) =>
    Object.entries(acl)
      .map(([right, clients]) => `${right}: ${clients.join(', ') || 'nobody'}`)
      .join('; ') || 'everybody',
  handle: {
    known: 'open',
    unknown: 'not known',
    noMaster: 'no master',
    invalid: 'file deleted',
    noEvents: 'not subscribed',
  },
  caches: (files: string) => `cache: ${files}`,
  time: (millis: number) => `${millis} ms`,
  contents: (file: string, contents: string | null) => (contents === null ? `${file} empty` : `${file} = ${contents}`),
  session: (id: string, client: NodeId, cached: readonly string[]) =>
    `${id} of ${client}${cached.length === 0 ? '' : `, may cache ${cached.join(', ')}`}`,
  keepAlive: (held: boolean, events: number) =>
    events > 0 ? 'event not acknowledged' : held ? 'held' : 'none at the master',
  lock(holders: readonly NodeId[], shared: boolean, closed: boolean) {
    const held = holders.length === 0 ? [] : [`${holders.join(', ')}${shared ? ' (shared)' : ''}`];
    return [...held, ...(closed ? ['lock-delay'] : [])].join(', ') || 'free';
  },
  fields: {
    sessions: 'sessions',
    session: 'session',
    master: 'master, as it believes',
    cache: 'cache',
    handles: 'handles',
  },
  labels: {
    findMaster: 'who is master?',
    master: 'I am master',
    newSession: 'new session',
    keepAlive: 'KeepAlive',
    lease: (millis: number) => `lease ${millis} ms`,
    event: (file: string | null) => (file === null ? 'fail-over event' : `invalidate ${file}`),
    expired: 'session expired',
    acquire: (file: string, shared: boolean) => `acquire ${file}${shared ? ', shared' : ''}`,
    tryAcquire: (file: string, shared: boolean) => `try ${file}${shared ? ', shared' : ''}`,
    open: (file: string) => `open ${file}`,
    opened: (file: string) => `handle on ${file}`,
    close: (file: string) => `close ${file}`,
    delete: (file: string) => `delete ${file}`,
    setAcl: (file: string) => `set ACL of ${file}`,
    check: (file: string, generation: number) => `check ${file}, generation ${generation}`,
    checked: (valid: boolean): string => (valid ? 'valid' : 'not valid'),
    refused: {
      permission: 'not permitted',
      'invalid-handle': 'invalid handle',
      'no-file': 'no such file',
      locked: 'locked',
      held: 'held',
      'lock-delay': 'in lock-delay',
    },
    release: (file: string) => `release ${file}`,
    get: (file: string) => `get ${file}`,
    set: (file: string, contents: string) => `set ${file} ${contents}`,
    blocked: 'wait',
    done: 'done',
    acquired: (generation: number) => `generation ${generation}`,
  },
  lines: {
    sent: (client: NodeId, master: NodeId, epoch: number, at: string) =>
      `${client} sent a KeepAlive to ${master}, for epoch ${ballotLabel(epoch)}, at ${at}.`,
    answered: (master: NodeId, at: string) => `${master} answered it at ${at}.`,
    unanswered: 'No lease has been given in reply.',
    replied: (master: NodeId, client: NodeId, lease: number, at: string) =>
      `${master} gave ${client} a lease of ${lease} ms at ${at}.`,
    received: (at: string) => `The reply was received at ${at}.`,
    undelivered: 'The reply has not been received.',
  },
  spans: {
    master: (node: NodeId, epoch: string) => ({
      row: `${node} as master`,
      label: `epoch ${ballotLabel(Number(epoch))}`,
      short: ballotLabel(Number(epoch)),
      text: `${node} counts itself as the master, in epoch ${ballotLabel(Number(epoch))}.`,
    }),
    'lock-delay': (_node: NodeId, lock: string) => ({
      row: `lock-delay of ${lock}`,
      label: 'closed',
      text: `The session of a holder has ended, and nobody may acquire ${lock} yet.`,
    }),
    write: (node: NodeId, file: string, shown: string) => ({
      row: `write of ${file} waits`,
      label: shown,
      text: `${node} blocks the write ${shown} until no client can have ${file} in a valid cache.`,
    }),
    cache: (node: NodeId, file: string, shown: string) => ({
      row: `${node} caches ${file}`,
      label: shown,
      text: `${node} may read ${shown} from its cache.`,
    }),
    jeopardy: (node: NodeId) => ({
      row: `jeopardy of ${node}`,
      label: 'grace period',
      text: `The local lease of ${node} is over. Its cache is off and its calls are blocked.`,
    }),
    handle: (node: NodeId, file: string) => ({
      row: `${node} opened ${file}`,
      label: 'handle',
      text: `${node} has a handle on ${file}.`,
    }),
    refresh: (node: NodeId, file: string) => ({
      row: `time to refresh ${file}`,
      label: 'kept',
      text: `${node} is a new master, and does not delete ${file} for lack of handles yet.`,
    }),
  },
  panels: {
    sessions: { title: 'Sessions', empty: 'The cell has no session.' },
    files: { title: 'Files and their locks', empty: 'There is no file.' },
    handles: { title: 'Handles', empty: 'No client has a handle.' },
  },
  columns: {
    session: 'session',
    standing: 'at the client',
    localLease: 'local lease until',
    lease: 'lease at the master until',
    keepAlive: 'KeepAlive',
    cache: 'cache',
    file: 'file',
    contents: 'contents',
    lock: 'lock',
    generation: 'lock generation',
    acl: 'ACL',
    client: 'client',
    rights: 'rights',
    atMaster: 'at the master',
    event: 'latest event',
  },
};
