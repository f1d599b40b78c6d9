/**
 * Runs the same bank application on Raft, Multi-Paxos and ZAB with crashes, torn steps, lost writes, pauses and
 * snapshots.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { canonical } from '#base/fingerprint.ts';
import { replay } from '#kernel/replay.ts';
import type { Env, Protocol } from '#model/protocol.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { claims } from '#protocols/shared/kit/verify/properties.ts';
import { propertiesOfGroup, projectionOf, type GroupChecker } from '#protocols/shared/kit/verify/group.ts';
import type { CommandTexts, GroupView } from '#protocols/shared/kit/view/group.ts';
import type { GroupStrings } from '#protocols/shared/kit/strings/group.ts';
import { multiPaxosGroupChecker } from '#protocols/multi-paxos/verify/group.ts';
import { multiPaxosGroupView } from '#protocols/multi-paxos/view/group.ts';
import { multiPaxosGroupStrings } from '#protocols/multi-paxos/strings/group.ts';
import { raftGroupChecker } from '#protocols/raft/verify/group.ts';
import { raftGroupView } from '#protocols/raft/view/group.ts';
import { raftGroupStrings } from '#protocols/raft/strings/group.ts';
import { zabGroupChecker } from '#protocols/zab/verify/group.ts';
import { zabGroupView } from '#protocols/zab/view/group.ts';
import { zabGroupStrings } from '#protocols/zab/strings/group.ts';
import { multiPaxosGroup } from '#protocols/multi-paxos/node/group.ts';
import { raftGroup } from '#protocols/raft/node/group.ts';
import { zabGroup } from '#protocols/zab/node/group.ts';
import {
  bank,
  bankOn,
  type Bank,
  type BankDisk,
  type BankEvent,
  type BankMessage,
  type BankState,
} from '#testing/toy-protocols/bank.ts';
import { errorsIn } from '#testing/runs/run-and-check.ts';
import { randomTest } from '#testing/generators/random-run.ts';
import { opOf } from './command.ts';
import type { Applied, Group } from './group.ts';

type AnyGroup = Group<unknown, unknown, unknown, Bank, BankEvent>;
type BankMoment = Moment<BankState<unknown>, BankMessage<unknown>, BankDisk<unknown>>;

const COMMANDS: CommandTexts = { text: bank.text!, label: (command) => `$${opOf(command)}` };

/** Checks at compile time that the four entry points of a log have matching types. */
function partsOf<G, M, D, O, V>(
  group: Group<G, M, D, Bank, BankEvent>,
  checker: GroupChecker<G, M, D, O>,
  strings: GroupStrings<V>,
  view: (strings: GroupStrings<V>, commands: CommandTexts) => GroupView<G, M, D, O>,
) {
  return {
    name: strings.name,
    group: group as AnyGroup,
    checker: checker as GroupChecker<unknown, unknown, unknown, unknown>,
    strings: strings as GroupStrings<unknown>,
    view: view(strings, COMMANDS) as GroupView<unknown, unknown, unknown, unknown>,
  };
}

const LOGS = [
  {
    ...partsOf(raftGroup(bank), raftGroupChecker, raftGroupStrings.en, raftGroupView),
    config: {},
    installs: 'snapshot-installed',
  },
  {
    ...partsOf(multiPaxosGroup(bank), multiPaxosGroupChecker, multiPaxosGroupStrings.en, multiPaxosGroupView),
    config: {},
    installs: 'snapshot-installed',
  },
  {
    ...partsOf(zabGroup(bank), zabGroupChecker, zabGroupStrings.en, zabGroupView),
    config: { tickTime: 60, finalizeWait: 40, committedLogLimit: 2 },
    installs: 'snap-received',
  },
];

const SERVERS = ['n1', 'n2', 'n3'];
const ENV: Env = { self: 'n1', servers: SERVERS, clients: [], config: { window: 2 }, off: [] };

