/** English strings for the database lock. */
import { defineStrings } from '#model/language.ts';
import { asTyped, scenarioTexts, noteTexts, titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import { commonScenariosEnglish } from '#protocols/shared/locks/strings/en-scenarios.ts';
import type { NoteParams, RowRule } from '#protocols/row-lock/node/notes.ts';
import type { ValueOf } from '#protocols/shared/kit/strings/protocol-strings.ts';
import type { ServiceStrings } from '#protocols/shared/locks/strings/en.ts';
import type { ROW_SETTINGS } from '#protocols/row-lock/node/settings.ts';
import type { ROW_TIMERS } from '#protocols/row-lock/node/state.ts';
import type { ScenarioId } from '#protocols/row-lock/scenarios/scenarios.ts';
import { englishView } from './en-view.ts';

export type RowStrings = ServiceStrings<{
  rules: RowRule;
  properties: object;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: (typeof ROW_SETTINGS)[number]['key'];
  values: ValueOf<typeof ROW_SETTINGS>;
  timers: (typeof ROW_TIMERS)[number];
  view: typeof englishView;
}>;

const notes = noteTexts<NoteParams, RowRule>({
  'row-taken': ({ client, lock, token, from, blind }, node) => `${node} assigns the row ${lock} to ${client}
    ${from === null ? 'The row was free.' : blind ? `The update is unconditional, so it overwrites the owner ${from}.` : `${from}’s lease is considered expired.`} The token is now ${token}.`,
  'row-busy': ({ client, lock, owner }, node) => `${node} does not assign ${lock} to ${client}
    The row belongs to ${owner}, so the update’s condition is false.`,
  'take-outdated': ({ client, lock }, node) => `${node} ignores a late request for ${lock}
    ${client} is no longer waiting for it, and might never unlock the row. The lab’s database records each client’s latest finished attempt to detect this.`,
  'row-selected': ({ client, lock, owner }, node) => `${node} returns the row ${lock} to ${client}
    It ${owner === null ? 'is free' : `belongs to ${owner}`}. That may change before the response arrives.`,
  'row-renewed': ({ client, lock, version, own }, node) => `${node} renews ${lock} for ${client}
    ${own ? `The row is now at version ${version}.` : `${client}’s grant had ended, but the update does not check that and makes it the owner again.`}`,
  'renewal-refused': ({ client, lock }, node) => `${node} does not renew ${lock} for ${client}
    The row no longer has this owner and this token.`,
  'row-released': ({ client, lock, owner, deleted }, node) => `${node} frees ${lock}
    ${owner === client ? `${client} has released it.` : `${client} has released it, although the row belonged to ${owner}.`} ${deleted ? 'The row is deleted along with its token.' : 'The row stays and keeps its token.'}`,
  'release-refused': ({ client, lock }, node) => `${node} leaves the row ${lock} unchanged
    The row does not belong to the grant that ${client} wants to release.`,
  'row-freed': ({ lock, owner, why }, node) => `${node} frees ${lock}
    ${why === 'operator' ? `An operator has taken it from ${owner}, which is not notified.` : `The lock was tied to ${owner}’s connection, which has closed.`}`,
  'commits-flushed': (_, node) => `${node} syncs its latest commits to disk
    It has already acknowledged them, but until now a crash would have lost them.`,
  'watches-version': ({ lock, version, lease }, node) => `${node} starts timing the lease on ${lock}
    If the row still has version ${version} in ${lease} ms, its holder has not renewed it.`,
  'row-unchanged': ({ lock, version, lease }, node) => `${node} tries to take ${lock} from its holder
    The row has stayed at version ${version} for ${lease} ms. The update succeeds only if the version is still the same.`,
  'stamp-passed': ({ lock, until, clock }, node) => `${node} tries to take ${lock} from its holder
    The holder wrote an expiry time of ${until} ms, and ${node}’s clock reads ${clock} ms. These times come from two different clocks.`,
});

const english: RowStrings = {
  name: 'Database lock',
  system: 'A database lock',
  promise:
    'The lock is a row in one database, acquired with a conditional update. It is as safe and as available as that database.',
  survives: [
    'a holder that crashes: a waiting client takes the lock when the lease expires',
    'clocks that show different times, as long as they run at the same rate',
    'a restart of the database, if its commits are synchronous',
  ],
  fails: [
    'a holder that is paused beyond its lease: only the resource can refuse its write',
    'work that outlasts a lease without renewals, unless the application stops by itself',
    'a database that is down: no client can acquire or renew a lock',
    'fairness: waiting clients poll, and any of them may win',
    'a jump of the database’s clock, if leases expire by that clock: they end early or late',
  ],
  differences: [
    'With PostgreSQL 15.18 and psycopg2 2.9, the holder of an advisory lock learns of a restart only at its next statement. Here it notices at once.',
    'PostgreSQL can lose the asynchronous commits of up to three times `wal_writer_delay`, which is 600 ms by default. Here the limit is 200 ms.',
  ],
  rules: titledTexts({
    'conditional-take': `Take the row in one statement
      One conditional update checks that the row is free and takes it. Without this rule, a client reads the row first and updates it in a second statement.`,
    'token-rises': `Keep the row and its token
      A release keeps the row, so that the next holder gets a higher token. Without this rule, the row is deleted.`,
    'renew-own-term': `Renew only your own grant
      A renewal changes the row only if it still has this owner and this token.`,
    'relative-lease': `Time the lease instead of comparing clocks
      A waiting client takes over a row that has stayed unchanged for a full lease. Without this rule, it compares the holder’s timestamp with its own clock. Applies when the expiry is “unchanged”.`,
    'release-own': `Release only your own grant
      A release frees the row only if it still has this owner and this token.`,
    'same-transaction': `Check the lock in the writing transaction
      If the data is in the same database, each transaction also checks the lock row. Applies when the protection is “transaction”.`,
  }),
  properties: {},
  notes,
  scenarios: {
    ...commonScenariosEnglish,
    ...scenarioTexts({
      'late-packet': `A late write, without any pause
        c1’s write is delayed in the network, and c1 crashes. The write arrives after c2 has used the lock.`,
      'writes-fenced-only': `Tokens on writes only
        c2 has read but not yet written, so the resource has not seen its token and accepts c1’s write.`,
      'forgotten-token': `The resource forgets the highest token
        The resource restarts while c1 is paused. Afterwards it accepts the old token again.`,
      'no-version-check': `A write without a version check
        The resource could refuse a write to a list that has changed since it was read. Here it does not check.`,
      'late-starter': `A late read locks out the holder
        The resource records which client read last. c1’s read arrives after its lease has expired, so the write from the real holder, c2, is refused.`,
      'look-then-write': `Check, then write
        Both clients see a free row, and both write their name into it.`,
      'no-expiry': `A lock without a lease
        The holder crashes, and its row stays taken. Only an operator can free it, with end-session c1.`,
      'lock-of-a-connection': `A lock that ends with its connection
        The holder crashes, and the database frees the lock as soon as it notices the lost connection.`,
      'renew-deadline': `The Kubernetes renew deadline
        The lease is 1500 ms, the renew deadline 1000 ms and the retry period 200 ms. c1 is partitioned and stops well before c2 takes the row.`,
      'work-outlasts-lease': `The work outlasts the lease
        Nothing fails and no client is paused. The job takes longer than a lease that is never renewed, so c2 starts while c1 is still working.`,
      'skewed-clock': `A clock that is two seconds ahead
        c2 compares c1’s timestamp with its own clock, and takes a lock that c1 has only just acquired.`,
      'old-term-renews': `A former holder renews
        c1 resumes after c2 has taken the row. Its renewal makes it the owner again.`,
      'late-unlock': `A former holder unlocks
        c1 resumes after c2 has taken the row, and its release frees c2’s lock.`,
      'deleted-row': `Deleting the row resets the token
        The third holder gets token 1, so the resource refuses it although it holds the lock.`,
      'check-outside-transaction': `Data in the same database, but no check
        The writing transaction could check the lock row and would then need no token. Here it does not check.`,
    }),
  },
  settings: titledTexts({
    expiry: `Expiry
      How an unresponsive holder loses its lock. unchanged: a waiting client sees the same version for a full lease. database-clock: the database’s clock passes the lease expiry time. connection: the holder’s connection closes. never: the lock does not expire.`,
    lease: `Lease
      How long a lock lasts without a renewal. The DynamoDB lock client’s example uses 10 s, and Kubernetes uses 15 s.`,
    renewEvery: `Renew every
      How often a holder renews its lease. 0 means never, which is ShedLock’s default. The DynamoDB lock client’s example uses 3 s; Kubernetes renews every 2 s, its retry period.`,
    renewDeadline: `Renew deadline
      A holder stops using its lock after failing to renew it for this long. Kubernetes uses 10 s. It always stops just before its lease ends at the latest; with 0, that is the only deadline.`,
    poll: `Poll interval
      How often a waiting client tries to take the row. Kubernetes polls every 2 s.`,
    synchronousCommit: `Synchronous commit
      On: each change to a row is synced to disk before the response. Off: it is synced up to 200 ms later, as in PostgreSQL. Any crash before then loses the change, so two clients can get the same token.`,
  }),
  values: asTyped('unchanged', 'database-clock', 'connection', 'never'),
  timers: {
    poll: 'next poll',
    unchanged: 'holder’s lease',
    renew: 'renewal of',
    lease: 'lease of',
    flush: 'next sync to disk',
  },
  view: englishView,
};

export const rowStrings = defineStrings('row', english);
