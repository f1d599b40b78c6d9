/** English strings for Chubby. */
import { defineStrings } from '#model/language.ts';
import type { PropertyParams } from '#protocols/chubby/verify/properties.ts';
import { propertyTexts, scenarioTexts, titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import { commonScenariosEnglish } from '#protocols/shared/locks/strings/en-scenarios.ts';
import type { ChubbyRule, NoteParams } from '#protocols/chubby/node/notes.ts';
import type { CHUBBY_SETTINGS } from '#protocols/chubby/node/settings.ts';
import type { LIBRARY_TIMERS, MASTER_TIMERS, RESOURCE_TIMERS } from '#protocols/chubby/node/state.ts';
import type { ScenarioId } from '#protocols/chubby/scenarios/scenarios.ts';
import type { ServiceStrings } from '#protocols/shared/locks/strings/en.ts';
import { englishNotes, RIGHT_TO, shown } from './en-notes.ts';
import { englishView } from './en-view.ts';

export type ChubbyStrings = ServiceStrings<{
  rules: ChubbyRule | 'fence-writes';
  properties: PropertyParams;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: (typeof CHUBBY_SETTINGS)[number]['key'];
  values: never;
  timers: (typeof MASTER_TIMERS | typeof LIBRARY_TIMERS | typeof RESOURCE_TIMERS)[number] | 'backlog';
  view: typeof englishView;
}>;

const properties = propertyTexts<PropertyParams>(
  {
    CacheTrue: `Caches are never stale
      Any value that a client would read from its cache matches the contents stored in the cell. This is not guaranteed with faulty clocks or after an operator has ended a session.`,
    PromptInvalidation: `Invalidations arrive promptly
      A running client acknowledges an invalidation within a few message delays. This is guaranteed only in a run without faults.`,
    OneMaster: `Only one master serves clients
      Once a new master has taken over, no former master extends a lease, serves a read or checks a sequencer. This is not guaranteed with faulty clocks.`,
    SessionOutlivesMaster: `Sessions survive a fail-over
      Replica faults alone never cause a master to end a session that its client has not abandoned.`,
    DelayHeld: `The lock-delay is respected
      When a holder’s session ends, no client gets the lock until that holder’s lock-delay has passed. This is not guaranteed with clock drift.`,
    GenerationRises: `Generations count acquisitions
      The generation increases by one when a lock goes from free to held, and stays the same when a reader joins other readers.`,
    SequencerTrue: `Sequencers are checked correctly
      The master reports a sequencer as valid if and only if the lock is held in that mode and generation. This is not guaranteed with faulty clocks.`,
    AccessChecked: `ACLs are enforced
      A call succeeds only if its handle has the required right or, without a handle, if the ACL grants it. This is not guaranteed with faulty clocks, or for reads after an operator has ended a session.`,
    EphemeralKept: `An open ephemeral file is kept
      The master does not delete an ephemeral file as unused while a client with a live session has it open.`,
    EphemeralDeleted: `An unused ephemeral file is deleted
      The file is deleted within about three leases after its last client closed it or crashed. This is guaranteed only in a run without other faults.`,
    PromptEvents: `Events arrive promptly
      A client that subscribes to a file is notified of a write within a few message delays. This is guaranteed only in a run without faults.`,
    JeopardyPassed: `A session recovers from jeopardy
      A client’s local lease expires, and a master replies within the grace period.`,
  },
  {
    CacheTrue: ({ client, file, cached, contents }) =>
      `${client} would read ${file} from its cache, where it is ${shown(cached)}, but the file is now ${shown(contents)}.`,
    PromptInvalidation: ({ client, file, waited }) =>
      `${client} is running and reachable, but after ${waited} ms it has still not acknowledged the invalidation of ${file}.`,
    OneMaster: ({ node, since }) => `${node} serves a client as the master ${since} ms after a newer master took over.`,
    SessionOutlivesMaster: ({ node, client, since }) =>
      `${node} ends ${client}’s session ${since} ms after the latest master took over, although ${client} is running and reachable.`,
    DelayHeld: ({ client, lock, other, passed, delay }) =>
      `${client} gets ${lock} only ${passed} ms after ${other}’s session ended, but the lock-delay is ${delay} ms.`,
    GenerationRises: ({ client, lock, token, before, free }) =>
      `${client} gets ${lock} with generation ${token}. The lock was ${free ? 'free' : 'held'}, and had generation ${before}.`,
    SequencerTrue: ({ node, file, generation, valid }) =>
      `${node} reports generation ${generation} of ${file} as ${valid ? 'valid, but no client holds' : 'invalid, but a client holds'} the lock in that mode and generation.`,
    AccessChecked: ({ client, file, right }) =>
      `${client} is allowed to ${RIGHT_TO[right]} ${file}, although it does not have that right.`,
    EphemeralKept: ({ node, client, file }) =>
      `${node} proposes to delete ${file}, which ${client} has open in a live session.`,
    EphemeralDeleted: ({ file, waited }) =>
      `The ephemeral file ${file} still exists, although no client has used it for ${waited} ms.`,
    PromptEvents: ({ client, file, waited }) =>
      `${client} subscribes to ${file}, but ${waited} ms after a write it has still not been notified.`,
    JeopardyPassed: ({ client }) => `${client}’s session was in jeopardy and is safe again.`,
  },
);

const english: ChubbyStrings = {
  name: 'Chubby',
  promise:
    'A cell of replicas uses Multi-Paxos to store locks and small files. A session’s lease covers its locks and its cache, and survives a master fail-over.',
  survives: [
    'the crash of a minority of the replicas, including the master',
    'an outage without a master that is shorter than the remaining lease plus the grace period',
    'a holder that crashes: the lock is free after its lease and the lock-delay',
    'a partitioned client: it stops using its locks and its cache before its lease ends',
  ],
  fails: [
    'a holder that is paused beyond its lease and the lock-delay: only the resource can refuse its write',
    'clocks that jump or run at very different rates: two masters may serve clients, and caches may be stale',
    'an unresponsive client with a cached copy: writes wait until its lease expires',
    'a round trip between replicas that outlasts the master lease: the master cannot serve until the election timeout is raised',
    'fairness: waiting clients are not guaranteed to get the lock in order',
  ],
  differences: [
    'In Chubby, a file is opened first. Here a call without a handle is checked against the current ACL, and `set` or `lock` creates a missing file.',
    'Chubby has a tree, in which a new file inherits the ACL names of its directory. Here there is one directory, `/`, without contents, a lock or an ACL.',
    'In Chubby, an ACL names a file that lists clients. Here it lists them itself.',
    'In Chubby, a lock belongs to a handle. Here it belongs to the session: `close` keeps it, and `delete` is refused while it is held.',
    'In Chubby, a server can check a sequencer against its own cache. Here the resource has no session, and asks the master each time.',
  ],
  rules: titledTexts({
    'keepalive-waits': `Hold the KeepAlive
      The master replies to a KeepAlive when the lease has nearly expired or when it has an event to deliver. Without this rule, it replies immediately, and events wait for the client’s next KeepAlive.`,
    'lease-forward-only': `Never shorten a lease
      The master may extend a lease but never shorten it. This matters when leases differ in length: see the setting “Lease of a busy master”.`,
    'client-lease-shorter': `The client’s lease is shorter
      A client counts its lease from when it sent the KeepAlive, and allows for the master’s clock running faster. Without this rule, it counts the full lease from the reply’s arrival.`,
    jeopardy: `Jeopardy
      When its local lease ends, a client empties its cache and blocks its calls. If no master replies within the grace period, the session has expired.`,
    'master-lease': `Serve only during the master lease
      The master serves requests on its own only while a majority has promised not to elect another master.`,
    'lease-holds-promises': `No promise to others during the master lease
      This is a Multi-Paxos rule: a replica that has heard from the master within an election timeout promises no other ballot. Without this rule, a new master can be elected while the old one still has its lease.`,
    epoch: `Refuse calls from another epoch
      Each call carries the epoch of the master that it is meant for. A new master does not remember which calls were executed, so it refuses calls from earlier epochs.`,
    'conservative-fail-over': `Assume the worst after a fail-over
      A new master gives each session the longest possible lease, and serves calls only when every session has emptied its cache or expired. Without this rule, it gives a quarter of a lease and serves calls immediately.`,
    'invalidate-before-write': `Invalidate caches before a write
      A write waits until each client that may have cached the file has dropped it or has lost its session.`,
    'lock-delay': `Lock-delay
      When a holder’s session ends, its lock stays unavailable for a while. This protects resources that do not check sequencers against slightly delayed requests.`,
    'fence-writes': `Check the sequencer
      A sequencer is a lock’s name, mode and generation; the generation is the fencing token. The resource refuses a write with a lower generation than it has already seen. Applies when the protection is “token”.`,
  }),
  properties,
  notes: englishNotes,
  scenarios: {
    ...commonScenariosEnglish,
    ...scenarioTexts({
      'primary-election': `Electing a primary
        c1 and c2 request the lock, and the winner writes its name into the file. c3 reads and caches the name, and is notified when it changes.`,
      'readers-together': `Readers share, a writer waits
        c1 and c2 share the lock and its generation. c3 gets it when both have released it.`,
      'try-acquire': `An election without waiting
        c1 and c2 call TryAcquire, and c2 is refused. Events notify c2 of the acquisition and the write, and notify c1 of the conflicting request.`,
      'ephemeral-file': `A file that shows who is alive
        c1 keeps an ephemeral file open and then crashes. When its session ends, the file is deleted, and c2, which watches the directory, is notified.`,
      'handles-after-fail-over': `Handles survive a fail-over
        The new master knows of no handles. c1 refreshes its handle on the ephemeral file e and uses its handle on x. c2 has crashed, so its file f stays until the refresh period ends.`,
      'access-control': `An ACL is checked when a file is opened
        c1 restricts write access to x to itself. c2 can still write with its existing handle, but is refused once it has closed that handle.`,
      'deleted-file': `A handle on a deleted file
        c1 deletes x and creates it again. c2’s handle refers to the deleted file, so c2 is notified and has to open x again.`,
      'check-sequencer': `The resource checks with the cell
        c1’s write arrives after its session has ended but before another client has the lock. The resource has seen no higher generation, but the master reports that the sequencer is not valid.`,
      'own-lock-delay': `The client chooses its lock-delay
        c1 locks x with a lock-delay of 200 ms and y with the cell’s 1000 ms, and crashes. c2 gets x 800 ms before c3 gets y.`,
      'jeopardy-and-back': `Recovering from jeopardy
        The cell has no master for about three leases. c1 blocks, empties its cache, and keeps its lock.`,
      'jeopardy-and-expired': `Expiring in jeopardy
        The cell has no master for longer than the remaining lease plus the grace period. c1 gives up a lock that no other client has requested.`,
      'delayed-request': `A sequencer stops a delayed request
        c1’s write is delayed in the network for longer than the lease plus the lock-delay. Its generation is out of date when it arrives.`,
      'sleeping-cache': `A write waits for a paused client’s cache
        c2 has cached x and is paused. c1’s write waits until c2’s lease expires.`,
      'write-does-not-wait': `A write that does not wait for caches
        c2 is partitioned, so the invalidation does not reach it. It reads the old contents after the write has been acknowledged.`,
      'no-lock-delay': `No lock-delay
        c2 gets the lock as soon as c1’s session ends. With the delay, c1’s late write would arrive before c2 begins.`,
      'no-jeopardy': `A client that ignores the end of its lease
        c1 is partitioned and keeps using its lock, even after c2 gets it.`,
      'late-invalidation': `Immediate KeepAlive replies
        The master has no pending KeepAlive from c2 to carry the invalidation. c1’s write waits until c2 sends its next one.`,
      'lease-from-arrival': `A lease counted from the reply’s arrival
        The reply took 10 ms, so c1 relies on its lock 10 ms longer than the master has granted it.`,
      'lease-moves-back': `A master that shortens a lease
        With three sessions the master is busy and grants long leases. With two it grants c1 a short one, while c1 still relies on the long one.`,
      'hasty-fail-over': `A new master that does not wait
        The new master does not know that c2 has cached x, and acknowledges a write. c2 reads the old contents.`,
      'old-master': `The old master resumes
        n1 is paused and partitioned from the other replicas, which elect a new master. n1 resumes and returns stale contents to c2.`,
      'two-masters': `Two masters serve reads
        n2 cannot hear from n1 and is elected while n1 still has its master lease. c1 writes b and reads it from n2; then c2 reads a from n1.`,
      'old-packet': `A packet for the former master
        A release from c1 is delayed. c1 repeats the release and locks again, the only replica restarts, and then the old packet arrives.`,
    }),
  },
  settings: titledTexts({
    sessionLease: `Session lease
      How far the master extends a lease when it replies to a KeepAlive. Chubby’s default is 12 s.`,
    grace: `Grace period
      How long a client in jeopardy waits for a master. Chubby’s default is 45 s.`,
    lockDelay: `Lock-delay
      How long a lock stays unavailable after its holder’s session has ended. A client may choose a shorter delay, for example with lock x 200ms. Chubby’s limit is 60 s.`,
    clockBound: `Bound on the master’s clock
      A client assumes that the master’s clock runs at most this much faster than its own. The paper gives no figure.`,
    busyFactor: `Lease of a busy master
      A master with three or more sessions multiplies the lease length by this factor. Under heavy load Chubby goes from 12 s to about 60 s.`,
    refreshTime: `Time to refresh handles
      How long a new master keeps ephemeral files that have no known handles. In Chubby it is about a minute.`,
    checkSequencers: `Resource checks sequencers with the cell
      Before each read and write the resource asks the master whether the sequencer is still valid. The resource’s own protection still applies.`,
  }),
  values: {},
  timers: {
    session: 'lease of session',
    reply: 'KeepAlive reply for',
    'lock-delay': 'lock-delay of',
    backlog: 'next batch',
    'local-lease': 'local lease',
    grace: 'grace period',
    overdue: 'KeepAlive overdue',
    'keep-alive': 'next KeepAlive',
    call: 'call retry',
    refresh: 'time to refresh handles',
    check: 'CheckSequencer retry',
  },
  view: englishView,
};

export const chubbyStrings = defineStrings('chubby', english);
