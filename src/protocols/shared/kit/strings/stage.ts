/** The stage's texts that several protocols share. */
import { quantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';

const en = {
  empty: 'empty',
  yes: 'yes',
  no: 'no',
  ok: 'ok',
  done: 'done',
  stored: 'stored',
  refused: 'refused',
  leader: 'leader',
  follower: 'follower',
  value: (key: string, value: string) => `${key} = ${value}`,
  /** Changes to a key-value store. */
  change: {
    append: (key: string, value: string) => `append ${value} to ${key}`,
    cas: (key: string, from: string, to: string) => `${key}: ${from} → ${to}`,
    delete: (key: string) => `delete ${key}`,
    read: (key: string) => `read ${key}`,
    add: (key: string, amount: number) => `${key} ${amount < 0 ? '−' : '+'} ${Math.abs(amount)}`,
    check: (key: string, value: string) => `if ${key} = ${value}`,
    transfer: (amount: number, from: string, to: string) => `move ${amount}: ${from} → ${to}`,
  },
  /** What a client asks for, and what it got. `values` is a text such as "x = 1". */
  client: {
    write: (values: string) => `write ${values}`,
    wrote: (values: string) => `wrote ${values}`,
    read: (values: string) => `read ${values}`,
    readNothing: (key: string) => `${key} has no value`,
    appended: (value: string) => `appended ${value}`,
    deleted: (key: string) => `deleted ${key}`,
    unchanged: (key: string) => `${key} not changed`,
    committed: 'committed',
    newSession: 'new session',
    redirect: (leader: string | null) => (leader === null ? 'no leader' : `ask ${leader}`),
    busy: 'try later',
    expired: 'session expired',
  },
  lease: {
    left: (millis: number) => `lease: ${millis} ms left`,
    expired: 'lease expired',
    expiredInPause: 'paused past lease',
    none: 'no lease',
  },
  /** Messages of a replicated log. */
  log: {
    voteRequest: 'vote?',
    copy: 'new entry',
    entries: (count: number) => quantity(count, 'entry', 'entries'),
    members: (count: number) => quantity(count, 'member'),
    committed: 'committed',
    snapshot: 'snapshot',
  },
};

export const sharedStageStrings = defineStrings('shared-stage', en);

export type SharedStageStrings = typeof en;
