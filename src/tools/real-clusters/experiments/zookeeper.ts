/** The plans that are recorded on ZooKeeper. Commit a new one before you run it on either side. */
import type { RunOptions } from '#library/types.ts';

/** A follower is down while the leader commits this many writes. */
export function missWrites(count: number): string {
  const writes = Array.from(
    { length: count },
    (_, index) => `${2_100 + index * 25}ms request c${1 + (index % 3)}>n3 put k${index % 3} ${index}`,
  );
  return ['1s request c1>n3 put x 1', '2s crash n1', ...writes, `${3_000 + count * 25}ms restart n1`].join('; ');
}

export const ZOOKEEPER_EXPERIMENTS: { readonly [name: string]: RunOptions } = {
  'best-waits-for-two': { plan: '0s crash n1,n2; 5s restart n1,n2' },
  'best-waits-for-one': { network: { latency: '10ms' }, plan: '0s crash n1,n2; 5s restart n1' },
  'old-leader-returns-first': {
    plan: '1s request c1>n3 put x 1; 2s partition n3 | n1,n2; 2100ms request c1>n3 put x 2; 2300ms crash n1,n2,n3; 3s heal; 3s restart n3; 5s restart n1,n2',
  },
  'cut-from-start': { plan: '0s cut n2-n3; 0s crash n1; 1s restart n1' },
  'sync-at-deposed-leader': {
    settings: { syncLimit: 20 },
    plan: '700ms request c1>n3 put x 1; 2s partition n3 | n1,n2; 2s request c1>n3 put x 2; 2100ms crash n1,n2; 2200ms restart n1,n2; 3s request c2>n2 put x 3; 4s request c3>n3 get x sync',
  },
  'misses-100-writes': { plan: missWrites(100) },
  'misses-700-writes': { plan: missWrites(700) },
  'start-in-order': { plan: '0s crash n3; 2s restart n3' },
  'higher-id-older-history': {
    plan: '0s crash n3; 2s restart n3; 3s request c1>n1 put x 1; 4s crash n2; 5s request c1>n1 put x 2; 6s crash n3; 12s restart n2',
  },
  'isolated-leader-reads': {
    plan: '1s request c1>n3 put x 1; 2s partition n3 | n1,n2; 2050ms request c1>n3 get x; 2200ms request c1>n3 get x sync',
  },
  'isolated-leader-writes': {
    plan: '1s request c1>n3 put x 1; 2s partition n3 | n1,n2; 2100ms request c1>n3 put x 2; 2200ms request c2>n3 get x; 5s request c3>n2 put x 3; 6s heal',
  },
  'isolated-follower-reads': {
    plan: '1s request c1>n3 put x 1; 2s partition n1,c2 | n2,n3; 2050ms request c1>n3 put x 2; 2300ms request c2>n1 get x; 2400ms request c2>n1 get x sync; 9s heal',
  },
  'unacknowledged-write-kept': {
    plan: '1s request c1>n3 put x 1; 2s partition n3 | n1,n2; 2100ms request c1>n3 put x 2; 2300ms crash n1,n2,n3; 3s heal; 3s restart n3,n1; 5s restart n2',
  },
  'misses-3-writes': {
    plan: '1s request c1>n3 put x 1; 2s crash n1; 2100ms request c1>n3 put x 0; 2200ms request c1>n3 put x 1; 2300ms request c1>n3 put x 2; 4s restart n1',
  },
  'empty-and-stale-quorum': {
    plan: '1s request c1>n3 put x 1; 2s crash n1; 2100ms request c1>n3 put x 2; 3s crash n2,n3; 4s restart n2 empty; 4s restart n1; 7s restart n3; 9s request c2>n3 get x',
  },
  'two-empty-disks': {
    plan: '1s request c1>n3 put x 1; 2s crash n3; 3s request c1>n2 put x 2; 4s crash n1,n2; 5s restart n1 empty; 5s restart n3 empty; 7s restart n2',
  },
  'even-split': { servers: 4, plan: '1s request c1>n3 put x 1; 2s partition n1,n2 | n3,n4; 6s heal' },
  'sync-at-paused-leader': {
    plan: '1s request c1>n3 put x 1; 2s pause n3; 5s request c2>n2 put x 2; 5900ms request c1>n3 get x sync; 6s resume n3',
  },

  // Runs that earlier versions of the lab got wrong.
  'best-restarts-first': { network: { latency: '10ms' }, plan: '1s crash n1,n2,n3; 2s restart n3; 4s restart n1' },
  'cut-then-leader-crash': { plan: '3s cut n2-n3; 6s crash n3' },
  'one-way-cuts': { plan: '1s cut n1>n3,n3>n2; 8s request c1 put x 1' },
  'idle-client-moves': { plan: '1s request c1>n2 put x 1; 2s crash leader; 8s request c1 put x 2' },
  'first-server-down': { plan: '1s crash n1; 3s request c1 put x 1' },
  'best-reaches-minority': { servers: 5, plan: '1s cut n5-n1,n5-n2,n5-n3; 8s request c1 put x 1' },
  'best-starts-in-minority': {
    servers: 5,
    plan: '0s cut n5-n1,n5-n2,n5-n3; 0s crash n1,n2,n3; 1s restart n1,n2,n3; 8s request c1 put x 1',
  },
  'relay-misses-follower': { servers: 5, plan: '1s cut n5-n1,n5-n2,n5-n3,n4-n1; 12s request c1 put x 1' },
  'quorum-needs-relay': { servers: 5, plan: '1s crash n3; 1s cut n5-n1,n5-n2; 12s request c1 put x 1' },

  // The stories. In `surviving-proposal`, the crash must fall between two messages.
  'epoch-and-write': { scenario: 'epoch-and-write' },
  'next-epoch': { scenario: 'next-epoch' },

  // Further faults and commands.
  'every-command': {
    plan: '1s request c1>n1 put x 1; 1200ms request c1>n2 append x 2; 1400ms request c1>n3 cas x 1 3; 1600ms request c1>n1 cas x 12 4; 1800ms request c1>n2 delete y; 2s request c1>n2 append y 5; 2200ms request c1>n3 delete x; 2400ms request c1>n1 cas x 4 6; 2600ms request c1>n1 get x',
  },
  'minority-proposal-survives': {
    servers: 5,
    plan: '1s request c1>n5 put x 1; 2s partition n1,n5 | n2,n3,n4; 2100ms request c1>n5 put x 2; 2400ms crash n4,n5; 2400ms crash n3; 2500ms heal; 4s restart n3',
  },
  'truncate-old-leader': {
    plan: '1s request c1>n3 put x 1; 2s partition n3 | n1,n2; 2100ms request c1>n3 put x 2; 2400ms crash n3; 5s heal; 5s restart n3',
  },
  'short-cut': { plan: '1s request c1>n3 put x 1; 2s cut n1-n3; 2050ms request c1>n3 put x 2; 2300ms heal' },
  'lasting-cut': { plan: '1s request c1>n3 put x 1; 2s cut n1-n3; 5s request c1>n3 put x 2' },
  'short-pause': { plan: '1s request c1>n3 put x 1; 2s pause n3; 2100ms request c2>n1 put x 2; 2400ms resume n3' },
  'paused-follower': { plan: '1s request c1>n3 put x 1; 2s pause n1; 4s request c1>n3 put x 2; 5s resume n1' },
  'paused-followers': {
    plan: '1s request c1>n3 put x 1; 2s pause n1,n2; 2100ms request c1>n3 put x 2; 5s resume n1,n2',
  },
  'empty-follower': { plan: '1s request c1>n3 put x 1; 2s crash n1; 3s restart n1 empty; 4s request c2>n1 get x' },
  'empty-leader': { plan: '1s request c1>n3 put x 1; 2s crash n3; 3s restart n3 empty; 4s request c2>n3 get x' },
  'rolling-restart': {
    plan: '1s request c1>n3 put x 1; 2s crash n1; 2500ms restart n1; 3500ms crash n2; 4s restart n2; 5s crash n3; 6s restart n3; 7s request c1 put x 2',
  },
  'observer-does-not-count': {
    servers: 4,
    settings: { observers: 'n4' },
    plan: '1s request c1>n4 put x 1; 2s crash n1,n2; 4s request c1>n4 get x',
  },
  'observer-follows-new-leader': {
    servers: 4,
    settings: { observers: 'n4' },
    plan: '1s request c1>n3 put x 1; 2s crash n3; 4s request c2>n4 put x 2',
  },
  'client-never-reads-back': {
    plan: '1s request c1>n3 put x 1; 2s partition n1 | n2,n3; 2050ms request c1>n3 put x 2; 2300ms request c1>n1 get x',
  },
  'leader-in-minority': {
    servers: 5,
    plan: '1s request c1>n5 put x 1; 2s partition n4,n5 | n1,n2,n3; 2100ms request c1>n4 put y 1; 5s request c2>n1 put x 2; 6s heal',
  },
  'snapshot-raises-vote': { plan: '0s crash n1; 1s restart n1; 3s crash n3' },
  'write-during-election': {
    plan: '1s request c1>n3 put x 1; 2s crash n2,n3; 3s request c2>n1 put x 2; 4s restart n2',
  },
  'lone-leader-keeps-write': { servers: 2, plan: '1s isolate follower; 1100ms request c1>leader put x 1; 4s heal' },
  'single-server': {
    servers: 1,
    plan: '1s request c1 put x 1; 2s crash leader; 3s restart crashed; 4s request c1 get x sync',
  },
  'later-epoch-beats-longer-log': {
    plan: '1s request c1>n3 put x 1; 2s partition n3 | n1,n2; 2100ms request c1>n3 put x 2; 2300ms crash n3; 5s crash n1,n2; 5s heal; 6s restart n3,n1; 8s request c2>n3 get x',
  },
  'five-start-in-order': {
    servers: 5,
    plan: '0s crash n2,n3,n4,n5; 1s restart n2; 2s restart n3; 3s restart n4; 4s restart n5; 5s request c1>n5 put x 1',
  },
  'isolated-observer': {
    servers: 4,
    settings: { observers: 'n4' },
    plan: '1s request c1>n3 put x 1; 2s partition n4 | n1,n2,n3; 2050ms request c1>n3 put x 2; 2300ms request c2>n4 get x; 5s heal; 8s request c2>n4 get x',
  },
  'write-at-paused-leader': {
    plan: '1s request c1>n3 put x 1; 2s pause n3; 5s request c2>n2 put x 2; 5900ms request c1>n3 put x 3; 6s resume n3; 9s request c3>n3 get x sync',
  },
  'client-outlives-all-disks': {
    plan: '1s request c1>n3 put x 1; 2s crash n1,n2,n3; 3s restart n1,n2,n3 empty; 5s request c1>n1 get x; 5s request c2>n1 get x',
  },
  'best-is-rejected-by-majority': {
    servers: 5,
    // As in ZooKeeper, the wait for a better vote is twice the pause between attempts to connect, which decides this run.
    settings: { cuts: 'reset', finalizeWait: 200 },
    until: 8_000,
    plan: '0s cut n5-n1,n5-n2,n5-n3',
  },
  'long-isolation': { plan: '2s isolate n1; 10s heal' },
  'leader-restarts-at-once': {
    plan: '1s request c1>n3 put x 1; 2s crash n3; 2150ms restart n3; 4s request c2>n3 put x 2',
  },
};
