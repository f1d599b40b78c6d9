/** Every command and library function reports a failure in `propertyDetails`, and has no second list of verdicts. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { explore, fuzz, measure, replay, run, shrink, sweep } from '#library/index.ts';
import type { PropertyStates } from '#library/types.ts';
import { plugins } from '#protocols/index.ts';
import { serverOf } from '#testing/attach/workloads/server.ts';
import { labOn, testRun } from '#testing/attach/workloads/test-run.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

async function documentOf(line: string, files = {}) {
  return JSON.parse((await commandLine(`${line} --json`, { plugins, files })).out);
}

function expectFailure(result: PropertyStates, property: string, detail: object = {}): void {
  const { properties, propertyDetails } = result;
  expect(result).not.toHaveProperty('laws');
  expect(result).not.toHaveProperty('nothingToJudge');
  expect(new Set(Object.keys(propertyDetails))).toEqual(
    new Set(Object.keys(properties).filter((name) => properties[name] !== 'holds')),
  );
  expect(propertyDetails[property]).toMatchObject({
    event: expect.any(Number),
    at: expect.any(Number),
    failure: expect.any(String),
    params: expect.any(Object),
    ...detail,
  });
}

test(
  'a single run gives the event, time and reason of a violation, and what it did not check',
  { tags: 'slow' },
  async () => {
    const ran = await documentOf('run raft --scenario double-vote');
    const result = run('raft', { scenario: 'double-vote' });
    const results: readonly PropertyStates[] = [
      ran,
      await documentOf(`replay ${ran.link}`),
      await documentOf(`trace ${ran.link}`),
      ...(await documentOf(`compare ${ran.link} ${ran.link}`)).runs,
      result,
      await replay(ran.link),
    ];
    for (const one of results) {
      expectFailure(one, 'VoteOnce', {
        event: 28,
        at: 130,
        failure: 'n3 voted for n1 in term 1, and now for n2 in the same term.',
        params: { node: 'n3', term: 1, first: 'n1', second: 'n2' },
        unchecked: null,
      });
      expect(one.propertyDetails['ReadSafety']).toMatchObject({ event: null, unchecked: 'no-case' });
    }
    const small = await shrink(result.trace, { law: 'VoteOnce' });
    expectFailure(small, 'VoteOnce', { event: small.examined });
  },
);

test.each(['explore raft --off vote-once --workers 1', 'fuzz raft --off vote-once --seeds 20 --workers 1'])(
  '%s describes the violation as the replay of its link does',
  { tags: 'slow' },
  async (line) => {
    const document = await documentOf(line);
    const { violation } = document;
    const { property } = document.outcome;
    const replayed = await replay(typeof violation === 'string' ? violation : violation.link);
    expectFailure(document, property, replayed.propertyDetails[property]!);
  },
);

test.each([explore, fuzz])(
  'a search in the library describes it in the same way (%#)',
  { tags: 'slow' },
  async (search) => {
    const result = await search('raft', { off: ['vote-once'] });
    const property = result.outcome.property!;
    expectFailure(result, property, (await replay(result.trace!)).propertyDetails[property]!);
  },
);

test('a merge keeps the details of the violation that it reports', { tags: 'slow' }, async () => {
  const FUZZ = 'fuzz raft --off vote-once --seeds 20 --workers 1 --no-shrink --shard';
  const [a, b] = [await documentOf(`${FUZZ} 1/2`), await documentOf(`${FUZZ} 2/2`)];
  const merged = await documentOf('fuzz --merge b a', { a: JSON.stringify(a), b: JSON.stringify(b) });
  const { law, link } = merged.violation;
  expectFailure(merged, law, (await replay(link)).propertyDetails[law]!);
});

test('measured runs describe a failure', { tags: 'slow' }, async () => {
  const plan = '300ms slow leader:s1>s1a,leader:s1>s1b 30ms';
  const settings = { shards: 1, readFrom: 'any', keys: 5 };
  const options = { settings, plan, rate: 200, duration: 1_000 };
  const results: readonly PropertyStates[] = [
    measure('store', options),
    ...sweep('store', { ...options, vary: { keys: [4] }, settings: { shards: 1, readFrom: 'any' } }).runs,
    await documentOf('store --set shards=1 --set readFrom=any --set keys=5 --rate 200 --for 1s --plan p', { p: plan }),
  ];
  for (const result of results) expectFailure(result, 'NoStaleReads');
});

test('a test of attached programs describes the violation as its replay does', { tags: 'slow' }, async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const program = serverOf(() => ({ echo: () => ({ echo: 'something else' }) }));
  const { verdict, branch } = await testRun(program, '-w echo --nemesis none --time-limit 1 --settle 1');
  const { property, seq } = verdict.violated!;
  const replayed: PropertyStates = JSON.parse((await labOn(branch, 'replay run.lab.json --json')).out);
  expectFailure(verdict.document as PropertyStates, property, { ...replayed.propertyDetails[property], event: seq });
});
