/** `lab explore`: exit codes, the document, links that still violate, and a line for every kind of bad input. */
import { spawnSync } from 'node:child_process';
import { decodeLink } from '#app/share/codec.ts';
import { propertiesViolatedBy } from '#checks/explore/plugin/trace.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine, splitArguments } from '#testing/command-line.ts';
import { LAB } from '#testing/lab-program.ts';
import { expect, test } from 'vitest';
import type { ExploreDocument, LivenessDocument } from '#cli/documents.ts';

/** Runs a search in a child process: the built program starts its worker threads without compiling TypeScript. */
function call(line: string) {
  const args = [...LAB, 'explore', ...splitArguments(line)];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8', timeout: 30_000 });
  return { code: status!, out: stdout, err: stderr };
}

function documentOf(line: string): ExploreDocument & { readonly code: number } {
  const { code, out, err } = call(`${line} --json`);
  expect(err).toBe('');
  return { ...(JSON.parse(out) as ExploreDocument), code };
}

test('all schedules of a small cluster are looked at, and the answer says within what', { tags: 'slow' }, () => {
  const document = documentOf('raft --terms 1 --timeouts 1 --crashes 0 --requests "put x 1"');
  expect(document).toMatchObject({
    code: 0,
    complete: true,
    end: 'all',
    violation: null,
    within: { servers: 3, epochs: 1, timeouts: 1, requests: 1 },
    sometimes: { Elected: true, Committed: true },
  });
  expect(new Set(Object.values(document.laws))).toEqual(new Set(['holds']));
  expect([
    Object.keys(document.laws).filter((property) => document.notTried.includes(property)),
    document.notTried.length,
    document.toldApart,
  ]).toEqual([[], 6, 0]);
  expect(document.nothingToJudge).toEqual(['ReadSafety', 'Lease', 'OneConfiguration']);
  expect(document.answer).toBe(
    `All schedules of Raft with 3 servers, 1 client, 1 term, 1 timeout, 1 request: ${document.distinct.toLocaleString('en-GB')} states, all 13 laws hold.`,
  );
});

test(
  'it is said what was not done: no property of time is tried, and of nine servers not all orders',
  { tags: 'slow' },
  () => {
    const { code, out } = call('raft --servers 9 --depth 3');
    expect([
      code,
      ...out.split('\n').filter((line) => line.startsWith('not checked') || line.startsWith('9 servers')),
    ]).toEqual([
      0,
      '9 servers are too many to treat as equal: states that differ only in names were counted separately',
      'not checked, because a search has no time: NoNeedlessElection, TimeoutSinceLeader, LeaderInReach, LeaderInTime, TransferInTime, OwnTermCommits',
    ]);
  },
);

test(
  'servers that differ in names alone are one, unless it is said otherwise; the verdicts are the same',
  { tags: 'slow' },
  () => {
    const small = 'raft --terms 1 --timeouts 1 --requests "put x 1" --depth 9';
    const [one, all] = [documentOf(small), documentOf(`${small} --no-symmetry`)];
    expect(all.distinct).toBeGreaterThan(one.distinct * 2);
    expect([all.end, all.laws, all.sometimes, all.depth]).toEqual([one.end, one.laws, one.sometimes, one.depth]);
  },
);

test(
  'a rule that is off is missed: the exit code is 1, and the link opens a run that violates the property',
  { tags: 'slow' },
  async () => {
    const document = documentOf('raft --off vote-once');
    expect(document).toMatchObject({
      code: 1,
      complete: false,
      end: 'violation',
      steps: [
        'fire n1 election',
        'fire n2 election',
        expect.stringMatching(/^deliver n\d>n\d#1 \{"type":"RequestVote"/),
      ],
    });
    expect(document.laws['VoteOnce']).toMatchObject({ term: 1 });
    const opened = await decodeLink(plugins, document.violation!);
    expect(opened.loadError).toBe(null);
    expect(propertiesViolatedBy(opened.plugin!, opened.shared!.trace).map(({ property }) => property)).toContain(
      'VoteOnce',
    );
  },
);

test('a reference model has the number of states that is published', { tags: 'slow' }, () => {
  expect(documentOf('2pc --servers 3')).toMatchObject({
    code: 0,
    distinct: 288,
    generated: 1146,
    depth: 11,
    complete: true,
    violation: null,
  });
});

const ask = (more = '') => {
  const { code, out } = call(
    `paxos --servers 2 --liveness --goal Chosen --requests "propose x; propose y" --json ${more}`,
  );
  return { code, ...(JSON.parse(out) as LivenessDocument) };
};

test(
  'a duel goes on for ever: the exit code is 1, and its link opens a run that has two rounds of it',
  { tags: 'slow' },
  async () => {
    const {
      code,
      answer,
      liveness: { link, ...duel },
    } = ask('--off back-off --states 700');
    expect([code, duel.verdict, duel.goal, duel.timers, duel.loop.length]).toEqual([
      1,
      'lasso',
      ['Chosen'],
      'patient',
      4,
    ]);
    expect(answer).toBe(
      'Paxos: a fair run repeats for ever without Chosen; timers fire only when nothing else can happen.',
    );
    const opened = await decodeLink(plugins, link!);
    expect([opened.loadError, opened.shared!.trace.script.length]).toEqual([null, duel.stem.length + 2 * 4]);
  },
);

test('with back-off the goal is reached, and with too few states the verdict is unknown', { tags: 'slow' }, () => {
  expect(ask()).toMatchObject({ code: 0, liveness: { verdict: 'reached', link: null } });
  expect(ask('--states 50')).toMatchObject({ code: 4, liveness: { verdict: 'unknown' } });
});

test('without --json the loop of a duel is printed', { tags: 'slow' }, () => {
  expect(
    call('paxos --servers 2 --liveness --off back-off --requests "propose x; propose y" --states 700'),
  ).toMatchObject({ code: 1, out: expect.stringMatching(/repeats for ever:\n +1 {2}deliver n1>n2#1/) as string });
});

test('bad input is a line', async () => {
  const lines = [
    'nothing',
    '',
    'raft zab',
    'raft --servers many',
    'raft --off sleep',
    'raft --order odd',
    'raft --requests jump',
    'raft --set colour=red',
    'raft --liveness --goal Luck',
    '2pc --liveness',
  ];
  const said: string[] = [];
  for (const line of lines) {
    const { code, err } = await commandLine(`explore ${line}`, { plugins });
    expect(code).toBe(2);
    said.push(err.replace(/one of: .*/, 'one of: …'));
  }
  expect(said.join('\n')).toMatchInlineSnapshot(`
    "lab explore: there is no protocol 'nothing'; one of: …
    lab explore: a protocol is missing; one of: …
    lab explore: 'zab' is one argument too many; explore takes only a protocol
    lab explore: --servers: 'many' is not a whole number from 1 on
    lab explore: there is no rule 'sleep'; one of: …
    lab explore: --order: 'odd' is not an order; use breadth, depth or random
    lab explore: --requests: 'jump' is not a command; one of: …
    lab explore: there is no setting 'colour'; one of: …
    lab explore: --goal: there is no 'Luck'; one of: …
    lab explore: --liveness: 2pc is a model, and this works only with protocols"
  `);
});
