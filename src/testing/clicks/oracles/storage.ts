/** Checks the counts in a storage subject's conclusion against the run's messages, claims and states, and never its notes. */
import type { Leg } from '#testing/clicks/visit.ts';
import { CATEGORY } from '#model/choice.ts';
import type { Conclusion } from '#model/story/conclusion.ts';
import type { LoadClaims } from '#model/load/load.ts';
import { contactsOf, reaches, runningAmong } from '#model/reach.ts';
import type { Moment } from '#model/world.ts';
import { claims } from '#protocols/shared/kit/verify/properties.ts';

interface Run {
  readonly leg: Leg;
  /** From the user's action to the conclusion. */
  readonly moments: readonly Moment[];
  /** The line of the conclusion that is being checked. */
  readonly line: string;
}

/** A kind of sentence, and the numbers that its groups must hold. */
type Check = readonly [pattern: RegExp, expected: (run: Run, names: Record<string, string>) => readonly number[]];

interface Sent {
  readonly from: string;
  readonly to: string;
  readonly message: { readonly type: string; readonly copies?: readonly { readonly hash: string }[] };
}

function sentIn({ moments }: Run, type: string): readonly Sent[] {
  return moments
    .flatMap(({ node, effects }) =>
      effects.flatMap((one) => (one.type === 'send' ? [{ ...one, from: node } as Sent] : [])),
    )
    .filter(({ message }) => message.type === type);
}

const begunIn = ({ moments }: Run): readonly string[] =>
  moments.flatMap((moment) => claims<LoadClaims['request-begun']>(moment, 'request-begun')).map(({ id }) => id);

/** Counts every request that has ended, unless the sentence speaks only of those that began after the action, or before it. */
function endedAs(run: Run, ...outcomes: readonly string[]): number {
  const begun = new Set(begunIn(run));
  const isMeant = (id: string): boolean => {
    if (run.line.includes('already in progress')) return !begun.has(id);
    return !run.line.includes('new request') || begun.has(id);
  };
  return run.moments
    .flatMap((moment) => claims<LoadClaims['request-ended']>(moment, 'request-ended'))
    .filter(({ id, outcome }) => outcomes.includes(outcome) && isMeant(id)).length;
}

/** The copies of a shard are named after it. */
function copiesServing({ leg, moments }: Run, shard: string): number {
  const { world } = moments.at(-1)!;
  const copies = leg.branch.scenario.servers.filter((node) => node.slice(0, -1) === shard);
  return Math.max(...runningAmong(world, copies).map((node) => contactsOf(world, node, copies).length));
}

/** Returns no count for a server that is out of reach, because a request is sent only once a connection is open. */
function requestsTo(run: Run, server: string): readonly number[] {
  if (!run.moments.every(({ world }) => reaches(world, 'lb1', server))) return [];
  return [sentIn(run, 'Request').filter(({ from, to }) => from === 'lb1' && to === server).length];
}

const FAILURES = ['refused', 'failed', 'unknown'];

/** A request that a fault has lost times out even after the repair, so its failure does not test that repair. */
function testsEndedIn(run: Run): number {
  const isRepair = CATEGORY[run.moments[0]!.choice!.type] === 'repair';
  return endedAs(run, 'ok', ...FAILURES.filter((outcome) => !isRepair || outcome !== 'unknown'));
}

function observedAt({ leg, moments }: Run): unknown {
  return leg.branch.checkStates[moments.at(-1)!.world.seq]!.observed;
}

function rowsRecovered(run: Run): number {
  const { values } = run.leg.branch.plugin.measurements!(observedAt(run), run.moments.at(-1)!.world, 'en');
  return Object.keys((values['recoveries'] as readonly { readonly rows: object }[]).at(-1)!.rows).length;
}

