/** Reads every subset of each cluster's real logs. Adding a log must never remove a leader. */
import { describe, expect, test } from 'vitest';
import type { Election, Execution } from '#checks/traces/trace.ts';
import type { TraceFile } from '#checks/traces/trace-file.ts';
import { loadLogs, readLogs, REAL_LOGS, summarise } from '#testing/real-systems/server-logs.ts';
import { readWriter } from './reports.ts';

interface Listed extends Election {
  readonly timeMs: number;
}

/** A server that was paused or cut off reports its leader this much later than the others. */
const LATEST_REPORT_MS = 10_000;

function listSubsets<T>(all: readonly T[]): readonly (readonly T[])[] {
  return all.reduce<T[][]>((subsets, one) => [...subsets, [one], ...subsets.map((subset) => [...subset, one])], []);
}

/** The leaders have the names of their logs in `whole`, even where these files know only their ids. */
function listLeaders(files: readonly TraceFile[], whole: Execution): readonly Listed[] {
  const { leadership, clock } = readLogs(files);
  const nameOf = (id: string | null) =>
    whole.lanes[whole.events.find((line) => id !== null && readWriter(line) === id)?.lane ?? -1] ?? id;
  return (leadership?.statements ?? []).flatMap((one) =>
    'leader' in one && one.kind !== 'no-quorum'
      ? { ...one, leader: nameOf(one.leader), timeMs: clock!.originMs + clock!.times[one.event]! }
      : [],
  );
}

/** The leaders of `fewer` that have no counterpart of their own in `more`, in the same order. */
function findLost(fewer: readonly Listed[], more: readonly Listed[]): readonly Listed[] {
  let from = 0;
  return fewer.filter((one) => {
    const at = more.findIndex(
      (other, index) =>
        index >= from &&
        (one.leader === null || one.leader === other.leader) &&
        (one.term === null || one.term === other.term) &&
        (one.term !== null || one.kind === 'earlier-leader' || Math.abs(one.timeMs - other.timeMs) < LATEST_REPORT_MS),
    );
    from = Math.max(from, at + 1);
    return at < 0;
  });
}

const withoutVotes = loadLogs('zookeeper-3.8.0-votes').map(({ path, text }) => ({
  path,
  text: text.replaceAll(/^.*Notification:.*\n/gm, ''),
}));

describe('adding logs', () => {
  test.each([
    ...REAL_LOGS.map((name) => [name, loadLogs(name)] as const),
    ['ZooKeeper without votes', withoutVotes] as const,
  ])('removes no leader from %s', (_, files) => {
    const whole = readLogs(files);
    const subsets = listSubsets(files).map((subset) => ({ subset, leaders: listLeaders(subset, whole) }));
    const label = (subset: readonly TraceFile[]) => subset.map(({ path }) => path).join();
    const lost = subsets.flatMap((fewer) =>
      subsets
        .filter(({ subset }) => fewer.subset.every((file) => subset.includes(file)))
        .flatMap((more) =>
          findLost(fewer.leaders, more.leaders).map(
            ({ leader, term }) => `${leader}@${term} is in ${label(fewer.subset)}, but not in ${label(more.subset)}`,
          ),
        ),
    );
    expect(subsets.at(-1)!.leaders).not.toEqual([]);
    expect(lost).toEqual([]);
  });
});

test('a paused ZooKeeper leader’s log does not hide its successor', () => {
  const files = loadLogs('zookeeper-3.8.0-votes').slice(0, 2);
  expect(summarise(files).match(/\S*@\S*/g)).toEqual(['3?@1', 'n2@2', '3?@']);
  expect(readLogs(files).leadership!.elections).toBe(3);
});

test('the comparison catches a leader that is missing, renamed or listed only once', () => {
  const first: Listed = { kind: 'reported', event: 0, leader: 'n1', term: null, timeMs: 0 };
  const second = { ...first, timeMs: 1_000 };
  expect(findLost([first], [])).toEqual([first]);
  expect(findLost([first], [{ ...first, leader: 'n2' }])).toEqual([first]);
  expect(findLost([first, second], [first])).toEqual([second]);
});
