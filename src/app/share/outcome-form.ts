/** The misses and notes of stored steps. A link has a kind's position in its table, so a new kind goes at the end. */
import * as v from 'valibot';
import type { Miss, StepNote } from './steps.ts';

const Count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const Name = v.pipe(v.string(), v.maxLength(100));
const Status = v.picklist(['up', 'down', 'paused']);
const SIDE = { node: Name, size: Count, total: Count };

type Table<T extends { readonly kind: string }> = {
  readonly [K in T['kind']]: Record<Exclude<keyof Extract<T, { readonly kind: K }>, 'kind'>, v.GenericSchema>;
};

export const MISSES: Table<Miss> = {
  'no-part': { node: Name },
  'no-split': {},
  'no-message': {},
  'not-understood': {},
  'no-leader': {},
  status: { node: Name, status: Status },
  unchanged: {},
  'nothing-to-heal': {},
  'no-packet': { packet: Name },
  'no-node': { node: Name },
  'no-timer': { node: Name, timer: v.string() },
  'not-first': { packet: Name },
  cut: { packet: Name },
  'on-connection': { packet: Name, isNotice: v.optional(v.literal(true)) },
  'not-a-client': { node: Name },
  'not-a-server': { node: Name },
  'no-session': {},
  'fixed-clients': {},
  'fixed-servers': {},
  'server-limit': { limit: Count },
  'bad-name': { node: Name },
  'name-taken': { node: Name },
  'client-name': { node: Name },
  postponed: {},
  skipped: {},
  'client-limit': { limit: Count },
  'own-disk': {},
  'no-backup': { node: Name },
  'not-a-program': { node: Name },
  recording: {},
  full: {},
  // Only a session of `attach` states a reason, and its steps are never repeated.
  stated: { why: v.never() },
  'two-groups': {},
  'no-plan-line': {},
  'no-client': {},
  'no-member': {},
  'no-slow-disk': { why: v.picklist(['no-disks', 'disk-command', 'unsupported']), node: Name },
  'waits-for-disk': { node: Name },
  'no-sync': { node: Name },
};

export const NOTES: Table<StepNote> = {
  waited: { by: Count, source: v.picklist(['plan', 'user']) },
  role: { node: Name, leads: v.boolean() },
  status: { node: Name, status: Status },
  side: SIDE,
  'leader-side': SIDE,
  split: { sizes: v.array(Count) },
  leaderless: {},
  'one-link': {},
  'several-servers': {},
  keys: { servers: Count },
};

function oneOf<T extends { readonly kind: string }>(table: Table<T>): v.GenericSchema<unknown, T> {
  const kinds = Object.entries<v.ObjectEntries>(table);
  const schema = v.union(kinds.map(([kind, fields]) => v.strictObject({ kind: v.literal(kind), ...fields })));
  return v.custom<T>((value) => v.is(schema, value));
}

export const OutcomeFields = {
  miss: v.optional(oneOf<Miss>(MISSES)),
  notes: v.optional(v.array(oneOf<StepNote>(NOTES))),
  message: v.optional(Name),
};
