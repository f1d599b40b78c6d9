/** The cost of the whole store's standard run, expressed in events of Raft with all properties checked. */
import { workerThread } from '#library/thread.ts';
import type { Scenario } from '#model/trace.ts';
import { figure, medianOf, type Result } from './figures.ts';
import { costIn } from './load.ts';

/** Without the parts of the latency, the run takes 550,000. Measuring them and modelling zones may add less than 10%. */
const MOST_RAFT_EVENTS = 600_000;
const MOST_MEGABYTES = 150;
const RAFT_WARM_UP_ROUNDS = 4;

const VARIANTS: readonly Scenario['config'][] = [
  { shards: 6 },
  { replication: 'multi-paxos' },
  { replication: 'zab' },
  { replication: 'primary-sync' },
  { replication: 'primary-async' },
];

export function full(): Promise<readonly Result[]> {
  return measure(3, VARIANTS);
}

export function summary(): Promise<readonly Result[]> {
  return measure(1, []);
}

/** Each store runs in a new thread. Like Raft, it is timed after a first run in which V8 compiles its code. */
async function costOf(settings: Scenario['config'], rounds: number) {
  const [ours, rafts] = [workerThread('bench/load.worker.ts'), workerThread('bench/load.worker.ts')];
  try {
    const first = await costIn(ours, { subject: 'store', settings, until: 60_000 });
    for (let round = 0; round < RAFT_WARM_UP_ROUNDS; round++) await costIn(rafts, 'raft');
    const costs = [];
    for (let round = 0; round < rounds; round++) {
      const raft = [await costIn(rafts, 'raft'), await costIn(rafts, 'raft')];
      const run = await costIn(ours, { subject: 'store', settings, until: 60_000 });
      raft.push(await costIn(rafts, 'raft'));
      const raftRate = medianOf(raft.map(({ events, seconds }) => events / seconds));
      costs.push({ ...run, raftRate, raftEvents: run.seconds * raftRate, firstSeconds: first.seconds });
    }
    return costs.toSorted((a, b) => a.raftEvents - b.raftEvents)[rounds >> 1]!;
  } finally {
    ours.terminate();
    rafts.terminate();
  }
}

async function measure(rounds: number, variants: readonly Scenario['config'][]): Promise<readonly Result[]> {
  const standard = await costOf({}, rounds);
  const results = [
    `info   standard run: ${standard.events} events in ${standard.seconds.toFixed(1)} s of processor time`,
    `info   the first run in a new thread: ${standard.firstSeconds.toFixed(1)} s`,
    `info   Raft: ${Math.round(standard.raftRate)} events per processor second`,
    figure('processor time of the standard run', standard.raftEvents, 'Raft events', MOST_RAFT_EVENTS, 'at most'),
    figure('memory kept after the standard run', standard.megabytes, 'MB', MOST_MEGABYTES, 'at most'),
  ];
  for (const settings of variants) {
    const { events, seconds, raftEvents, megabytes } = await costOf(settings, 1);
    const name = Object.entries(settings).flat().join('=');
    results.push(
      `info   ${name}: ${events} events in ${seconds.toFixed(1)} s, or ${Math.round(raftEvents)} Raft events`,
      figure(`memory kept with ${name}`, megabytes, 'MB', MOST_MEGABYTES, 'at most'),
    );
  }
  return results;
}
