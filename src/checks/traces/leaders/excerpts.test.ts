/**
 * Cuts each log at every line, and filters it by level and by word. An excerpt may say less than the complete logs, but must not contradict them.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import type { Execution, LeaderGap, LeaderStatement, TraceEvent } from '#checks/traces/trace.ts';
import type { TraceFile } from '#checks/traces/trace-file.ts';
import { sample } from '#testing/vitest/sample.ts';
import { loadLogs, readLogs } from '#testing/real-systems/server-logs.ts';
import { readReport } from './reports.ts';

const LOGS = [
  'etcd-3.2.21',
  'etcd-3.4.16-crashes',
  'etcd-3.4.16-cut-off-follower',
  'etcd-3.4.23',
  'etcd-3.5.16',
  'etcd-3.6.6-lost-disk',
  'etcd-3.6.6-removed-leader',
  'etcd-3.6.6-transfers',
  'consul-1.7.3',
  'consul-1.7.3-json',
  'zookeeper-3.8.0',
  'constructed/never-synced',
  'constructed/observers',
  'constructed/pre-vote',
  'constructed/removed-leader',
];

/** If the leader's own line is cut off, a follower's line ends a gap instead, and that comes slightly later. */
const NOTICE_MS = 250;
/** A server logs one change of role in several lines, of which a filter may keep only the last. */
const SAME_STEP_MS = 10;

function timeOf({ clock }: Execution, event: number | null): number {
  return clock!.originMs + clock!.times.at(event ?? -1)!;
}

/** The complete logs must have no leader during the gap, and must not show that it began earlier than its range allows. */
function isGapSupported({ event, to, earliest }: LeaderGap, part: Execution, whole: Execution): boolean {
  const [start, end] = [timeOf(part, event), timeOf(part, to)];
  const gaps = whole.leadership!.statements.filter((one) => one.kind === 'gap');
  const first = gaps.find((gap) => timeOf(whole, gap.event) <= start && start <= timeOf(whole, gap.to));
  if (first === undefined) return false;
  if (earliest !== null && timeOf(part, earliest) > timeOf(whole, first.event) + NOTICE_MS) return false;
  // If the winner's log stops in the middle of its campaign and no other shows a leader, it looks just like a crash.
  const winner = part.lanes.indexOf(whole.lanes[whole.events[first.to ?? -1]?.lane ?? -1] ?? '');
  const lastLine = part.events.findLastIndex(({ lane }) => lane === winner);
  if (to === null && lastLine >= event && timeOf(part, lastLine) < timeOf(whole, first.to)) return true;
  const shared = gaps.map((gap) => Math.min(end, timeOf(whole, gap.to)) - Math.max(start, timeOf(whole, gap.event)));
  return shared.reduce((rest, ms) => rest - Math.max(0, ms), end - start) <= NOTICE_MS;
}

function isSupported(one: LeaderStatement, part: Execution, whole: Execution): boolean {
  const { statements, bands } = whole.leadership!;
  const time = timeOf(part, one.event);
  const own = bands.filter(({ lane }) => whole.lanes[lane] === part.lanes[part.events[one.event]!.lane]);
  if (one.kind === 'exit')
    return statements.some(
      (other) =>
        'cause' in other && other.cause === one.cause && Math.abs(timeOf(whole, other.event) - time) <= NOTICE_MS,
    );
  if ('cause' in one && !['gave-up', 'stopped-following', 'no-leader'].includes(one.cause)) {
    const ends = own.filter(({ role, to }) => role === 'leader' && to !== null);
    if (!ends.some(({ to }) => Math.abs(timeOf(whole, to) - time) <= NOTICE_MS)) return false;
  }
  switch (one.kind) {
    case 'step-down':
      return true;
    case 'gap':
      return isGapSupported(one, part, whole);
    case 'server-gap':
      return !whole.events.some(
        ({ lane, title }, event) =>
          lane === own[0]?.lane &&
          time < timeOf(whole, event) &&
          (statements.some(
            (other) => other.event === event && (other.kind === 'elected' || other.kind === 'reported'),
          ) ||
            /elected leader|New leader elected| - broadcast/.test(title)) &&
          timeOf(whole, event) + SAME_STEP_MS < timeOf(part, one.to),
      );
    case 'skew':
    case 'same-term':
      return false;
    case 'no-quorum':
      return own.some(({ role, from }) => role === 'leader' && Math.abs(timeOf(whole, from) - time) <= NOTICE_MS);
    default:
      return statements.some(
        (other) =>
          'leader' in other &&
          other.kind !== 'no-quorum' &&
          (one.leader === null || nameOf(one.leader, whole) === other.leader) &&
          (one.term === null || one.term === other.term) &&
          // ZooKeeper takes up to a second from its first line about a leader to its last.
          timeOf(whole, other.event) <= time + 1_000 &&
          (one.kind !== 'elected' || time <= timeOf(whole, other.event) + NOTICE_MS),
      );
  }
}

/** An excerpt may know a leader only by its id. Consul's ports end in the number of the server. */
function nameOf(id: string, { lanes, events }: Execution): string {
  const line = events.find(
    ({ title, fields }) =>
      title.includes(`${id} became`) ||
      title.includes(`Node at ${id}`) ||
      Object.fromEntries(fields)['local-member-id'] === id,
  );
  return lanes[line?.lane ?? -1] ?? id.replace(/^127\.0\.0\.1:2721/, 'n');
}

