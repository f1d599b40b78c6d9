/** The stage and the chart of both commit protocols show the transaction that the narration is about. */
import { describe, expect, test } from 'vitest';
import { loadConclusions } from '#app/narration/rounds/conclusion/conclude.ts';
import { readingOf } from '#app/narration/rounds/stops.ts';
import { narratedIn, topicsAt } from '#app/play/stepping/topics.ts';
import { panelsOf } from '#app/plugins/plugin-view.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { recentMoments } from '#model/stage-view.ts';
import { parsePlan } from '#model/text.ts';
import type { Narrated } from '#model/view.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import threePhase from '#protocols/three-phase/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';

async function watch(...run: Parameters<typeof playedBranch>) {
  const branch = playedBranch(...run);
  const reading = await readingOf(branch, 'en');
  const stage = (await branch.plugin.stageView!()).en;
  const screenAt = (seq: number, narrated: Narrated) => {
    const topics = topicsAt(branch, seq, narrated);
    const { nodes } = branch.moments[seq]!.world;
    const { observed } = branch.checkStates[seq]!;
    const charts = panelsOf(branch, seq, 'en', { topics })
      .filter((panel) => panel.type === 'lanes')
      .filter(({ isCompanion }, index) => index === 0 || isCompanion);
    return {
      charts,
      names: charts.map(({ identity }) => identity?.name),
      bars: charts.map(({ lanes }) => lanes.map(({ spans }) => spans.at(-1)?.label)),
      server: (id: string) => stage.server(nodes[id]!, id, observed, topics),
      note: (id: string) => stage.note?.(id, recentMoments(branch.moments, seq), observed, topics),
      label: (message: unknown) => stage.message(message, topics)!.text,
      client: (id: string) => stage.client!(nodes[id]!, id, observed),
    };
  };
  const rounds = reading
    .whole(branch)
    .map((round) => ({ ...round, ...screenAt(round.to, narratedIn(reading.voice, branch, round)) }));
  const last = branch.moments.length - 1;
  const conclusions = await loadConclusions(reading.voice, reading);
  return {
    rounds,
    round: (pattern: RegExp) => rounds.findLast(({ text }) => pattern.test(text))!,
    end: screenAt(last, 'conclusion'),
    headline: () => conclusions.at(branch, last, { name: '', text: '' }).conclusion.text,
  };
}

/** Four servers and two clients, whose messages take 10 ms. */
function watchPlan(plugin: ProtocolPlugin, until: number, lines: readonly string[]) {
  const { servers, network } = presetOf(twoPhase, 'all-or-nothing').scenario;
  const config = plugin === threePhase ? { variant: 'e3pc' } : {};
  const plan = parsePlan(lines.join('\n'));
  return watch(plugin, plugin.scenarios[0]!.id, { servers, clients: ['c1', 'c2'], network, config, plan, until });
}

const WRITE = '100ms request c1>n1 put x 1; put y 2; put z 3';

