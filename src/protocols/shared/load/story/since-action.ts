/** What has become of the requests since the user's latest action. */
import { CATEGORY } from '#model/choice.ts';
import { ranked, type Answer, type EndOfRun, type Statement, type Summary } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { Outage } from '#model/load/outage.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import { nameAction } from '#protocols/shared/kit/story/latest-action.ts';
import { hasNote, notesIn } from '#protocols/shared/kit/story/find-notes.ts';
import { LONG_QUEUE, tellOutage, textOf } from '#protocols/shared/load/headline/troubles.ts';
import type { GeneratorState } from '#protocols/shared/load/node/generator-state.ts';
import { loadConclusionStrings } from '#protocols/shared/load/strings/en-conclusion.ts';
import { headlineStrings } from '#protocols/shared/load/strings/en-headline.ts';
import type { SteppedCourse } from './course.ts';
import type { LoadNotes } from './lines.ts';
import { hasLoad, medianOf, requestsAfter, streakOf, type Requests } from './requests.ts';

/** The parameters of a balancer's notes about one of its servers. */
type AboutServer = { readonly server: NodeId };

/** A longer list of the servers' shares cannot be read at a glance. */
const MOST_SHARES = 6;
/** A server is called slower only if its responses take this many times as long as the others'. */
const SLOWER = 1.5;

/** The requests since an action. */
interface Counted {
  readonly all: Requests;
  /** Those that show what the action did. */
  readonly tests: Requests;
  /** Their counts. The sequel counts the others. */
  readonly served: Pick<Statement, 'text' | 'sequel'>;
}

/** `totals` counts the requests of the whole run, and `parts` are the subject's own sentences about the action. */
export function summariseAction(
  course: SteppedCourse,
  end: EndOfRun,
  totals: Statement,
  parts: readonly string[],
  language: Language,
): Summary {
  const strings = loadConclusionStrings[language];
  const counted = countRequests(end, language);
  const { all, tests, served } = counted;
  const { ongoing, passed, ended } = tellOutages(course, end, language);
  const backlog = Object.entries(course.queues)
    .filter(([node, { last }]) => last >= LONG_QUEUE && end.world.nodes[node]!.status === 'up')
    .toSorted(([, a], [, b]) => b.last - a.last)
    .map(([node, { last }]) => strings.backlog(node, last));
  const isHeldUp = tests.heldUp > 0 || (ongoing.length > 0 && tests.open.length > 0);
  const delays = [...backlog, ...(isHeldUp ? [strings.waiting(all.open.length)] : [])].slice(0, 1);
  const [result, ...others] = tellCommand(end, all, totals, language) ?? tellLoad(end, counted, delays, language);
  const statements: readonly Statement[] = [
    ...ranked('blocked', ongoing),
    ...ranked('result', [...ended, ...passed, ...(ongoing.length > 0 ? delays : []), ...(isEmpty(all) ? parts : [])]),
    { ...served, rank: 'result', text: result! },
    ...ranked('state', [...(isEmpty(all) ? [] : parts), ...others, ...delays]),
  ];
  const answerRecovery = (): Answer => {
    if (ongoing.length > 0) return { reply: 'no', text: ongoing[0]! };
    const { begun, total, counts } = tests;
    // Without new requests, those that waited for the repair test it, but only if they succeed.
    if (begun === 0 && counts.ok === 0) {
      const [recovery] = delays.length > 0 ? [] : [...ended, ...parts];
      return recovery ? { reply: 'yes', text: recovery } : { text: strings.untested(nameLoadAction(end, language)) };
    }
    const isServing = begun === 0 || (total > 0 && counts.ok === total) || streakOf(tests)?.isServing === true;
    if (delays.length > 0) return { reply: 'notYet', text: delays[0]! };
    return { reply: isServing ? 'yes' : tests.ended.length === 0 ? 'notYet' : 'no', ...served };
  };
  return {
    statements,
    counted: new Set(all.ended.map(({ id }) => id)),
    answer: ({ asksAbout }) => (asksAbout === 'recovery' ? answerRecovery() : null),
  };
}

