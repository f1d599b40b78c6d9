/** English for Chubby. */
import type { PropertyParams } from '#protocols/chubby/verify/properties.ts';
import { propertyTexts, scenarioTexts, titledTexts } from '#protocols/kit/strings/texts.ts';
import { commonScenariosEnglish } from '#protocols/locks/strings/en-scenarios.ts';
import type { ChubbyRule, NoteParams } from '#protocols/chubby/node/notes.ts';
import type { CHUBBY_SETTINGS } from '#protocols/chubby/node/settings.ts';
import type { LIBRARY_TIMERS, MASTER_TIMERS, RESOURCE_TIMERS } from '#protocols/chubby/node/state.ts';
import type { ScenarioId } from '#protocols/chubby/scenarios/scenarios.ts';
import type { ServiceStrings } from '#protocols/locks/strings/en.ts';
import { englishNotes, RIGHT_TO, shown } from './en-notes.ts';
import { englishView } from './en-view.ts';

export type ChubbyStrings = ServiceStrings<{
  rules: ChubbyRule | 'fence-writes';
  properties: PropertyParams;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: (typeof CHUBBY_SETTINGS)[number]['key'];
  values: never;
  timers: (typeof MASTER_TIMERS | typeof LIBRARY_TIMERS | typeof RESOURCE_TIMERS)[number];
  view: typeof englishView;
}>;

const properties = propertyTexts<PropertyParams>(
  {
    CacheTrue: `Caches are true
      A client that would answer from its cache has the contents that the cell has stored. Not promised with wrong clocks, nor after an operator has ended a session.`,
    PromptInvalidation: `Invalidations arrive at once
      A running client acknowledges an invalidation within a few message delays. Promised only in a run without faults.`,
    OneMaster: `One master answers
      Once a new master has begun, no former one extends a lease, reads a file or checks a sequencer. Not promised with wrong clocks.`,
    SessionOutlivesMaster: `Sessions outlive the master
      Faults of replicas alone never make a master end a session that its client has not given up.`,
    DelayHeld: `The lock-delay is kept
      When a holder’s session ends, nobody gets the lock within that holder’s lock-delay. Not promised with wrong clock rates.`,
    GenerationRises: `Generations count the times a lock was taken
      The generation rises by one when a lock goes from free to held, and stays when a reader joins others.`,
    SequencerTrue: `Sequencers are checked correctly
      The master calls a sequencer valid exactly while the lock is held in that mode and generation. Not promised with wrong clocks.`,
    AccessChecked: `ACLs are enforced
      A call succeeds only with a right that its handle has, or without a handle one that the ACL gives. Not promised with wrong clocks, nor for reads after an operator has ended a session.`,
    EphemeralKept: `An open ephemeral file stays
      The master does not delete an ephemeral file as unused while a client whose session lives has it open.`,
    EphemeralDeleted: `An unused ephemeral file is deleted
      It is gone about three leases after its last client closed it or crashed, at the latest. Promised only in a run without other faults.`,
    PromptEvents: `Events arrive at once
      A client that subscribes to a file hears of a write within a few message delays. Promised only in a run without faults.`,
    JeopardyPassed: `A session comes out of jeopardy
      A client’s local lease runs out, and a master answers within the grace period.`,
  },
  {
    CacheTrue: ({ client, file, cached, contents }) =>
      `${client} would read ${file} from its cache, where it is ${shown(cached)}. Since then ${shown(contents)} has been written.`,
    PromptInvalidation: ({ client, file, waited }) =>
      `${client} runs and can be reached, and after ${waited} ms it has not acknowledged the invalidation of ${file}.`,
    OneMaster: ({ node, since }) => `${node} answers a client as the master, ${since} ms after a later master began.`,
    SessionOutlivesMaster: ({ node, client, since }) =>
      `${node} ends the session of ${client}, which runs and can be reached, ${since} ms after the latest master began.`,
    DelayHeld: ({ client, lock, other, passed, delay }) =>
      `${client} gets ${lock} ${passed} ms after the session of ${other} ended, and the lock-delay is ${delay} ms.`,
    GenerationRises: ({ client, lock, token, before, free }) =>
      `${client} gets ${lock} with generation ${token}. The lock was ${free ? 'free' : 'held'}, and had generation ${before}.`,
    SequencerTrue: ({ node, file, generation, valid }) =>
      `${node} calls generation ${generation} of ${file} ${valid ? 'valid, and nobody holds' : 'invalid, and a client holds'} the lock in that mode and generation.`,
    AccessChecked: ({ client, file, right }) =>
      `${client} is allowed to ${RIGHT_TO[right]} ${file}, and does not have that right.`,
    EphemeralKept: ({ node, client, file }) =>
      `${node} proposes to delete ${file}, which ${client} has open in a session that lives.`,
    EphemeralDeleted: ({ file, waited }) =>
      `The ephemeral file ${file} still exists, and no client has used it for ${waited} ms.`,
    PromptEvents: ({ client, file, waited }) =>
      `${client} subscribes to ${file}, and ${waited} ms after a write it has not heard of it.`,
    JeopardyPassed: ({ client }) => `The session of ${client} was in jeopardy, and is safe again.`,
  },
);

