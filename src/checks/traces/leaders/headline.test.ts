/**
 * In the etcd logs, the leader was killed, paused and stopped, and then both followers of the fourth leader were killed.
 * In the ZooKeeper logs, server 3 led until it was killed, server 2 until it was paused, and then server 3 again.
 */
import { expect, test } from 'vitest';
import { formatEventTime, tellLeadership } from '#app/tool-pages/traces/leader-text.ts';
import type { TraceInput } from '#checks/traces/trace-file.ts';
import { loadLogs, readLogs } from '#testing/real-systems/server-logs.ts';

function tell(input: TraceInput) {
  const execution = readLogs(input);
  const { headline, elections, statements } = tellLeadership(execution, execution.leadership!, 'en');
  const leaders = execution.leadership!.statements.flatMap((one) => ('leader' in one ? [one.leader] : []));
  return { headline, elections, leaders, texts: statements.map(({ text }) => text) };
}

const etcd = loadLogs('etcd-3.4.23-lost-quorum');
const zookeeper = loadLogs('zookeeper-3.8.0-votes');

test('a leader of 5 ms does not split the longest outage', () => {
  const { headline, texts } = tell(etcd);
  expect(texts).toContainEqual(expect.stringContaining('7.5 s or more: n2 stepped down'));
  expect(headline).toBe(
    'The logs show 6 elections. The longest period without a known leader lasted 10.4 s or more. That gap was noticed at 11:39:29.319, and includes 5 ms with a short-lived leader.',
  );
});

test('the longest gap has an upper limit only if every gap has one', () => {
  const between = (from: string, to: string) =>
    etcd.map(({ path, text }) => ({
      path,
      text: text
        .split('\n')
        .filter(
          (line) =>
            /T([\d:.]+)/.test(line) && /T([\d:.]+)/.exec(line)![1]! >= from && /T([\d:.]+)/.exec(line)![1]! < to,
        )
        .join('\n'),
    }));
  expect(tell(between('11:38:46.540', '11:38:59')).headline).toMatch(/lasted between 10 ms and 8\.\d s\.$/);
  expect(tell(between('11:38:46.540', '11:39:20')).headline).toMatch(/lasted 10 ms or more\. The gap noticed at /);
  expect(tell(between('11:38:46.540', '11:39:36.838')).headline).toMatch(
    /lasted 7\.5 s or more\. A separate gap, noticed at 11:38:55\.477, may have lasted up to 8\.\d s\.$/,
  );
});

test('a ZooKeeper follower’s votes show every election and its winner', () => {
  const { elections, leaders, texts } = tell([zookeeper[0]!]);
  expect([elections, leaders]).toEqual(['The logs show 3 elections.', ['3', '2', '3']]);
  expect(texts[1]).toBe('n1 followed Server 3 in epoch 1. No line was found in which that leader won.');
});

test('the votes are also read in the format of ZooKeeper 3.4 and 3.5', () => {
  const text = zookeeper[0]!.text.replaceAll(
    /my state:(\w+); n.sid:(\d), n.state:(\w+), n.leader:(\d).*/g,
    '2 (message format version), $4 (n.leader), 0x0 (n.zxid), 0x1 (n.round), $3 (n.state), $2 (n.sid), 0x0 (n.peerEPoch), $1 (my state)0 (n.config version)',
  );
  expect(tell([{ path: 'n1.log', text }])).toMatchObject({
    elections: 'The logs show 3 elections.',
    leaders: ['3', '2', '3'],
  });
});

test('a ZooKeeper server that rejoins a leader names it, but does not count another election', () => {
  // Server 3 won twice, and followed server 2 after its restart.
  expect(tell([zookeeper[2]!]).leaders).toEqual(['n3', '2', 'n3']);
  const text = zookeeper[2]!.text.replaceAll(/^.* 11:(?:39:|40:[3-5]\d).*\n/gm, '');
  expect(tell([{ path: 'n3.log', text }])).toMatchObject({
    elections: 'The logs show a leader, but not its election.',
    leaders: ['2'],
  });
});

test('the number of elections is a minimum if more leaders are listed', () => {
  const text = zookeeper[0]!.text.replaceAll(/^.*n\.sid:[23].*\n/gm, '');
  expect(tell([{ path: 'n1.log', text }])).toMatchObject({
    elections: 'The logs show at least 1 election.',
    leaders: [null, null, null],
  });
});

test('the headline counts every time that a follower lost and found a leader', () => {
  const lines = [
    '10,000 LOOKING',
    '11,000 FOLLOWING',
    '30,000 LOOKING',
    '32,000 FOLLOWING',
    '50,000 LOOKING',
    '51,000 FOLLOWING',
  ];
  const text = lines
    .map((line) => `2025-03-01 09:00:${line.replace(' ', ' [myid:2] - INFO [QuorumPeer@1400] - ')}`)
    .join('\n');
  expect(tell([{ path: 'n2.log', text }]).headline).toBe(
    'The logs show that a server found a leader 3 times, but not whether that leader was new. n2 was without a leader 3 times. In the longest case, n2 entered an election, and knew no leader for 2 s.',
  );
});

test('no head or tail of a ZooKeeper log names a wrong leader', { tags: 'slow' }, () => {
  const leaderAt = (time: string): string => (time > '11:40:04' && time < '11:40:31' ? '2' : '3');
  const named = zookeeper.flatMap(({ path, text }) => {
    const lines = text.trimEnd().split('\n');
    const excerpts = lines.flatMap((_, at) => [lines.slice(0, at + 1), lines.slice(at)]);
    return excerpts.flatMap((excerpt) => {
      const execution = readLogs([{ path, text: excerpt.join('\n') }]);
      return (execution.leadership?.statements ?? []).flatMap((one) =>
        one.kind === 'reported' && one.leader !== null
          ? [[one.leader, leaderAt(formatEventTime(execution, one.event))]]
          : [],
      );
    });
  });
  expect(named.length).toBeGreaterThan(100);
  expect(named.filter(([leader, real]) => leader !== real)).toEqual([]);
});
