/** How people phrase questions about distributed systems. Words are stemmed, so one form of each is enough. */

export const stopWords = `a about actually after again also am an and any anyone anything are as at be because been before being
  but by can could define did do does doing during each even ever example explain explained for from get gets getting
  give go goes going got had happen happened happening happens has have here how i if im in into is it its just let like look looks
  me mean means might much must my need needed needs of on or our please really see shall should show so some someone something
  still such tell than that the their them then there these they thing this those to understand us use used uses using via want
  was we were what whats when where whether which while who why will with work works would you your
  become becomes became deal deals handled possible know way ways good people suddenly somehow properly goes went`;

/**
 * A question that starts with one of these asks for a definition, or for instructions. In a translation, a phrase that
 * begins with “…” ends the question.
 */
export const intents = {
  definition: "what is, what are, what's, whats, what does, define, meaning of, definition of",
  instructions: 'how do i, how can i, how to, can i, where do i, where can i, where is',
  manual: 'how do i, how can i',
  /** A question that has one of these words and names no subject is usually about using the lab. */
  usage: 'i, my, it, this',
};

/** Each line lists words and phrases with the same meaning. Stop words inside a phrase are ignored. */
export const synonyms: readonly string[] = [
  // Protocols and products
  '2pc, two phase commit, 2 phase commit, two phase, twophase',
  '3pc, three phase commit, 3 phase commit, three phase, threephase',
  'multi paxos, multipaxos, multi decree paxos',
  'zookeeper, zk, zoo keeper',
  'kubernetes, k8s',
  'database, db, sql, postgres, postgresql, mysql',
  'redlock, red lock',
  // Roles
  'leader, master, primary',
  'follower, replica, secondary, slave, standby',
  'server, node, machine, peer, host, member, broker',
  'coordinator, transaction manager',
  'participant, cohort, resource manager',
  'learner, non voter, non voting, observer, witness',
  'holder, owner',
  'term, epoch, ballot, generation, proposal number, view number',
  'quorum, majority',
  'client, process, application, app, worker',
  // Faults
  'crash, die, dies, died, dying, dead, death, fail, failure, kill, down, outage, offline',
  'failover, fail over, takeover, take over',
  'restart, reboot, recover, recovery, come back, rejoin',
  'partition, network partition, netsplit, network split, cut off, isolate, disconnect, unreachable',
  'split brain, splitbrain, two leaders, 2 leaders, dual leader, two masters, two primaries, multiple leaders, both leaders',
  'old leader, stale leader, deposed leader, zombie leader, former leader',
  'pause, gc, gc pause, garbage collection, garbage collector, stop the world, freeze, froze, frozen, stall, hang, suspend',
  'clock skew, clock drift, drift, ntp, clock jump, wrong clock, slow clock, fast clock, time jump, unsynchronized clocks',
  'slow, slower, slowest, lag, latency, delay, straggler, behind',
  'lose, lost, loss, drop, disappear, vanish',
  'power failure, power loss, power cut, power outage, loses power',
  'empty disk, wipe, disk loss, lost disk, loses disk, disk failure, replaced disk, amnesia',
  'block, stuck, in doubt, wait forever, hang',
  'livelock, duel, no progress',
  'heal, repair, restore, reconnect',
  // Storage and replication
  'fsync, fdatasync, flush, forced write, synced write, durable, durability, persist, persistence, wal, write ahead log',
  'snapshot, compaction, compact, checkpoint, installsnapshot',
  'write, wrote, written, put, update',
  'acknowledge, ack, confirm',
  'stale, old, outdated, out of date, obsolete',
  'duplicate, twice, exactly once, idempotent, idempotency, dedup, deduplication, repeated',
  'retry, resend, retransmit',
  'conflict, sibling, concurrent, simultaneous, same time, diverge',
  'version vector, vector clock, causality',
  'last writer wins, last write wins, lww',
  'merkle, merkle tree, hash tree, anti entropy',
  'delete, tombstone',
  'abort, rollback, roll back',
  'transaction, txn, tx',
  'across, cross, span, between, multiple, several',
  'forever, indefinitely, permanently',
  'start, begin',
  'pre vote, prevote',
  'read index, readindex',
  'check quorum, checkquorum',
  'heartbeat, keep alive, keepalive',
  'timeout, time out, timer',
  'tie, split vote',
  'step down, abdicate, resign',
  'transfer, hand over, handover',
  // Membership and placement
  'add, join, scale out, scale up, grow, expand',
  'remove, leave, decommission, scale down',
  'membership, reconfigure, reconfiguration, configuration change, config change',
  'move, remap, rehash, rebalance, reshard, migrate, redistribute, reassign',
  'virtual node, vnode',
  'mod, modulo, modulus',
  'rendezvous, hrw, highest random weight',
  'hot, hotspot, hot spot, overloaded',
  'uneven, imbalance, unbalanced',
  'rack, zone, availability zone, datacenter, data center',
  // Locks
  'lock, mutex, mutual exclusion',
  'lease, ttl',
  'expire, expiry, run out',
  'fence, fencing token, sequencer',
  'unlock, release',
  'herd, thundering herd, stampede',
  // Checking
  'property, invariant, law',
  'guarantee, promise',
  'safe, safety, correct, reliable, trust, unsafe',
  'violate, break, broken, counterexample',
  'check, checker, verify, validate',
  'linearizable, linearizability, strong consistency, strongly consistent',
  'serializable, serializability, isolation level',
  'model checker, model checking, exhaustive, state space',
  'fuzz, fuzzer, random test, chaos, fault injection, nemesis',
  'shrink, minimize, smaller',
  'safeguard, rule',
  'compare, comparison, versus, vs, difference, differ, side by side',
  // Forms that the stemmer does not know
  'hold, held, own',
  'fast, faster, fastest',
  'think, thought, believe',
  'three, 3',
  'four, 4',
  'five, 5',
  'choose, chose, chosen, pick',
  'forget, forgot, forgotten',
  'send, sent',
  'keep, kept',
  'win, won',
  // The lab
  'timeline, time line, space time diagram, sequence diagram',
  'key event, landmark',
  'program, implementation, code, binary',
  'command line, cli, terminal, shell',
  'library, api, sdk',
  'shortcut, hotkey, keyboard, keybinding',
  'link, url, permalink',
  'picture, image, screenshot, png, svg, gif',
  'save, export, download',
  'import, upload',
  'embed, iframe',
  'exercise, homework, assignment, quiz',
  'practice, practise, quiz, quizzes, drill, exam, midterm, self check, flashcards, multiple choice, self test, test myself, test yourself, self assessment',
  'teach, teacher, lecturer, instructor, professor, class, classroom',
  'presentation, projector, slides, lecture',
  'misconception, myth',
  'references, bibliography, paper, citation, literature',
  'docs, documentation, manual',
  'offline, without internet, without network, no internet',
  'limit, maximum, largest, at most, big',
  'install, set up, setup',
  'upgrade, new version, new release, changelog, release notes',
  'introduction, intro, beginner, newbie, basics, getting started',
];
