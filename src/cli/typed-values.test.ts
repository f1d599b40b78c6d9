/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import {
  describeDefaultTimeouts,
  describeLimitedSettings,
  describeUnusedSettings,
} from '#app/play/diagnosis/overridden-settings.ts';
import { hasUnworkableSettings } from '#checks/fuzz/settings-error.ts';
import { assemble } from '#app/share/scenario.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { linkOf, linkOfFinding, playRun, replayRun, savedRun } from '#library/run.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

async function run(line: string) {
  const { out, err } = await commandLine(`run ${line} --rounds --json`, { plugins });
  const { ending, operations } = JSON.parse(out);
  const told: string[] = [ending.text, ...ending.facts.map(({ text }: { text: string }) => text)];
  return { err, told, ending, last: operations.at(-1) };
}

const allPlugins = () => Promise.all(plugins.map(({ load }) => load()));

const pluginOf = (protocol: string) => plugins.find(({ name }) => name === protocol)!.load();

const TRANSACTION = 'request c1 put x 1; put y 2; put z 3';
const holderFails = (fault: string) => `--clients 2 --plan "3s request c1 lock x; 4s request c2 lock x; 5s ${fault}"`;
const HOLDER_CRASHES = holderFails('crash c1');

describe('a timeout that ends an operation', () => {
  test.each([
    [
      'zab --servers 3 --set tickTime=2s --plan "2s write x = 1; 3s pause leader; 3500ms write x = 2; 5s resume paused"',
      'retryAfter',
      '300 ms',
    ],
    [
      'ring --servers 3 --set replyTimeout=2s --plan "1s pause n2,n3; 1100ms request c1>n1 put x 1; 2600ms resume n2,n3"',
      'retryAfter',
      '1 s',
    ],
    [
      'ring --servers 3 --set replyTimeout=5s --set retryAfter=12s --plan "1s pause n2,n3; 1100ms request c1>n1 get x; 5s resume n2,n3"',
      'giveUpAfter',
      '3 s',
    ],
    [
      'ring --servers 3 --set retryAfter=2s --plan "1s pause n2,n3; 1100ms request c1>n1 put x 1; 2600ms resume n2,n3"',
      'replyTimeout',
      '100 ms',
    ],
    [
      'raft --servers 3 --set electionTimeout=5s --set heartbeat=500ms --until 30s --plan "12s write x = 1; 15s crash leader; 15100ms write x = 2"',
      'giveUpAfter',
      '5 s',
    ],
    [
      `two-phase --set voteTimeout=60s --plan "1s pause n2; 1100ms ${TRANSACTION}; 4s resume n2"`,
      'prepareTimeout',
      '900 ms',
    ],
    [
      `two-phase --set prepareTimeout=60s --plan "1s pause n2; 1100ms ${TRANSACTION}; 4s resume n2"`,
      'voteTimeout',
      '600 ms',
    ],
    [
      `two-phase --set paxosCommit=on --set voteTimeout=9s --plan "1s ${TRANSACTION}; 1045ms pause n4; 3s resume n4"`,
      'decisionTimeout',
      '250 ms',
    ],
    [
      `three-phase --set giveUpAfter=50s --plan "1s pause n2; 1100ms ${TRANSACTION}; 4s resume n2"`,
      'timeout',
      '100 ms',
    ],
    [
      `two-phase --set voteTimeout=9s --set prepareTimeout=9s --latency 10ms --plan "1s ${TRANSACTION}; 1025ms slow n1>n2 1s"`,
      'decisionTimeout',
      '250 ms',
    ],
    ...['termination', 'naive', 'quorum', 'e3pc'].map((variant) => [
      `three-phase --set variant=${variant} --set giveUpAfter=50s --latency 10ms --plan "1s ${TRANSACTION}; 1025ms pause n1; 4s resume n1"`,
      'timeout',
      '100 ms',
    ]),
    [
      'file-store --set scrubInterval=5s --latency 10ms --plan "1s request c1 upload v1 sample 1; 1075ms pause c1; 4s resume c1"',
      'uploadTimeout',
      '2 s',
    ],
    [
      'store --set shards=1 --set serviceTime=6s --set serviceDistribution=constant --set routerTimeout=20s --set check=off --until 30s --plan "2s request c1 post /a"',
      'clientTimeout',
      '5 s',
    ],
  ])('%s names %s and warns, and succeeds once that is raised', async (line, key, value) => {
    const { err, told, ending, last } = await run(line);
    expect(last.outcome).not.toBe('ok');
    expect(told.at(-1)).toContain(`timed out: ${key} is ${value}`);
    expect(ending.facts.at(-1).isEssential).toBe(true);
    expect(err).toContain(`${key} still at its default of ${value}`);
    const raised = await run(`${line} --set ${key}=60s`);
    expect([raised.last.outcome, raised.err]).toEqual(['ok', '']);
    expect(raised.told.join()).not.toContain('timed out:');
  });

  test.each([
    'row-lock --clients 2 --set lease=15s --set renewDeadline=10s --set renewEvery=2s --set poll=2s --until 30s --plan "1s request c1 lock x; 2s request c2 lock x; 4s crash c1"',
    `chubby --set sessionLease=12s --until 40s ${HOLDER_CRASHES}`,
    `consul-lock --servers 1 --set ttl=15s --set lockDelay=15s --until 55s ${HOLDER_CRASHES}`,
    'etcd-lock --clients 2 --set ttl=60s --until 70s --plan "1s request c1 lock x; 1500ms request c2 lock x; 2s crash c1"',
    'redis-lock --set ttl=30s --set work=20s --until 30s --plan "1s request c1 cycle x"',
  ])('%s succeeds, because the client’s timeout follows the lease', async (line) => {
    const { last, err } = await run(line);
    expect([last.outcome, err]).toEqual(['ok', '']);
  });

  const NO_MAJORITY = 'raft --servers 3 --plan "1s crash n1,n2; 2s write x = 1"';

  test.each([
    ['', '5 s'],
    ['--set electionTimeout=100ms', '5 s'],
    ['--set electionTimeout=300ms --set giveUpAfter=2s', '2 s'],
  ])('with "%s", it is named after the fault, without a warning', async (settings, value) => {
    const { err, told } = await run(`${NO_MAJORITY} ${settings}`);
    expect(told[1]).toContain('no new write can commit');
    expect([told.at(-1), err]).toEqual([`c1’s write x = 1 timed out: giveUpAfter is ${value}.`, '']);
  });

  test.each([
    ['the user fires the timer early', '2s write x = 1; 3s fire c1 deadline'],
    ['traffic has a shorter deadline', '2s request c1 traffic 100ms'],
  ])('the setting is not named if %s', async (_, plan) => {
    const line = `raft --servers 3 --set heartbeat=60ms --until 6s --plan "1s crash n1,n2; ${plan}"`;
    const { out, err } = await commandLine(`run ${line} --rounds --json`, { plugins });
    expect(JSON.parse(out).operations[0].outcome).toMatch(/fail|unknown/);
    expect(out + err).not.toContain('giveUpAfter');
  });

  const MONGODB = 'primary-backup --servers 3 --set preset=mongodb-majority --set wtimeout=3s';
  const withSlowReplicas = (lines: string) => `--plan "1s pause n2,n3; ${lines}; 8s resume n2,n3"`;

  test('MongoDB’s wtimeout is named', async () => {
    const { told } = await run(`${MONGODB} ${withSlowReplicas('2s write x = 1')}`);
    expect(told.at(-1)).toBe('c1’s write x = 1 timed out: wtimeout is 3 s.');
  });

  test.each(['2s request c1 put x 1 wtimeoutMS=4s', '1500ms request n1 set wtimeout=500; 2s write x = 1'])(
    'the setting wtimeout is not named after "%s"',
    async (lines) => {
      const { told, last } = await run(`${MONGODB} ${withSlowReplicas(lines)}`);
      expect(last.outcome).toBe('unknown');
      expect(told.join()).not.toContain('wtimeout is');
    },
  );

  test('sharded’s voteTimeout is not named, because the client retries the aborted transaction', async () => {
    const plan = '1s write b = 0; 2s pause n1,n2; 2100ms request c1 put b 1; put a 2; 8s resume n1,n2';
    const line = `sharded --until 12s --plan "${plan}"`;
    expect((await run(line)).told.at(-1)).toMatch(/timed out: giveUpAfter is 5 s/);
    expect((await run(`${line} --set giveUpAfter=50s`)).last.outcome).toBe('ok');
  });

  test('an abort is not blamed on a timeout if a restart led to it', async () => {
    const plan = `1s ${TRANSACTION}; 1025ms slow n1>n2 500ms; 1100ms crash n3; 1110ms restart n3`;
    const { told, last } = await run(`two-phase --latency 10ms --plan "${plan}"`);
    expect(last.outcome).toBe('fail');
    expect(told.join()).not.toContain('timed out:');
  });

  test.each([
    ['500ms', '', '183 requests timed out: clientTimeout is 500 ms.'],
    ['5s', '--set clientDeadline=500ms', '183 requests timed out: clientTimeout is 5 s and clientDeadline is 500 ms.'],
    ['60s', '', undefined],
  ])('a measured store with clientTimeout=%s %s', async (timeout, more, warning) => {
    const line = `store --set shards=1 --set serviceTime=100ms --set rate=40 --set clientTimeout=${timeout} ${more}`;
    const { warnings } = JSON.parse((await commandLine(`${line} --duration 5s --json`, { plugins })).out);
    expect(warnings.find((text: string) => text.includes('clientTimeout'))).toBe(warning);
  });

  test('a time that is written as text counts as raised, and a replay warns too', async () => {
    const line = 'run primary-backup --servers 2 --set preset=postgres-sync --set wal_sender_timeout=5min --until 125s';
    const { out, err } = await commandLine(`${line} --plan "1s crash n2; 2s write x = 1" --json`, { plugins });
    expect(err).toContain('although wal_sender_timeout was raised');
    expect((await commandLine(['replay', JSON.parse(out).link], { plugins })).err).toContain(
      'although wal_sender_timeout was raised',
    );
  });

  test.each([
    [true, `chubby --set sessionLease=12s --set giveUpAfter=15s --until 40s ${HOLDER_CRASHES}`],
    [
      true,
      'ring --servers 3 --set retryAfter=2s --plan "1s pause n2,n3; 1100ms request c1>n1 put x 1; 2600ms resume n2,n3"',
    ],
    [false, `${NO_MAJORITY} --set electionTimeout=1s`],
    ...['crash c1', 'pause c1', 'isolate c1', 'crash c1; 6s restart c1'].map((fault): [boolean, string] => [
      false,
      `row-lock --set expiry=never --set poll=1s --until 20s ${holderFails(fault)}`,
    ]),
    [false, `row-lock --set expiry=connection --set poll=1s --until 20s ${holderFails('pause c1')}`],
    [true, `row-lock --set lease=30s --set giveUpAfter=15s --until 20s ${HOLDER_CRASHES}`],
    [true, `row-lock --set expiry=never --set poll=1s --until 20s ${holderFails('pause c1; 6s resume c1')}`],
    [false, 'raft --servers 3 --set electionTimeout=1s --plan "3s partition n1,n2,n3 | c1; 4s write x = 1"'],
  ])('it is %s that the warning advises a longer wait in %s', async (isAdvised, line) => {
    const { err } = await commandLine(`run ${line} --json`, { plugins });
    expect(err).toContain('still at its default');
    expect(/Raise \w+ too/.test(err)).toBe(isAdvised);
  });

  test('a comparison warns too', async () => {
    const line = `compare ${NO_MAJORITY} --set heartbeat=60ms --b-set giveUpAfter=1s --until 8s`;
    expect((await commandLine(line, { plugins })).err.match(/giveUpAfter still at its default/g)).toHaveLength(1);
  });

  test('a balancer’s requests are counted', async () => {
    const { told } = await run('balancer --set serviceTime=20s --plan "1s request c1 get /a; 2s request c1 get /b"');
    expect(told.at(-1)).toBe('2 requests timed out: clientTimeout is 5 s.');
  });

  test('a run that stops too early names the flag', async () => {
    expect((await run('raft --plan "1s write x = 1" --until 1010ms')).told[0]).toContain('Raise --until');
  });
});

