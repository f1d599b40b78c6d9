/**
 * Checks that etcd's specification accepts every line of a Raft trace, or that the trace explains why it ends early.
 */
import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { withTornSteps } from '#checks/fuzz/torn.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler, type Scheduler } from '#kernel/schedule.ts';
import type { Plain } from '#model/protocol.ts';
import { parsePlan } from '#model/text.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import { randomRaft } from '#protocols/raft/verify/random-tests.ts';
import { golden, type Answer } from '#testing/vitest/datadriven.ts';
import { firstRejectedLine } from '#testing/real-systems/etcd-specification.ts';
import type { EtcdEvent } from './lines.ts';
import { etcdTrace } from './trace.ts';
import { IMPOSSIBLE } from './translation.ts';
import raft from '#protocols/raft/index.ts';
import { sweep } from '#testing/vitest/sweep.ts';

interface Line {
  readonly tag: string;
  readonly msg: string;
  readonly event: EtcdEvent;
}

const NOTHING: EtcdEvent = {
  name: '',
  nid: '',
  state: { term: 0, vote: '', commit: 0 },
  role: 'StateFollower',
  log: 0,
  conf: [[], []],
};

function traceOf(
  scenario: Scenario,
  length: number,
  scheduler: Scheduler = clockScheduler(scenario),
): readonly string[] {
  const [beginning, ...moments] = [...play(raft.protocol, scenario, scheduler, length)];
  return [...etcdTrace(scenario, beginning!.world, moments)];
}

function cluster(
  servers: number,
  plan: string,
  config: { readonly [key: string]: Plain } = {},
  more: Partial<Scenario> = {},
): Scenario {
  return {
    protocol: 'raft',
    servers: Array.from({ length: servers }, (_, i) => `n${i + 1}`),
    clients: ['c1'],
    config,
    off: [],
    seed: 3,
    network: DEFAULT_NETWORK,
    plan: parsePlan(plan),
    disks: {},
    ...more,
  };
}

/** Returns the reason why the trace ends early, or null if it covers the whole run. */
function ending(lines: readonly string[]): string | null {
  const { tag, msg } = JSON.parse(lines.at(-1)!) as Line;
  return tag === 'lab' ? msg : null;
}

const names = (lines: readonly string[]): readonly string[] =>
  lines.flatMap((line) => {
    const { tag, event } = JSON.parse(line) as Line;
    return tag === 'trace' ? [event.name] : [];
  });

const SAMPLE = '../shared/histories/traces/etcd-raft/p400.ndjson';

test.skipIf(!existsSync(SAMPLE))(
  'the test’s copy of the specification accepts a trace from etcd itself (skipped without ../shared)',
  () => {
    const lines = readFileSync(SAMPLE, 'utf8').trim().split('\n');
    expect(lines).toHaveLength(400);
    expect(firstRejectedLine(lines)).toBeNull();
  },
);

const WORK = `
  30ms request c1 workload 20ms
  700ms crash leader
  900ms restart n1
  950ms restart n2
  960ms restart n3
  1200ms partition n1 | n2, n3
  1700ms heal`;

sweep([1, 3, 5])('a cluster of %i: elections, commits, crashes, restarts and lost messages are accepted', (servers) => {
  const plan = servers === 1 ? '30ms request c1 workload 20ms\n700ms crash n1\n800ms restart n1' : WORK;
  const lines = traceOf(
    cluster(servers, plan, {}, { network: { ...DEFAULT_NETWORK, loss: 0.05, duplicate: 0.05 } }),
    1_800,
  );
  expect(firstRejectedLine(lines)).toBeNull();
  expect(ending(lines)).toBeNull();
  const printed = names(lines);
  for (const name of ['BecomeCandidate', 'BecomeLeader', 'Replicate', 'Commit', 'Ready', 'InitState'])
    expect(printed, name).toContain(name);
  if (servers > 1)
    for (const name of ['ReceiveAppendEntriesRequest', 'ReceiveRequestVoteResponse', 'BecomeFollower'])
      expect(printed, name).toContain(name);
  expect(printed.filter((name) => name === 'Commit').length).toBeGreaterThan(10);
});

test(
  'every run with random faults is accepted to its end, or to a line that explains why it ends',
  { tags: 'slow' },
  () => {
    const ends = new Map<string | null, number>();
    for (let seed = 1; seed <= 24; seed++) {
      const randomTest = randomRaft(seed);
      const lines = traceOf(randomTest.scenario, 700, withTornSteps(randomTest));
      expect(firstRejectedLine(lines), `seed ${seed}`).toBeNull();
      const end = ending(lines);
      ends.set(end, (ends.get(end) ?? 0) + 1);
    }
    expect(ends.get(null)).toBeGreaterThan(6);
    for (const end of [IMPOSSIBLE.members, IMPOSSIBLE.writes, IMPOSSIBLE.term])
      expect(ends.get(end), end).toBeGreaterThan(0);
  },
);

