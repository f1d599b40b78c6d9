/** Tests for the view: roles, lanes, explanations, tables and the export report. */
import { checkMoment, initialCheckState } from '#checks/properties.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { LanesPanel, Panel, StatementsPanel, TablePanel } from '#model/panels/panels.ts';
import type { Moment } from '#model/world.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { describe, expect, test } from 'vitest';
import threePhase from '#protocols/three-phase/index.ts';
import { colourOf, nameOf } from '#protocols/shared/transactions/node/placement.ts';
import type { Message } from '#protocols/three-phase/node/state.ts';
import { sweep } from '#testing/vitest/sweep.ts';

const view = threePhase.views.en;

/** All three participants vote yes, and nothing goes wrong. */
const UNDISTURBED: Scenario = {
  ...threePhase.scenarios.find(({ id }) => id === 'three-phases')!.scenario,
  servers: servers(4),
  plan: parsePlan('10ms request c1>n1 put x 1; put y 2; put z 3'),
};

/** Yields every event of a scenario with its panels. A null id selects a fault-free transaction. */
function* shownThroughout(
  id: string | null,
  until: number,
): Generator<{ readonly moment: Moment; readonly panels: readonly Panel[] }> {
  const scenario = id === null ? UNDISTURBED : presetOf(threePhase, id).scenario;
  let checkState = initialCheckState(threePhase, scenario);
  let was: Moment | null = null;
  for (const moment of play(threePhase.protocol, scenario, clockScheduler(scenario), 100_000)) {
    if (moment.world.now > until) break;
    if (was !== null) checkState = checkMoment(threePhase, checkState, moment, was.world);
    was = moment;
    yield { moment, panels: view.panels(moment, checkState.observed) };
  }
}

/** The last moment of a scenario up to a time, with its panels. */
function shown(id: string | null, until: number) {
  const { moment, panels } = [...shownThroughout(id, until)].at(-1)!;
  const find = (name: string) => panels.find((panel) => panel.id === name);
  return {
    moment,
    panels,
    lanes: panels.filter((panel): panel is LanesPanel => panel.type === 'lanes'),
    table: (name: string) =>
      (find(name) as TablePanel).rows.map(({ cells }) =>
        cells.map((cell) => (typeof cell === 'string' ? cell : cell.text)),
      ),
    mood: (name: string, row: number, column: number) => {
      const cell = (find(name) as TablePanel).rows[row]!.cells[column]!;
      return typeof cell === 'string' ? null : cell.mood;
    },
    verdicts: (find('verdicts') as StatementsPanel).statements.map(({ mood, text }) => `${mood}: ${text}`),
    node: (site: string) => view.node(moment.world.nodes[site]!, site),
  };
}

test('lanes show how long each site was in doubt and when the transaction was decided', () => {
  const [lanes] = shown(null, 200).lanes;
  expect(lanes).toMatchObject({
    title: 'The transaction: x = 1, y = 2, z = 3',
    from: 20,
    to: 70,
    lines: [],
    tab: 'Transactions',
    decision: { at: 60, outcome: 'commit', text: 'n1 decides first: commit' },
  });
  expect(lanes!.lanes.map(({ node, role, tone }) => `${node} ${role} ${tone}`)).toEqual([
    'n1 coordinator leading',
    'n2 participant following',
    'n3 participant following',
    'n4 participant following',
  ]);
  const n2 = lanes!.lanes[1]!;
  expect(n2.spans.map(({ from, to, kind }) => [from, to, kind])).toEqual([
    [30, 50, 'inDoubt'],
    [50, 70, 'committable'],
    [70, null, 'committed'],
  ]);
  expect(n2.marks.map(({ at, kind, label }) => `${at} ${kind} ${label}`)).toEqual([
    '30 forced yes',
    '30 yes yes',
    '50 forced pre-commit',
    '70 forced commit',
  ]);
  expect(n2.locks).toEqual([{ from: 30, to: 70, state: 'held', label: 'x', text: '' }]);
});

