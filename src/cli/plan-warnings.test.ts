/**
 * Plans that probably run another experiment get a warning, and its advice is tried.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { run } from '#library/index.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { decodeLink } from '#app/share/codec.ts';
import { NEWEST_FORMAT } from '#app/share/format.ts';
import { replay } from '#kernel/replay.ts';

async function runPlan(setup: string, plan: string) {
  const { out, err } = await commandLine(`run ${setup} --until 3s --json --plan "${plan}"`, { plugins });
  const { link, withoutEffect } = JSON.parse(out) as { link: string; withoutEffect: readonly unknown[] };
  const { plugin, shared } = await decodeLink(plugins, link);
  return { err, withoutEffect, moments: replay(plugin!.protocol, shared!.trace) };
}

/** Replaces each line that gets a warning with the lines that the warning quotes, and runs the result. */
async function followAdvice(setup: string, plan: string) {
  const { err } = await runPlan(setup, plan);
  expect(err).toContain(', write “');
  const advised = err.split('\n').reduce((text, warning) => {
    const [line, ...instead] = warning.match(/(?<=“).*?(?=”)/g)!;
    return text.replace(line, instead.join('; '));
  }, plan);
  const { moments, ...complaints } = await runPlan(setup, advised);
  expect(complaints).toEqual({ err: '', withoutEffect: [] });
  return moments;
}

const SPLIT = '0s partition n1,n2 | n3,n4,n5; 10ms propose A on n1; 20ms propose B on n5';

test.each(['paxos', 'paxos --clients 2'])(
  'in %s, the plan still chooses A, and the advice chooses B',
  async (setup) => {
    const runs = [(await runPlan(setup, SPLIT)).moments, await followAdvice(setup, SPLIT)];
    expect(runs.map((moments) => moments.at(-1)!.world.nodes['n4']!.state)).toMatchObject([
      { vVal: 'A' },
      { vVal: 'B' },
    ]);
  },
);

test.each([
  ['paxos', '0s propose A on n1; 1ms propose B on n2; 2ms Propose C on n3'],
  ['zab', '1s write x = 1 on n1; 1001ms write x = 2 on n2'],
  ['ring', '1s write x = 1 on n1; 1001ms write y = 2 on n2'],
  ['two-phase', '1s write x = 1 on n1; 1001ms write x = 2 on n2'],
  ['sharded --clients 2', '2s write x = 1 on n1; 2001ms write x = 2 on n2'],
])('in %s, the advice for “%s” starts every request before the first ends', async (setup, plan) => {
  const types = (await followAdvice(setup, plan)).flatMap(({ effects }) => effects.map(({ type }) => type));
  expect(types.slice(0, types.indexOf('reply')).filter((type) => type === 'invoke')).toHaveLength(
    plan.split(';').length,
  );
});

/** n1 is the leader. */
const LED = '0s fire n1 election';

test('a write on an isolated leader does not commit', async () => {
  const plan = '1s isolate leader; 1050ms write x = 1 on n5';
  const { out, err } = await commandLine(`run raft --json --plan "${plan}"`, { plugins });
  for (const { operations } of [JSON.parse(out), run('raft', { plan })])
    expect(operations).toMatchObject([{ client: 'c1', outcome: 'unknown' }]);
  expect(err).toBe('');
});

test('a write that waits behind another on an isolated leader gets a warning', async () => {
  const { err } = await runPlan('raft', `${LED}; 1s isolate n1; 1010ms write x = 1 on n1; 1020ms write x = 2 on n1`);
  expect(err).toContain('“1020ms write x = 2 on n1” waits until c1 has finished');
});

test.each([
  '1s write x = 1; 2s read x',
  '1s write x = 1; 1s read x',
  '1s write x = 1 on n1; 1s read x from n1',
  '1s write x = 1 on n1; 1s write x = 2 on n2',
  '1s isolate n1; 1010ms write x = 1 on n1; 2s request c1>n2 get x',
  '1s request c1 put x 1; 1s request c1 get x',
  '1s crash leader,follower',
  '1s crash follower,n5',
  '1s crash follower,follower',
  '1s isolate leader',
  '1s isolate follower; 1500ms heal; 2s isolate follower',
  '1s cut leader-n1,leader-n2,leader-follower',
])('“%s” gets no warning', async (plan) => {
  expect((await runPlan('raft', `${LED}; ${plan}`)).err).toBe('');
});

test('no line is suggested once the clients have run out', async () => {
  const { err } = await runPlan(
    'raft',
    Array.from({ length: 20 }, (_, at) => `${1_000 + at}ms read x from n${1 + (at % 2)}`).join('; '),
  );
  expect(err.split('\n').slice(4)).toEqual([expect.stringContaining('There is no unused client')]);
});

test.each([`compare paxos --b-off back-off --until 1s --plan "${SPLIT}"`, 'run split.json --until 1s'])(
  '%s warns once',
  async (line) => {
    const files = {
      'split.json': JSON.stringify({ consensusLab: NEWEST_FORMAT, protocol: 'paxos', plan: SPLIT.split('; ') }),
    };
    expect((await commandLine(line, { plugins, files })).err).toMatch(/^[^\n]*“20ms propose B on n5” waits[^\n]*$/);
  },
);

test('the library returns the warnings', () => {
  expect(run('paxos', { plan: SPLIT }).warnings).toEqual([expect.stringContaining('c2>n5 propose B')]);
});
