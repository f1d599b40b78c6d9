import type { FuzzStrings } from './types.ts';

function rulesOff(rules: readonly string[]): string {
  return rules.length === 0 ? 'all rules are on' : `${rules.join(', ')} is off`;
}

export const fuzzEnglish: FuzzStrings = {
  fuzz: {
    about:
      'Plays random tests, each made by its seed, until one breaks a law; then shortens that run and prints its link.',
    options: {
      seeds: 'the number of runs',
      from: 'the first seed; 1',
      minutes: 'stops after this many minutes; 1, unless --seeds is given',
      off: 'switches a safety rule off (see: rules); then every other run is a variation of a scenario',
      faults: (kinds) =>
        `which faults there are, instead of those that the seeds make: ${kinds.join(', ')}; with commas in between`,
      every: 'the time from one fault to the next, on average, such as 200ms',
      set: 'fixes a setting (see: settings) that the seeds would vary; repeat the option for more',
      plan: 'a file with what happens first in every run, one line each (see: help plan); faults and clients begin after it',
      workers: 'number of threads; one for each core',
      shard:
        'plays only the seeds of one machine of several, such as 3/64 for the third of 64; they share --seeds, or all seeds',
      merge:
        'combines the JSON documents of shards into one report, and lists those that are missing or do not belong to it',
      noShrink: 'does not shorten the run that breaks a law',
      json: 'prints one JSON document',
    },
  },
  shrink: {
    about: 'Shortens a run that breaks a law: the same violation with fewer choices, nodes, settings and events.',
    options: { law: 'the law, if the run breaks several; the first that it breaks', json: 'prints one JSON document' },
  },
  title: (name, off, runs, events, hours, seconds) =>
    `${name}${off.length === 0 ? '' : ` without ${off.join(', ')}`}: ${runs} runs, ${events} events, ${hours.toFixed(1)} cluster-hours in ${seconds.toFixed(1)} s`,
  holds: 'no violation was found',
  broken: (property, seed, events) => `${property} is broken by seed ${seed}, after ${events} events`,
  small: (events, choices, before, choicesBefore) =>
    `shortened to ${events} events and ${choices} choices, from ${before} and ${choicesBefore}`,
  coverage: (fired, all, never) =>
    `notes that were written: ${fired} of ${all}${never.length === 0 ? '' : `; never: ${never.join(', ')}`}`,
  shards: {
    part: ({ index, count }, from, last) => `shard ${index} of ${count}: seeds ${from} to ${last}`,
    noShard: (text) => `--shard: '${text}' is not a shard; write 3/64 for the third of 64`,
    tooMany: (count, seeds) => `--shard: ${count} shards cannot share ${seeds} seeds`,
    onlyFiles: (flag) => `--merge takes only files and --json, not ${flag}`,
    noFile: 'files are missing; name the JSON documents of the shards',
    none: (refused) => `no file is a shard: ${refused.map(({ file, why }) => `${file}: ${why}`).join('; ')}`,
    noDocument: 'this is not a JSON document of lab fuzz',
    whole: 'this document is not of a shard; lab fuzz writes one with --shard',
    otherProtocol: (its, wanted) => `this document is about ${its}, the others are about ${wanted}`,
    otherRules: (its, wanted) => `in this document ${rulesOff(its)}, in the others ${rulesOff(wanted)}`,
    otherShape: (its, wanted) =>
      `the random tests are shaped by ${its ?? 'nothing'} in this document, by ${wanted ?? 'nothing'} in the others`,
    otherVersion: (its, wanted) => `another version of the lab wrote this document (${its}; the others: ${wanted})`,
    otherSeeds: (its, wanted) =>
      `the seeds are divided differently: this is shard ${its.index}/${its.count}, the others are of ${wanted.count}${its.count === wanted.count ? ' with other --from or --seeds' : ''}`,
    missing: (shards, count) => `${shards.length} of ${count} shards are missing: ${shards.join(', ')}`,
    doubled: (shards) => `named more than once, and counted once: ${shards.join(', ')}`,
  },
  wrong: {
    unknownFault: (name, known) => `there is no kind of fault '${name}'; one of: ${known.join(', ')}`,
    positive: (flag, text) => `${flag}: '${text}' is not a number above 0`,
  },
};
