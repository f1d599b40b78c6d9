/** English strings for the store's warnings, checklist and bottleneck. */
import { exactDuration, formatNumber, groupedQuantity, joinList, percent, plural } from '#base/english.ts';
import type { LatencyPart } from '#model/load/latency-parts.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { SettingNames } from '#model/setting-names.ts';
import { titledTexts } from '#protocols/shared/kit/strings/texts.ts';

type WrongCounts = readonly (readonly [property: string, count: number])[];

/** Small numbers keep one decimal. */
const rounded = (value: number) => formatNumber(value < 10 ? Math.round(10 * value) / 10 : Math.round(value));
const seconds = (time: Millis) => `${rounded(time / 1_000)} s`;
const perSecond = (rate: number) => `${rounded(rate)} ${plural(rate, 'request')} per second`;
const failedOf = (errors: number, begun: number) =>
  `${errors === 0 ? 'none' : formatNumber(errors)} of ${groupedQuantity(begun, 'request')} failed`;

const WRONG_ANSWERS: { readonly [property: string]: string } = {
  NoStaleReads: 'stale read',
  AcknowledgedWritesSurvive: 'lost acknowledged write',
  NoLostUpdates: 'lost update',
  FilesReadBackIntact: 'damaged file',
};

const listWrong = (counts: WrongCounts) =>
  joinList(counts.map(([property, count]) => groupedQuantity(count, WRONG_ANSWERS[property] ?? 'invalid response')));

const [MOST_NAMED, MOST_QUOTED] = [4, 3];
const listNodes = (nodes: readonly NodeId[]) =>
  joinList(
    nodes.length <= MOST_NAMED
      ? nodes
      : [...nodes.slice(0, MOST_NAMED - 1), `${nodes.length - MOST_NAMED + 1} other nodes`],
  );

const quotedLines = (lines: readonly string[]) =>
  `${plural(lines.length, 'line')} ${joinList([...lines.slice(0, MOST_QUOTED).map((line) => `“${line}”`), ...(lines.length > MOST_QUOTED ? [`${lines.length - MOST_QUOTED} more`] : [])])}`;

const ACTIVITIES: { readonly [part in LatencyPart]: string } = {
  network: 'on the network',
  queue: 'waiting in queues',
  service: 'being served',
  groupCommit: 'in the group commit delay (linger)',
  fsync: 'waiting for fsyncs',
  replication: 'waiting for replication',
  lock: 'waiting for a lock',
  retry: 'on timeouts, redirects and retries',
};
const activity = (part: LatencyPart, disk: NodeId | null) =>
  `${ACTIVITIES[part]}${part !== 'fsync' ? '' : disk === null ? ' on the disks' : `, mostly on the disk of ${disk}`}`;

const NETWORK_HINT = ', probably because of the network faults in the plan';
const AVAILABLE = 'At most 1% of the requests may fail, and throughput must return to 90%.';
const RECOVERS = 'Within 3 s after that, throughput must return to 90%, with no requests piling up.';

