/**
 * Records the run that shows how a starting state can come about. The choice `skip plan` marks its beginning and its
 * end, so that a link still shows where the state was reached after the user has played on.
 */
import type { Shared } from '#app/share/shared.ts';
import { signature } from '#app/share/signature.ts';
import { assert } from '#base/assert.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { nextMoment } from '#app/run/simulate.ts';
import { hasNeverRun, refusal } from '#kernel/permits.ts';
import { clockScheduler, type Next } from '#kernel/schedule.ts';
import type { Choice } from '#model/choice.ts';
import type { Director, Staging } from '#model/origin.ts';
import type { Protocol } from '#model/protocol.ts';
import { DEFAULT_NETWORK, traceUntil, type Scenario, type Scripted } from '#model/trace.ts';
import { LIMITS, type World } from '#model/world.ts';

const MARK: Choice = { type: 'skip', all: true };
const PAUSE_MS = 60;

export function recordOrigin(protocol: Protocol, staging: Staging, { seed, stopped = [] }: Scenario): Shared {
  const { setup, timers } = staging;
  const changed = protocol.settings.filter(({ key, value }) => (setup.config[key] ?? value) !== value);
  const scenario: Scenario = {
    ...setup,
    protocol: protocol.name,
    clients: ['c1'],
    config: Object.fromEntries(changed.map(({ key }) => [key, setup.config[key]!])),
    seed,
    network: { ...DEFAULT_NETWORK, latency: [10, 10], reorder: false },
    plan: [],
    disks: {},
  };
  const clock = clockScheduler(scenario);
  const script: Scripted[] = [];
  let world = initialWorld(protocol, scenario);
  let resumesAt = 0;
  const step = (next: Next): void => {
    assert(world.seq < LIMITS.moments, 'the run does not end');
    world = nextMoment({ plugin: { protocol }, scenario }, world, next).world;
  };
  const force = ([at, choice]: Next): void => {
    script.push([world.seq, Math.max(at, world.now), choice]);
    step([at, choice]);
  };
  const director: Director = {
    get world() {
      return world;
    },
    act(...choices) {
      for (const choice of choices) {
        const isNeedless = choice.type === 'heal' && Object.keys(world.links).length === 0;
        if (!isNeedless && refusal(scenario, world, choice, protocol) === null) force([resumesAt, choice]);
      }
    },
    pause() {
      resumesAt = world.now + PAUSE_MS;
    },
    settle(intercept, isBusy) {
      while (world.packets.length > 0 || isBusy?.() === true) {
        const due = clock(world)!;
        const next = due[1].type === 'fire' && !timers.includes(due[1].timer) ? clock(keepTimers(world, timers))! : due;
        const fault = next[1].type === 'deliver' ? intercept(world.packets[0]!) : null;
        if (fault !== null) force([world.now, fault]);
        else if (next === due) step(next);
        else force(next);
      }
    },
  };
  while (Object.values(world.nodes).some(hasNeverRun)) step(clock(world)!);
  const position = world.seq;
  director.act(MARK);
  staging.direct(director);
  director.act({ type: 'heal' }, ...stopped.map((node): Choice => ({ type: 'crash', node })), MARK);
  return { trace: traceUntil(scenario, script, world.seq), position, checksum: signature(world) };
}

/** Hides the other timers from the scheduler, so that they fire late, like those of a slow process. */
function keepTimers(world: World, names: readonly string[]): World {
  const nodes = Object.entries(world.nodes).map(([id, record]) => {
    const timers = Object.entries(record.timers).filter(([name]) => names.includes(name));
    return [id, { ...record, timers: Object.fromEntries(timers) }] as const;
  });
  return { ...world, nodes: Object.fromEntries(nodes) };
}