const isEmpty = ({ total, open }: Requests): boolean => total + open.length === 0;

/** The requests that a fault has already doomed say nothing about its repair, so they are counted separately. */
function countRequests(end: EndOfRun, language: Language): Counted {
  const strings = loadConclusionStrings[language];
  const { choice, world } = end.action[0]!;
  const all = requestsAfter(end, world.seq - 1);
  const earlier = requestsAfter(end, world.seq - 1, 'earlier');
  const areAllServed = earlier.counts.ok === earlier.total + earlier.open.length;
  const isSeparate = CATEGORY[choice!.type] === 'repair' && all.begun > 0 && !areAllServed;
  const tests = isSeparate ? requestsAfter(end, world.seq - 1, 'new') : all;
  const text = strings.servedSince(nameLoadAction(end, language), tests.counts, tests.total, isSeparate);
  const served = isSeparate ? { text, sequel: strings.earlier(earlier.counts, earlier.open.length) } : { text };
  return { all, tests, served };
}

/** An outage has `passed` if it began after the action. One that began before it has `ended`. */
function tellOutages(
  { outages, recentOutages }: SteppedCourse,
  { action }: EndOfRun,
  language: Language,
): Record<'ongoing' | 'passed' | 'ended', readonly string[]> {
  const strings = headlineStrings[language];
  const tell = (outage: Outage): string => textOf(tellOutage(outage, strings));
  const { now } = action[0]!.world;
  const ongoing = outages.filter(({ isOngoing }) => isOngoing);
  const hasReturned = ({ part, name }: Outage): boolean =>
    ongoing.some((one) => one.part === part && one.name === name);
  const passed = recentOutages.filter(({ from }) => from >= now);
  const ended = recentOutages.filter((one) => one.from < now && !hasReturned(one));
  return {
    ongoing: ongoing.map(tell),
    passed: passed.slice(0, 1).map(tell),
    ended: ended.slice(0, 1).map((one) => strings.outageOver(one)),
  };
}

/** The client's state after an event, or null if the node is not a running client. */
function generatorAt({ world }: Moment, node: NodeId | null): GeneratorState | null {
  const state = world.nodes[node ?? '']?.state as GeneratorState | null | undefined;
  return state?.kind === 'client' ? state : null;
}

/** Returns null unless the action was a single request that has ended, or the end of a load. */
function tellCommand(
  { action }: EndOfRun,
  { ended }: Requests,
  totals: Statement,
  language: Language,
): readonly string[] | null {
  const strings = loadConclusionStrings[language];
  const last = action.at(-1)!;
  if (last.choice?.type !== 'request') return null;
  if (hasNote(last, 'load-changes'))
    return hasLoad(generatorAt(last, last.node)!) ? null : [strings.stopped(last.node!), totals.text];
  const [sent] = notesIn<LoadNotes['load-sends']>([last], 'load-sends');
  const result = ended.find(({ id }) => id === sent?.id);
  if (sent === undefined || result === undefined) return null;
  return [strings.ended({ ...sent, client: sent.by }, result.outcome, result.latency, result.server)];
}

function nameLoadAction(end: EndOfRun, language: Language): string {
  const { actions } = loadConclusionStrings[language];
  const [{ world, node }] = end.action as [Moment];
  const [speed] = notesIn<LoadNotes['work-slowdown']>(end.action, 'work-slowdown');
  const [drained] = notesIn<AboutServer>(end.action, 'drains-server');
  const [enabled] = notesIn<AboutServer>(end.action, 'enables-server');
  if (speed !== undefined) return actions.speed(speed.by, speed.factor);
  if (drained !== undefined) return actions.drain(drained.server);
  if (enabled !== undefined) return actions.enable(enabled.server);
  if (!hasNote(end.action[0]!, 'load-changes', 'load-bursts')) return nameAction(end, language);
  return actions.load(node!, !hasLoad(generatorAt(end.moments[world.seq - 1]!, node)!));
}

