/** English labels for the master, the clients, their messages and the panels. */
import type { NodeId } from '#model/protocol.ts';
import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import type { EventKind } from '#protocols/chubby/node/messages.ts';
import type { Metadata } from '#protocols/chubby/node/tables.ts';

const EVENTS: { readonly [kind in EventKind]: (file: string) => string } = {
  'contents-changed': (file) => `${file} written`,
  'child-added': (file) => `${file} added`,
  'child-removed': (file) => `${file} removed`,
  'child-changed': (file) => `${file} changed`,
  'handle-invalid': (file) => `handle on ${file} invalid`,
  'lock-acquired': (file) => `${file} locked`,
  'conflicting-request': (file) => `${file} requested`,
  'master-failed-over': () => 'master failed over',
};

export const englishView = {
  none: '–',
  master: 'master',
  leading: 'Multi-Paxos leader, which becomes the master',
  standings: { none: 'requesting a session', safe: 'safe', jeopardy: 'in jeopardy' },
  notInUse: 'not in use',
  graceUntil: (time: string) => `in jeopardy, grace until ${time}`,
  cacheOff: 'off',
  dropped: (file: string) => `${file} dropped`,
  event: (kind: EventKind, file: string) => EVENTS[kind](file),
  file: (file: string, ephemeral: boolean) => (ephemeral ? `${file} (ephemeral)` : file),
  acl: (acl: Metadata['acl']) =>
    Object.entries(acl)
      .map(([right, clients]) => `${right}: ${clients.join(', ') || 'nobody'}`)
      .join('; ') || 'any client',
  handle: {
    known: 'open',
    unknown: 'unknown',
    noMaster: 'no master',
    invalid: 'file deleted',
    noEvents: 'not subscribed',
  },
  caches: (files: string) => `cache: ${files}`,
  time: (millis: number) => `${millis} ms`,
  contents: (file: string, contents: string | null) => (contents === null ? `${file} empty` : `${file} = ${contents}`),
  session: (id: string, client: NodeId, cached: readonly string[]) =>
    `${client}’s session ${id}${cached.length === 0 ? '' : `, may cache ${cached.join(', ')}`}`,
  keepAlive: (held: boolean, events: number) =>
    events > 0 ? 'event not acknowledged' : held ? 'held' : 'none pending',
  lock(holders: readonly NodeId[], shared: boolean, closed: boolean) {
    const held = holders.length === 0 ? [] : [`${holders.join(', ')}${shared ? ' (shared)' : ''}`];
    return [...held, ...(closed ? ['lock-delay'] : [])].join(', ') || 'free';
  },
  fields: {
    sessions: 'sessions',
    session: 'session',
    master: 'last known master',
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
    answered: (master: NodeId, at: string) => `${master} replied at ${at}.`,
    unanswered: 'No reply has granted a lease yet.',
    replied: (master: NodeId, client: NodeId, lease: number, at: string) =>
      `${master} granted ${client} a lease of ${lease} ms at ${at}.`,
    received: (at: string) => `The reply was received at ${at}.`,
    undelivered: 'The reply has not been received.',
  },
  spans: {
    master: (node: NodeId, epoch: string) => ({
      row: `${node} as master`,
      label: `epoch ${ballotLabel(Number(epoch))}`,
      short: ballotLabel(Number(epoch)),
      text: `${node} considers itself the master in epoch ${ballotLabel(Number(epoch))}.`,
    }),
    'lock-delay': (_node: NodeId, lock: string) => ({
      row: `lock-delay of ${lock}`,
      label: 'unavailable',
      text: `A holder’s session has ended, and no client may acquire ${lock} yet.`,
    }),
    write: (node: NodeId, file: string, shown: string) => ({
      row: `blocked write to ${file}`,
      label: shown,
      text: `${node} blocks the write ${shown} until no client can have ${file} in a valid cache.`,
    }),
    cache: (node: NodeId, file: string, shown: string) => ({
      row: `${node} caches ${file}`,
      label: shown,
      text: `${node} may read ${shown} from its cache.`,
    }),
    jeopardy: (node: NodeId) => ({
      row: `${node} in jeopardy`,
      label: 'grace period',
      text: `${node}’s local lease has expired. Its cache is disabled and its calls are blocked.`,
    }),
    handle: (node: NodeId, file: string) => ({
      row: `${node} opened ${file}`,
      label: 'handle',
      text: `${node} has a handle on ${file}.`,
    }),
    refresh: (node: NodeId, file: string) => ({
      row: `time to refresh ${file}`,
      label: 'kept',
      text: `${node} is a new master, so it does not delete ${file} yet, even if it knows of no handles on it.`,
    }),
  },
  panels: {
    sessions: { title: 'Sessions', empty: 'The cell has no sessions.' },
    files: { title: 'Files and their locks', empty: 'There are no files.' },
    handles: { title: 'Handles', empty: 'No client has a handle.' },
  },
  columns: {
    session: 'session',
    standing: 'client state',
    localLease: 'local lease until',
    lease: 'lease on master until',
    keepAlive: 'KeepAlive',
    cache: 'cache',
    file: 'file',
    contents: 'contents',
    lock: 'lock',
    generation: 'lock generation',
    acl: 'ACL',
    client: 'client',
    rights: 'rights',
    atMaster: 'on the master',
    event: 'latest event',
  },
};
