/** Scenarios that show why each rule is needed. */
import { FIXED_LATENCY, type PresetSpec } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import type { ZabRule } from '#protocols/zab/node/rules.ts';
import type { ZabProperty } from '#protocols/zab/verify/properties.ts';

export type ZabSpec = PresetSpec<ZabRule, ZabProperty>;

/** Sessions are off, so that the zxids match those in the bug reports. */
export const NO_SESSIONS = { network: FIXED_LATENCY, config: { sessions: false } };

/** As in figure 8 of the Raft paper: only n1 has 1.2, and only n3 has 2.1 from the next epoch. */
export const epochFirst: ZabSpec = {
  ...NO_SESSIONS,
  disks: {
    n1: { log: ['1.1', '1.2'] },
    n2: { currentEpoch: 2, log: ['1.1'] },
    n3: { currentEpoch: 2, log: ['1.1', '2.1'] },
  },
  plan: `
    0ms    partition n3 | n1,n2
    5ms    crash n3
    900ms  heal
    1000ms crash n1
    1100ms restart n3`,
  until: 2_000,
};

/**
 * n2 elects n3 in round 1, just before n1 moves n3 into round 2. Both n2 and n3 therefore vote for n3, but in different
 * rounds. Then n1 restarts. The limits are short, so that JoinInTime is violated within the run.
 */
export const lateJoiner: ZabSpec = {
  clients: [],
  network: FIXED_LATENCY,
  config: { initLimit: 5, syncLimit: 2, notificationMax: 400 },
  plan: `
    500ms  partition n1 | n2,n3
    510ms  crash n2
    510ms  crash n3
    600ms  restart n2
    600ms  restart n3
    802ms  heal
    803ms  fire n1 notify
    1500ms crash n1
    1600ms restart n1`,
  until: 2_400,
};

/** Messages from n3 to n1 take half a second, so n1 lags behind. */
export function readBehind(read: string): ZabSpec {
  return {
    clients: ['c1', 'c2'],
    config: { sessions: false, retryAfter: 2_000 },
    plan: `
      600ms  request c1>n2 put x 1
      900ms  slow n3>n1 500ms
      920ms  request c1>n2 put x 2
      1050ms request c2>n1 get x${read}
      1500ms slow n3>n1 off`,
    until: 2_100,
  };
}

/** n1 is down, so every quorum needs n3. Its clock is slow, so two proposals arrive in one of its milliseconds and share an fsync. */
export const commitInOrder: ZabSpec = {
  ...NO_SESSIONS,
  clients: ['c1', 'c2'],
  plan: `
    600ms crash n1
    700ms clock n3 rate 0.1
    710ms request c1>n2 put x 1
    712ms request c2>n2 put y 2
    900ms clock n3 rate 1`,
  until: 1_300,
};

/** n3's better vote is held until n1 and n2 have agreed on n2. n1 is slow to connect, so n3 connects first. */
export const abdication: ZabSpec = {
  clients: [],
  network: FIXED_LATENCY,
  disks: { n1: { log: ['1.1'] }, n2: { log: ['1.1'] }, n3: { log: ['1.1', '1.2'] } },
  plan: `
    1ms   hold n3>n1,n3>n2
    100ms slow n1>n2 150ms
    225ms release n3>n1,n3>n2
    400ms slow n1>n2 off`,
  until: 1_400,
};

export const noQuorum: ZabSpec = {
  clients: ['c1', 'c2'],
  config: { syncLimit: 2 },
  plan: `
    600ms  request c1>n3 put x 1
    900ms  partition n3,c1 | n1,n2,c2
    2000ms request c2>n2 put x 2
    2300ms request c1>n3 get x
    2700ms heal`,
  until: 4_200,
};

/**
 * The connection closes after n3 has received the request, so c1 retries on n2. Servers have a session table, which
 * ZooKeeper does not.
 */
export const duplicateRequest: ZabSpec = {
  network: FIXED_LATENCY,
  config: { sessions: true },
  plan: `
    600ms  request c1>n1 put y 1
    800ms  request c1>n1 append x a
    815ms  reset c1-n1
    1200ms request c1>n1 get x`,
  until: 1_400,
};

/** The leader, n3, proposes 1.2 to n1 only. Then n2 and n3 crash, and n2 restarts first. */
export const zk2845: ZabSpec = {
  ...NO_SESSIONS,
  plan: `
    500ms  request c1>n1 put x 1
    700ms  hold n3>n2,n1>n3
    710ms  request c1>n3 put x 2
    760ms  crash n2
    770ms  crash n3
    775ms  release n3>n2,n1>n3
    800ms  restart n2
    1500ms request c1>n2 put y 3`,
  until: 1_900,
};

/**
 * Only n3 has 1.2, and it commits 1.2 by synchronising n1. Then n1 loses power before 1.2 is on its disk, and n3
 * crashes.
 */