export const english: ChubbyStrings = {
  name: 'Chubby',
  promise:
    'Locks and small files in a cell of replicas on Multi-Paxos. A session’s lease covers its locks and its cache, and outlives the master.',
  survives: [
    'the crash of a minority of the replicas, the master included',
    'a cell without a master, for the rest of the lease and the grace period',
    'a holder that crashes: the lock is free after its lease and the lock-delay',
    'a client that is cut off: it stops using its locks and its cache before its lease ends',
  ],
  fails: [
    'a holder that is paused beyond lease and lock-delay: only the resource can refuse its write',
    'clocks that jump or run at very different rates: two masters may answer, and caches may be stale',
    'quick writes while a client with a cached copy is silent: they wait for its lease',
    'fairness: no order of waiting clients is promised',
  ],
  rules: titledTexts({
    'keepalive-waits': `Hold the KeepAlive
      The master answers a KeepAlive when the lease is nearly over or it has an event. Without the rule it answers at once, and events wait for the client’s next KeepAlive.`,
    'lease-forward-only': `Never shorten a lease
      The master may move the end of a lease forward, and never back. It matters when leases differ in length: see the setting “Lease of a busy master”.`,
    'client-lease-shorter': `The client’s lease is shorter
      A client counts its lease from when it sent the KeepAlive, and allows for a faster clock at the master. Without the rule it counts the whole lease from the reply’s arrival.`,
    jeopardy: `Jeopardy
      When its local lease ends, a client empties its cache and blocks its calls. If no master answers within the grace period, the session has expired.`,
    'master-lease': `Answer only within the master lease
      The master answers alone only while a majority has promised to elect no other.`,
    'lease-holds-promises': `No promise to others during the master lease
      A rule of Multi-Paxos: a replica that has heard from the master within an election timeout promises no other ballot. Without it a new master can be elected while the old one still has its lease.`,
    epoch: `Refuse calls of another epoch
      Each call carries the epoch of the master that it is meant for. A new master does not remember which calls were executed, and refuses the old ones.`,
    'conservative-fail-over': `Assume the worst after a fail-over
      A new master gives each session the longest lease, and serves calls when all have emptied their caches or expired. Without the rule it gives a quarter of a lease and serves at once.`,
    'invalidate-before-write': `Invalidate caches before a write
      A write waits until each client that may have cached the file has dropped it or has lost its session.`,
    'lock-delay': `Lock-delay
      A lock whose holder’s session ended stays closed for a while. That protects resources that check no sequencer from requests that are a little late.`,
    'fence-writes': `Check the sequencer
      A sequencer is a lock’s name, mode and generation; the generation is the fencing token. The resource refuses a write with a lower one than it has seen. In use with the protection “token”.`,
  }),
  properties,
  notes: englishNotes,
  scenarios: {
    ...commonScenariosEnglish,
    ...scenarioTexts({
      'primary-election': `Electing a primary
        c1 and c2 ask for the lock, and the winner writes its name into the file. c3 reads and caches the name, and is told when it changes.`,
      'readers-together': `Readers together, a writer alone
        c1 and c2 share the lock and its generation. c3 gets it when both have released it.`,
      'try-acquire': `An election without waiting
        c1 and c2 try the lock, and c2 is refused. Events tell c2 that the lock is taken and the file written, and c1 that its lock is wanted.`,
      'ephemeral-file': `A file that shows who is alive
        c1 keeps an ephemeral file open, and crashes. When its session has ended the file is deleted, and c2, which watches the directory, is told.`,
      'handles-after-fail-over': `Handles outlive the master
        The new master knows no handle. c1 refreshes the one on its ephemeral file e, and uses the one on x. c2 has crashed, and its file f stays until the time to refresh is over.`,
      'access-control': `An ACL is checked when a file is opened
        c1 takes the right to write x for itself alone. c2 still writes with the handle that it had, and is refused once it has closed it.`,
      'deleted-file': `A handle on a deleted file
        c1 deletes x and creates it again. The handle of c2 is for the earlier file: c2 is told so, and has to open x again.`,
      'check-sequencer': `The resource asks the cell
        The write of c1 arrives after its session has ended, and before anybody else has the lock. The resource has seen no higher generation, but the master says that the sequencer is not valid.`,
      'own-lock-delay': `A lock-delay that the client chooses
        c1 locks x with a lock-delay of 200 ms and y with the cell’s 1000 ms, and crashes. c2 gets x 800 ms before c3 gets y.`,
      'jeopardy-and-back': `Jeopardy, and back
        The cell has no master for about three leases. c1 blocks, empties its cache, and keeps its lock.`,
      'jeopardy-and-expired': `Jeopardy, and expired
        The cell has no master for longer than the rest of the lease and the grace period. c1 gives up a lock that nobody else has asked for.`,
      'delayed-request': `A delayed request meets the sequencer
        The write of c1 is held up in the network for longer than lease and lock-delay. Its generation is old when it arrives.`,
      'sleeping-cache': `A write waits for a sleeping cache
        c2 has cached x and is paused. The write of c1 waits until the lease of c2 has run out.`,
      'write-does-not-wait': `A write that waits for no cache
        c2 is cut off, and the invalidation does not reach it. It reads the old contents after the write is confirmed.`,
      'no-lock-delay': `No lock-delay
        c2 gets the lock as soon as the session of c1 ends. With the delay, the late write of c1 would come before c2 begins.`,
      'no-jeopardy': `A client that ignores the end of its lease
        c1 is cut off and goes on relying on its lock, which c2 gets.`,
      'late-invalidation': `KeepAlives that are answered at once
        The master has no KeepAlive of c2 to answer. The write of c1 waits until c2 sends its next one.`,
      'lease-from-arrival': `A lease counted from the reply’s arrival
        The reply took 10 ms, so c1 relies on its lock 10 ms longer than the master keeps it.`,
      'lease-moves-back': `A master that shortens a lease
        With three sessions the master is busy and gives long leases. With two it gives c1 a short one, while c1 still relies on the long one.`,
      'hasty-fail-over': `A new master that waits for nobody
        The new master does not know that c2 has cached x, and confirms a write. c2 reads the old contents.`,
      'old-master': `The old master wakes up
        n1 is paused and cut off from the other replicas, and they elect a new master. n1 wakes up and reads an old file for c2.`,
      'two-masters': `Two masters answer reads
        n2 does not hear n1, and is elected while n1 still has its master lease. c1 writes b and reads it at n2; then c2 reads a at n1.`,
      'old-packet': `A packet for the former master
        A release of c1 is delayed. c1 releases again and locks again, the only replica restarts, and then the old packet arrives.`,
    }),
  },
  settings: titledTexts({
    sessionLease: `Session lease
      By how much the master extends a lease when it answers a KeepAlive. Chubby’s default is 12 s.`,
    grace: `Grace period
      How long a client in jeopardy waits for a master. Chubby’s default is 45 s.`,
    lockDelay: `Lock-delay
      How long a lock stays closed after its holder’s session has ended. A client may choose less: lock x 200ms. Chubby’s bound is 60 s.`,
    clockBound: `Bound on the master’s clock
      How much faster than its own a client assumes the master’s clock may run. The paper names no figure.`,
    busyFactor: `Lease of a busy master
      A master with three or more sessions gives leases that are this many times as long. Under heavy load Chubby goes from 12 s to about 60 s.`,
    refreshTime: `Time to refresh handles
      How long a new master keeps ephemeral files on which it knows no handle. In Chubby it is about a minute.`,
    checkSequencers: `Resource checks sequencers with the cell
      Before each read and write the resource asks the master whether the sequencer is still valid. Its own protection stays in use.`,
  }),
  values: {},
  timers: {
    session: 'lease of session',
    reply: 'KeepAlive reply for',
    'lock-delay': 'lock-delay of',
    'local-lease': 'local lease',
    grace: 'grace period',
    overdue: 'KeepAlive overdue',
    'keep-alive': 'next KeepAlive',
    call: 'retry of the call',
    refresh: 'time to refresh handles',
    check: 'retry of CheckSequencer',
  },
  view: englishView,
};