function findContradictions(part: Execution, whole: Execution): readonly string[] {
  if (part.leadership === undefined) return [];
  const { statements, elections } = part.leadership;
  const wrong = statements.filter((one) => !isSupported(one, part, whole)).map((one) => JSON.stringify(one));
  const won = whole
    .leadership!.statements.filter(({ kind }) => kind === 'elected')
    .map(({ event }) => timeOf(whole, event));
  const during = won.filter((time) => time >= timeOf(part, 0) - NOTICE_MS && time <= timeOf(part, null) + 1_000);
  // A server that wakes up can show that its leader was replaced before the excerpt begins.
  const before = statements[0]?.kind === 'earlier-leader' && won[1]! < timeOf(part, 0) ? 1 : 0;
  return elections > during.length + before ? [...wrong, `${elections} elections`] : wrong;
}

const CUTS: { readonly [name: string]: (event: TraceEvent, cut: TraceEvent) => boolean } = {
  'the head of all logs': ({ at }, cut) => at <= cut.at,
  'the tail of all logs': ({ at }, cut) => at >= cut.at,
  'twenty lines of all logs': ({ at }, cut) => at >= cut.at && at < cut.at + 20,
  'the head of one log alone': ({ at, lane }, cut) => lane === cut.lane && at <= cut.at,
  'the tail of one log alone': ({ at, lane }, cut) => lane === cut.lane && at >= cut.at,
  'the head of one log with the others': ({ at, lane }, cut) => lane !== cut.lane || at <= cut.at,
  'the tail of one log with the others': ({ at, lane }, cut) => lane !== cut.lane || at >= cut.at,
  'the head of the joined files': ({ at, lane }, cut) => lane < cut.lane || (lane === cut.lane && at <= cut.at),
  'the tail of the joined files': ({ at, lane }, cut) => lane > cut.lane || (lane === cut.lane && at >= cut.at),
};

function keepLines(files: readonly TraceFile[], kept: readonly TraceEvent[]): readonly TraceFile[] {
  return files.flatMap(({ path, text }, file) => {
    const lines = text.split('\n');
    const own = kept.filter(({ lane }) => lane === file).map(({ line }) => lines[line - 1]);
    return own.length === 0 ? [] : [{ path, text: own.join('\n') }];
  });
}

const LEVELS = [/warn|error|fatal|panic|\b[WEC] \|/i, /error|fatal|panic|\b[EC] \|/i, /info|\bI \|/i];
const SEARCHES = [
  /became/,
  /elect/,
  /elect/i,
  /leader/,
  /lead/i,
  /term/,
  /candidate|follow/i,
  /candidate|leader/i,
  /looking|leading/i,
];

describe.each(LOGS)('%s', (name) => {
  const files = loadLogs(name);
  const whole = readLogs(files);

  test.each(Object.keys(CUTS))('%s agrees with the complete logs', (kind) => {
    // A panic has no timestamp, so it is not a log by itself.
    const records = whole.events.filter(({ title }) => !title.startsWith('panic'));
    const cuts = sample(`${name} ${kind}`, records, { oneIn: 20, name: ({ at }) => String(at) });
    const wrong = cuts.flatMap((cut) => {
      const part = readLogs(
        keepLines(
          files,
          whole.events.filter((event) => CUTS[kind]!(event, cut)),
        ),
      );
      return findContradictions(part, whole).map((what) => `${whole.lanes[cut.lane]}:${cut.line} ${what}`);
    });
    expect(wrong).toEqual([]);
  });

  // Older ZooKeepers log no phases. LEADING then shows that a server was elected, but not whether a quorum joined it.
  const withoutPhases = name.endsWith('never-synced')
    ? readLogs(
        keepLines(
          files,
          whole.events.filter((event) => !readReport(event)?.isPhase),
        ),
      )
    : whole;
  const lines = files.map(({ text }) => text.split('\n'));
  const words = new Set(
    whole.events.flatMap((event) => (readReport(event) && event.title.match(/\b[a-z]{4,}\b/gi)) ?? []),
  );
  const filters = [
    ...LEVELS,
    ...SEARCHES,
    ...sample(`${name} words`, [...words], { oneIn: 6 }).map((word) => new RegExp(word)),
  ];

  test.each([
    ['all logs', () => true],
    ['all logs but the first', (lane: number) => lane > 0],
    ['the second log', (lane: number) => lane === 1],
  ])('a filter on %s agrees with the complete logs', (_, hasLane) => {
    const wrong = filters.flatMap((filter) =>
      [true, false].flatMap((matches) => {
        const kept = whole.events.filter(
          ({ lane, line }) => hasLane(lane) && filter.test(lines[lane]![line - 1]!) === matches,
        );
        if (kept.length === 0) return [];
        const hasPhases = kept.some((event) => readReport(event)?.isPhase);
        const found = findContradictions(readLogs(keepLines(files, kept)), hasPhases ? whole : withoutPhases);
        return found.map((what) => `${matches ? '' : 'not '}${filter} ${what}`);
      }),
    );
    expect(wrong).toEqual([]);
  });
});

test.each<LeaderStatement>([
  { kind: 'gap', event: 20, to: null, cause: 'gave-up', lastLine: null, earliest: null, restarts: [] },
  { kind: 'elected', event: 20, leader: 'n2', term: 2 },
  { kind: 'earlier-leader', event: 20, leader: 'n1', term: 3 },
  { kind: 'step-down', event: 20, cause: 'lost-quorum' },
])('the comparison catches an invented $kind and an invented election', (invented) => {
  const whole = readLogs(loadLogs('etcd-3.4.16-cut-off-follower'));
  const part = { ...whole, leadership: { ...whole.leadership!, elections: 1, statements: [invented] } };
  expect(findContradictions(part, whole)).toEqual([JSON.stringify(invented), '1 elections']);
});
