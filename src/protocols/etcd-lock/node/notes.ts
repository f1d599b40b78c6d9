/** The notes with which etcd's servers and clients explain their steps. */
import { ruleChecker, type NodeId } from '#model/protocol.ts';
import { notable, noteSources, type ParamsOf } from '#protocols/shared/kit/node/notes.ts';
import { callNotes } from '#protocols/shared/locks/node/leader-client.ts';

export const MUTEX = 'etcd concurrency';
export const LESSOR = 'etcd lessor';
const SERVER = 'etcd server';
export const API = 'etcd API';

export type EtcdRule =
  | 'revoke-by-log'
  | 'revoke-only-as-leader'
  | 'extend-on-promotion'
  | 'expired-is-expired'
  | 'create-once'
  | 'oldest-owns'
  | 'wait-for-next-older'
  | 'watch-from-revision'
  | 'check-key-after-wait'
  | 'guard-writes';

export const ruleOn = ruleChecker<EtcdRule>();

const note = noteSources<EtcdRule>();

type Lease = { lease: number; client: NodeId };
type Asked = { client: NodeId; key: string };

export const OWN_NOTES = {
  'lease-granted': note<Lease & { ttl: number }>(API),
  'lease-renewed': note<Lease & { ttl: number; expired: boolean; cleared: boolean }>(LESSOR, 'expired-is-expired'),
  'keep-alive-waits': notable(note<Lease>(LESSOR, 'expired-is-expired')),
  'lease-not-found': note<Lease>(API),
  'lease-ran-out': notable(note<Lease & { logged: boolean; confirms: boolean }>(LESSOR, 'revoke-by-log')),
  'revocation-confirmed': note<Lease>(SERVER, 'revoke-only-as-leader'),
  'lease-revoked': notable(note<Lease & { keys: readonly string[]; revision: number; operator: boolean }>(API)),
  'revocation-dropped': notable(note<Lease>(LESSOR, 'revoke-only-as-leader')),
  'revocation-forwarded': notable(note<Lease & { leader: NodeId }>(LESSOR, 'revoke-only-as-leader')),
  'lessor-promoted': note<{ leases: number; millis: number | null; checkpoints: number }>(
    LESSOR,
    'extend-on-promotion',
  ),
  'checkpoint-proposed': note<Lease & { remaining: number }>(LESSOR),
  'checkpoint-cleared': note<Lease>(LESSOR),
  'checkpoint-used': notable(note<Lease & { remaining: number; millis: number }>(LESSOR)),
  'lessor-demoted': note<Record<string, never>>(LESSOR, 'revoke-only-as-leader'),
  'key-created': note<Asked & { revision: number; owner: string }>(MUTEX, 'oldest-owns'),
  'key-exists': notable(note<Asked & { created: number; again: number | null }>(MUTEX, 'create-once')),
  'key-deleted': note<Asked & { revision: number | null }>(MUTEX),
  'guard-skipped': note<{ client: NodeId; lock: string }>(MUTEX, 'guard-writes'),
  'watch-set': note<Asked & { gone: boolean }>(API, 'watch-from-revision'),
  'watch-fires': note<Asked & { past: boolean; snapshot: boolean }>(API, 'watch-from-revision'),
  'watch-cancelled': notable(note<Asked & { isNew: boolean }>(SERVER)),
  'watch-stays': notable(note<{ server: NodeId }>(API)),
  'watch-moves': note<{ from: NodeId; to: NodeId }>(API),
  'watch-fails': notable(note<{ key: string }>(MUTEX)),
  'waits-for-key': note<{ key: string; revision: number }>(MUTEX, 'wait-for-next-older'),
  'no-older-key': note<{ key: string; checks: boolean }>(MUTEX, 'check-key-after-wait'),
  'header-token': note<{ key: string; created: number; revision: number }>(MUTEX),
  'own-key-lost': notable(note<{ key: string; exists: boolean }>(MUTEX, 'check-key-after-wait')),
};

export const ETCD_NOTES = { ...callNotes(MUTEX, SERVER), ...OWN_NOTES };

export type NoteParams = ParamsOf<typeof OWN_NOTES>;
