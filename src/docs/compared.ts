/** Generates the table "Compared with …" of a subject's page. */
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import { linkOf, scenarioOf } from '#library/run.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import { LIMITS } from '#model/world.ts';
import { CASSANDRA_DIFFERENCES } from '#tools/real-clusters/differences/cassandra.ts';
import type { Difference } from '#tools/real-clusters/differences/difference.ts';
import { MULTI_PRIMARY_SQL_DIFFERENCES } from '#tools/real-clusters/differences/multi-primary-sql.ts';
import { POSTGRESQL_DIFFERENCES } from '#tools/real-clusters/differences/postgresql.ts';
import { SHARDED_STORE_DIFFERENCES } from '#tools/real-clusters/differences/sharded-stores.ts';
import { prepareJob, withSettings } from '#tools/real-clusters/prepare.ts';
import { countAgreement, listExperiments } from '#tools/real-clusters/recordings.ts';
import { SYSTEMS, type System } from '#tools/real-clusters/systems.ts';
import { code, table, type Section } from './markdown.ts';
import { written } from './written.ts';

interface Comparison {
  readonly basis: string;
  /** The heading of the real systems' column, if the rows are about more than one product. */
  readonly column?: string;
  readonly differences: readonly Difference[];
}

const UNRECORDED: { readonly [product: string]: Comparison } = {
  PostgreSQL: {
    basis: 'These differences were measured once on PostgreSQL 15.18, without a transaction manager.',
    differences: Object.values(POSTGRESQL_DIFFERENCES),
  },
  Cassandra: {
    basis:
      'The ring follows Dynamo, and is closest to Cassandra with `sloppy=false`. These rows rest on Cassandra’s documentation and source code, not on measurements.',
    differences: Object.values(CASSANDRA_DIFFERENCES),
  },
  MongoDB: {
    basis:
      'The lab moves shards as in [MIT’s course](references.md#mit-65840). These differences were measured once or twice on MongoDB 8.3.7 and Redis Cluster 8.8.0.',
    column: 'MongoDB and Redis Cluster',
    differences: SHARDED_STORE_DIFFERENCES,
  },
  MariaDB: {
    basis:
      'The usual multi-primary setups of SQL databases do not merge copies as the lab does. These differences were measured once on MariaDB 10.11.19, with and without Galera 26.4.23, and on PostgreSQL 18.6 with logical replication in both directions.',
    column: 'MariaDB, Galera and PostgreSQL',
    differences: MULTI_PRIMARY_SQL_DIFFERENCES,
  },
};

export async function comparedSection(plugin: ProtocolPlugin, product: string): Promise<Section> {
  const system = SYSTEMS.find(({ title }) => title === product);
  const { basis, column = product, differences } = system ? describeRecordings(system) : UNRECORDED[product]!;
  const rows = differences.map(async (row) => [
    `[${row.situation}](http://127.0.0.1:4173/${await addressOf(plugin, row, system)})`,
    `${row.real} (${row.source})`,
    row.remedy ? `${row.lab} It agrees with ${product} if you set ${listSettings(row.remedy)}.` : row.lab,
  ]);
  return {
    title: `Compared with ${product}`,
    text: `${basis} Each row opens its run.\n\n${table(['Situation', column, 'The lab'], await Promise.all(rows))}`,
  };
}

function describeRecordings(system: System): Comparison {
  const { product, total, always } = countAgreement(system);
  return {
    basis: `The lab agreed with every run of ${product} in ${always} of ${total} [experiments](../trust.md#real-clusters), using ${listSettings(system.closest)}. The table explains the others. ${system.conditions}`,
    differences: system.differences,
  };
}

function listSettings(settings: Scenario['config']): string {
  return Object.entries(settings)
    .map(([key, value]) => code(`${key}=${String(value)}`))
    .join(', ');
}

async function addressOf(plugin: ProtocolPlugin, { run, experiments }: Difference, system?: System): Promise<string> {
  if (run?.scenario !== undefined) return `#/${plugin.protocol.name}/${run.scenario}`;
  const { scenario, until } = run
    ? scenarioOf(plugin, withSettings(run, {}))
    : prepareJob(system!, listExperiments(system!).get(experiments![0]!)!);
  let length = 0;
  for (const { world } of play(plugin.protocol, scenario, clockSchedulerUntil(scenario, until), LIMITS.moments))
    length = world.seq;
  return preferPublished(await linkOf(plugin, { version: 1, scenario, script: [], length }));
}

/** Versions of Node compress differently, so a link stays as it is while its format and its digest are the same. */
function preferPublished(link: string): string {
  const [start] = /^#s=\d+\..{5}/.exec(link)!;
  return written.flatMap(({ text }) => text.match(/#s=[^)\s]+/g) ?? []).find((old) => old.startsWith(start)) ?? link;
}