/** In addition to random faults, each server goes down once for long enough to need a snapshot. */
function scenarioOf(config: Scenario['config'], seed: number): Scenario {
  return {
    protocol: 'bank',
    servers: SERVERS,
    clients: [],
    config: { snapshotEvery: 6, ...config },
    off: [],
    seed,
    network: { ...DEFAULT_NETWORK, loss: 0.02, duplicate: 0.02 },
    plan: SERVERS.flatMap((node, i) => [
      [1_000 + 1_500 * i, { type: 'crash', node }] as const,
      [2_000 + 1_500 * i, { type: 'restart', node }] as const,
    ]),
    disks: {},
  };
}

function runOf(group: AnyGroup, config: Scenario['config'], seed: number): readonly BankMoment[] {
  const protocol = bankOn(group) as Protocol;
  return replay(protocol, randomTest(protocol, scenarioOf(config, seed), 3_000, 200)) as readonly BankMoment[];
}

const appliedIn = (moment: BankMoment) => claims(moment, 'bank') as unknown as readonly Applied<BankEvent>[];

/** The log of the server that acted, if that server is still up. */
const logOf = ({ node, world }: BankMoment) => (node === null ? undefined : world.nodes[node]?.state?.log);

const PLAYED = LOGS.map((log) => ({
  ...log,
  runs: [1, 2].map((seed) => {
    let moments: readonly BankMoment[] | undefined;
    return () => (moments ??= runOf(log.group, log.config, seed));
  }),
}));

describe.each(PLAYED)('a bank on $name', ({ group, runs, installs }) => {
  test('the runs include leader changes, restarts, snapshot transfers, events and rejected commands', () => {
    const moments = runs.flatMap((run) => run());
    const applied = moments.flatMap(appliedIn);
    const noted = (name: string) =>
      moments.filter(({ effects }) => effects.some((one) => one.type === 'note' && one.note === name)).length;
    expect(moments.flatMap(({ world }) => errorsIn(world))).toEqual([]);
    expect(new Set(applied.map(({ epoch }) => epoch)).size).toBeGreaterThan(2);
    expect(Math.min(noted('restarted'), noted('snapshot-taken'), noted(installs))).toBeGreaterThan(2);
    expect(applied.filter(({ events }) => events.length > 0).length).toBeGreaterThan(10);
    expect(applied.filter(({ result }) => result === false).length).toBeGreaterThan(10);
    const sent = moments.flatMap(({ effects }) => effects.flatMap((one) => (one.type === 'send' ? [one] : [])));
    expect(sent.filter(({ message }) => canonical(message).includes('ClientReply'))).toEqual([]);
  });

  test.each(runs)('all servers apply the same commands as a single bank and end in its state (run %#)', (run) => {
    const history = new Map<number, Applied<BankEvent>>();
    for (const one of run().flatMap(appliedIn)) {
      expect(canonical(history.get(one.index) ?? one)).toBe(canonical(one));
      history.set(one.index, one);
    }
    const states: [index: number, state: Bank][] = [[0, bank.initial(ENV)]];
    for (const { index, command, result, events } of [...history.values()].toSorted((a, b) => a.index - b.index)) {
      const { state, ...outcome } = bank.apply(states.at(-1)![1], command, index, ENV);
      expect({ result, events }).toEqual(outcome);
      states.push([index, state]);
    }
    const reached: { [node: string]: number } = {};
    for (const moment of run()) {
      const log = logOf(moment);
      if (log === undefined) continue;
      const { applied } = group.status(log);
      let last = moment.choice?.type === 'restart' ? 0 : (reached[moment.node!] ?? 0);
      for (const { index } of appliedIn(moment)) {
        expect(index).toBeGreaterThan(last);
        last = index;
      }
      expect(applied).toBeGreaterThanOrEqual(last);
      reached[moment.node!] = applied;
      expect(canonical(group.machine(log))).toBe(canonical(states.findLast(([index]) => index <= applied)![1]));
    }
  });

  test.each(runs)('a ready leader has applied everything that earlier leaders did, and stays ready (run %#)', (run) => {
    const latest = new Map<number, number>();
    const ready = new Set<number>();
    for (const moment of run()) {
      const log = logOf(moment);
      const status = log === undefined ? null : group.status(log);
      if (status?.role !== 'leader') continue;
      expect(status.leader).toBe(moment.node);
      latest.set(status.epoch, status.applied);
      if (ready.has(status.epoch)) expect(status.ready).toBe(true);
      if (!status.ready) continue;
      ready.add(status.epoch);
      const earlier = [...latest].flatMap(([epoch, applied]) => (epoch < status.epoch ? [applied] : []));
      expect(status.applied).toBeGreaterThanOrEqual(Math.max(0, ...earlier));
    }
    expect(ready.size).toBeGreaterThan(1);
  });

  test('a proposal at a non-leader is dropped, and so is a user request', () => {
    const { group: log } = group.boot(ENV, null, 0);
    const nothing = { group: log, effects: [], applied: [] };
    expect(group.step(log, { type: 'propose', clock: 1, command: { op: 'get', account: 'a' } })).toEqual(nothing);
    expect(group.step(log, { type: 'request', clock: 1, command: 'stop', to: null })).toEqual(nothing);
  });

  test('identical proposals are each applied, with the leader’s epoch', () => {
    const moments = runs[0]!();
    const leads = (log: unknown) => log !== undefined && group.status(log).role === 'leader' && group.status(log).ready;
    const { world, node } = moments.find((moment) => leads(logOf(moment)))!;
    const logs = new Map(SERVERS.map((id) => [id, world.nodes[id]!.state!.log]));
    const command = { op: 'get', account: 'nobody else asks' };
    type Pending = readonly [to: string, input: Parameters<AnyGroup['step']>[1]];
    const pending: Pending[] = [
      ...world.packets.map(({ from, to, message }): Pending => {
        return [to, { type: 'message', clock: 0, from, message: (message as { message: unknown }).message }];
      }),
      ...Array.from({ length: 7 }, (): Pending => [node!, { type: 'propose', clock: 0, command }]),
    ];
    const epochs: number[] = [];
    for (const [id, input] of pending) {
      const ready = group.step(logs.get(id), input);
      logs.set(id, ready.group);
      if (id === node) epochs.push(...ready.applied.filter((one) => one.command === command).map((one) => one.epoch));
      for (const effect of ready.effects) {
        if (effect.type === 'send')
          pending.push([effect.to, { type: 'message', clock: 0, from: id, message: effect.message }]);
        if (effect.type === 'setTimer' && effect.timer === 'sync')
          pending.push([id, { type: 'timer', clock: 0, timer: 'sync' }]);
      }
    }
    expect(epochs).toEqual(Array(7).fill(group.status(logs.get(node!)).epoch));
  });
});

