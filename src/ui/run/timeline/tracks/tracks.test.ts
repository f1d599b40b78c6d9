import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { extend, firstBranch, type Branch } from '#app/run/branch.ts';
import { apply } from '#kernel/kernel.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { parsePlan } from '#model/text.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import raft from '#protocols/raft/index.ts';
import { causeOf, effectOf, endOf } from '#ui/run/timeline/causes.ts';
import { eventRow, matchesEvent, matchingEvents } from '#ui/run/timeline/events.ts';
import { matchesOf } from '#ui/run/timeline/filter.ts';
import { tipOf } from './shape.ts';
import { emptyTracks, extendTracks, segmentAt, tracksOf, type Tracks } from '#app/play/tracks/tracks.ts';
import { timelineStrings } from '#ui/run/timeline/strings/en.ts';

const view = raft.views.en;
const context = { view, protocolStrings: raft.strings.en, strings: timelineStrings.en };

function lived(plan: string, events: number, change: Partial<Scenario> = {}, plugin = raft): Branch {
  const scenario: Scenario = {
    protocol: 'raft',
    servers: ['n1', 'n2', 'n3'],
    clients: ['c1'],
    config: {},
    off: [],
    seed: 3,
    network: DEFAULT_NETWORK,
    disks: {},
    plan: parsePlan(plan),
    ...change,
  };
  const branch = firstBranch(plugin, scenario);
  for (let i = 0; i < events; i++) {
    const { world } = branch.moments.at(-1)!;
    const next = clockScheduler(scenario)(world);
    if (next === null) break;
    extend(branch, apply(raft.protocol, scenario, world, next[1], next[0]));
  }
  return branch;
}

function drawnUp(branch: Branch, steps: readonly number[] = []): Tracks {
  const tracks = emptyTracks(branch, view);
  for (const step of steps) extendTracks(tracks, branch, Math.min(branch.moments.length, tracks.length + step));
  extendTracks(tracks, branch, branch.moments.length);
  return tracks;
}

const TROUBLE = [
  'crash leader',
  'crash n1',
  'restart n1',
  'restart n2',
  'restart n3',
  'pause n2',
  'resume n2',
  'partition n1 | n2,n3',
  'heal',
  'cut n1>n2',
  'loss 30%',
  'loss 0%',
  'duplication 40%',
  'hold n1-n3',
  'release n1-n3',
  'request c1 put x 1',
  'request c1 get x',
  'slow n2-n3 50-90ms',
];
const plans = fc
  .array(fc.tuple(fc.nat(1_500), fc.constantFrom(...TROUBLE)), { maxLength: 14 })
  .map((lines) => lines.map(([at, text]) => `${at}ms ${text}`).join('\n'));

describe('tracks', () => {
  test('are the same whether built incrementally or all at once', { tags: 'slow' }, async () => {
    await fc.assert(
      fc.property(plans, fc.array(fc.integer({ min: 1, max: 40 }), { maxLength: 20 }), (plan, steps) => {
        const branch = lived(plan, 220);
        expect(drawnUp(branch, steps)).toEqual(drawnUp(branch));
      }),
      { numRuns: 25 },
    );
  });

  test('show each server fault as a band from its start to its end', () => {
    const { troubles } = drawnUp(
      lived('100ms crash n1\n200ms restart n1\n250ms pause n2\n300ms clock n3 rate 2\n400ms resume n2', 200),
    );
    expect(troubles.items.map(({ node, kind, at, end }) => [node, kind, at, end])).toEqual([
      ['n1', 'down', 100, 200],
      ['n2', 'paused', 250, 400],
      ['n3', 'clock', 300, null],
    ]);
  });

  test('record a wrong result as a violation without a property, but only if it was guaranteed', () => {
    const { scenario } = raft.scenarios.find(({ id }) => id === 'duplicate-request-broken')!;
    const violated = lived('', 300, scenario);
    expect(drawnUp(violated).violations.filter(({ property }) => property === null)).toEqual([
      { seq: 289, at: 940, property: null },
    ]);
    const unpromised = lived('', 300, scenario, { ...raft, guarantee: () => null });
    expect(drawnUp(unpromised).violations.filter(({ property }) => property === null)).toEqual([]);
  });

  test('have an arrow for every packet that ends at its delivery or loss', { tags: 'slow' }, async () => {
    await fc.assert(
      fc.property(plans, (plan) => {
        const branch = lived(plan, 220);
        const { arrows, open, length } = drawnUp(branch);
        const { packets } = branch.moments.at(-1)!.world;
        expect(length).toBe(branch.moments.length);
        expect([...open.arrows.keys()].sort()).toEqual(packets.map(({ id }) => id).sort());
        for (const { packet, end } of arrows.items) {
          if (end === null) continue;
          const moment = branch.moments[end.seq]!;
          if (end.why === 'received') expect(moment.packet?.id).toBe(packet.id);
          else expect(moment.losses.map((loss) => [loss.packet.id, loss.why])).toContainEqual([packet.id, end.why]);
          expect(endOf(branch.moments, packet.id, packet.seq)).toBe(end.seq);
        }
      }),
      { numRuns: 25 },
    );
  });

  test('have lanes that match the nodes’ states', () => {
    const branch = lived(
      '300ms crash leader\n600ms restart n1\n610ms restart n2\n620ms restart n3\n700ms pause n2',
      260,
    );
    const { lanes } = drawnUp(branch);
    for (const moment of branch.moments.slice(5)) {
      for (const lane of lanes) {
        const record = moment.world.nodes[lane.id]!;
        const segment = lane.segments.findLast(({ seq }) => seq <= moment.world.seq)!;
        expect(segment.status).toBe(record.status === 'down' && record.boots === 0 ? 'unborn' : record.status);
        if (record.status !== 'down') expect(segment.epoch).toBe(view.node(record, lane.id).epoch);
      }
    }
    expect(segmentAt(lanes[0]!, -1)).toBeNull();
  });

  test('show actions but not first starts as flags, and cut links as a named band', () => {
    const { flags, bands } = drawnUp(
      lived('200ms partition n1 | n2,n3\n350ms heal\n400ms crash n3\n500ms restart n3', 250),
    );
    expect(flags.map(({ at, text }) => `${at} ${text}`)).toEqual([
      '200 partition n1 | n2,n3',
      '350 heal',
      '400 crash n3',
      '500 restart n3',
    ]);
    expect(bands.items).toMatchObject([{ at: 200, end: 350, cut: true, text: 'partition n1 | n2,n3' }]);
  });

  test('an operation is a bar from its call to its return', () => {
    const { bars, decisions, leads } = drawnUp(lived('500ms request c1 put x 1', 300));
    expect(bars.items[0]).toMatchObject({
      op: 'c1.1',
      command: 'put x 1',
      level: 0,
      invoked: { at: 500 },
      returned: { outcome: 'ok' },
    });
    expect(leads).toHaveLength(1);
    expect(decisions.map(({ number }) => number)).toEqual([1, 2, 3]);
  });

  test('are reused when a branch is renamed', () => {
    const branch = lived('', 20);
    expect(tracksOf({ ...branch, name: 'other' }, view)).toBe(tracksOf(branch, view));
  });

  test('a lost message ends between the lanes, a received one on its lane', () => {
    const { arrows } = drawnUp(lived('', 150, { network: { ...DEFAULT_NETWORK, loss: 0.3 } }));
    const shares = (why: string) =>
      arrows.items.filter(({ end }) => end?.why === why).map((arrow) => tipOf(arrow, 1e6).share);
    expect(new Set(shares('loss'))).toEqual(new Set([0.55]));
    expect(new Set(shares('received'))).toEqual(new Set([1]));
  });
});

