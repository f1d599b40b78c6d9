/** A client is connected to one server, and notices immediately when the connection closes. */
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { Scenario } from '#model/trace.ts';
import { parsePlan } from '#model/text.ts';
import { FIXED_LATENCY, servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { zab } from '#protocols/zab/zab.ts';
import { expect, test } from 'vitest';

/** n3 is the leader from 440 ms on. */
const USUAL = {
  protocol: 'zab',
  servers: servers(3),
  clients: ['c1'],
  seed: 1,
  off: [],
  disks: {},
  network: FIXED_LATENCY,
};

/** The replies to c1 with their times, and the notes about its connection. */
function lived(plan: string, config: Scenario['config'] = {}): readonly string[] {
  const scenario: Scenario = { ...USUAL, config, plan: parsePlan(plan) };
  const lines: string[] = [];
  for (const { effects, node, refused, world } of play(zab, scenario, clockScheduler(scenario), 20_000)) {
    if (world.now > 4_000) break;
    expect(refused).toBeNull();
    for (const effect of effects) {
      if (effect.type === 'reply')
        lines.push(`${world.now} ${effect.op} ${effect.outcome} ${JSON.stringify(effect.result)}`);
      if (effect.type !== 'note') continue;
      if (effect.note === 'client-disconnected') lines.push(`${world.now} ${node} to ${effect.with['next'] as string}`);
      if (effect.note === 'client-left') lines.push(`${world.now} ${node} without ${effect.with['client'] as string}`);
    }
  }
  return lines;
}

const RESET = `
  600ms request c1>n1 put x 1
  615ms reset c1-n1
  700ms request c1 put x 2`;

test('a reset gives the pending write an unknown outcome, and the client moves to the next server', () => {
  expect(lived(RESET)).toEqual(['625 n1 without c1', '625 c1 to n2', '625 c1.1 unknown null', '785 c1.2 ok null']);
});

test('without connections a client notices a failure only by timeout', () => {
  expect(lived(RESET, { clientConnections: false })).toEqual(['665 c1.1 ok null', '765 c1.2 ok null']);
  expect(lived(RESET.replace('615', '605'), { clientConnections: false })[0]).toBe('900 c1.1 unknown null');
});

test('a read is retried on another server, with pauses if all servers are down', () => {
  const crash = `
    600ms request c1>n1 get x
    605ms crash n1`;
  expect(lived(crash)).toEqual(['615 c1 to n2', '635 c1.1 ok null']);
  const all = lived(`
    600ms request c1>n1 get x
    605ms crash n1
    605ms crash n2
    605ms crash n3`);
  expect(all.length).toBeGreaterThan(10);
  expect(all.length).toBeLessThan(80);
});

test('a server that stops serving closes its client connections', () => {
  const plan = `
    600ms request c1>n3 put x 1
    900ms partition n3,c1 | n1,n2
    950ms request c1 put x 2
    2200ms heal
    2500ms request c1 put x 3`;
  const [disconnected, outcome, next] = lived(plan, { syncLimit: 2, retryAfter: 2_000 }).slice(1);
  expect(disconnected).toMatch(/^1[34]\d\d c1 to n1$/);
  expect(outcome).toMatch(/^1[34]\d\d c1.2 unknown null$/);
  expect(next).toMatch(/^25\d\d c1.3 ok null$/);
});

test('a request that names another server moves the connection there', () => {
  const lines = lived(`
    600ms request c1>n1 get x
    700ms request c1>n2 get x
    800ms request c1 put x 1
    805ms reset c1-n1`);
  expect(lines).toEqual(['620 c1.1 ok null', '710 n1 without c1', '720 c1.2 ok null', '865 c1.3 ok null']);
});
