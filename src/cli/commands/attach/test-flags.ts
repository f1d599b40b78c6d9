/** The flags of `test`. */
import { JSON_FLAG, type FlagTable, type FlagValues } from '#cli/flags.ts';
import { WORKLOADS } from '#protocols/attached/node/state.ts';
import { ATTACH_FLAGS, JEPSEN_FLAGS, MAELSTROM_FLAGS, UNSUPPORTED_FLAGS } from './flags.ts';

export const TEST_FLAGS = {
  workload: {
    value: 'NAME',
    short: 'w',
    usage: 'optional',
    about: `the workload: ${WORKLOADS.join(', ')} (default: lin-kv)`,
  },
  bin: {
    value: 'FILE',
    usage: 'required',
    about: 'the program; to name an interpreter, write `-- python3 node.py` instead',
  },
  'node-count': { value: 'N', about: 'runs N nodes, numbered from n0; overrides --nodes' },
  nodes: { value: 'NAMES', about: 'the names of the nodes; -n or --node adds one name (default: n1,n2,n3,n4,n5)' },
  concurrency: {
    value: 'N',
    aliases: ['clients'],
    about: 'the number of clients; 2n means two per node (default: 1n)',
  },
  rate: { value: 'N', about: 'requests per second; with 0, the programs run without requests (default: 5)' },
  'time-limit': { value: 'SECONDS', about: 'how long clients send requests (default: 60)' },
  latency: { value: 'MS', about: 'the mean latency between servers (default: 0)' },
  ...MAELSTROM_FLAGS,
  nemesis: {
    value: 'KINDS',
    about: 'the kinds of faults: partition, kill, pause, delay, drop, duplicate (default: none)',
  },
  'nemesis-interval': {
    value: 'SECONDS',
    about: 'the mean time between the start and end of a partition, kill or pause (default: 10)',
  },
  topology: ATTACH_FLAGS.topology,
  availability: ATTACH_FLAGS.availability,
  'consistency-models': {
    value: 'NAMES',
    aliases: ['consistency-model'],
    about: 'the models that transactions must satisfy (default: strict-serializable)',
  },
  'key-count': { value: 'N', about: 'the number of keys that transactions and kafka use at a time (default: 10)' },
  'max-txn-length': ATTACH_FLAGS['max-txn-length'],
  'max-writes-per-key': {
    value: 'N',
    about: 'how many times transactions and kafka write a key before moving to a new one (default: 16)',
  },
  'test-count': {
    value: 'N',
    aliases: ['runs'],
    about: 'the number of runs; stops at the first one that does not pass (default: 1)',
  },
  seed: { value: 'N', about: 'the seed for operations, latencies and faults (default: random)' },
  timeout: {
    value: 'TIME',
    about: 'how long a client waits for a reply (default: 5s; for lin-kv, 1s or ten times the latency)',
  },
  settle: { value: 'TIME', about: 'the recovery time before the final reads (default: 10s)' },
  faults: ATTACH_FLAGS.faults,
  shrink: { about: 'after a failure, looks for the fewest faults that still cause it' },
  'no-shrink': { hidden: true },
  logs: { value: 'FOLDER', about: 'where each program’s standard error is written (default: store/latest/node-logs)' },
  save: { value: 'FILE', about: 'saves the run (default: store/latest/run.lab.json, only if the run does not pass)' },
  json: JSON_FLAG,
  ...JEPSEN_FLAGS,
  ...UNSUPPORTED_FLAGS,
} as const satisfies FlagTable;

export type TestFlags = FlagValues<typeof TEST_FLAGS>;