describe('causes', () => {
  const branch = lived('500ms request c1 put x 1', 300);

  test('a delivery is caused by its send, whose effect is the first delivery', () => {
    const delivery = branch.moments.findIndex(({ packet }) => packet !== null);
    const { packet } = branch.moments[delivery]!;
    expect(causeOf(branch.moments, delivery)).toEqual({ seq: packet!.seq, packet: packet!.id });
    const effect = effectOf(branch.moments, packet!.seq)!;
    expect(branch.moments[effect.seq]!.packet!.seq).toBe(packet!.seq);
    expect(effect.seq).toBeLessThanOrEqual(delivery);
  });

  test('a timeout is caused by the event that set the timer', () => {
    const fired = branch.moments.findIndex(({ choice }) => choice?.type === 'fire');
    const cause = causeOf(branch.moments, fired)!;
    expect(branch.moments[cause.seq]!.effects).toContainEqual(expect.objectContaining({ type: 'setTimer' }));
    expect(branch.moments[cause.seq]!.node).toBe(branch.moments[fired]!.node);
  });

  test('the effect of a start that sends nothing is its timer, unless the timer was reset', () => {
    const booted = branch.moments.findIndex(
      ({ choice, node }) =>
        choice?.type === 'restart' && node === branch.moments.find((moment) => moment.choice?.type === 'fire')!.node,
    );
    const effect = effectOf(branch.moments, booted)!;
    expect(branch.moments[effect.seq]!.choice?.type).toBe('fire');
  });

  test('the start of the run and planned actions have no cause, and future events are not effects', () => {
    expect(causeOf(branch.moments, 0)).toBeNull();
    expect(
      causeOf(
        branch.moments,
        branch.moments.findIndex(({ choice }) => choice?.type === 'request'),
      ),
    ).toBeNull();
    expect(effectOf(branch.moments, branch.moments.length - 1)).toBeNull();
  });
});

describe('event rows', () => {
  const branch = lived('500ms request c1 put x 1\n900ms crash leader', 300);
  const rows = branch.moments.map((_, seq) => eventRow(branch, seq, context));

  test('describe each event and its result', () => {
    expect(rows[0]!.what).toBe('start of the run');
    expect(rows[1]!.what).toBe('n1 starts');
    expect(rows.map(({ what }) => what)).toContainEqual(
      expect.stringMatching(/^message AppendEntries from n\d to n\d$/),
    );
    expect(rows.filter(({ flagged }) => flagged).map(({ what }) => what)).toEqual([
      'request c1 put x 1',
      expect.stringMatching(/^crash n\d$/),
    ]);
    expect(rows.map(({ came }) => came).join('\n')).toMatch(/becomes leader, term 1/);
  });

  test('are filtered by the search, incrementally as the run grows', () => {
    const matches = matchesOf('append n2', ['n1', 'n2', 'n3', 'c1']);
    const expected = branch.moments.flatMap((_, seq) => (matchesEvent(branch, seq, view, matches) ? [seq] : []));
    matchingEvents(branch, 100, view, 'append n2');
    expect(matchingEvents(branch, branch.moments.length, view, 'append n2')).toEqual(expected);
    expect(matchingEvents(branch, branch.moments.length, view, 'append、ｎ２')).toEqual(expected);
    expect(expected.length).toBeGreaterThan(0);
    expect(expected.length).toBeLessThan(branch.moments.length);
  });
});
