/** The options of real databases, as people copy them from configuration files and manuals. */
import { describe, expect, test } from 'vitest';
import { plugins } from '#protocols/index.ts';
import { UNMODELLED } from '#protocols/recovery/node/settings.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

function run(subject: string, set: readonly string[], plan = '', ...flags: readonly string[]) {
  const words = ['run', subject, ...set.flatMap((option) => ['--set', option]), '--plan', 'plan.txt', ...flags];
  return commandLine(words, { plugins, files: { 'plan.txt': plan.replaceAll('; ', '\n') } });
}

test.each([
  ['recovery', 'wal_segment_size=16MB', 16],
  ['recovery', "wal_segment_size = '1GB'", 1_024],
  ['recovery', 'recovery_min_apply_delay=5min', 300_000],
  ['recovery', "recovery_min_apply_delay = '1h'\t# delayed", 3_600_000],
  ['recovery', 'archive_timeout=15min', '900000ms'],
  ['recovery', 'archive_timeout=0', 0],
  ['recovery', 'archive_timeout=60', '60000ms'],
  ['recovery', 'archive_timeout=60ms', '60ms'],
  ['postgres-sync', 'synchronous_commit = local  # wait', 'local'],
  ['postgres-sync', "ALTER SYSTEM SET synchronous_commit TO 'off';", 'off'],
  ['mysql-semisync', 'slave_net_timeout=86400', 86_400],
  ['mysql-semisync', 'rpl_semi_sync_master_timeout=1000000000000000000', 1e18],
  ['mysql-semisync', 'SET GLOBAL rpl_semi_sync_master_timeout = 18446744073709551615;', 2 ** 64],
  ['mariadb-semisync', 'loose-rpl_semi_sync_master_enabled = 0', 'OFF'],
  ['mysql-semisync', 'SET @@GLOBAL.slave_net_timeout = 3600;', 3_600],
  ['mysql-semisync', 'read_only  # on the replicas', 'ON'],
  ['mongodb-w1', 'electionTimeoutMillis: 86400000', 86_400_000],
  ['mongodb-w1', '"electionTimeoutMillis" : 5000,', 5_000],
  ['redis', 'min-replicas-to-write 1', 1],
  ['redis', 'CONFIG SET appendonly "yes"', 'yes'],
])('%s reads %s', async (subject, option, value) => {
  const [protocol, set] = subject === 'recovery' ? [subject, []] : ['primary-backup', [`preset=${subject}`]];
  const { out, err } = await run(
    protocol,
    [...set, option],
    '100ms request c1 put a 1',
    '--until',
    '300ms',
    '--save',
    '-',
  );
  const [, saved] = Object.entries(JSON.parse(out).settings).find(([key]) => key.length > 1 && option.includes(key))!;
  expect([err, saved]).toEqual(['', value]);
});

test('a semi-sync timeout that means “never” keeps the write waiting', async () => {
  const set = ['preset=mysql-semisync', 'rpl_semi_sync_master_timeout=1000000000000000000'];
  const { out } = await run(
    'primary-backup',
    set,
    '0ms cut n1-n2; 100ms request c1 put a 1',
    '--servers',
    '2',
    '--until',
    '30s',
  );
  expect(out).toMatch(/put a 1: still waiting after 29900 ms/);
});

describe('a value that the lab reads differently keeps its meaning, with a warning', () => {
  const DISASTER =
    '100ms request n1 basebackup; 1s request c1 put a 1; 3s crash n1; 3s crash n2; 4s request n4 restore';

  test.each([
    ["ARCHIVE_TIMEOUT = '60' # seconds", 1, /^$/],
    ['archive_timeout=60ms', 0, /^$/],
    ['archive_timeout=60s', 1, /^$/],
    ['archive_mode=always', 1, 'archive_mode=always is not modelled, and is read as archive_mode=true'],
    ['recovery_target_action=shutdown', 1, 'is not modelled, and is read as recovery_target_action=pause'],
  ])('%s', async (option, lost, warning) => {
    const { out, err } = await run('recovery', [option], DISASTER, '--until', '5s', '--json');
    expect(JSON.parse(out).lostWrites).toHaveLength(lost);
    expect(err).toMatch(warning);
  });
});

test.each([
  ['mysql-semisync', 'sync_binlog=1', "'sync_binlog' is not modelled; the nearest setting is diskLatency", 'wtimeout'],
  [
    'postgres-async',
    'hot_standby = on',
    "'hot_standby' is not modelled; the nearest setting is readFrom",
    'appendonly',
  ],
  ['redis', 'save 900 1', "'save' is not modelled; the nearest setting is appendonly", 'wal_keep_size'],
  [
    'mongodb-w1',
    'readpreference=secondary',
    "'readPreference' is not modelled; the nearest setting is readFrom",
    'wal_',
  ],
  ['redis', 'maxmemory 1gb', 'if it is an option of the real product, it is not modelled', 'rpl_semi'],
  ['redis', 'apendonly yes', 'did you mean appendonly?', 'rpl_semi'],
])('with %s, the message for %s lists only that product’s settings', async (preset, option, message, foreign) => {
  const { err } = await run('primary-backup', [option, `preset=${preset}`]);
  expect(err).toContain(message);
  expect(err).toContain('failover');
  expect(err).not.toContain(foreign);
});

test.each([
  ...Object.keys(UNMODELLED)
    .filter((name) => name.startsWith('recovery_target'))
    .map((name) => ['recovery', name]),
  ['primary-backup', 'primary_conninfo'],
])('for %s, the message for %s suggests a plan line that is valid', async (subject, name) => {
  const [, line] = /use a command in the plan, as in '(.*)'/.exec((await run(subject, [`${name} = 1`])).err)!;
  expect(await run(subject, [], `10ms ${line}`, '--until', '20ms')).toMatchObject({ err: '', code: 0 });
});

describe('names with a hyphen', () => {
  const SERVERS = ['--servers', 'pg-0,pg-1,pg-2'];

  test('work in links, commands and the list of standbys', async () => {
    const plan = '0ms cut pg-0-pg-2; 100ms request c1>pg-0 put x 1; 300ms crash pg-0; 400ms request pg-1 promote';
    const set = [`synchronous_standby_names = 'ANY 1 ("pg-1", "pg-2")'`];
    const { out } = await run('primary-backup', set, plan, ...SERVERS, '--until', '420ms', '--json');
    const { nodes, link } = JSON.parse(out);
    expect(nodes).toMatchObject({ 'pg-1': { role: 'primary', store: { x: '1' } }, 'pg-2': { received: 0 } });
    expect(await commandLine(['replay', link], { plugins })).toMatchObject({ err: '', code: 0 });
  });

  test('need double quotes in the list of standbys', async () => {
    expect((await run('primary-backup', ['synchronous_standby_names=pg-1'], '', ...SERVERS)).err).toContain(
      'write "pg-1"',
    );
  });
});