test('no new Multi-Paxos leader is elected during a lease, and the lease expires without replies', () => {
  const { group } = LOGS[1]!;
  const protocol = bankOn(group) as Protocol;
  const scenario: Scenario = {
    protocol: 'bank',
    servers: SERVERS,
    clients: [],
    config: {},
    off: [],
    seed: 1,
    network: DEFAULT_NETWORK,
    plan: [
      [1, { type: 'fire', node: 'n1', timer: 'election' }],
      [500, { type: 'pause', node: 'n1' }],
    ],
    disks: {},
  };
  const holders: string[] = [];
  for (const { world } of replay(protocol, { version: 1, scenario, script: [], length: 800 }) as BankMoment[]) {
    const logs = SERVERS.flatMap((id) => (world.nodes[id]!.state === null ? [] : [world.nodes[id]!.state.log]));
    const holder = logs.find((log) => group.holdsLease!(log, world.now));
    const { leader = null, epoch = Infinity } = holder === undefined ? {} : group.status(holder);
    expect(
      logs.map((log) => group.status(log)).filter((other) => other.role === 'leader' && other.epoch > epoch),
    ).toEqual([]);
    if (holders.at(-1) !== (leader ?? 'nobody')) holders.push(leader ?? 'nobody');
  }
  expect(holders).toEqual(['nobody', 'n1', 'nobody', expect.stringMatching(/^n[23]$/)]);
});

const projection = projectionOf<BankState<unknown>, BankMessage<unknown>, BankDisk<unknown>, unknown, unknown, unknown>(
  {
    state: ({ log }) => log,
    disk: ({ log }) => log,
    effect(effect) {
      if (effect.type === 'send') return { ...effect, message: effect.message.message };
      return effect.type === 'note' || effect.type === 'fact' ? effect : undefined;
    },
  },
);