test('lines explain which sites cannot decide and why', { tags: 'slow' }, () => {
  const lines = (id: string | null, until: number) =>
    shown(id, until).lanes[0]!.lines.map(({ mood, text }) => `${mood}: ${text}`);
  expect(lines('crash-uncertain', 300)).toEqual([
    'good: n2, n3 and n4 can decide. TR3: n2, n3 and n4 are uncertain, so abort.',
    'warn: n1 is down. Its log says it is uncertain.',
    ...['n2', 'n3', 'n4'].map(
      (site) =>
        `warn: ${site} cannot decide: it is uncertain and is waiting for n1. It does not know whether all sites voted yes.`,
    ),
  ]);
  expect(lines(null, 45)[0]).toBe(
    'plain: n1 cannot decide yet: it is waiting for acknowledgements from n2, n3 and n4.',
  );
  expect(lines('tr4', 262)).toContain(
    'warn: n2 has taken over but cannot decide yet: it is waiting for the state of n3 and n4.',
  );
  expect(lines('split-quorum', 300)).toContain(
    'bad: n1 cannot decide: committing needs 3 of 5 sites to be committable, and aborting needs 3 to be abortable.',
  );
  expect(lines('tr4', 100)[0]).toBe(
    'good: n2, n3 and n4 can decide. TR4: n2 is committable, so pre-commit the others, then commit.',
  );
  expect(lines('participant-crash', 145).some((line) => line.startsWith('good'))).toBe(false);
  expect(lines('total-failure', 1_400)[0]).toMatch(/^bad: No site can decide/);
  expect(lines('total-failure', 1_400)).toContain(
    'warn: n4 cannot decide: it crashed before the decision. When it crashed, it considered n3 to be up.',
  );
  expect(lines('naive-crash', 100)).toContain('warn: n2 will commit after its own timeout if it receives nothing.');
  expect(lines('deadlock', 200)).toContain('warn: n2 has not voted: it is waiting for the key x.');
});

test('conflicting decisions are listed with the false suspicion that caused them', () => {
  const { verdicts, lanes, mood, table } = shown('split-brain', 1_000);
  expect(verdicts).toContain('bad: c1.1: conflicting decisions: n1 and n2 committed, n3, n4 and n5 aborted.');
  expect(verdicts[1]).toBe(
    'bad: c1.1: wrongly assumed to have crashed: n3, n4 and n5 (by n1); n1 and n2 (by n3, n4 and n5).',
  );
  expect(verdicts.at(-1)).toMatch(/^muted: Three-phase commit assumes that a silent site has crashed/);
  expect(lanes[0]!.lines).toEqual([]);
  // The theory forbids both an uncertain site alongside a commit and a commit alongside an abort.
  expect(table('concurrency').find(([state]) => state === 'uncertain (w)')![2]).toContain('committed (c)');
  expect([mood('concurrency', 1, 2), mood('concurrency', 3, 2)]).toEqual(['bad', 'bad']);
  expect([mood('concurrency', 2, 2), mood('concurrency', 4, 2)]).toEqual(['plain', 'bad']);
  expect(shown(null, 200).verdicts[0]).toBe(
    'good: One transaction is decided, and no two sites have decided differently.',
  );
});

test('tables show the coordinator, its rank and rule, the locks and the votes', { tags: 'slow' }, () => {
  const taken = shown('tr4', 279);
  expect(taken.table('termination')).toEqual([
    [
      'c1.1',
      'n2',
      '1:n2',
      'states',
      'n2 committable, n3 uncertain',
      'TR4: n2 is committable, so pre-commit the others, then commit',
    ],
  ]);
  expect(taken.table('locks')).toEqual([
    ['n2', 'x', 'c1.1', '–'],
    ['n3', 'y', 'c1.1', '–'],
    ['n4', 'z', 'c1.1', '–'],
  ]);
  expect(taken.panels.some(({ id }) => id === 'quorums')).toBe(false);
  const merged = shown('merge-quorum', 2_000);
  expect(merged.table('quorums')).toEqual([
    ['c1.1', '0', '2 (n1, n2)', '3', '3 (n3, n4, n5)', '3', 'n1 1:n1, n2 1:n1, n4 1:n3, n5 1:n3'],
  ]);
  expect(merged.table('sites').find(([site]) => site === 'n3')).toEqual(['n3', '–', 'c1.1 aborted', '–']);
  expect(shown(null, 200).table('sites')[1]).toEqual(['n2', '–', 'c1.1 committed', 'x=1']);
});

