/** The texts of `store`. They are loaded only by that command. */
import { formatNumber, groupedQuantity, joinList, plural } from '#base/english.ts';
import type { ChecklistItem, StoreCounts, StoreResult } from '#library/measure-types.ts';
import type { Scenario } from '#model/trace.ts';

const WRONG_KINDS: { readonly [property: string]: string } = {
  NoStaleReads: 'stale read',
  AcknowledgedWritesSurvive: 'lost acknowledged write',
  NoLostUpdates: 'lost update',
  ValidResponses: 'invalid response',
  FilesReadBackIntact: 'damaged file',
};

const MAX_NAMED = 4;
const someOf = (items: readonly string[]) =>
  items.length <= MAX_NAMED
    ? items.join('; ')
    : `${items.slice(0, MAX_NAMED - 1).join('; ')} and ${formatNumber(items.length - MAX_NAMED + 1)} more`;

const quoted = (value: string) => (value === '' ? 'absent' : `'${value}'`);

export const storeEnglish = {
  extraArgument: (word: string) =>
    `unexpected argument '${word}'; store takes one file or link, and --merge takes the files of a split sweep`,
  twoScenarios: 'give the scenario either as an argument or with --scenario, not both',
  twoInputs: 'the scenario and the plan cannot both come from stdin; put one of them in a file',
  isDesign: (id: string) => `${id} is a design, not a scenario; use --design ${id}`,
  isPlan: (path: string) => `${path}: this is a plan; use --plan ${path}`,
  otherJson: (path: string) =>
    `${path}: this is not a scenario file, because it has no field 'consensusLab'; --save writes one to start from, and --merge reads the parts of a sweep`,
  saveToStdout: '--save needs a file name, because the results go to stdout',
  linkAfterEnd: (text: string, until: number) =>
    `--link: the run ends at ${formatNumber(until / 1_000)} s, so it has no moment at ${text}; make it longer with --for`,
  heads: {
    design: 'design',
    parts: 'mean parts',
    answers: 'answers',
    wrong: 'WRONG',
    history: 'history',
    failure: 'to inspect',
    bottleneck: 'bottleneck',
    met: 'expected',
    missed: 'MISSED',
    checklist: 'checklist',
    note: 'note',
  },
  /** `changed` are the other settings that differ from their defaults. */
  design({ config: { shards, copies, replication }, network, plan }: Scenario, changed: readonly string[]): string {
    const size = `${groupedQuantity(Number(shards), 'shard')} of ${groupedQuantity(Number(copies), 'copy', 'copies')}`;
    const faults = [
      ...(network.loss === 0 ? [] : [`${formatNumber(100 * network.loss)}% loss`]),
      ...(network.duplicate === 0 ? [] : [`${formatNumber(100 * network.duplicate)}% duplication`]),
      ...(plan.length === 0 ? [] : [`a plan of ${groupedQuantity(plan.length, 'line')}`]),
    ];
    const links = `links of ${[...new Set(network.latency)].join('-')} ms`;
    return `${[size, `replication=${String(replication)}`, ...changed].join(', ')}; ${links}; ${joinList(faults) || 'no faults'}`;
  },
  requests: ({ begun, sent, ok, refused, unknown, errorResponses, open }: StoreCounts) =>
    [
      `${formatNumber(begun)} begun: ${formatNumber(ok)} ok, ${formatNumber(refused)} refused, ${formatNumber(unknown)} unknown`,
      errorResponses === 0 ? '' : ` (${formatNumber(errorResponses)} ended with an error)`,
      `, ${formatNumber(open)} still open`,
      sent === begun ? '' : `; ${groupedQuantity(sent, 'attempt')}`,
    ].join(''),
  latencyParts: (parts: NonNullable<StoreResult['latencyParts']>) =>
    `${Object.entries(parts)
      .map(([part, time]) => `${part === 'groupCommit' ? 'group commit' : part} ${formatNumber(time)}`)
      .join(', ')} ms`,
  missingWrites: (missing: number, lost: number) =>
    `Of the ${groupedQuantity(lost, 'lost write')}, ${formatNumber(missing)} ${plural(missing, 'was', 'were')} still missing at the end.`,
  noneWrong: (ok: number) =>
    ok === 0 ? 'none to check, because no request succeeded' : `no wrong answers among the ${formatNumber(ok)} checked`,
  wrong: (total: number, kinds: readonly string[]) => `${groupedQuantity(total, 'wrong answer')}: ${joinList(kinds)}`,
  wrongKind: (property: string, count: number, title: string) =>
    property in WRONG_KINDS
      ? groupedQuantity(count, WRONG_KINDS[property]!)
      : `${groupedQuantity(count, 'failure')} of '${title}'`,
  firstWrong: (time: string, text: string) => `The first was at ${time}: ${text}`,
  history: ({ verdict, op }: NonNullable<StoreResult['linearizability']>) =>
    verdict === 'unknown'
      ? 'the search for a linearizable order reached its limit'
      : verdict
        ? 'linearizable'
        : `not linearizable${op === null ? '' : `; no order explains ${op}`}`,
  risk: ({ text, scenario }: { readonly text: string; readonly scenario: string }) =>
    `${text} (see: store --scenario ${scenario})`,
  serviceTimes: 'Service times are settings, not measurements of a real product.',
  growing: 'The queues were still growing at the end. A longer run would give worse results.',
  someOf,
  loops: (loops: readonly string[]) => `${joinList(loops, 'or')} loop`,
  range: (values: readonly number[]) =>
    values.length === 0 ? '–' : `${formatNumber(Math.min(...values))} to ${formatNumber(Math.max(...values))}`,
  p99Range: 'p99 by seed',
  sweepHeads: ['wrong', 'saturated'],
  several: 'yes',
  list: {
    designs: 'Designs (--design NAME):',
    experiments: 'Experiments (--scenario NAME, --scenario NAME/VARIANT, or --scenario NAME --variants):',
    entry: (title: string, variants: readonly string[]) =>
      variants.length === 0 ? title : `${title} (${plural(variants.length, 'variant')}: ${variants.join(', ')})`,
  },
  checklist: {
    mainRun: 'main run',
    kinds: { functional: 'Functional', performance: 'Performance', stability: 'Stability', recovery: 'Recovery' },
    states: { passed: 'passed', failed: 'FAILED', 'not-applicable': 'n/a' },
    total(states: readonly ChecklistItem['state'][]): string {
      const count = (wanted: string) => states.filter((state) => state === wanted).length;
      const skipped = count('not-applicable');
      return `${count('passed')} passed, ${count('failed')} failed${skipped === 0 ? '' : `, ${skipped} not applicable`}`;
    },
  },
  sweep: {
    seed: '--sweep does not vary the seed; use --seeds 5 for five consecutive seeds',
    twice: (key: string) => `--sweep names ${key} twice; list all its values in one, as in shards=3,6`,
    noValues: (key: string) => `--sweep: ${key} needs values, as in shards=3,6 or rate=500..4500:500`,
    notARange: (word: string) =>
      `--sweep: '${word}' is not a valid range; it must go upwards in steps above zero, as in 500..4500:500`,
    needsStep: (word: string, length: number) =>
      `--sweep: ${word} has ${formatNumber(length)} values; add a step after a colon, as in 500..4500:500`,
  },
  expect: {
    notACondition: (text: string) =>
      `--expect: '${text}' is not a condition; write one like 'p99<100ms', with the quotes, so that the shell leaves < and > alone`,
    unknownFigure: (name: string, known: readonly string[]) =>
      `--expect: unknown figure '${name}'; use one of: ${known.join(', ')}`,
    needsTime: (text: string) => `--expect: '${text}' needs a time, such as 100ms or 1.5s`,
    needsRate: (text: string) => `--expect: '${text}' needs requests per second, such as 900 or 900/s`,
    needsCount: (text: string, allowsShare: boolean) =>
      `--expect: '${text}' needs a whole number${allowsShare ? ', or a percentage such as 1%' : ''}`,
    actual: (run: string | null, actual: number | null, unit: string) =>
      `${actual === null ? 'no figure' : `${formatNumber(actual)}${unit === 'ms' ? ' ms' : unit}`}${run === null ? '' : ` (${run})`}`,
    result: (expect: string, met: boolean, details: readonly string[]) =>
      met && details.length > 1
        ? `${expect}: met by all ${formatNumber(details.length)} runs`
        : `${expect}: got ${someOf(details)}`,
  },
  parts: {
    nothingToSplit:
      '--shard splits the runs of --sweep, --seeds, --variants or --checklist; for the number of shards in the store, use --set shards=N',
    tooMany: (count: number, runs: number) =>
      `--shard: cannot split ${groupedQuantity(runs, 'run')} into ${count} parts`,
    noFiles: '--merge needs the files that were written with --shard',
    notAPart: 'this is not the output of consensus-lab store --shard',
    damaged: 'this part is incomplete or has been edited; measure it again',
    otherVersion: 'this part was written by a different version of the lab; measure and merge with the same version',
    otherOption: (name: string, its: string, wanted: string, file: string) =>
      `${name} is ${quoted(its)} in this part, but ${quoted(wanted)} in ${file}`,
    otherCount: (its: number, wanted: number, file: string) =>
      `this is one of ${its} parts, but ${file} is one of ${wanted}`,
    otherRuns: (file: string) => `this part was measured with other options than ${file}`,
    repeated: (index: number, file: string) => `part ${index} was already given in ${file}`,
    missing: (indexes: readonly number[], count: number) =>
      `${plural(indexes.length, 'part')} ${joinList(indexes)} of ${count} ${plural(indexes.length, 'is', 'are')} missing`,
  },
};
