/** Tests what is said about filtered logs, and about the reasons that servers give for ending their roles. */
import { describe, expect, test } from 'vitest';
import { tellLeadership } from '#app/tool-pages/traces/leader-text.ts';
import type { TraceInput } from '#checks/traces/trace-file.ts';
import { loadLogs, readLogs, summarise } from '#testing/real-systems/server-logs.ts';

/** The headline, and then the statements. */
function tell(input: TraceInput): readonly string[] {
  const execution = readLogs(input);
  const { headline, statements } = tellLeadership(execution, execution.leadership!, 'en');
  return [headline, ...statements.map(({ text }) => text)];
}

function grep(pattern: RegExp, name: string): TraceInput {
  const keep = (text: string): string =>
    text
      .split('\n')
      .filter((line) => pattern.test(line))
      .join('\n');
  return loadLogs(name)
    .map(({ path, text }) => ({ path, text: keep(text) }))
    .filter(({ text }) => text !== '');
}

/** Each line begins with a time of day. */
const dated = (...lines: readonly string[]): string => lines.map((line) => `2025/03/04 ${line}`).join('\n');

describe('a missing line is not evidence', () => {
  test('Consul’s warnings show campaigns, but no durations', () => {
    const warnings = grep(/WARN/, 'consul-1.7.3');
    expect(summarise(warnings)).toBe(`earlier-leader${' (0)'.repeat(9)}`);
    expect(tell(warnings)[0]).toContain(
      'A server was without a leader 9 times, but the logs do not show for how long.',
    );
  });

  test('two timeouts hours apart are two campaigns', () => {
    const timeout = '[WARN] raft: heartbeat timeout reached, starting election: last-leader-addr=';
    expect(summarise(dated(`02:00:01 ${timeout}a:8300`, `14:00:07 ${timeout}c:8300`))).toBe('earlier-leader (0) (0)');
  });

  test('repeated warnings show a campaign up to the last of them', () => {
    const retries = ['07', '15', '21'].map(
      (second) => `09:00:${second} [WARN] raft: Election timeout reached, restarting election`,
    );
    const text = dated(
      '09:00:00 [WARN] raft: Heartbeat timeout from "a" reached, starting election',
      ...retries,
      '15:00:00 [WARN] agent: disk',
    );
    expect(tell(text).at(-1)).toContain('knew no leader for about 21 s or more.');
  });

  test('etcd’s roles alone give the same gaps as its complete logs', () => {
    expect(summarise(grep(/became/, 'etcd-3.5.16'))).toBe(summarise(loadLogs('etcd-3.5.16')));
  });

  test('a second win does not show when the leader stopped leading', () => {
    expect(summarise(grep(/elect/, 'etcd-3.5.16'))).toBe('n1@2 n3@3 n2@4 n2@5 n3@6');
  });

  test('a period whose start is missing counts from the first error, and has no upper bound', () => {
    const text = dated(
      '09:00:02 [ERR] agent: coordinate update error: No cluster leader',
      '09:00:09 [WARN] raft: Heartbeat timeout from "" reached, starting election',
      '09:00:09 [INFO] raft: Node at a:8300 [Candidate] entering Candidate state in term 31',
      '09:00:09 [INFO] raft: Election won. Tally: 2',
    );
    expect(tell(text)[1]).toBe('a:8300 could not serve a request, and knew no leader for about 7 s or more.');
  });

  test('short ids tell the servers apart', () => {
    const text = dated(
      '09:00:00 INFO: 1 became leader at term 2',
      '09:00:01 INFO: 3 became follower at term 2',
      '09:00:20 INFO: 3 became pre-candidate at term 2',
    );
    expect(tell(text).slice(1)).toEqual(['Server 1 became leader in term 2.', 'Server 3 entered an election.']);
  });
});

