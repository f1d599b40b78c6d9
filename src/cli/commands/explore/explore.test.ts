/** Tests `explore`: exit codes, the JSON document, links to violations and error messages. */
import { spawnSync } from 'node:child_process';
import { decodeLink } from '#app/share/codec.ts';
import { propertiesViolatedBy } from '#checks/explore/plugin/trace.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine, splitArguments } from '#testing/command-line/command-line.ts';
import { LAB } from '#testing/command-line/lab-program.ts';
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

test('explore searches all schedules of a small cluster and states its bounds', { tags: 'slow' }, () => {
  const document = documentOf('raft --terms 1 --timeouts 1 --crashes 0 --requests "put x 1"');
  expect(document).toMatchObject({
    code: 0,
    complete: true,
    end: 'all',
    violation: null,
    within: { servers: 3, epochs: 1, timeouts: 1, requests: 1 },
    sometimes: { Elected: true, Committed: true },
  });
  expect(document.outcome.state).toBe('holds');
  const timed = Object.entries(document.propertyDetails).filter(([, { unchecked }]) => unchecked === 'timed');
  expect(timed.map(([property]) => document.properties[property])).toEqual(Array(6).fill('not-checked'));
  expect(document.toldApart).toBe(0);
  expect(Object.keys(document.cases).filter((property) => document.cases[property] === 0)).toEqual([
    'LeaderCompleteness',
    'ExactlyOnce',
    'ReadSafety',
    'Lease',
    'OneConfiguration',
  ]);
  expect(document.properties['ExactlyOnce']).toBe('not-applicable');
  expect(document.answer).toBe(
    `All schedules of Raft with 3 servers, 1 client, 1 term, 1 timeout, 1 request: ${document.distinct.toLocaleString('en-GB')} states, all 11 properties hold.`,
  );
});

test(
  'explore reports that it skipped timed properties, and symmetry reduction for nine servers',
  { tags: 'slow' },
  () => {
    const { code, out } = call('raft --servers 9 --depth 3');
    expect([
      code,
      ...out.split('\n').filter((line) => line.startsWith('not checked') || line.startsWith('symmetry')),
    ]).toEqual([
      4,
      'symmetry reduction is off because 9 servers are too many; states that differ only in server names were counted separately',
      'not checked, because the search does not model time: NoNeedlessElection, TimeoutSinceLeader, LeaderInReach, LeaderInTime, TransferInTime, OwnTermCommits',
      'not checked, because the search keeps no history of the clients’ operations: linearizability',
    ]);
    expect(out.match(/ExactlyOnce/g)).toHaveLength(1);
  },
);

test('--no-symmetry turns off symmetry reduction without changing the verdicts', { tags: 'slow' }, () => {
  const small = 'raft --terms 1 --timeouts 1 --requests "put x 1" --depth 9';
  const [one, all] = [documentOf(small), documentOf(`${small} --no-symmetry`)];
  expect(all.distinct).toBeGreaterThan(one.distinct * 2);
  expect([all.end, all.properties, all.sometimes, all.depth]).toEqual([
    one.end,
    one.properties,
    one.sometimes,
    one.depth,
  ]);
});

test(
  'with a rule off, explore exits with 1 and its link opens a run that violates the property',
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
    expect(document.propertyDetails['VoteOnce']!.params).toMatchObject({ term: 1 });
    const opened = await decodeLink(plugins, document.violation!);
    expect(opened.loadError).toBe(null);
    expect(propertiesViolatedBy(opened.plugin!, opened.shared!.trace).map(({ property }) => property)).toContain(
      'VoteOnce',
    );
  },
);

test('the default search names the other variants, and lists linearizability as not checked', { tags: 'slow' }, () => {
  const { out } = call('raft --states 200');
  expect(out).toMatch(/^Schedules of Raft with 3 servers, 1 client, 2 terms, 2 timeouts: /);
  expect(out).toContain('keeps no history of the clients’ operations: linearizability\n');
  expect(out).toContain('also try --variant crash: 3 servers, 1 client, 1 term, 1 timeout, 1 crash, 1 request\n');
  expect(documentOf('zab --states 200').properties).toMatchObject({
    linearizability: 'not-checked',
    'sequential-consistency': 'not-checked',
  });
});

test.each([
  '--variant crash',
  '--set preVote=false',
  '--servers 3',
  '--clients 1',
  '--requests "put x 1"',
  '--drops 0',
  '--timers election,heartbeat',
  '--depth 50',
])('explore raft %s searches one term with a request and a crash', { tags: 'slow' }, (flags) => {
  const { within } = documentOf(`raft --states 1 ${flags}`);
  expect(within).toMatchObject({ epochs: 1, timeouts: 1, crashes: 1, requests: 1 });
});

test('a bound given with --variant default changes only that bound', { tags: 'slow' }, () => {
  const { within } = documentOf('raft --states 1 --variant default --drops 1');
  expect(within).toMatchObject({ epochs: 2, timeouts: 2, crashes: 0, requests: 0, drops: 1 });
});

test('a reference model has the published number of states', { tags: 'slow' }, () => {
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
  'duelling proposers exit with 1, and the link opens a run with two rounds of the loop',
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
      'Paxos: a fair run can loop forever without reaching Chosen if timers fire only when nothing else can happen.',
    );
    const opened = await decodeLink(plugins, link!);
    expect([opened.loadError, opened.shared!.trace.script.length]).toEqual([null, duel.stem.length + 2 * 4]);
  },
);

test('with back-off the goal is reached, and with too few states the verdict is unknown', { tags: 'slow' }, () => {
  expect(ask()).toMatchObject({ code: 0, liveness: { verdict: 'reached', link: null } });
  expect(ask('--states 50')).toMatchObject({ code: 4, liveness: { verdict: 'unknown' } });
});

test('the text report shows the loop of duelling proposers', { tags: 'slow' }, () => {
  expect(
    call('paxos --servers 2 --liveness --off back-off --requests "propose x; propose y" --states 700'),
  ).toMatchObject({ code: 1, out: expect.stringMatching(/repeat forever:\n +1 {2}deliver n1>n2#1/) as string });
});

test('bad input gets a one-line message', async () => {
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
    'raft --variant wide',
    '2pc --variant crash',
  ];
  const said: string[] = [];
  for (const line of lines) {
    const { code, err } = await commandLine(`explore ${line}`, { plugins });
    expect(code).toBe(2);
    said.push(err.replace(/one of: .*/, 'one of: …'));
  }
  expect(said.join('\n')).toMatchInlineSnapshot(`
    "consensus-lab explore: there is no protocol 'nothing'; use one of: …
    consensus-lab explore: no protocol was given; use one of: …
    consensus-lab explore: unexpected argument 'zab'; explore takes only a protocol
    consensus-lab explore: --servers: 'many' is not a whole number of at least 1
    consensus-lab explore: there is no rule 'sleep'; use one of: …
    consensus-lab explore: --order: unknown order 'odd'; use breadth, depth or random
    consensus-lab explore: --requests: 'jump' is not a command; use one of: …
    consensus-lab explore: there is no setting 'colour'; use one of: …
    consensus-lab explore: --goal: unknown goal 'Luck'; use one of: …
    consensus-lab explore: --liveness works only with protocols, and 2pc is a reference model
    consensus-lab explore: unknown variant 'wide'; use one of: …
    consensus-lab explore: --variant works only with protocols, and 2pc is a reference model"
  `);
});
