/**
 * Runs the harness manually for any length of time: `node src/setup/run.mjs src/testing/maelstrom/main.ts raft 60
 * [seed] [node arguments…]`. If the history is not linearizable, it prints it and exits with code 1.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Rng } from '#base/rng.ts';
import { check } from '#checks/linearizability/check.ts';
import { keyValue } from '#checks/linearizability/models/key-value.ts';
import { LAB } from '#testing/command-line/lab-program.ts';
import { Cluster } from './cluster.ts';
import { nodesAsProcesses } from './node-process.ts';
import { Recorder, runClients } from './workload.ts';

const [protocol = 'raft', seconds = '60', seed = '1', ...args] = process.argv.slice(2);
const until = performance.now() + Number(seconds) * 1_000;
const folder = mkdtempSync(join(tmpdir(), 'lab-node-'));
const cluster = await Cluster.start({
  start: nodesAsProcesses(LAB, [protocol, '--data', folder, ...args]),
  nodes: 5,
  seed: Number(seed),
  latency: [0, 10],
  loss: 0.01,
});
const recorder = new Recorder(cluster);
await Promise.all([
  runClients(cluster, recorder, {
    clients: 10,
    keys: 4,
    seed: Number(seed),
    enough: () => performance.now() > until,
    pause: [0, 50],
  }),
  faults(new Rng(Number(seed))),
]);
const codes = await cluster.stop();
rmSync(folder, { recursive: true });

const { events } = recorder;
const { verdict, firstBad, operations, steps } = check(events, keyValue);
const ended = (type: string): number =>
  events.filter((event) => event.type === type && event.process !== 'nemesis').length;
const line = (text: string): void => {
  process.stdout.write(`${text}\n`);
};
if (verdict === false) for (const event of events) line(JSON.stringify(event));
line(
  `${protocol}: ${ended('ok')} ok, ${ended('fail')} failed, ${ended('info')} unknown; messages: ${JSON.stringify(cluster.count)}; latency, ms: ${latencies()}`,
);
line(
  `linearizable: ${verdict} (${steps} configurations)${firstBad === null ? '' : `; first bad: ${JSON.stringify(operations[firstBad.operation])} in ${JSON.stringify(firstBad.states)}`}`,
);
for (const inputError of cluster.errors) line(inputError);
line(`exit codes: ${codes.join(' ')}`);
process.exitCode = verdict === true ? 0 : 1;

/** Injects a fault about once a second, and ends with a fault-free period. */
async function faults(rng: Rng): Promise<void> {
  const { nodes } = cluster;
  while (performance.now() < until - 3_000) {
    await wait(300 + rng.below(1_500));
    const victim = rng.once(2) ? (cluster.leader() ?? rng.pick(nodes)) : rng.pick(nodes);
    const group = [victim, ...nodes.filter((id) => id !== victim && rng.once(4))];
    if (rng.once(3)) {
      recorder.fault('kill', [victim]);
      await cluster.kill(victim);
      await wait(rng.below(1_000));
      await cluster.restart(victim);
      recorder.fault('start', [victim]);
    } else {
      recorder.fault('start-partition', group);
      cluster.partition(
        group,
        nodes.filter((id) => !group.includes(id)),
      );
      await wait(300 + rng.below(2_000));
      cluster.heal();
      recorder.fault('stop-partition', null);
    }
  }
}

/** The median, 90th percentile and maximum latency of successful operations. */
function latencies(): string {
  const begun = new Map<unknown, number>();
  const took: number[] = [];
  for (const { process: who, type, time = 0 } of events) {
    if (type === 'invoke') begun.set(who, time);
    else if (type === 'ok') took.push((time - (begun.get(who) ?? time)) / 1e6);
  }
  took.sort((a, b) => a - b);
  return [0.5, 0.9, 1]
    .map((share) => (took[Math.min(took.length - 1, Math.floor(share * took.length))] ?? 0).toFixed(0))
    .join(' ');
}

function wait(millis: number): Promise<void> {
  return new Promise((go) => {
    setTimeout(go, millis);
  });
}