const CHECKS: readonly Check[] = [
  [/After .*, (?<count>\d+|no) (?:new )?requests? succeeded/g, (run) => [endedAs(run, 'ok')]],
  [/in progress, (?<count>\d+) succeeded/g, (run) => [endedAs(run, 'ok')]],
  [/After .* and (?<count>none) failed/g, (run) => [endedAs(run, ...FAILURES)]],
  [/(?:After .*|in progress,.*) (?<count>\d+) \w+ rejected/g, (run) => [endedAs(run, 'refused')]],
  [/(?:After .*|in progress,.*) (?<count>\d+) got an error/g, (run) => [endedAs(run, 'failed')]],
  [/(?:After .*|in progress,.*) (?<count>\d+) got no response/g, (run) => [endedAs(run, 'unknown')]],
  [/All (?<count>\d+) finished requests succeeded/g, (run) => [endedAs(run, 'ok'), endedAs(run, 'ok', ...FAILURES)]],
  [/Shard (?<shard>s\d) .* with (?<count>\d) of its/g, (run, { shard }) => [copiesServing(run, shard!)]],
  [/All (?<count>\d) copies of shard (?<shard>s\d)/g, (run, { shard }) => [copiesServing(run, shard!)]],
  [/(?<count>No) request has tested/g, (run) => [begunIn(run).length, testsEndedIn(run)]],
  [/(?<count>\d+|no|none)(?: requests? \w+ routed)? to (?<node>[rs]\d)\b/g, (run, { node }) => requestsTo(run, node!)],
  [
    /had to send (?:only|all) (?<count>\d+)/g,
    (run) => [
      new Set(sentIn(run, 'WriteCopies').flatMap(({ message }) => message.copies!.map(({ hash }) => hash))).size,
    ],
  ],
  [/(?<count>without) sending any chunk/g, (run) => [sentIn(run, 'WriteCopies').length]],
  [/rebuilt (?<count>\d+) cop/g, ({ moments }) => [moments.flatMap((one) => claims(one, 'rebuilds-copy')).length]],
  [/recovered (?<count>\d+) row/g, (run) => [rowsRecovered(run)]],
  [
    /database has lost (?<count>\d+)/g,
    (run) => [run.leg.branch.plugin.lostWrites!(observedAt(run), () => true).length],
  ],
];

function untruePhrasesIn(run: Run): readonly string[] {
  return CHECKS.flatMap(([pattern, expected]) =>
    [...run.line.matchAll(pattern)].flatMap(({ 0: phrase, groups }) => {
      const counts = expected(run, groups!);
      return counts.every((count) => count === (Number(groups!['count']) || 0)) ? [] : `${phrase}: ${counts.join()}`;
    }),
  );
}

/** Returns the false phrases, and what is left out. The leg's action was taken after event `stop`. */
export function mistakesIn({ text, facts, event }: Conclusion, leg: Leg, stop: number): readonly string[] {
  const run = { leg, moments: leg.branch.moments.slice(stop + 1, event + 1), line: '' };
  const said = [text, ...facts.map((fact) => fact.text)].join('\n').replaceAll(/(?<=\d),(?=\d)/g, '');
  const untrue = said.split('\n').flatMap((line) => untruePhrasesIn({ ...run, line }));
  const earlierFailures = endedAs({ ...run, line: 'already in progress' }, ...FAILURES);
  const hidesFailures = earlierFailures > 0 && /new request.*\n(?!Of the requests that were already)/.test(`${said}\n`);
  const hasRebuilt = run.moments.some((one) => claims(one, 'rebuilds-copy').length > 0);
  const isLoaded = begunIn(run).length > 10 && run.moments[0]!.node?.startsWith('c') !== true;
  return [
    ...untrue,
    ...(hidesFailures ? ['missing: the requests that began before the action'] : []),
    ...(hasRebuilt && !said.includes(' rebuilt ') ? ['missing: the rebuilt copies'] : []),
    ...(isLoaded && !/After |has finished since/.test(said) ? ['missing: the requests since the action'] : []),
  ];
}
