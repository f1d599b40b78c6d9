import type { FuzzStrings } from './types.ts';

function rulesOff(rules: readonly string[]): string {
  return rules.length === 0 ? 'all rules are on' : `${rules.join(', ')} is off`;
}

export const fuzzEnglish: FuzzStrings = {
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