test('a site shows its role, its timer and the votes it has received', { tags: 'slow' }, () => {
  const voting = shown(null, 40).node('n1');
  expect(voting).toMatchObject({
    role: 'coordinator',
    tone: 'leading',
    epoch: 1,
    timer: 'wait:c1.1',
  });
  expect(shown(null, 60).node('n2')).toMatchObject({
    role: 'voted yes',
    tone: 'following',
  });
  expect(shown('tr4', 262).node('n2')).toMatchObject({ role: 'elected coordinator', tone: 'seeking' });
  expect(shown('split-quorum', 300).node('n1')).toMatchObject({
    role: 'blocked',
    tone: 'blocked',
  });
  expect(shown('total-failure', 1_400).node('n2')).toMatchObject({ role: 'recovering', tone: 'learning' });
  expect(shown('tr4', 100).node('n1')).toMatchObject({
    role: 'down',
    tone: 'idle',
    epoch: 1,
  });
  expect(shown(null, 45).node('c1')).toMatchObject({ role: 'client', tone: 'blocked' });
});

test.each<[Message, string, string]>([
  [
    { type: 'CanCommit', tid: 'c1.1', rank: 10, sites: ['n1', 'n2'], ops: [{ op: 'put', key: 'x', value: '1' }] },
    'request',
    'can commit?',
  ],
  [{ type: 'Yes', tid: 'c1.1', reads: { x: null } }, 'reply', '✓ yes'],
  [
    { type: 'State', tid: 'c2.3', rank: 12, reported: { state: 'pa', attempt: 11, reads: {} } },
    'reply',
    'state: abortable',
  ],
  [{ type: 'Newer', tid: 'c1.1', rank: 12 }, 'reply', '✗ newer rank'],
  [{ type: 'Undecided', tid: 'c1.1', heard: { recovering: true, rank: 10, up: ['n1'] } }, 'reply', 'unknown'],
  [{ type: 'ClientReply', seq: 1, status: 'ok', result: { x: '1' } }, 'client', '✓ x=1'],
])('message %#', (message, kind, label) => {
  const seen = view.message(message);
  expect(seen).toMatchObject({ type: message.type, kind, label });
  for (const { name, value } of seen.fields) expect(`${name} ${value}`).not.toMatch(/undefined|object/);
});

test('a transaction id maps to a colour number and back', () => {
  for (const tid of ['c1.1', 'c2.1', 'c5.7', 'c1.40']) expect(threePhase.strings.en.epochText(colourOf(tid))).toBe(tid);
  expect(nameOf(colourOf('c3.2'))).toBe('c3.2');
});

test('a site that is down is reported from its disk', () => {
  const { world } = shown('tr4', 100).moment;
  expect(threePhase.report(world.nodes['n1']!, 'n1')).toMatchObject({
    status: 'down',
    role: 'down',
    decided: [],
    locks: {},
    store: {},
    undecided: [
      {
        tid: 'c1.1',
        state: 'p',
        participants: ['n1', 'n2', 'n3', 'n4'],
        last_elected: '1.1',
        last_attempt: '1.1',
        UP: ['n1', 'n2', 'n3', 'n4'],
      },
    ],
  });
  expect(threePhase.report(world.nodes['c1']!, 'c1')).toEqual({
    status: 'up',
    role: 'client',
    waitsFor: 'put x 1; put y 2; put z 3',
  });
});

describe('every scenario renders complete text throughout', () => {
  sweep(threePhase.scenarios.map((preset) => preset.id))('%s', (id) => {
    const { until } = presetOf(threePhase, id);
    let looked = 0;
    for (const { moment, panels } of shownThroughout(id, Math.min(until, 1_500))) {
      if (++looked % 4 !== 0) continue;
      const nodes = Object.entries(moment.world.nodes).map(([node, record]) => view.node(record, node));
      expect(JSON.stringify([panels, nodes])).not.toMatch(/undefined|NaN|\[object/);
      expect(new Set(panels.map((panel) => panel.id)).size).toBe(panels.length);
    }
  });
});

test('a site that is recovering is not called the elected coordinator', () => {
  const { panels } = [...shownThroughout('total-failure', 1_000)].at(-1)!;
  const { lanes } = panels.find((panel) => panel.type === 'lanes')!;
  expect(lanes.map(({ role }) => role)).toEqual(['coordinator', 'participant', 'participant', 'participant']);
});
