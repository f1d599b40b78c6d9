/**
 * The checks of a start accept what real runs leave on the disks, and what they accept is safe.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { assemble } from '#app/share/scenario.ts';
import { Rng } from '#base/rng.ts';
import { checkMoment, initialCheckState } from '#checks/properties.ts';
import { envOf, initialWorld } from '#kernel/initial-world.ts';
import { apply } from '#kernel/kernel.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Plain } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import paxos from '#protocols/paxos/index.ts';
import type { ServerDurable as PaxosDisk } from '#protocols/paxos/node/state.ts';
import raft from '#protocols/raft/index.ts';
import type { ServerDurable as RaftDisk } from '#protocols/raft/node/state.ts';
import { ballotText } from '#protocols/shared/ballots/node/ballot.ts';
import zab from '#protocols/zab/index.ts';
import type { ServerDurable as ZabDisk } from '#protocols/zab/node/state.ts';
import { epochOf, zxidText } from '#protocols/zab/node/zxid.ts';

interface Subject {
  readonly name: string;
  readonly plugin: ProtocolPlugin;
  readonly command: string;
  /** Returns null for a disk that the notation cannot express. */
  readonly write: (disk: never) => Plain;
  readonly draw: (rng: Rng) => Plain;
}

const drawLog = (rng: Rng, entry: (epoch: number, counter: number) => Plain): Plain => ({
  log: [1, 2, 3].flatMap((epoch) => Array.from({ length: rng.pick([0, 0, 1, 1, 2]) }, (_, at) => entry(epoch, at + 1))),
});
const ballot = (value: number): Plain => (value === 0 ? null : ballotText(value));

const SUBJECTS: readonly Subject[] = [
  {
    name: 'Raft',
    plugin: raft,
    command: 'put x',
    write: ({ currentTerm, log: { entries }, snapshot }: RaftDisk) =>
      snapshot.lastIndex > 0 ? null : { currentTerm, log: entries.map(({ term }) => term) },
    draw: (rng) => drawLog(rng, (term) => term),
  },
  {
    name: 'Paxos',
    plugin: paxos,
    command: 'propose',
    write: ({ promised, vBal, vVal, round }: PaxosDisk) => ({
      promised: ballot(promised),
      vBal: ballot(vBal),
      vVal,
      round,
    }),
    draw: (rng): Plain =>
      rng.below(4) === 0 ? {} : { vBal: rng.pick(['1.1', '1.3', '2.2']), vVal: rng.pick(['a', 'b']) },
  },
  {
    name: 'ZAB',
    plugin: zab,
    command: 'put x',
    write: ({ acceptedEpoch, currentEpoch, log: { base, txns } }: ZabDisk) =>
      base > 0 || epochOf(txns.at(-1)?.zxid ?? 0) > currentEpoch
        ? null
        : { acceptedEpoch, currentEpoch, log: txns.map(({ zxid }) => zxidText(zxid)) },
    draw: (rng) => drawLog(rng, (epoch, counter) => `${epoch}.${counter}`),
  },
];

function stormyScenario({ plugin, command }: Subject, seed: number): Scenario {
  const rng = new Rng(seed);
  const server = (): string => `n${1 + rng.below(3)}`;
  const plan = [0, 700, 1400, 2100, 2800].flatMap((at) => {
    const victim = server();
    const requests = [1, 2].map((client) => `${at}ms request c${client}>${server()} ${command} v${at + client}`);
    return [...requests, `${at + rng.below(70)}ms crash ${victim}`, `${at + 400}ms restart ${victim}`];
  });
  return assemble(plugin, { servers: 3, clients: 2, seed, plan, network: { loss: 0.05 } }).scenario;
}

function* stepsOf({ protocol }: ProtocolPlugin, scenario: Scenario) {
  const scheduler = clockScheduler(scenario);
  let was = initialWorld(protocol, scenario);
  for (let next = scheduler(was); next !== null && next[0] < 3500; next = scheduler(was)) {
    const moment = apply(protocol, scenario, was, next[1], next[0]);
    yield { moment, was };
    was = moment.world;
  }
}

test.each(SUBJECTS)('$name: the disks of real runs are accepted', async (subject) => {
  const model = await subject.plugin.startModel!();
  const seen = new Set<string>();
  for (let seed = 1; seed <= 40; seed++) {
    const scenario = stormyScenario(subject, seed);
    const env = envOf(subject.plugin.protocol, scenario, 'n1');
    for (const {
      was: { nodes },
    } of stepsOf(subject.plugin, scenario)) {
      const disks = Object.fromEntries(
        env.servers.map((id) => [id, nodes[id]!.durable === null ? {} : subject.write(nodes[id]!.durable as never)]),
      );
      const text = JSON.stringify(disks);
      if (seen.has(text) || Object.values(disks).includes(null)) continue;
      seen.add(text);
      expect(model.findContradiction(disks, env), text).toBeNull();
      const bare = Object.fromEntries(
        Object.entries(disks).map(([id, disk]) => [id, model.toDisk(model.cellsOf(disk as never, env))]),
      );
      expect(model.findContradiction(model.fill(bare, env), env), text).toBeNull();
    }
  }
  expect(seen.size).toBeGreaterThan(100);
});

test.each(SUBJECTS)('$name: no safety property fails from 60 random accepted states', async (subject) => {
  const { plugin } = subject;
  const [model, rng] = [await plugin.startModel!(), new Rng(1)];
  for (let seed = 1; seed <= 60; seed++) {
    const base = stormyScenario(subject, seed);
    const env = envOf(plugin.protocol, base, 'n1');
    let disks: Scenario['disks'];
    do disks = model.fill(Object.fromEntries(env.servers.map((id) => [id, subject.draw(rng)])), env);
    while (model.findContradiction(disks, env) !== null);
    const scenario = { ...base, disks, ...(seed % 3 === 0 && { stopped: ['n1'] }) };
    let state = initialCheckState(plugin, scenario);
    for (const { moment, was } of stepsOf(plugin, scenario)) state = checkMoment(plugin, state, moment, was);
    expect([...state.broken, ...state.violated], JSON.stringify(disks)).toEqual([]);
  }
});
