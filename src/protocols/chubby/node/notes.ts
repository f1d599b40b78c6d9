/** The notes with which the master and the client library explain their steps. */
import { ruleChecker, type NodeId } from '#model/protocol.ts';
import { notable, noteSources, type ParamsOf } from '#protocols/shared/kit/node/notes.ts';
import type { EventKind, Refusal, Right } from './messages.ts';

export const CELL = 'Chubby paper §2.2';
export const FILES = 'Chubby paper §2.3';
export const LOCKS = 'Chubby paper §2.4';
export const EVENTS = 'Chubby paper §2.5';
const API = 'Chubby paper §2.6';
export const CACHING = 'Chubby paper §2.7';
export const SESSIONS = 'Chubby paper §2.8';
export const FAIL_OVERS = 'Chubby paper §2.9';

export type ChubbyRule =
  | 'keepalive-waits'
  | 'lease-forward-only'
  | 'client-lease-shorter'
  | 'jeopardy'
  | 'master-lease'
  | 'lease-holds-promises'
  | 'epoch'
  | 'conservative-fail-over'
  | 'invalidate-before-write'
  | 'lock-delay';

export const ruleOn = ruleChecker<ChubbyRule>();

const note = noteSources<ChubbyRule>();

type Client = { client: NodeId };
type File = { file: string };
type Contents = File & { contents: string | null };
type Sequencer = File & { generation: number };

export const CHUBBY_NOTES = {
  'becomes-master': notable(
    note<{ sessions: number; lease: number; waits: boolean }>(FAIL_OVERS, 'conservative-fail-over'),
  ),
  'fail-over-complete': notable(note<Record<string, never>>(FAIL_OVERS, 'conservative-fail-over')),
  'ceases-as-master': notable(note<Record<string, never>>(FAIL_OVERS)),
  'master-lease-over': notable(note<Record<string, never>>(CELL, 'master-lease')),
  'master-lease-back': note<{ lease: number | null }>(FAIL_OVERS, 'master-lease'),
  'not-master': note<Client & { lapsed: boolean }>(CELL),
  'other-epoch': note<Client & { older: boolean }>(FAIL_OVERS, 'epoch'),
  'old-call': note<Client>(SESSIONS),
  'session-created': note<Client & { session: string }>(SESSIONS),
  'keepalive-held': note<Client>(SESSIONS, 'keepalive-waits'),
  'lease-extended': note<Client & { lease: number; events: number; shortened: boolean }>(
    SESSIONS,
    'lease-forward-only',
  ),
  'ends-session': notable(note<Client & { session: string; why: 'expired' | 'operator' }>(SESSIONS)),
  'session-is-over': note<Client>(SESSIONS),
  'lock-delayed': notable(note<File & { delay: number }>(LOCKS, 'lock-delay')),
  'lock-delay-over': notable(note<File>(LOCKS, 'lock-delay')),
  'call-blocked': note<Client & File & { why: 'fail-over' | 'held' | 'lock-delay' }>(LOCKS),
  'lock-granted': notable(note<Client & File & { generation: number; shared: boolean }>(LOCKS)),
  'lock-released': note<Client & File & { held: boolean }>(LOCKS),
  'file-read': note<Client & Contents & { cachable: boolean }>(CACHING),
  'write-waits': notable(note<Client & File & { caches: readonly NodeId[] }>(CACHING, 'invalidate-before-write')),
  'file-written': notable(note<Client & Contents & { generation: number }>(CACHING, 'invalidate-before-write')),
  'call-refused': notable(note<Client & File & { why: Refusal; handle: boolean }>(API)),
  'file-deleted': notable(note<Client & File>(API)),
  'acl-changed': notable(note<Client & File & { right: Right; clients: readonly NodeId[] | null }>(FILES)),
  'handle-opened': notable(
    note<Client & File & { created: boolean; ephemeral: boolean; rights: readonly Right[]; events: boolean }>(API),
  ),
  'handle-closed': note<Client & File>(API),
  'handle-recreated': notable(note<Client & File>(FAIL_OVERS)),
  'handle-stays-closed': notable(note<Client & File>(FAIL_OVERS)),
  'keeps-ephemerals': notable(note<{ files: readonly string[]; delay: number }>(FAIL_OVERS)),
  'refresh-time-over': note<Record<string, never>>(FAIL_OVERS),
  'deletes-ephemeral': note<File & { instance: number }>(FILES),
  'ephemeral-deleted': notable(note<File>(FILES)),
  'event-raised': note<File & { clients: readonly NodeId[]; kind: EventKind }>(EVENTS),
  'sequencer-checked': notable(note<Client & Sequencer & { shared: boolean; valid: boolean }>(LOCKS)),

  'asks-about-sequencer': note<Client & Sequencer>(LOCKS),
  'check-pending': note<Client & { full: boolean }>(LOCKS),
  'sequencer-judged': note<Client & Sequencer & { valid: boolean }>(LOCKS),

  'seeks-master': note<Record<string, never>>(CELL),
  'finds-master': note<{ master: NodeId }>(FAIL_OVERS, 'epoch'),
  'local-lease': note<{ lease: number; left: number }>(SESSIONS, 'client-lease-shorter'),
  'in-jeopardy': notable(note<{ grace: number }>(SESSIONS, 'jeopardy')),
  'ignores-lease-end': notable(note<Record<string, never>>(SESSIONS, 'jeopardy')),
  'safe-again': notable(note<Record<string, never>>(SESSIONS, 'jeopardy')),
  'session-expired': notable(note<{ why: 'grace' | 'told' }>(SESSIONS, 'jeopardy')),
  'cache-invalidated': note<{ file: string | null }>(CACHING),
  'cache-hit': note<Contents>(CACHING),
  'file-received': note<Contents & { cached: boolean }>(CACHING),
  'call-abandoned': notable(note<File & { op: string; write: boolean; why: 'expired' | 'timeout' }>(SESSIONS)),
  'call-impossible': note<File & { op: 'open' | 'close' | 'sequencer' }>(API),
  'sequencer-given': note<Sequencer & { shared: boolean }>(API),
  'event-received': notable(note<File & { kind: EventKind }>(EVENTS)),
};

export type NoteParams = ParamsOf<typeof CHUBBY_NOTES>;