describe('a leader of HashiCorp’s Raft steps down, and only warnings are logged', () => {
  const logOf = (server: string, ...lines: readonly string[]) => ({ path: `${server}.log`, text: dated(...lines) });
  const timeout = (second: number, leader = 'safe-1:8201') =>
    `09:00:${second}.000 [WARN] raft: heartbeat timeout reached, starting election: last-leader=${leader}`;
  const stepDown = '09:00:10.000 [WARN] raft: failed to contact quorum of nodes, stepping down';
  const cluster = (...timeouts: readonly string[]) => [
    logOf('safe-1', stepDown),
    ...timeouts.map((line, index) => logOf(`safe-${index + 2}`, line)),
  ];
  const gapsIn = (input: TraceInput) => summarise(input).match(/(?<= )\d+/g) ?? [];

  test('the gap lasts at least until the first follower times out, because that one may have won', () => {
    expect(tell(cluster(timeout(15), timeout(19)))).toEqual([
      'The logs show a leader, but not its election. The longest period without a known leader lasted 5 s or more.',
      'safe-1 had been leader.',
      'No leader is known for 5 s or more: safe-1 stepped down after losing its quorum. The logs do not show when this ended.',
      'safe-3 entered an election.',
    ]);
  });

  test.each([
    ['all followers name the same address', [timeout(15, '10.0.0.1:8201'), timeout(19, '10.0.0.1:8201')], ['5000']],
    ['two of five servers are no majority', [11, 13, 15, 17].map((second) => timeout(second)), ['3000']],
    ['a follower’s log is missing', [timeout(15)], []],
    ['a follower has had another leader', [timeout(15), timeout(19, 'safe-2:8201')], []],
    ['the timeouts come much later', [timeout(45), timeout(49)], []],
  ])('%s', (_, timeouts, gaps) => {
    expect(gapsIn(cluster(...timeouts))).toEqual(gaps);
  });

  test('the gap ends when the former leader campaigns again', () => {
    const files = cluster(timeout(18), timeout(19)).with(0, logOf('safe-1', stepDown, timeout(12, '')));
    expect(gapsIn(files)).toEqual(['2000']);
  });

  test('a statement cites a line only once', () => {
    const execution = readLogs(cluster(timeout(15), timeout(19)));
    expect(tellLeadership(execution, execution.leadership!, 'en').statements.at(-1)!.events).toEqual([2]);
  });
});

describe('the reason why a role ended', () => {
  test('each fatal error of a member that lost its disk is reported once, and ends its role', () => {
    const files = loadLogs('etcd-3.6.6-lost-disk');
    expect(tell(files)).toMatchInlineSnapshot(`
      [
        "The logs show 1 election. n3 logged a fatal error (“tocommit(9) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?”). The longest period without a known leader lasted 41 ms or more.",
        "No leader is known for 41 ms or more: n1 entered an election.",
        "n1 became leader in term 2.",
        "n3 logged a fatal error (“discovery failed: member 69613aab7e17b22b has already been bootstrapped”).",
        "n3 logged a fatal error (“tocommit(9) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?”).",
      ]
    `);
    expect(readLogs(files).leadership!.bands.filter(({ lane, to }) => lane === 2 && to === null)).toEqual([]);
    expect(summarise(grep(/warn|fatal|panic/, 'etcd-3.6.6-lost-disk'))).toBe('exit exit');
  });

  test('a removed leader is not called silent', () => {
    expect(tell(loadLogs('etcd-3.6.6-removed-leader'))).toMatchInlineSnapshot(`
      [
        "The logs show 3 elections. n1 was removed as a voter while it was leader. The longest period without a known leader lasted 1.9 s or more.",
        "No leader is known for 2 ms or more: n2 entered an election.",
        "n2 became leader in term 2.",
        "No leader is known for 14 ms or more: n2 began a planned handover.",
        "n1 became leader in term 3.",
        "No leader is known for 1.9 s or more: n1 was removed as a voter while it was leader.",
        "n3 became leader in term 4.",
      ]
    `);
    expect(tell(grep(/warn/, 'etcd-3.6.6-removed-leader')).slice(1)).toEqual(['n1 was removed as a member.']);
  });

  test('handovers are distinguished from a crash', () => {
    expect(tell(loadLogs('etcd-3.6.6-transfers'))).toMatchInlineSnapshot(`
      [
        "The logs show 4 elections. The longest period without a known leader lasted 34 ms or more. A separate gap, noticed at 11:01:18.545, may have lasted up to 2.4 s.",
        "No leader is known for 34 ms or more: n2 entered an election.",
        "n2 became leader in term 2.",
        "No leader is known for 5 ms or more: n2 began a planned handover.",
        "n1 became leader in term 3.",
        "No leader is known for between 21 ms and 2.4 s: n3 entered an election. n1 had logged nothing for 2.4 s.",
        "n3 became leader in term 4.",
        "No leader is known for 3 ms or more: n3 began a planned handover.",
        "n2 became leader in term 5.",
      ]
    `);
  });

  test.each([
    ['I | raft: a became leader at term 2', 'C | etcdserver: raft save state and entries error'],
    ['[INFO] raft: entering leader state', '[INFO] raft: compacting\npanic: log not found'],
    ['INFO LEADING', 'ERROR Severe unrecoverable error, exiting'],
  ])('after "%s", "%s" is a fatal error', (role, error) => {
    expect(tell(dated(`09:00:00 ${role}`, `09:00:09 ${error}`)).slice(2)).toEqual([
      expect.stringContaining('logged a fatal error'),
    ]);
  });

  test('Consul’s handover is reported although it is logged afterwards', () => {
    const text = dated(
      '09:00:00 raft: entering leader state',
      '09:00:09 raft: entering follower state',
      '09:00:09 successfully transferred leadership',
    );
    expect(tell(text).at(-1)).toContain('began a planned handover.');
  });
});
