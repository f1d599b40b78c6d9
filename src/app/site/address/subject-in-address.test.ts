import { expect, test, vi } from 'vitest';
import { COURSE } from '#app/learn/course/course.ts';
import { CHALLENGES } from '#app/learn/exercises/challenges.ts';
import { encodeLink } from '#app/share/codec.ts';
import { plugins } from '#protocols/index.ts';
import { subjectInAddress } from './subject-in-address.ts';

test('the subject of each kind of address is found without loading a plugin', { tags: 'slow' }, async () => {
  const load = vi.fn<() => Promise<never>>();
  const sources = plugins.map((source) => ({ ...source, load }));
  const nameIn = async (fragment: string) => (await subjectInAddress(sources, fragment))?.name;
  const paxos = await plugins.find(({ name }) => name === 'paxos')!.load();
  const trace = { version: 1, scenario: paxos.scenarios[0]!.scenario, script: [], length: 5 } as const;
  const { fragment } = await encodeLink(paxos, { trace, position: 5, checksum: null });
  expect(await nameIn(`#${fragment}`)).toBe('paxos');
  expect(await nameIn('#/zab/epoch-and-write')).toBe('zab');
  for (const { id, opens } of COURSE) expect(await nameIn(`#lesson=${id}`)).toBe(opens?.split('/')[0]);
  for (const { id, protocol } of CHALLENGES) expect(await nameIn(`#challenge=${id}`)).toBe(protocol);
  for (const other of ['#/docs', '#s=1.abc', '#lesson=', '#exercise=x', '#/nothing/here'])
    expect(await nameIn(other)).toBeUndefined();
  expect(load).not.toHaveBeenCalled();
});