describe('a value that is not in force', () => {
  /** Returns the run with the setting that the warning recommends. */
  async function follow(line: string, warning: string) {
    const { err } = await run(line);
    expect(err).toContain(warning);
    const [, key, value] = /Set (\w+)=(\S*) to/.exec(err)!;
    const followed = await run(`${line.replace(new RegExp(`--set ${key}=\\S+`), '')} --set ${key}=${value}`);
    expect(followed.err).toBe('');
    return followed;
  }

  test('ZooKeeper’s session of 30 s survives a pause of 10 s with the recommended tick', async () => {
    const plan = '1s request c1 lock x; 2s request c2 lock x; 5s pause c1; 15s resume c1';
    const line = `zookeeper-lock --clients 2 --set sessionTimeout=30s --until 16s --plan "${plan}"`;
    const { told, last } = await follow(line, 'sessionTimeout is 30 s, but the run uses 4 s, because of tickTime');
    expect(last).toMatchObject({ client: 'c2', outcome: null });
    expect(told.join()).toMatch(/c2 is still waiting for x.*c1 holds it/);
  });

  test.each([
    ['redis', 'failoverTimeout has no effect with failover=operator'],
    ['mongodb-w1', 'failoverTimeout is 30 s, but the run uses 10 s'],
  ])('the preset %s fails over after 30 s with the recommended setting', async (preset, warning) => {
    const line = `primary-backup --set preset=${preset} --set failoverTimeout=30s --until 60s`;
    const { last } = await follow(`${line} --plan "2s crash n1; 3s write x = 1"`, warning);
    expect(last.outcome).toBe('ok');
    expect(last.returned).toBeGreaterThan(30_000);
  });

  test.each([
    ['zookeeper-lock --set sessionTimeout=100ms', 'the run uses 400 ms'],
    ['etcd-lock --set electionTimeout=1s --set ttl=1200ms', 'ttl is 1200 ms, but the run uses 1500 ms'],
    ['row-lock --set lease=60s --set renewDeadline=40s --set renewEvery=20s', 'Set lease=61856'],
    ['row-lock --set renewDeadline=10s', 'the run uses 670 ms'],
    ['row-lock --set lease=10s --set expiry=never', 'lease has no effect with expiry=never'],
    ['paxos --set gridColumns=1', 'gridColumns has no effect with quorums=majority'],
    ['paxos --set quorums=custom --set phase1=1', 'phase1 is 1, but the run uses 4'],
    ['ring --servers 3 --set positions=n1:0,n2:120,n3:240 --set tokens=2', 'Set positions= to use it'],
    ['three-phase --set Vc=2', 'Vc has no effect'],
    ['two-phase --set acceptors=n2', 'acceptors has no effect with paxosCommit=false'],
    ['sharded --set joined=4', 'joined is 4, but the run uses 3'],
    ['balancer --set checkInterval=1s', 'checkInterval has no effect with check=false'],
    ['store --set cacheTtl=1s', 'cacheTtl has no effect with cache=false'],
  ])('%s gets a warning, whose advice removes it', async (line, warning) => {
    expect((await follow(`${line} --until 10ms`, warning)).err).toBe('');
  });

  test.each([
    ['undo the only setting', 'zookeeper-lock --set tickTime=2000', 'the run uses 4 s, because of tickTime.'],
    [
      'undo the only setting',
      'etcd-lock --set electionTimeout=1s',
      'the run uses 1500 ms, because of electionTimeout.',
    ],
    ['be refused', 'row-lock --set lease=10min --set renewDeadline=10min', 'because of lease.'],
  ])('the warning has no advice that would %s in %s', async (_, line, ending) => {
    expect((await run(`${line} --until 1ms`)).err.slice(-ending.length)).toBe(ending);
  });

  test('a replay gives no advice about the settings that a random test has chosen', async () => {
    const plugin = await pluginOf('primary-backup');
    const tests = await plugin.randomTests();
    const scenario = Array.from({ length: 40 }, (_, seed) => tests(seed + 1, []).scenario).find(
      (one) => describeLimitedSettings(plugin, one, 'en').length > 0,
    )!;
    const link = await linkOfFinding(plugin, { version: 1, scenario, script: [], length: 20 });
    const { out, err } = await commandLine(['replay', link, '--json'], { plugins });
    expect(err).toBe('');
    expect((await commandLine(['replay', JSON.parse(out).link], { plugins })).err).toBe('');
    expect(replayRun(await savedRun(plugins, link)).warnings).toBeUndefined();
  });

  test('a replay warns about the user’s settings even if the link has no checksum', async () => {
    const plugin = await pluginOf('zookeeper-lock');
    const { scenario } = assemble(plugin, { settings: { sessionTimeout: '30s' } });
    const link = await linkOf(plugin, { version: 1, scenario, script: [], length: 20 });
    expect((await commandLine(['replay', link], { plugins })).err).toContain('the run uses 4 s');
    expect(replayRun(await savedRun(plugins, link)).warnings).toEqual([expect.stringContaining('the run uses 4 s')]);
  });

  test('more copies than servers get a warning, but the default does not', async () => {
    expect((await run('ring --servers 2 --set copies=5 --until 1ms')).err).toContain(
      'the run uses 2, because there are too few',
    );
    expect((await run('ring --servers 2 --until 1ms')).err).toBe('');
  });

  test('a scenario file’s settings are examined too', async () => {
    const file = {
      consensusLab: 12,
      protocol: 'primary-backup',
      settings: { preset: 'redis', failoverTimeout: '30s' },
    };
    const { err } = await commandLine('run a.json --until 1ms', { plugins, files: { 'a.json': JSON.stringify(file) } });
    expect(err).toContain('failoverTimeout has no effect');
  });

  test.each([
    ['zab', 'snapshotEvery', 100_000, 'snapshotEvery is 100000, but the run uses 200'],
    ['zab', 'counterLimit', 4_294_967_295, 'counterLimit is 4294967295, but the run uses 99998'],
    ['zookeeper-lock', 'snapshotEvery', 100_000, 'snapshotEvery is 100000, but the run uses 200'],
    ['recovery', 'archive_mode', 'always', 'archive_mode=always is not modelled, and is read as archive_mode=true'],
  ])('%s with %s=%s gets a warning from a flag, a file and the library', async (protocol, key, value, warning) => {
    const settings = { [key]: value };
    const file = JSON.stringify({ consensusLab: 13, protocol, settings });
    expect((await run(`${protocol} --set ${key}=${value} --until 1ms`)).err).toContain(warning);
    expect((await commandLine('run a.json --until 1ms', { plugins, files: { 'a.json': file } })).err).toContain(
      warning,
    );
    expect(playRun(await pluginOf(protocol), { settings, until: 1 }).warnings).toEqual([
      expect.stringContaining(warning),
    ]);
    expect(replayRun(await savedRun(plugins, file)).warnings).toEqual([expect.stringContaining(warning)]);
  });

  test('ZAB takes snapshots at the interval that the warning names', async () => {
    const zab = await pluginOf('zab');
    const [named, typed] = [200, 100_000].map((snapshotEvery) => {
      const plan = Array.from({ length: 210 }, (_, index) => `${1_000 + 10 * index}ms write x = ${index}`).join('\n');
      return playRun(zab, { servers: 1, network: { latency: '1ms' }, settings: { snapshotEvery }, plan, until: 4_000 });
    });
    expect(typed!.examined).toBe(named!.examined);
    expect(typed!.servers).toEqual(named!.servers);
  });

  test.each([
    ['zookeeper-lock', { settings: { sessionTimeout: '30s' }, until: 1 }, 'the run uses 4 s'],
    ['paxos', { settings: { gridColumns: 1 }, until: 1 }, 'gridColumns has no effect'],
    [
      'raft',
      { servers: 3, settings: { heartbeat: 60 }, plan: '1s crash n1,n2; 2s write x = 1' },
      'giveUpAfter still at',
    ],
  ])('the library warns about the settings of %s', async (protocol, options, warning) => {
    expect(playRun(await pluginOf(protocol), options).warnings).toEqual([expect.stringContaining(warning)]);
  });

  test('it does not excuse a failure in a random test', async () => {
    const plugin = await pluginOf('zookeeper-lock');
    const { scenario } = assemble(plugin, { settings: { sessionTimeout: '30s' } });
    expect(describeLimitedSettings(plugin, scenario, 'en')).toHaveLength(1);
    expect(hasUnworkableSettings(plugin, scenario)).toBe(false);
  });

  test('Consul’s node check is named when it ends a session before its TTL', async () => {
    const line = 'consul-lock --clients 2 --plan "1s request c1 lock x; 2s request c2 lock x; 3s pause c1"';
    const checked = (await run(`${line} --set ttl=15s --set nodeCheck=true`)).told.join();
    expect(checked).toContain('the node check of the paused holder c1 had to fail');
    expect(checked).not.toContain('lease');
    expect((await run(line)).told.join()).toContain('the lease of the paused holder c1 had to expire');
  });
});

test('no built-in scenario gets one of these warnings, even if all its timeouts expire', async () => {
  for (const plugin of await allPlugins()) {
    const limits = plugin.protocol.settings.flatMap(({ key, value, expiry }) =>
      expiry ? [{ key, value: Number(value) }] : [],
    );
    for (const { id, scenario } of plugin.scenarios) {
      const warnings = [
        ...describeLimitedSettings(plugin, scenario, 'en'),
        ...describeUnusedSettings(plugin, scenario, 'en'),
        ...describeDefaultTimeouts(
          plugin,
          scenario,
          'en',
          [{ op: 'c1.1', client: 'c1', seq: 1, limits }],
          initialWorld(plugin.protocol, scenario),
        ),
      ];
      expect(warnings, id).toEqual([]);
    }
  }
});
