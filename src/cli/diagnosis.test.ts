/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import { findUnworkableSettings } from '#app/play/diagnosis/unworkable-settings.ts';
import { NEWEST_FORMAT } from '#app/share/format.ts';
import { replay } from '#library/index.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { savedIn } from '#testing/saved-runs/saved.ts';

const LAB_BUG = 'a bug in an earlier version of the lab';
const OFFER = 'To run the current code';
const AT_FOLLOWER = ['0s fire n1 election', '100ms request c1>n2 put x 1'];

/** A recording that is long enough for the request to end. */
function replayFile(consensusLab: number, plan: string[]) {
  const settings = { giveUpAfter: 500 };
  const files = {
    'a.json': JSON.stringify({ consensusLab, protocol: 'raft', servers: 3, settings, plan, length: 120 }),
  };
  return commandLine('replay a.json --json', { plugins, files });
}

const outcomesIn = (out: string) => JSON.parse(out).operations.map(({ outcome }: { outcome: string }) => outcome);

describe('an old run that fails', () => {
  test('a violation that a correction prevents is blamed on the lab', async () => {
    const { source } = savedIn('corrections.txt').find(({ name }) => name === 'two-phase/readers-not-asked')!;
    const { err } = await commandLine(['replay', `#${source}`], { plugins });
    for (const text of [LAB_BUG, 'readers-not-asked']) expect(err).toContain(text);
  });

  test('a failed request only gets an offer of the current code', async () => {
    const { out, err } = await replayFile(7, AT_FOLLOWER);
    expect(outcomesIn(out)).toEqual(['fail']);
    expect(err).toContain(OFFER);
    expect(err).not.toContain(LAB_BUG);
    const raised = await replayFile(NEWEST_FORMAT, AT_FOLLOWER);
    expect([outcomesIn(raised.out), raised.err]).toEqual([['ok'], '']);
  });

  test('a link replays as it was saved, and the suggested command shows the corrected run', async () => {
    const { link } = JSON.parse((await replayFile(7, AT_FOLLOWER)).out);
    const { out, err } = await commandLine(['replay', link, '--json'], { plugins });
    expect(outcomesIn(out)).toEqual(['fail']);
    const corrected = await commandLine(['replay', /replay '(.*)'/.exec(err)![1]!, '--json'], { plugins });
    expect([outcomesIn(corrected.out), corrected.err]).toEqual([['ok'], '']);
  });

  test('nothing is offered if the current code fails too', async () => {
    const { out, err } = await replayFile(7, [...AT_FOLLOWER, '90ms crash n1,n3']);
    expect(outcomesIn(out)).toEqual(['fail']);
    expect(err).not.toContain(OFFER);
  });

  test('a trace that an earlier release of the library returned replays without the corrections', async () => {
    const { trace } = await replay(JSON.parse((await replayFile(8, AT_FOLLOWER)).out).link);
    const { format: _, ...unmarked } = trace;
    expect((await replay(JSON.parse(JSON.stringify(trace)))).operations[0]!.outcome).toBe('ok');
    expect((await replay(unmarked)).operations[0]!.outcome).not.toBe('ok');
  });
});

describe('settings that cannot work', () => {
  const run = (setup: string, command: string) =>
    commandLine(`run ${setup} --latency 15ms --until 3s --json --plan "1s request c1 ${command}"`, { plugins });

  test.each([
    ['raft --servers 2 --set learners=', 'n1,n2', 'n2', 'put x 1', 'learners names every server'],
    ['ring --set writeQuorum=', 4, 3, 'put x 1', 'writeQuorum=4 cannot be reached, because it is more than copies=3'],
    ['ring --set readQuorum=', 4, 3, 'get x', 'readQuorum=4 cannot be reached'],
    ['ring --set members=', 'n1', 'n1,n2', 'put x 1', 'the ring has only 1 member.'],
    ['ring --servers ', 1, 2, 'put x 1', 'the ring has only 1 member.'],
    ['redis-lock --servers 2 --set waitReplicas=', 2, 0, 'cycle x', 'the master has no replicas'],
    ['redis-lock --set waitReplicas=', 4, 3, 'cycle x', 'the master has 3 replicas'],
    [
      'raft --servers 3 --set electionTimeout=',
      10,
      100,
      'put x 1',
      'at most 20 ms for a reply, but a round trip takes at least 30 ms',
    ],
    ['multi-paxos --servers 3 --set electionTimeout=', 10, 100, 'put x 1', 'electionTimeout allows'],
    ['etcd-lock --set electionTimeout=', 10, 100, 'cycle x', 'electionTimeout allows'],
    ['zab --set initLimit=1 --set tickTime=', 10, 200, 'put x 1', 'initLimit × tickTime allows'],
    ['two-phase --set voteTimeout=', 29, 200, 'put x 1', 'voteTimeout allows'],
    ['ring --servers 3 --set replyTimeout=', 7, 8, 'put x 1', 'replyTimeout allows'],
    ['redlock --set answerTimeout=', 29, 31, 'cycle x', 'answerTimeout allows'],
    ['multi-primary --set giveUpAfter=', 29, 31, 'put x 1', 'giveUpAfter allows'],
  ])('%s%s runs with a warning and never serves, unlike %s', async (setup, bad, good, command, cause) => {
    const unworkable = await run(setup + bad, command);
    expect(unworkable.err).toContain(cause);
    expect(outcomesIn(unworkable.out)).not.toContain('ok');
    const workable = await run(setup + good, command);
    expect([outcomesIn(workable.out), workable.err]).toEqual([['ok'], '']);
  });

  test.each([
    ['primary-backup --set failover=monitor', 'failoverTimeout', 310, 'n1', 'put x 1'],
    ['primary-backup --set failover=monitor --set fencing=lease', 'failoverTimeout', 390, 'n1', 'put x 1'],
    ['primary-backup --set preset=mongodb-w1', 'electionTimeoutMillis', 100, 'n1', 'put x 1 w=2'],
    [
      'store --set shards=1 --set replication=primary-async --set clientTimeout=4000 --set checkInterval=60000',
      'failureTimeout',
      310,
      's1a',
      'post /a',
    ],
  ])('%s warns if %s is too short for a failover', async (setup, key, bad, primary, command) => {
    const plan = `1s crash ${primary}; 8s request c1 ${command}`;
    const failOver = (timeout: number) =>
      commandLine(`run ${setup} --set ${key}=${timeout} --latency 160ms --until 12s --json --plan "${plan}"`, {
        plugins,
      });
    const [unworkable, workable] = [await failOver(bad), await failOver(2_000)];
    expect(unworkable.err).toContain(`${key} allows at most`);
    expect(outcomesIn(unworkable.out)).not.toContain('ok');
    expect([outcomesIn(workable.out), workable.err]).toEqual([['ok'], '']);
  });

  test('no built-in scenario gets a warning', async () => {
    for (const plugin of await Promise.all(plugins.map(({ load }) => load())))
      for (const { id, scenario } of plugin.scenarios) expect(findUnworkableSettings(plugin, scenario), id).toEqual([]);
  });
});