/** Failures and repairs lead with the counts. Otherwise, the news about one of the balancer's servers is where the requests went. */
function tellLoad(
  end: EndOfRun,
  { all: requests, tests, served }: Counted,
  delays: readonly string[],
  language: Language,
): readonly string[] {
  const strings = loadConclusionStrings[language];
  const { total, counts, open, latencies } = requests;
  const action = nameLoadAction(end, language);
  if (isEmpty(requests)) return [strings.untested(action)];
  const streak = tests.counts.ok === tests.total ? null : streakOf(requests);
  const first = end.action[0]!;
  const node = 'node' in first.choice! ? first.choice.node : null;
  const shares = sharesOf(end);
  const isAboutPool =
    shares.some(([server]) => server === node) ||
    hasNote(first, 'drains-server', 'enables-server', 'disables-server', 'sets-weight');
  const isElsewhere = !isAboutPool && node !== null && end.scenario.servers.includes(node);
  const timings =
    counts.ok > 1 ? [tellSlowest(requests, language) ?? strings.latency(medianOf(latencies), latencies.at(-1)!)] : [];
  const isSlowed = notesIn<LoadNotes['work-slowdown']>([first], 'work-slowdown').some(({ factor }) => factor > 1);
  const retries = notesIn<{ readonly id: OpId }>(end.moments.slice(first.world.seq), 'retries-request');
  const retried = new Set(retries.map(({ id }) => id)).size;
  const effects = [...(isSlowed ? timings : []), ...delays, ...(retried > 0 ? [strings.retried(retried)] : [])];
  const isRepair = CATEGORY[first.choice!.type] === 'repair';
  if (shares.length > 0 && isAboutPool && counts.ok === total && retried === 0 && !isRepair)
    return [strings.shares(action, shares), ...effects, strings.served(counts, total, open.length > 0), ...timings];
  return [
    served.text,
    ...effects,
    ...(streak === null ? [] : [strings.streak(streak.length, streak.isServing)]),
    ...(shares.length === 0 || isElsewhere ? [] : [strings.shares(null, shares)]),
    ...timings,
  ];
}

/** How often the balancers picked each of their servers, including retries. It is empty if that is no use to a reader. */
function sharesOf({ moments, action, world }: EndOfRun): readonly (readonly [NodeId, number])[] {
  const picks = notesIn<AboutServer>(moments.slice(action[0]!.world.seq), 'picks-server');
  const pickers = new Set(picks.map(({ by }) => by));
  const pools = [...pickers].flatMap((id) => (world.nodes[id]!.state as { nodes: NodeId[] } | null)?.nodes ?? []);
  const servers = [...new Set(pools)].filter((server) => !pickers.has(server));
  if (servers.length < 2 || servers.length > MOST_SHARES) return [];
  return servers.map((server) => [server, picks.filter((one) => one.server === server).length]);
}

/** Compares the server that the slowest responses came from with the others, if it stands out. */
function tellSlowest({ ended }: Requests, language: Language): string | null {
  const served = ended.filter(({ outcome, server }) => outcome === 'ok' && server !== null);
  const medianFor = (isIncluded: (server: NodeId) => boolean): number =>
    medianOf(served.filter(({ server }) => isIncluded(server!)).map(({ latency }) => latency));
  const servers = [...new Set(served.map(({ server }) => server!))];
  const [slowest] = servers
    .map((node) => ({ node, own: medianFor((one) => one === node), others: medianFor((one) => one !== node) }))
    .toSorted((a, b) => b.own - a.own);
  if (servers.length < 2 || slowest!.own < SLOWER * slowest!.others) return null;
  return loadConclusionStrings[language].slower(slowest!.node, slowest!.own, slowest!.others);
}
