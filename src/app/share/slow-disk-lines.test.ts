import { expect, test } from 'vitest';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { hasSlowDisk } from '#model/slow-disk.ts';
import { printPlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { playPlan } from '#testing/runs/played-plan.ts';
import { assemble } from './scenario.ts';
import { explain } from './strings/strings.ts';

function read(plugin: ProtocolPlugin, line: string): string {
  const { scenario, loadErrors } = assemble(plugin, { plan: [line] });
  return loadErrors.length > 0 ? explain(loadErrors[0]!, 'en') : printPlan(scenario.plan);
}

test.each([
  ['1s slow disk n2 0.5s', '1000ms slow disk n2 500ms'],
  ['1s slow disk the leader stuck', '1000ms slow disk leader stuck'],
  ['1s slow disk n1 n2 and n3 off', '1000ms slow disk n1,n2,n3 off'],
  ['1s slow disk n2 0ms', '1000ms slow disk n2 off'],
])('"%s" is read', (line, printed) => {
  expect(read(raft, line)).toBe(printed);
});

test('a site stands for its servers', () => {
  const servers = { Frankfurt: ['fra-1', 'fra-2'], Dublin: ['dub-1'] };
  const { world } = playPlan(raft, '1ms slow disk Frankfurt stuck', { servers, roundTrips: 20 });
  expect(Object.keys(world.nodes).filter((node) => hasSlowDisk(world, node))).toEqual(['fra-1', 'fra-2']);
});

test.each([
  ['1s slow disk n2', 'write slow disk n2 500ms, slow disk n2 stuck or slow disk n2 off'],
  ['1s slow disk n2 10-20ms', 'a slow disk needs a time'],
  ['1s slow disk n2,c1 stuck', 'c1 is not a server'],
  ['1s slow disk n2 stuck for 2s', '“1000ms slow disk n2 stuck” and “3000ms slow disk n2 off”'],
])('"%s" is refused with advice', (line, advice) => {
  expect(read(raft, line)).toContain(advice);
});

test.each([
  ['zookeeper-lock', 'pause the server instead'],
  ['balancer', 'these servers store nothing on disk'],
  ['store', 'the store has its own command for a slow disk'],
])('%s refuses a slow disk with its reason', { tags: 'slow' }, async (name, reason) => {
  const plugin = await plugins.find((source) => source.name === name)!.load();
  const server = assemble(plugin, {}).scenario.servers.at(-1)!;
  expect(read(plugin, `1s slow disk ${server} stuck`)).toContain(reason);
});