describe.each(PLAYED)(
  'the views and checks of $name inside the bank',
  ({ group, config, checker, strings, view, runs }) => {
    function* observedIn(moments: readonly BankMoment[]) {
      let observed = checker.initial(SERVERS);
      for (const [at, moment] of moments.slice(1).entries()) {
        const was = moments[at]!.world;
        observed = checker.observe(observed, projection.moment(moment), projection.world(was));
        yield [moment, was, observed] as const;
      }
    }
    const properties = propertiesOfGroup(checker, projection, (observed) => observed);
    const violationsIn = (moments: readonly BankMoment[]) =>
      [...observedIn(moments)].flatMap((whole) =>
        properties.flatMap((property) => {
          const params = property.check(...whole);
          return params === null ? [] : [strings.properties[property.name]!.violation(params)];
        }),
      );

    test('its properties hold, and are violated if servers lose their disks', () => {
      expect(runs.flatMap((run) => violationsIn(run()))).toEqual([]);
      const plan = SERVERS.flatMap((node) => [
        [1_000, { type: 'crash', node }] as const,
        [1_000, { type: 'restart', node }] as const,
      ]);
      const forgetful: AnyGroup = { ...group, boot: (env, _disk, clock) => group.boot(env, null, clock) };
      const scenario = { ...scenarioOf(config, 1), plan };
      const trace = { version: 1, scenario, script: [], length: 900 } as const;
      expect(violationsIn(replay(bankOn(forgetful), trace))).not.toEqual([]);
    });

    test('all its notes, timers and settings have texts', () => {
      const effects = runs.flatMap((run) => run()).flatMap((moment) => moment.effects);
      const notes = effects.flatMap((one) => (one.type === 'note' ? [one] : []));
      const timers = new Set(effects.flatMap((one) => (one.type === 'setTimer' ? [one.timer] : [])));
      expect(notes.filter(({ note }) => !(note in checker.notes))).toEqual([]);
      const said = notes.map((one) => JSON.stringify(strings.notes[one.note]!(one.with, 'n1')));
      expect(said.filter((text) => UNREADABLE.test(text))).toEqual([]);
      expect(said.some((text) => text.includes('bank remove a'))).toBe(true);
      expect([...timers].filter((timer) => !checker.timers.includes(timer))).toEqual(['propose']);
      const unlisted = strings === zabGroupStrings.en ? ['commit'] : [];
      expect(Object.keys(strings.timers).toSorted()).toEqual([...checker.timers, ...unlisted].toSorted());
      expect(Object.keys(strings.settings).toSorted()).toEqual(group.settings.map(({ key }) => key).toSorted());
    });

    test('nodes, messages and logs show the commands of the bank', () => {
      const shown: unknown[] = [];
      const [labels, tones, decisions, decided] = [new Set(), new Set(), new Set(), new Set()];
      for (const [whole, , observed] of observedIn(runs[0]!())) {
        const moment = projection.moment(whole);
        for (const effect of moment.effects) {
          if (effect.type === 'send') shown.push(view.message(effect.message));
          if (effect.type === 'fact') decided.add(view.decision(effect.fact));
        }
        if (whole.world.seq % 20 !== 0) continue;
        const nodes = Object.values(moment.world.nodes).map((record) => view.node(record));
        const panel = view.logs(moment, observed);
        shown.push(nodes, panel);
        for (const { tone } of nodes) tones.add(tone);
        for (const { label, decision } of panel.rows.flatMap((row) => [...row.cells])) {
          labels.add(label);
          if (decision !== undefined) decisions.add(decision);
        }
      }
      expect(shown.map((one) => JSON.stringify(one)).filter((text) => UNREADABLE.test(text))).toEqual([]);
      labels.delete('no-op');
      expect(labels).toEqual(new Set(['$pay', '$get', '$freeze', '$remove']));
      expect([...tones]).toEqual(expect.arrayContaining(['leading', 'following', 'idle']));
      expect([...decisions].filter((decision) => decided.has(decision)).length).toBeGreaterThan(20);
    });
  },
);

/** Matches text that was wrongly formatted as a key-value command or state, or printed as raw JSON. */
const UNREADABLE = /undefined|NaN|\[object|\\"op\\"/;
