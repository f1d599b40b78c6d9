/** Runs the bank, an application other than the key-value store, on a primary and its replicas. */
import { describe, expect, test } from 'vitest';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { Env } from '#model/protocol.ts';
import { parsePlan } from '#model/text.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import type { Applied, Ready } from '#protocols/shared/kit/node/group.ts';
import { bank, bankOn, type Bank, type BankEvent } from '#testing/toy-protocols/bank.ts';
import { errorsIn } from '#testing/runs/run-and-check.ts';
import { primaryGroup } from './group.ts';
import type { ServerState } from './state.ts';

const SERVERS = ['n1', 'n2', 'n3', 'n4'];
const ENV: Env = { self: 'n1', servers: SERVERS, clients: [], config: { window: 2 }, off: [] };
const group = primaryGroup(bank);

const PLAN = parsePlan(`
  300ms partition n1 | n2,n3,n4
  1200ms heal
  1800ms crash leader
  2600ms restart n2
  2600ms restart n3
  2600ms restart n4
  2600ms restart n1`);

/** Tracks what an embedder would know from `applied` and `rolledBackTo` alone. */
function run(config: Scenario['config']) {
  const known = new Map<string, readonly Applied<BankEvent>[]>();
  const acknowledged: Applied<BankEvent>[] = [];
  const rollbacks: string[] = [];
  const track = <R extends Ready<ServerState, unknown, unknown, BankEvent>>(ready: R, isBoot: boolean): R => {
    const { self } = ready.group.env;
    const { role, epoch } = group.status(ready.group);
    const kept = isBoot ? [] : known.get(self)!.filter(({ index }) => index <= (ready.rolledBackTo ?? Infinity));
    known.set(self, [...kept, ...ready.applied]);
    if (ready.rolledBackTo !== undefined) rollbacks.push(self);
    if (role === 'leader' && !isBoot) acknowledged.push(...ready.applied.filter((one) => one.epoch === epoch));
    return ready;
  };
  const protocol = bankOn<ServerState, never, never>({
    ...(group as never as Parameters<typeof bankOn<ServerState, never, never>>[0]),
    boot: (env, disk, clock) => track(group.boot(env, disk, clock), true) as never,
    step: (state, input) => track(group.step(state, input), false) as never,
  });
  const cluster = { protocol: 'bank', servers: SERVERS, clients: [], off: [], seed: 4, network: DEFAULT_NETWORK };
  const scenario = { ...cluster, config: { failoverTimeout: 400, ...config }, plan: PLAN, disks: {} };
  const { world } = [...play(protocol, scenario, clockSchedulerUntil(scenario, 3_300), 50_000)].at(-1)!;
  const members = Object.values(world.nodes).flatMap(({ state }) =>
    state!.log.role === 'monitor' ? [] : [state!.log],
  );
  const final = known.get(members.find(({ role }) => role === 'primary')!.env.self)!;
  const lost = acknowledged.filter(
    ({ index, epoch }) => !final.some((one) => one.index === index && one.epoch === epoch),
  );
  return { world, members, known, final, acknowledged, lost, rollbacks };
}

describe.each([
  { preset: 'mongodb-majority', electionTimeoutMillis: 400, loses: false },
  { preset: 'postgres-sync', failover: 'monitor', rejoin: 'rollback', loses: false },
  { preset: 'postgres-async', failover: 'election', rejoin: 'rollback', loses: true },
])('a bank with $preset', ({ loses, ...config }) => {
  test(
    `undoes the old primary's extra commands and ${loses ? 'loses some' : 'keeps all'} acknowledged ones`,
    { tags: 'slow' },
    () => {
      const { world, members, known, final, acknowledged, lost, rollbacks } = run(config);
      expect(errorsIn(world)).toEqual([]);
      expect(rollbacks).toContain('n1');
      expect(new Set(acknowledged.map(({ epoch }) => epoch)).size).toBeGreaterThan(1);
      expect(lost.length > 0).toBe(loses);
      for (const member of members) {
        const applied = known.get(member.env.self)!;
        let state: Bank = bank.initial(ENV);
        for (const { command, index, result, events } of applied) {
          const next = bank.apply(state, command, index, ENV);
          expect({ result, events }).toEqual({ result: next.result, events: next.events });
          state = next.state;
        }
        expect(group.machine(member)).toEqual(state);
        const shared = Math.min(applied.length, final.length);
        expect(shared).toBeGreaterThan(20);
        expect(applied.slice(0, shared)).toEqual(final.slice(0, shared));
      }
    },
  );
});

test('a replica drops proposals and user requests until the operator promotes it', () => {
  const command = { op: 'get', account: 'a' };
  const replica = group.boot({ ...ENV, self: 'n2', config: { ...ENV.config, preset: 'redis' } }, null, 0).group;
  const nothing = { group: replica, effects: [], applied: [] };
  expect(group.step(replica, { type: 'propose', clock: 1, command })).toEqual(nothing);
  expect(group.step(replica, { type: 'request', clock: 1, command: 'promote', to: null })).toEqual(nothing);
  const primary = group.operate(replica, { op: 'promote' }, 2).group;
  expect(group.status(primary)).toEqual({ role: 'leader', epoch: 2, leader: 'n2', applied: 1, ready: true });
  const { applied } = group.step(primary, { type: 'propose', clock: 3, command });
  expect(applied).toEqual([{ index: 2, epoch: 2, command, result: 2, events: [] }]);
  expect(group.mayRollBack).toBe(true);
});