/** Each planted error must be detected at its line or soon after. */
const PLANTED: readonly (readonly [what: string, plant: (line: string) => string])[] = [
  [
    'a term',
    (line) => line.replace(/("name":"BecomeLeader".*?"term":)(\d+)/, (_, head, term) => `${head}${Number(term) + 1}`),
  ],
  ['a vote', (line) => line.replace(/("name":"ReceiveRequestVoteResponse".*?"vote":")n\d/, '$1n9')],
  ['a role', (line) => line.replace(/("name":"ReceiveAppendEntriesResponse".*)StateLeader/, '$1StateFollower')],
  [
    'a commit index',
    (line) => line.replace(/("name":"Commit".*?"commit":)(\d+)/, (_, head, index) => `${head}${Number(index) + 1}`),
  ],
  [
    'a log',
    (line) =>
      line.replace(
        /("name":"SendAppendEntriesRequest".*?"log":)(\d+)/,
        (_, head, index) => `${head}${Number(index) + 1}`,
      ),
  ],
  ['a configuration', (line) => line.replace(/("name":"ReceiveRequestVoteRequest".*?"conf":)\[\["n1",/, '$1[[')],
  [
    'what a message holds',
    (line) =>
      line.replace(
        /("name":"ReceiveAppendEntriesRequest".*?"entries":)(\d+)/,
        (_, head, count) => `${head}${Number(count) + 1}`,
      ),
  ],
  [
    'a match',
    (line) =>
      line.replace(
        /("name":"ReceiveAppendEntriesResponse".*?"index":)(\d+)/,
        (_, head, index) => `${head}${Number(index) + 1}`,
      ),
  ],
  ['an answer', (line) => line.replace(/("name":"ReceiveRequestVoteResponse".*"reject":)false/, '$1true')],
  ['a receiver', (line) => line.replace(/("name":"SendRequestVoteRequest".*"to":")n\d/, '$1n1')],
  ['a Ready that is missing', (line) => (line.includes('"name":"Ready"') ? '' : line)],
  ['an entry that nobody appended', (line) => (line.includes('"name":"Replicate"') ? '' : line)],
  ['a vote for oneself that is missing', (line) => (line.includes('"name":"SendRequestVoteResponse"') ? '' : line)],
  [
    'a restart that nobody sees',
    (line) => (line.includes('"name":"InitState"') && !line.includes('"ts":0,') ? '' : line),
  ],
];

sweep(PLANTED)('the specification rejects %s', (_, plant) => {
  const lines = traceOf(
    cluster(
      3,
      `
    30ms request c1 workload 20ms
    300ms crash leader
    700ms restart n1
    710ms restart n2
    720ms restart n3`,
    ),
    600,
  );
  const planted = lines.map(plant).filter((line) => line !== '');
  expect(planted).not.toEqual(lines);
  expect(firstRejectedLine(planted)).not.toBeNull();
});

const VIOLATING: readonly (readonly [rule: string, plan: string])[] = [
  ['persist-vote', '30ms fire n1 election\n60ms crash n2\n70ms restart n2'],
  ['vote-once', '30ms fire n1 election\n30ms fire n2 election'],
  ['majority-quorum', '20ms partition n1,n2 | n3\n30ms fire n1 election'],
];

sweep(VIOLATING)('the specification rejects a run without the rule %s for some seed', (rule, plan) => {
  const runs = Array.from({ length: 8 }, (_, seed) =>
    cluster(
      3,
      plan,
      { preVote: false, checkQuorum: false },
      {
        seed,
        off: [rule],
        network: { ...DEFAULT_NETWORK, loss: 0.3, duplicate: 0.4 },
      },
    ),
  );
  expect(runs.some((scenario) => firstRejectedLine(traceOf(scenario, 300)) !== null)).toBe(true);
  expect(runs.every((scenario) => firstRejectedLine(traceOf({ ...scenario, off: [] }, 300)) === null)).toBe(true);
});

test(
  'the specification rejects the scenarios in which a server does something that etcd must not',
  { tags: 'slow' },
  () => {
    const seen = raft.scenarios.map(({ id, scenario, until }) => {
      const [beginning, ...moments] = [...play(raft.protocol, scenario, clockScheduler(scenario), 600)].filter(
        ({ world }) => world.now <= until,
      );
      const lines = [...etcdTrace(scenario, beginning!.world, moments)];
      return [
        id,
        firstRejectedLine(lines)?.why ?? (ending(lines) === null ? 'accepted' : 'cannot be told to its end'),
      ] as const;
    });
    expect(seen.filter(([, what]) => what.includes(':'))).toEqual([
      ['lost-writes', 'InitState at n2: its log ends at 1, not 0'],
      ['double-vote', 'ReceiveRequestVoteRequest at n3: its vote is n1, not 0'],
      ['reordered-append', 'ReceiveAppendEntriesRequest at n2: its log ends at 3, not 2'],
      ['empty-disk', 'InitState at n2: its term is 1, not 0'],
      ['different-members', 'BecomeLeader at n3: its votes are n3'],
    ]);
    expect(seen.filter(([, what]) => what === 'accepted').length).toBeGreaterThan(12);
  },
);

/** `run 3 300` runs the preceding plan on three servers for 300 events and prints one line per trace event. */
function printer(): Answer {
  let plan: string[] = [];
  return (line) => {
    const [, servers, until] = /^run (\d) (\d+)$/.exec(line) ?? [];
    if (servers === undefined) return String(plan.push(line)).slice(0, 0);
    const scenario = cluster(Number(servers), plan.join('\n'), { preVote: false, diskLatency: 0 });
    plan = [];
    const lines = traceOf(scenario, Number(until));
    expect(firstRejectedLine(lines)).toBeNull();
    return lines.map(brief).join('\n');
  };
}

function brief(line: string): string {
  const {
    tag,
    msg: commentLine,
    event: {
      name,
      nid,
      state: { term, vote, commit },
      role,
      log,
      msg,
    },
  } = { event: NOTHING, ...(JSON.parse(line) as Partial<Line>) };
  if (tag !== 'trace') return `(${commentLine})`;
  const message =
    msg === undefined
      ? ''
      : ` | ${msg.type} ${msg.from}>${msg.to} term ${msg.term} index ${msg.index} entries ${msg.entries} commit ${msg.commit}${msg.reject ? ' no' : ''}`;
  return `${nid} ${name} term ${term} vote ${vote} commit ${commit} ${role.slice(5)} log ${log}${message}`;
}

test('two traces match the golden file', () => golden(new URL('testdata/told.txt', import.meta.url), printer()));
