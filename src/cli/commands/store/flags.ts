/** The flags of `store`. */
import { CLUSTER_FLAGS, NETWORK_FLAGS } from '#cli/run-flags.ts';
import { JSON_FLAG, type FlagTable, type FlagValues } from '#cli/flags.ts';
import { PLAN_VALUE } from '#cli/inline-plan.ts';
import { MEASURE_FLAGS as SHARED } from '#cli/measure/flags.ts';

export const STORE_FLAGS = {
  design: { value: 'NAME', usage: 'optional', about: 'starts from a ready-made design (see: --list)' },
  scenario: SHARED.scenario,
  list: { about: 'lists the ready-made designs and experiments' },
  users: { ...SHARED.users, usage: 'optional', example: '1000', about: `${SHARED.users.about} (default: 1000)` },
  rate: { ...SHARED.rate, usage: 'alternative', about: 'measures an open loop with this many requests per second' },
  think: SHARED.think,
  for: SHARED.for,
  'warm-up': SHARED['warm-up'],
  set: {
    ...SHARED.set,
    about: 'changes a setting, such as replication=zab or shards=6 (see: settings store); repeatable',
  },
  plan: {
    value: PLAN_VALUE,
    usage: 'optional',
    about: 'timed faults and commands, like 20s crash leader:s1 (- for stdin; see: help plan)',
  },
  seed: CLUSTER_FLAGS.seed,
  off: SHARED.off,
  on: SHARED.on,
  clients: { value: 'N', about: 'the number of load generators, between which the users are divided (default: 1)' },
  ...NETWORK_FLAGS,
  latency: { ...SHARED.latency, about: 'the latency of every link (default: 1-2ms)' },
  sweep: {
    value: 'KEY=VALUES',
    repeatable: true,
    about:
      'measures several values of a setting or of design, as in shards=3,6 or rate=500..4500:500, or all its choices if there are no values; repeat it to measure every combination',
  },
  seeds: { value: 'N', about: 'measures each run with this many consecutive seeds (default: 1)' },
  variants: SHARED.variants,
  checklist: {
    about: 'also runs the functional, performance, stability and recovery tests, and exits with 1 if one fails',
  },
  expect: {
    value: 'CONDITION',
    repeatable: true,
    about:
      "exits with 1 unless every run meets a condition, such as 'p99<100ms', 'throughput>=900', 'errors<1%' or wrongAnswers=0; repeatable",
  },
  workers: SHARED.workers,
  shard: {
    value: 'I/N',
    about:
      'measures only one part of a sweep or checklist, for example 3/8 for part 3 of 8, and prints it as JSON for --merge',
  },
  merge: { about: 'merges the files of all parts, and prints what the whole sweep or checklist would have printed' },
  link: {
    value: 'TIME',
    about: 'prints a link that opens this moment of the run; with --json, it replaces the field link',
  },
  save: { value: 'FILE', about: 'also saves the settings, the plan, the duration and the warm-up as a scenario file' },
  csv: { about: 'prints CSV, with one row for every 100ms, every run of a sweep, or every test of the checklist' },
  json: JSON_FLAG,
} as const satisfies FlagTable;

export type StoreFlags = FlagValues<typeof STORE_FLAGS>;
