import { describe, expect, test } from 'vitest';
import { findNameProblem } from '#model/names.ts';
import { parse, print } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { decodeLink, encodeLink } from './codec.ts';
import { readFile } from './file.ts';
import { assemble } from './scenario.ts';
import { assembleNew } from './start-problem.ts';

const LONGEST = 'etcd-prod-eu-central-1a.internal';

describe('findNameProblem', () => {
  test.each(['n1', 'fra-1', 'etcd-a', 'zk1.prod', '10.0.2.1', 'db_a', 'Zürich', '北京', 'primary', 'disk-1', LONGEST])(
    'accepts %s',
    (name) => {
      expect(findNameProblem(name)).toBeNull();
    },
  );

  test.each([
    ['', 'a name is missing'],
    [`${LONGEST}2`, 'at most 32 characters'],
    ...['7', '1.5', '20ms'].map((name) => [name, 'a number or a time']),
    ...['a b', 'a:1', 'a>b', '-a', 'a.', '_a', 'ｎ1'].map((name) => [name, 'use letters and digits']),
    ...['leader', 'Follower', 'crashed', 'paused', 'leader.first'].map((name) => [name, 'node has that role']),
    ...['disk', 'server', 'stuck', 'request', 'and'].map((name) => [name, 'plans use that word']),
    ...['network', 'end', 'constructor'].map((name) => [name, 'a reserved word']),
  ])('refuses “%s”: %s', (name, reason) => {
    expect(findNameProblem(name)?.en).toContain(reason);
  });
});

describe('a server called disk', () => {
  const servers = ['disk', 'follower', 'n3'];
  const open = (consensusLab: number) => readFile(plugins, JSON.stringify({ consensusLab, protocol: 'raft', servers }));

  test('is refused in a new scenario and in a new file', async () => {
    const error = { kind: 'bad-name', detail: findNameProblem('disk') };
    expect(assembleNew(raft, { servers }).loadErrors[0]).toEqual(error);
    expect((await open(16)).loadError).toEqual(error);
  });

  test('opens from an older file, and from a new link to its run', async () => {
    const { shared, loadError } = await open(15);
    expect(loadError).toBeNull();
    const reopened = await decodeLink(plugins, (await encodeLink(raft, shared!)).fragment);
    expect(reopened).toMatchObject({ loadError: null, shared: { trace: { scenario: { servers } } } });
  });
});

describe.each([
  ['fra-1', 'dub-1', 'iad-1', '-'],
  ['zk1.prod', 'zk2.prod', 'zk3.prod', '-'],
  ['db_a', 'db_b', 'db_c', '-'],
  ['primary', 'replica', 'backup', '-'],
  ['primary-1', 'replica-1', 'replica-2', '-'],
  ['10.0.2.1', '10.0.2.2', '10.0.2.3', '<>'],
  ['db-primary', 'db-replica', 'db', '<>'],
  ['zürich', '北京', '3a', '<>'],
  [LONGEST, 'etcd-b', 'etcd-c', '<>'],
])('a plan with the servers %s, %s and %s', (a, b, c, both) => {
  const rename = (text: string) => text.replaceAll(/\b[ABC]\b/g, (letter) => ({ A: a, B: b, C: c })[letter]!);

  test.each([
    ['crash A', 'crash A'],
    ['kill A B and C', 'crash A,B,C'],
    ['kill the leader', 'crash leader'],
    ['cut A-B', 'cut A=B'],
    ['cut A<>B', 'cut A=B'],
    ['cut A>B B>C', 'cut A>B,B>C'],
    ['cut A-B and A>C', 'cut A=B,A>C'],
    ['Cut A – B both ways', 'cut A=B'],
    ['Cut A-B both ways', 'cut A=B'],
    ['Cut A → B only', 'cut A>B'],
    ['restore A-B', 'mend A=B'],
    ['reconnect A-B', 'mend A=B'],
    ['slow A-B 5-40ms', 'slow A=B 5-40ms'],
    ['lossy A-B 10%', 'lossy A=B 10%'],
    ['isolate A', 'partition A | B,C,c1 keeping cuts'],
    ['partition A B | C', 'partition A,B | C'],
    ['time out B', 'fire B election'],
    ['power failure C', 'crash C lose 1000000'],
    ['drop A>B#3', 'drop A>B#3'],
    ['client c2 at B', 'client c2 at B'],
    ['write x = 1 on B', 'route request c1>B put x 1'],
    ['request c1 remove B', 'request c1 remove B'],
  ])('reads “%s”, and saves it in a form that needs no names', (typed, meant) => {
    const { scenario, loadErrors } = assemble(raft, { servers: [a, b, c], plan: [`1s ${rename(typed)}`] });
    expect(loadErrors).toEqual([]);
    const [, choice] = scenario.plan[0]!;
    expect(print(choice)).toBe(rename(meant).replace('=', both));
    expect(parse(print(choice))).toEqual(choice);
  });

  test('reconnects a server, and cuts it off from the leader', () => {
    const plan = ['1s isolate A', '2s reconnect A', '3s cut leader-A'].map(rename);
    const { scenario } = assemble(raft, { servers: [a, b, c], clients: 0, plan });
    expect(scenario.plan.slice(1).map(([, choice]) => choice)).toEqual([
      { type: 'mend', links: ['A>B', 'B>A', 'A>C', 'C>A'].map(rename) },
      { type: 'cut', links: ['leader>A', 'A>leader'].map(rename) },
    ]);
  });
});
