/**
 * Repeats the experiments in `testdata`, which were run on real PostgreSQL, MySQL, MariaDB, MongoDB and Redis servers. Each
 * experiment returns the columns that it observed. The standbys s1 and s2 and the replicas r1 and r2 are n2 and n3.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { DEFAULTS } from '#testing/replication/defaults.ts';
import type { Experiments, Row } from '#testing/replication/experiment.ts';
import { MARIADB } from '#testing/replication/mariadb.ts';
import { MONGODB } from '#testing/replication/mongodb.ts';
import { POSTGRES } from '#testing/replication/postgres.ts';
import { REDIS } from '#testing/replication/redis.ts';
import { RUNBOOKS } from '#testing/replication/runbooks.ts';

const MEASURED: Experiments = { ...POSTGRES, ...MARIADB, ...MONGODB, ...REDIS, ...RUNBOOKS, ...DEFAULTS };

const FOLDER = new URL('testdata/', import.meta.url);

function rowsOf(file: string): readonly Row[] {
  const lines = readFileSync(new URL(`${file}.tsv`, FOLDER), 'utf8').split('\n');
  const [names, ...rows] = lines.filter((line) => /^[^#]/.test(line)).map((line) => line.split('\t'));
  return rows.map((cells) => Object.fromEntries(cells.map((cell, column) => [names![column]!, cell])));
}

const FILES = readdirSync(FOLDER).flatMap((name) => (name.endsWith('.tsv') ? [name.slice(0, -4)] : []));

/** The defaults that the lab does not share, with its own value. The reference page explains them. */
const DIFFERS: { readonly [setting: string]: string } = {
  rpl_semi_sync_master_enabled: 'ON',
  sync_binlog: '1',
  'repl-diskless-sync-delay': '0',
};

/** The defaults of features that the lab does not model. */
const INEXPRESSIBLE = [
  'repl-backlog-ttl',
  'repl-ping-replica-period',
  'save',
  'cluster-node-timeout',
  'sync_relay_log',
  'gtid_strict_mode',
  'auto_increment_increment',
  'auto_increment_offset',
  'catchUpTimeoutMillis',
  'rollbackTimeLimitSecs',
  'default write concern, two data members and an arbiter',
];

function classOf({ setting = '' }: Row): 'agrees' | 'differs' | 'cannot be expressed' {
  return setting in DIFFERS ? 'differs' : INEXPRESSIBLE.includes(setting) ? 'cannot be expressed' : 'agrees';
}

describe.each(FILES)('%s', (file) => {
  const rows = rowsOf(file).map((row, index) => ({ row, index, title: Object.values(row).slice(0, 4).join(', ') }));
  test.each(rows.filter(({ row }) => classOf(row) !== 'cannot be expressed'))(
    '$index: $title',
    { tags: 'slow' },
    ({ row, index }) => {
      const { inputs, run } = MEASURED[file]!;
      const results = Object.fromEntries(Object.entries(row).slice(inputs));
      const given = Object.fromEntries(Object.entries(row).slice(0, inputs));
      if (classOf(row) === 'agrees') expect(run({ ...given, promoted: row['promoted'] ?? '' }, index)).toEqual(results);
      else {
        expect(run(given, index)).toEqual({ value: DIFFERS[row['setting']!] });
        expect(DIFFERS[row['setting']!]).not.toBe(row['value']);
      }
    },
  );
});

test('every row agrees, differs or cannot be expressed, in the numbers that the manual gives', () => {
  expect(Object.keys(MEASURED).toSorted()).toEqual(FILES.toSorted());
  const count = (files: readonly string[], wanted: string) =>
    files.flatMap(rowsOf).filter((row) => classOf(row) === wanted).length;
  const counts = (files: readonly string[]) =>
    ['agrees', 'differs', 'cannot be expressed'].map((wanted) => count(files, wanted)).join(' | ');
  const manual = readFileSync(new URL('../../../docs/replication.md', import.meta.url), 'utf8');
  for (const prefix of ['postgres', 'mysql', 'mariadb', 'mongodb', 'redis', 'replication'])
    expect(manual).toContain(`\`${prefix}_*.tsv\` | ${counts(FILES.filter((file) => file.startsWith(prefix)))} |`);
});