describe.each([
  ['two-phase', twoPhase],
  ['three-phase', threePhase],
] as const)('%s commit', { tags: 'slow' }, (_name, plugin) => {
  const blocking = [WRITE, `${plugin === twoPhase ? 155 : 135}ms partition n1,n2,n3 | n4`];
  const aborting = '2s request c1>n1 put x 4; put y 5; put z 6';

  test('a single transaction has no name or colour of its own', async () => {
    const { end } = await watchPlan(plugin, 500, [WRITE]);
    expect([end.names, end.server('n1').detail, end.client('c1').epoch]).toEqual([[undefined], '', undefined]);
  });

  test('a blocked transaction stays below that of the round, and comes first at the conclusion', async () => {
    const { round, end } = await watchPlan(plugin, 4_000, [...blocking, aborting]);
    const abort = round(/c1 learns that its transaction aborted/);
    expect(abort.names).toEqual(['c1’s transaction #2', 'c1’s transaction #1']);
    expect(abort.server('n1')).toMatchObject({ outcome: 'abort', detail: 'for c1’s #2' });
    expect(end.names).toEqual(['c1’s transaction #1', 'c1’s transaction #2']);
    expect(end.server('n1')).toMatchObject({ outcome: 'commit', detail: 'for c1’s #1' });
    const message = { type: plugin === twoPhase ? 'ABORT' : 'Abort', tid: 'c1.2' };
    expect([abort.label(message), end.label(message)]).toEqual(['abort', 'abort (c1’s #2)']);
  });

  test.each([0, 40])('a transaction that ends after a repair and %i more writes is shown and told', async (count) => {
    const writes = Array.from({ length: count }, (_, index) => `${3_000 + 100 * index}ms request c1>n1 put x ${index}`);
    const { round, end, headline } = await watchPlan(plugin, 12_000, [...blocking, aborting, ...writes, '8s heal']);
    for (const screen of [round(/n4 (commits|does the same)/), end]) {
      expect(screen.names[0]).toBe('c1’s transaction #1');
      expect([screen.bars[0]![3], screen.server('n4').outcome]).toEqual(['committed', 'commit']);
    }
    expect(headline()).toMatch(/^The transaction \(x = 1, y = 2, z = 3\) is committed/);
  });

  test('a lock wait shows the holder too, and locks and clients have their transaction’s colour', async () => {
    const { round } = await watchPlan(plugin, 500, [WRITE, '104ms request c2>n1 put x 7']);
    const { charts, bars, server, client } = round(/waits for the lock/);
    const [holder, waiter] = ['c1', 'c2'].map((id) => charts.findIndex(({ title }) => title.startsWith(id)));
    expect([bars[waiter!]![1], bars[holder!]![1]]).toEqual([
      'waits for x, held by c1',
      expect.stringMatching(/holds x$/),
    ]);
    expect([server('n2').detail, server('n2').note]).toContain('c2 waits');
    const lock = server('n2').values.find(({ icon }) => icon === 'lock')!;
    expect([lock.epoch, client('c1').epoch, charts[holder!]!.identity!.epoch]).toEqual([1, 1, 1]);
    expect([client('c2').epoch, charts[waiter!]!.identity!.epoch]).toEqual([2, 2]);
  });

  test('in a busy run, the stage, the chart and the sentence agree in every round', async () => {
    const { rounds } = await watchPlan(plugin, 3_000, [
      '20ms request c1 workload 110ms',
      '45ms request c2 workload 170ms',
      '900ms crash n3',
      '1500ms restart n3',
    ]);
    const named = rounds.filter(({ text, names }) => names[0] && /c\d’s (earlier )?transaction/.test(text));
    expect(named.length).toBeGreaterThan(40);
    for (const { text, names, bars, charts, server } of named) {
      const clients = names.map((name) => name!.slice(0, 2));
      expect(clients, text).toEqual(expect.arrayContaining([...text.match(/c\d(?=’s (earlier )?transaction)/g)!]));
      expect(server('n1').epoch, text).toBe(charts[0]!.identity!.epoch);
      for (const [index, { node }] of charts[0]!.lanes.entries()) {
        const ending = { committed: 'commit', aborted: 'abort' }[bars[0]![index]!];
        if (ending !== undefined) expect(server(node).outcome, text).toBe(ending);
      }
    }
  });
});

