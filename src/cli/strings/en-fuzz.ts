import { quantity } from '#base/english.ts';

/** One of `count` shards of the seeds. */
type Part = { readonly index: number; readonly count: number };

function rulesOff(rules: readonly string[]): string {
  return rules.length === 0 ? 'all rules are on' : `${rules.join(', ')} ${rules.length === 1 ? 'is' : 'are'} off`;
}

export const fuzzEnglish = {
  title: (name: string, off: readonly string[], runs: number, events: number, hours: number, seconds: number) =>
    `${name}${off.length === 0 ? '' : ` without ${off.join(', ')}`}: ${quantity(runs, 'run')}, ${quantity(events, 'event')}, ${hours.toFixed(1)} cluster-hours in ${seconds.toFixed(1)} s`,
  noVerdict: (why: string) => `${why}, so there is no verdict`,
  unfinished: 'the tests did not finish',
  interrupted: 'the tests were interrupted',
  holds: 'no violation was found',
  guaranteesHold: 'no guaranteed property was violated',
  unguaranteedRuns: (failed: number, runs: number) =>
    `in ${failed} of ${quantity(runs, 'run')} a property failed that was not guaranteed:`,
  unguaranteed: ({
    property,
    runs,
    reason,
  }: {
    readonly property: string;
    readonly runs: number;
    readonly reason: string;
  }) => `  ${property} failed in ${runs} ${runs === 1 ? 'run' : 'runs'}. ${reason}`,
  unchecked: (properties: readonly string[]) => `not checked, because no run exercised them: ${properties.join(', ')}`,
  broken: (property: string, seed: number, events: number, text: string | undefined) =>
    `${property} is violated with seed ${seed}, after ${quantity(events, 'event')}${text === undefined ? '' : `. ${text}`}`,
  small: (events: number, choices: number, before: number, choicesBefore: number) =>
    `shrunk to ${quantity(events, 'event')} and ${quantity(choices, 'choice')}, from ${before} and ${choicesBefore}`,
  coverage: (fired: number, all: number, never: readonly string[]) =>
    `coverage: ${fired} of ${all} notes occurred${never.length === 0 ? '' : `; not covered: ${never.join(', ')}`}`,
  deep: {
    note: 'deep search: each seed has many runs, and a sample of them is audited',
    notWith: (flag: string) => `--deep chooses its own faults and requests, so it cannot be combined with ${flag}`,
    unsupported: '--deep works only with the built-in protocols; leave it out to run the ordinary random tests',
  },
  // `its` describes the file in question, and `wanted` describes the majority of the files.
  shards: {
    part: ({ index, count }: Part, from: number, last: number) =>
      `shard ${index} of ${count}: seeds ${from} to ${last}`,
    noShard: (text: string) => `--shard: '${text}' is not a valid shard; write 3/64 for shard 3 of 64`,
    tooMany: (count: number, seeds: number) => `--shard: cannot split ${seeds} seeds into ${count} shards`,
    onlyFiles: (flag: string) => `--merge takes only files and --json, not ${flag}`,
    noFile: 'no files were given; specify the JSON reports of the shards',
    none: (refused: readonly { readonly file: string; readonly why: string }[]) =>
      `none of the files is a shard report: ${refused.map(({ file, why }) => `${file}: ${why}`).join('; ')}`,
    someRejected: 'not every file could be merged',
    someInterrupted: 'a shard was interrupted',
    someMissing: 'not every shard has a report',
    withViolation: (why: string, property: string, seed: number) =>
      `${why} (it reports a violation of ${property} with seed ${seed})`,
    empty: 'this file is empty; its job may have failed, or may still be running',
    noDocument: 'this is not a JSON report from this release of consensus-lab fuzz',
    whole: 'this is not a shard report; run consensus-lab fuzz with --shard to create one',
    otherProtocol: (its: string, wanted: string) => `this report is for ${its}, but the others are for ${wanted}`,
    otherRules: (its: readonly string[], wanted: readonly string[]) =>
      `in this report ${rulesOff(its)}, but in the others ${rulesOff(wanted)}`,
    otherShape: (its: string | null, wanted: string | null) =>
      `this report was made with ${its ?? 'the default tests'}, but the others with ${wanted ?? 'the default tests'}`,
    otherDepth: (isDeep: boolean) =>
      `this report was made ${isDeep ? 'with' : 'without'} --deep, but the others ${isDeep ? 'without' : 'with'} it`,
    otherVersion: (its: string, wanted: string) =>
      `this report was written by a different version of the lab (${its}; the others: ${wanted})`,
    otherSeeds: (its: Part, wanted: Part) =>
      `the seeds were split differently: this is shard ${its.index}/${its.count}, but the others are from a split into ${wanted.count}${its.count === wanted.count ? ' with a different --from or --seeds' : ''}`,
    missing: (shards: readonly number[], count: number) =>
      `${shards.length} of ${count} shards are missing: ${shards.join(', ')}`,
    doubled: (shards: readonly number[]) => `duplicate shards, each counted once: ${shards.join(', ')}`,
  },
  wrong: {
    unknownFault: (name: string, known: readonly string[]) =>
      `unknown kind of fault '${name}'; use one of: ${known.join(', ')}`,
    positive: (flag: string, text: string) => `${flag}: '${text}' is not a positive number`,
  },
};