export const zk3911: ZabSpec = {
  network: FIXED_LATENCY,
  config: { sessions: false, diskLatency: 100 },
  disks: { n1: { log: ['1.1'] }, n2: { log: ['1.1'] }, n3: { log: ['1.1', '1.2'] } },
  plan: `
    1ms   crash n2
    420ms crash n1 lose 9
    440ms crash n3
    500ms restart n1
    500ms restart n2`,
  until: 1_200,
};

const crashAtNewLeader = (packet: string, effects: number): string => `
  500ms  request c1>n2 put x 1
  700ms  crash n1
  720ms  request c1>n2 put x 2
  900ms  crash n2
  920ms  restart n1
  1385ms delay ${packet} 5ms
  1393ms deliver ${packet} cut ${effects}
  1394ms crash n3
  1500ms restart n1
  1500ms restart n2`;

/** 1.2 is committed by n2 and n3 while n1 is down. Then n3 synchronises n1, and n1 crashes at NEWLEADER between two writes. */
export const zk4643: ZabSpec = {
  ...NO_SESSIONS,
  plan: crashAtNewLeader('n3>n1#36', 3),
  formerly: { plan: crashAtNewLeader('n3>n1#33', 2) },
  until: 2_300,
};

/** Only n3 has 1.2, and it crashes. n1 and n2 continue without it until it restarts. */
const onlyOnN3 = `
  500ms  request c1>n1 put x 1
  700ms  hold n3>n1,n3>n2
  710ms  request c1>n3 put x 2
  760ms  crash n3
  765ms  reset n3-n1,n3-n2
  770ms  release n3>n1,n3>n2`;

export const zk1549: ZabSpec = {
  ...NO_SESSIONS,
  panels: ['machines', 'history'],
  plan: `
    ${onlyOnN3}
    1400ms restart n3
    2000ms request c1>n1 put y 3`,
  until: 2_300,
};

export const zk1154: ZabSpec = {
  ...NO_SESSIONS,
  plan: `
    ${onlyOnN3}
    1300ms request c1>n1 put y 3
    1500ms restart n3
    2200ms request c1>n1 put z 4`,
  until: 2_500,
};

/** n1 is so far behind that it is sent a snapshot. Later it crashes and restarts. */
export const zk3642: ZabSpec = {
  ...NO_SESSIONS,
  disks: {
    n1: { log: ['1.1'] },
    n2: { log: ['1.1', '1.2', '1.3', '1.4', '1.5'], snapshot: '1.4', base: '1.3' },
    n3: { log: ['1.1', '1.2', '1.3', '1.4', '1.5'], snapshot: '1.4', base: '1.3' },
  },
  plan: `
    600ms  request c1>n2 put y 1
    800ms  crash n1
    900ms  restart n1`,
  until: 1_700,
};

/**
 * n1 joins late, and its messages to the leader are slow. y is proposed while n1 is being synchronised, and z
 * afterwards.
 */
export const proposeWhileSyncing: ZabSpec = {
  ...NO_SESSIONS,
  clients: ['c1', 'c2'],
  plan: `
    450ms  request c1>n2 put x 1
    600ms  crash n1
    650ms  restart n1
    701ms  slow n1>n3 100ms
    730ms  request c2>n3 put y 2
    900ms  request c2>n3 put z 3
    1050ms slow n1>n3 off`,
  until: 1_500,
};

/** n3 proposes epoch 1 to n2, which crashes at `death`. Then n3 is isolated, and the others restart. */
function unfinishedEpoch(death: number, cutOff: number): ZabSpec {
  return {
    ...NO_SESSIONS,
    clients: [],
    plan: `
      1ms   crash n1
      ${death}ms crash n2
      ${cutOff}ms partition n3 | n1,n2
      400ms restart n1
      400ms restart n2`,
    until: 1_300,
  };
}

/** n2 accepts the epoch, which lets n3 establish it. */
export const promise = unfinishedEpoch(362, 366);
/** n2 crashes before it receives the proposed epoch. */
export const zk1192 = unfinishedEpoch(345, 346);

/** A snapshot starts after four transactions and is copied key by key. A client appends to z before z is copied. */
export const fuzzySnapshot: ZabSpec = {
  network: FIXED_LATENCY,
  config: { sessions: false, snapshotEvery: 4, snapshotPause: 40 },
  panels: ['machines', 'history'],
  plan: `
    500ms  request c1>n2 put x 1
    540ms  request c1>n2 put y 2
    620ms  request c1>n2 put z 3
    690ms  request c1>n2 append x 4
    760ms  request c1>n2 append z 5
    1000ms crash n1
    1100ms restart n1`,
  until: 1_900,
};

export const counterRollover: ZabSpec = {
  config: { counterLimit: 4 },
  plan: `
    500ms  request c1 put x 1
    700ms  request c1 put x 2
    900ms  request c1 put x 3
    1100ms request c1 put x 4
    1300ms request c1 put x 5
    2500ms request c1 put x 6`,
  until: 3_000,
};
