/** The flags of a measured run. Commands spread them into their own, and load `run.ts` only when they measure. */
import { JSON_FLAG, OFF_FLAG, ON_FLAG, SET_FLAG, type FlagTable, type FlagValues } from '#cli/flags.ts';
import { PLAN_VALUE } from '#cli/inline-plan.ts';

const LOAD_FLAGS = {
  rate: {
    value: 'N',
    usage: 'optional',
    example: '100/s',
    about: 'measures an open loop with this many requests per second (default: 70% of the servers’ capacity)',
  },
  users: {
    value: 'N',
    usage: 'alternative',
    example: '100',
    about:
      'measures a closed loop, in which each user waits for the response and then thinks; with --rate, the number of different users',
  },
  think: { value: 'TIME', about: 'the mean think time of those users (default: 1s)' },
  for: {
    value: 'TIME',
    usage: 'optional',
    example: '20s',
    aliases: ['until', 'duration'],
    about:
      'the virtual time to measure (default: 20s or the length of the scenario, or 5s after the plan if that ends later)',
  },
  'warm-up': {
    value: 'TIME',
    aliases: ['warmup'],
    about:
      'the time at the start that the throughput and the latency leave out (default: a tenth of the run, at most 5s, or longer to cover the first elections of a store)',
  },
  scenario: {
    value: 'NAME|FILE|LINK',
    about:
      'starts from a ready-made experiment, one of its variants (NAME/VARIANT), a scenario, or a link to a load test',
  },
  variants: { about: 'measures the experiment and all its variants, and compares them in a table' },
  sweep: {
    value: 'rate[=RATES]',
    about:
      'measures several steady rates, each with the plan’s faults, given as 50,80,120 or 50..150:25 (default: 10% to 110% of the servers’ capacity)',
  },
  plan: {
    value: PLAN_VALUE,
    about: 'timed faults and load commands, like 5s request s1 slowdown 3 (- for stdin; see: help plan)',
  },
  set: SET_FLAG,
  off: { value: OFF_FLAG.value, repeatable: true, about: OFF_FLAG.about },
  on: ON_FLAG,
  latency: { value: '1-2ms', about: 'the latency of every link' },
  loss: { value: '1%', about: 'the percentage of messages that are lost' },
  workers: {
    value: 'N',
    about: 'the number of threads, each of which measures one run at a time (default: one per core)',
  },
  csv: { about: 'prints CSV, with one row for every 100ms, or for every rate of a sweep' },
} as const satisfies FlagTable;

export const MEASURE_FLAGS = {
  ...LOAD_FLAGS,
  seed: { value: 'N', about: 'the seed for everything random, including arrivals and service times' },
  json: JSON_FLAG,
} as const satisfies FlagTable;

export type MeasureFlags = FlagValues<typeof MEASURE_FLAGS>;

/** True if a flag was given that only a measured run uses. */
export function hasLoadOptions(flags: MeasureFlags): boolean {
  return Object.keys(LOAD_FLAGS).some((name) => name in flags);
}
