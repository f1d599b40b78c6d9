/** English strings shared by all lock services. */
import { quantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { asTyped, titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import type { CycleTimer } from '#protocols/shared/locks/node/cycle.ts';
import type { LockSetting } from '#protocols/shared/locks/node/settings.ts';
import type { ProtocolVocabulary, StringsOf } from '#protocols/shared/kit/strings/protocol-strings.ts';
import { englishConditions, englishFailures, englishProperties, englishRules } from './en-properties.ts';
import { englishNotes } from './en-notes.ts';
import { englishView } from './en-view.ts';

export type ServiceStrings<A extends ProtocolVocabulary> = Omit<
  StringsOf<A>,
  'client' | 'epoch' | 'epochText' | 'slotText'
> & {
  /** Formats a number of servers, if the service does not call them “lock servers”. */
  lockServers?(count: number): string;
};

/** Every translation must have the same shape as the English strings. */
export type LockStrings = typeof english;

const english = {
  epoch: 'term',
  lockServers: (count: number) => quantity(count, 'lock server'),
  cluster: (lockServers: string, resource: NodeId | null) =>
    `${lockServers}; ${resource === null ? 'there is no' : `${resource} is the`} protected resource`,
  rules: englishRules,
  properties: englishProperties,
  failures: englishFailures,
  conditions: englishConditions,
  notes: englishNotes,
  settings: titledTexts<LockSetting>({
    protection: `Resource protection
      What the resource checks before it accepts a write. token: it has not seen a higher fencing token. owner: no other holder has read since this client did. version: the list is unchanged since it was read. transaction: the lock service stores the lists itself and checks the lock as part of the write. Not every service supports all four.`,
    work: `Work time under the lock
      How long a client works between its read and its write.`,
    writeAfter: `Delay from check to write
      The time between a client’s last check of its lock and its write.`,
    retryAfter: `Client retries after
      How long a client waits for a response before it resends its request.`,
    giveUpAfter: `Client gives up after
      How long a client may spend waiting for and using a lock before it abandons the operation. Unless you set it, it grows with the lease.`,
    resource: `Resource
      The server that stores the protected lists. It is not part of the lock service. If empty, the last server is used.`,
  }),
  values: asTyped('token', 'owner', 'version', 'transaction'),
  timers: {
    work: 'work timer',
    write: 'write timer',
    resend: 'resource request retry',
    deadline: 'operation timeout',
    workload: 'next cycle',
  } satisfies { readonly [timer in CycleTimer]: string },
  view: englishView,
};

export const lockStrings = defineStrings('lock', english);