export const reviewEnglish = {
  clientTimeouts: (count: number, timeout: Millis, deadline: Millis, names: SettingNames) =>
    `${groupedQuantity(count, 'request')} timed out: ${names.name('clientTimeout')} is ${exactDuration(timeout)}${deadline > 0 ? ` and ${names.name('clientDeadline')} is ${exactDuration(deadline)}` : ''}.`,
  unusedLinks: (at: number, line: string) =>
    `At ${at}ms, “${line}” has no effect, because these nodes never send each other messages.`,
  warnings: {
    'async-failover':
      'An asynchronous primary acknowledges a write before any replica has it, so a failover can lose it.',
    'lost-updates': 'Without locks, two requests can read the same value, and the second write undoes the first.',
    'expired-lease': 'Without fencing, a request whose lease has expired can still write, and undo another update.',
    restore: 'Restoring a snapshot loses every write that was made after it was taken.',
    'stale-reads': 'A copy can lag behind its leader, so a read may miss a write that was already acknowledged.',
    'stale-cache': 'If the cache misses an update, it serves the old value until the entry expires.',
    'too-few-copies': 'With fewer than three copies, one crash stops a shard.',
    'single-router': 'With one router, its crash stops the whole store.',
    'retry-storm': 'Retries and an unbounded queue can keep a shard overloaded long after a short stall.',
    'resend-storm':
      'Routers resend without a limit and shards serve every duplicate, so one crash can start a lasting overload.',
    'cold-cache':
      'If the shards cannot carry the load alone, unbounded queues can keep a restarted cache from ever filling.',
    'hot-lock': 'Updates of the most popular key arrive about as fast as its lock can change hands, or faster.',
    'even-copies': 'Four copies need three for a majority, so they survive only one crash, just as three copies do.',
    'sequential-inserts':
      'New keys are neighbours, so range sharding sends the inserts and most reads to one shard at a time.',
    'hash-resharding': 'With hash sharding, adding shards makes at least half of all keys move.',
    'add-shards': 'One key gets more than a shard’s even share of the requests, and more shards cannot divide it.',
  },
  tests: titledTexts({
    'fresh-reads': `Reads return the latest write
      12 users read and write 10 keys, while messages to one copy and to any cache are delayed. No read may be stale.`,
    'retried-writes': `A retried write is applied once
      30% of a shard’s responses to one router are lost, so it sends calls again. No write may take effect twice.`,
    'request-outcomes': `Every request ends exactly once
      Requests of 12 users are lost, responses come too late, and all routers restart. Each request must end once and in time, and retries must keep to any budget.`,
    'concurrent-updates': `Concurrent updates are not lost
      12 users update 10 keys, while one router’s calls take longer than a lock’s lease. No update may be lost.`,
    deduplication: `Deduplicated files stay intact
      12 users overwrite 10 files that share chunks. Every file must read back intact, and repeated chunks must be stored once.`,
    latency: `Fast under your load
      Without faults, p99 must be at most 100 ms, at most 1% of the requests may fail, and queues must not grow.`,
    headroom: `Fast under 50% more load
      With 50% more users or requests, p99 must be at most 100 ms, at most 1% of the requests may fail, and queues must not grow.`,
    balance: `Shards share the load
      24 users run your workload, and a directory is rebalanced once. No shard may serve more than 1.5 times the mean.`,
    'leader-crash': `Survives a leader crash
      Under your load, a leader crashes and stays down. ${AVAILABLE} No acknowledged write may be lost.`,
    'router-crash': `Survives a router crash
      Under your load, r1 crashes and stays down. ${AVAILABLE}`,
    'silent-router': `Recovers from a silent router
      Under your load, r1 stops responding but keeps its connections open. Once its requests have timed out, throughput must return to 90%, with no requests piling up.`,
    'zone-loss': `Survives the loss of a zone
      Under your load, the zone with the most nodes crashes and stays down. ${AVAILABLE} No acknowledged write may be lost.`,
    partition: `Survives a partition
      Under your load, a leader is cut off from its copies and the monitor for 1.5 s. ${RECOVERS} No acknowledged write may be lost.`,
    overload: `Recovers from overload
      Under your load, one shard is 20 times slower for 1.5 s. ${RECOVERS}`,
    'add-shard': `Grows under load
      Under your load, one shard is added, and it must then serve calls. ${AVAILABLE} No acknowledged write may be lost. A second run, with at least two shards, delays the move while 12 users ask for its keys.`,
    failover: `A failover keeps all writes
      While 12 users write, a leader loses contact with its copies and then crashes. No acknowledged write may be lost.`,
    'power-failure': `A power failure keeps all writes
      While 12 users write, all storage nodes lose power three times, and with it what they have not synced. No acknowledged write may be lost.`,
    'cache-restart': `Recovers from a cold cache
      Under your load, the cache restarts empty. ${RECOVERS}`,
    restore: `A restore keeps all writes
      Two seconds after a backup, 12 users stop writing. The store is then restored to a time just after their last write. No acknowledged write may be lost. In a second run, with at least two shards, a backup that was taken under load must hold a state that existed.`,
  }),
  notApplicable: {
    noUpdates: 'The workload has no read-modify-write requests. YCSB F has them.',
    noDeduplication: 'Deduplication is off.',
    tooMuchLoad: 'That much load is more than the lab can simulate.',
    oneShard: 'There is only one shard.',
    oneZone: 'There is only one zone.',
    oneCopy: 'Each shard has only one copy.',
    tooManyNodes: 'Another shard would need more nodes than the lab can simulate.',
    noCache: 'There is no cache.',
    noBackups: 'Backups are off, so there is nothing to restore.',
  },
  /** These are clauses, which `sentence` completes. */
  results: {
    sentence: (clause: string, allowed: WrongCounts, leftOut: readonly string[]) =>
      `${clause}${allowed.length > 0 ? `; the run also had ${listWrong(allowed)}, which this design allows` : ''}.${leftOut.length > 0 ? ` The tests leave out the plan’s ${quotedLines(leftOut)}.` : ''}`,
    stopped: (at: Millis) => `The run stopped early, after ${seconds(at)}`,
    violated: (property: string, at: Millis) => `The property ${property} was violated at ${seconds(at)}`,
    failed: (property: string, at: Millis) => `The property ${property} failed at ${seconds(at)}`,
    nodeError: (node: NodeId, at: Millis) => `The code of ${node} threw an error at ${seconds(at)}`,
    faultSkipped: (at: Millis) => `The fault at ${seconds(at)} could not be applied, so the run shows nothing`,
    tooFew: (ok: number, begun: number) =>
      `Only ${formatNumber(ok)} of ${groupedQuantity(begun, 'request')} succeeded, which is too few to pass`,
    tooFewCalls: (calls: number) =>
      `The shards served only ${groupedQuantity(calls, 'call')}, which is too few to compare`,
    stalled: (ok: number, begun: number) =>
      `The store stopped serving: ${formatNumber(ok)} of ${groupedQuantity(begun, 'request')} succeeded, and none at the end`,
    wrong: (counts: WrongCounts, ok: number) =>
      `The run had ${listWrong(counts)} among ${groupedQuantity(ok, 'response')}`,
    appliedOnce: (ok: number) => `No write took effect twice among ${groupedQuantity(ok, 'response')}`,
    endedOnce: (ended: number, errors: number) =>
      `Each of ${groupedQuantity(ended, 'request')} ended once, ${formatNumber(errors)} of them with an error or a timeout`,
    noUpdateLost: (ok: number) => `No update was lost among ${groupedQuantity(ok, 'response')}`,
    fresh: (ok: number, isLinearizable: boolean) =>
      `None of ${groupedQuantity(ok, 'response')} was stale${isLinearizable ? ', and the history is linearizable' : ''}`,
    notLinearizable: (ok: number) => `The history of ${groupedQuantity(ok, 'response')} is not linearizable`,
    noWriteLost: (ok: number) =>
      `No acknowledged write was lost among ${groupedQuantity(ok, 'response')}, and the store served again`,
    speed: (throughput: number, p99: Millis, errors: number, begun: number, isGrowing: boolean) =>
      `It served ${perSecond(throughput)} with a p99 of ${formatNumber(p99)} ms${isGrowing ? ' and growing queues' : ''}, and ${failedOf(errors, begun)}`,
    overloadedAnyway: (throughput: number) =>
      `Even without the fault, it could not keep up and served only ${perSecond(throughput)}`,
    pilingUp: (throughput: number, usual: number, open: number) =>
      `Afterwards it served ${perSecond(throughput)}, against ${rounded(usual)} without the fault, and ${formatNumber(open)} were still waiting`,
    recovery: (errors: number, begun: number, throughput: number, usual: number) =>
      `Afterwards it served ${perSecond(throughput)}, against ${rounded(usual)} in an undisturbed run, and ${failedOf(errors, begun)}`,
    idleShard: (shard: string) => `The new shard ${shard} served no calls`,
    balance: (shard: string, share: number, ratio: number) =>
      `The busiest shard, ${shard}, served ${percent(share)} of the calls, which is ${formatNumber(Math.ceil(100 * ratio) / 100)} times the mean`,
    chunks: (ok: number, put: number, duplicates: number) =>
      `No file was damaged in ${groupedQuantity(ok, 'response')}, and ${formatNumber(duplicates)} of ${groupedQuantity(put, 'chunk')} written were already stored`,
    restored: (keys: number): string =>
      keys === 0
        ? 'The restore brought back no keys'
        : `The restore brought back ${groupedQuantity(keys, 'key')}, and no acknowledged write was lost`,
  },
  explanations: {
    largestPart: (part: LatencyPart, time: Millis, mean: Millis, disk: NodeId | null) =>
      `Of the mean latency of ${rounded(mean)} ms, the largest part is ${rounded(time)} ms spent ${activity(part, disk)}.`,
    grownPart: (part: LatencyPart, time: Millis, usual: Millis, disk: NodeId | null) =>
      `On average, requests spent ${rounded(time)} ms instead of ${rounded(usual)} ms ${activity(part, disk)}.`,
    routerTimeouts: (requests: number, timeout: Millis, silent: readonly NodeId[]) =>
      `${groupedQuantity(requests, 'request')} waited for the router timeout of ${formatNumber(timeout)} ms, because ${listNodes(silent)} did not respond in time.`,
    sentTo: (requests: number, state: 'failed' | 'open', routers: readonly NodeId[]) =>
      `${formatNumber(requests)} ${state} requests had been sent to ${listNodes(routers)}, and few or none to any other router.`,
    stillStopped: (nodes: readonly NodeId[], how: 'crash' | 'pause') =>
      `${listNodes(nodes)} ${plural(nodes.length, 'was', 'were')} still ${how === 'crash' ? 'down' : 'paused'}.`,
    stillInForce: (lines: readonly string[]) =>
      `The plan’s ${quotedLines(lines)} ${plural(lines.length, 'was', 'were')} still in force.`,
    sweep: 'A sweep of the load measures how much more the store can take.',
  },
  bottleneck: {
    saturated: (node: NodeId, busy: number, queue: number, cause: string) =>
      `The bottleneck is ${node}, which was ${percent(busy)} busy with on average ${rounded(queue)} ${plural(Number(rounded(queue)), 'call')} waiting, ${cause}.`,
    causes: {
      wasted: (share: number) => `and finished ${percent(share)} of its calls after their users had given up`,
      slow: (callMs: Millis, usual: Millis, from: Millis, to: Millis) =>
        `because its calls took ${rounded(callMs)} ms instead of ${rounded(usual)} ms for ${seconds(to - from)}, starting at ${seconds(from)}`,
      repeated: (calls: number) => `because retries made the shards serve ${rounded(calls)} calls per response`,
      hotKey: (shard: string, share: number) =>
        `because ${shard} owns the hot key k1, which gets ${percent(share)} of all requests`,
      hotShard: (shard: string, share: number, even: number) =>
        `because ${shard} served ${percent(share)} of all calls, where an even share is ${percent(even)}`,
      moved: 'over a period in which keys moved between shards',
      even: 'although the load is spread evenly, so more shards would help',
      locks: 'because most open requests were waiting for a lock',
      connections: 'because it had reached its limit of connections to the routers',
      fullShards: (full: number, all: number) =>
        `because ${full < all ? `${full} of its ${all}` : all === 2 ? 'both' : `all ${all}`} shards were working at capacity`,
      onlyShard: 'because its shard is the only one',
    },
    noLeader: (shard: string, share: number) =>
      `The bottleneck is ${shard}, which had no leader for ${percent(share)} of the time.`,
    tooFewCopies: (shard: string, share: number) =>
      `The bottleneck is ${shard}, which had too few running copies for ${percent(share)} of the time.`,
    locks: (share: number) =>
      `The bottleneck is lock contention: ${percent(share)} of the open requests were waiting for a lock.`,
    connections: (node: NodeId, waiting: number) =>
      `The bottleneck is the connection limit of ${node}, where on average ${rounded(waiting)} requests were waiting for a router.`,
    rejected: (node: NodeId, busy: number, calls: number) =>
      `The bottleneck is ${node}, which was ${percent(busy)} busy on average but at times so overloaded that it rejected ${groupedQuantity(calls, 'call')}.`,
    stopped: (nodes: readonly NodeId[], layer: 'routers' | 'clients', share: number) =>
      `The bottleneck is ${nodes.length === 1 ? `${nodes[0]}, which was` : `the ${layer}, which were all`} down or paused for ${percent(share)} of the time.`,
    errors: (share: number, isNetwork: boolean) =>
      `No processor was saturated on average, but ${share < 0.001 ? 'less than 0.1%' : percent(share)} of the requests failed or timed out${isNetwork ? NETWORK_HINT : ''}.`,
    stuck: (requests: number, isNetwork: boolean) =>
      `No processor was saturated on average, but ${formatNumber(requests)} requests were stuck when the run ended${isNetwork ? NETWORK_HINT : ''}.`,
    pilingUp: (open: number) =>
      `The store did not keep up: ${formatNumber(open)} requests were open at the end, and their number was still growing.`,
    nothingServed: (isNetwork: boolean) =>
      `No processor was saturated, but no request succeeded after the warm-up${isNetwork ? NETWORK_HINT : ''}.`,
    unsaturated: (node: NodeId, busy: number, limit: string) =>
      busy < 0.01
        ? `The processors were almost idle, and ${limit}.`
        : `The busiest processor, at ${node}, was ${percent(busy)} busy, and ${limit}.`,
    limits: {
      think: 'the users’ think time limits throughput',
      rate: 'the request rate limits throughput',
      latency: (users: number, mean: Millis) =>
        `throughput is limited by ${groupedQuantity(users, 'user')} waiting ${rounded(mean)} ms for each response`,
    },
  },
};
