import { expect, test } from 'vitest';
import { Lab } from '#app/lab.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import { parse } from '#model/text.ts';
import raft from '#protocols/raft/index.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { branchName } from './branch-name.ts';

test('an automatic branch name is the label of its step, and a typed name stays as it is', async () => {
  const { scenario, id } = presetOf(raft, 'election-and-write');
  const lab = new Lab(async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null }), raft, scenario, {});
  const trace = { version: 1, scenario, script: [], length: 20 } as const;
  await lab.openShared(raft, { trace, position: 10, checksum: null }, id);
  await lab.choose(parse('partition n1 | n2,n3,c1'));
  await lab.choose(parse('crash n2'));
  const { branch, branches } = lab.store.getState();
  expect(branches.map((one) => branchName(one, 'en'))).toEqual(['', 'Isolate n1']);
  expect(branchName({ ...branch, name: 'crash n3' }, 'en')).toBe('crash n3');
});