describe('the scenarios of two-phase commit', { tags: 'slow' }, () => {
  test('a deadlock shows both waits, and still does when one gives up', async () => {
    const { round } = await watch(twoPhase, 'deadlock');
    expect(round(/This is a deadlock/).bars).toEqual([
      ['coordinating', 'holds x', 'waits for y, held by c2'],
      ['coordinating', 'waits for x, held by c1', 'holds y'],
    ]);
    const { charts, bars } = round(/waited too long/);
    expect(charts[0]!.lanes[1]!.spans.map(({ label }) => label)).toEqual(['waited for x', 'aborted']);
    expect(bars[1]).toEqual(['coordinating', 'holds x', 'waits for y, held by c2']);
  });

  test.each([
    ['read-only-vote', 'n2', { detail: 'read-only' }],
    ['majority-commits', 'n4', { detail: 'voted no' }],
    ['early-forget', 'n1', { note: 'has forgotten it' }],
    ['collecting-not-forced', 'n1', { note: 'has forgotten it' }],
    ['prepared-in-memory', 'n2', { note: 'no record of its yes' }],
    ['late-prepare', 'n4', { note: 'nothing to commit' }],
    ['tid-reuse', 'n1', { note: 'same id, second time' }],
    ['votes-doubled', 'n1', { note: 'yes from n2, n2, n3' }],
    ['heuristic-wrong', 'n3', { outcome: 'abort', note: 'by an operator' }],
    ['slow-coordinator-broken', 'n2', { counter: { unit: 'ack', need: 2, of: 3 } }],
  ])('the main event of %s shows the deciding state at %s', async (id, node, expected) => {
    const { rounds } = await watch(twoPhase, id);
    expect(rounds.find(({ key }) => key === 'event')!.server(node)).toMatchObject(expected);
  });

  test.each([
    ['not-voted-peer', 'n4', 'sent abort to n2'],
    ['not-voted-peer-broken', 'n4', 'sent abort to n2, n3'],
    ['recovery-aborts-live', 'n1', 'replied abort early'],
    ['request-forgotten', 'n1', 'lost abort in crash'],
    ['late-vote-broken', 'n2', 'took a lower ballot'],
    ['presumed-commit', 'n1', 'needs no ACKs'],
    ['presumed-nothing', 'n1', 'got all ACKs'],
  ])('the main event of %s names an earlier step of %s: %s', async (id, node, note) => {
    const { rounds } = await watch(twoPhase, id);
    expect(rounds.find(({ key }) => key === 'event')!.note(node)).toBe(note);
  });

  test.each([
    ...twoPhase.scenarios.slice(0, 3).map(({ id }) => id),
    'recovery-aborts-live',
    'request-forgotten',
    'late-vote-broken',
  ])('with all rules on, %s has no note about an earlier step', async (id) => {
    const { rounds } = await watch(twoPhase, id, { off: [] });
    expect(rounds.flatMap(({ note }) => ['n1', 'n2', 'n3', 'n4'].flatMap((node) => note(node) ?? []))).toEqual([]);
  });

  test('a write whose lock was lost has no padlock', async () => {
    const { values } = (await watch(twoPhase, 'locks-lost')).round(/takes no locks/).server('n2');
    expect(values.map(({ text, icon }) => [text, icon])).toContainEqual(['x = 15, no lock', undefined]);
  });

  test('a server that an operator has aborted is not drawn as committed', async () => {
    expect((await watch(twoPhase, 'heuristic-wrong')).end.bars[0]!.slice(1)).toEqual([
      'committed',
      'aborted',
      'committed',
    ]);
  });

  test('a second coordinator is not called an acceptor', async () => {
    const { charts } = (await watch(twoPhase, 'asked-elsewhere')).round(/second time/);
    expect(charts[0]!.lanes.find(({ node }) => node === 'n2')!.role).toBe('coordinator');
  });

  test('both attempts at one request are shown', async () => {
    const { names, charts } = (await watch(twoPhase, 'request-forgotten')).round(/decides to commit, syncs/);
    expect(names).toEqual(['c1’s transaction (retry)', 'c1’s transaction']);
    expect(charts.map(({ decision }) => decision?.outcome)).toEqual(['commit', 'abort']);
  });

  test('a takeover decides with a majority of the acceptors', async () => {
    const { round } = await watch(twoPhase, 'paxos-commit');
    expect(round(/so n2 decides to commit/).quorum).toMatchObject({ have: 2, need: 2, of: 3 });
  });
});
