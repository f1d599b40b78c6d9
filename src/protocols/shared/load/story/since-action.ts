/** What has become of the requests since the user's latest action. */
import { CATEGORY } from '#model/choice.ts';
import { ranked, type Answer, type EndOfRun, type Statement, type Summary } from '#model/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { Outage } from '#model/outage.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import { nameAction } from '#protocols/shared/kit/story/latest-action.ts';
import { hasNote, notesIn } from '#protocols/shared/kit/story/notes.ts';
import { LONG_QUEUE, tellOutage, textOf } from '#protocols/shared/load/headline/troubles.ts';
import type { GeneratorState } from '#protocols/shared/load/node/generator-state.ts';
import { loadConclusionStrings } from '#protocols/shared/load/strings/en-conclusion.ts';
import { headlineStrings } from '#protocols/shared/load/strings/en-headline.ts';
import type { readCourse } from './course.ts';
import type { LoadNotes } from './lines.ts';
import { hasLoad, medianOf, requestsAfter, streakOf, type Requests } from './requests.ts';

type Course = ReturnType<typeof readCourse>;
/** The parameters of a balancer's notes about one of its servers. */
type AboutServer = { readonly server: NodeId };

/** A longer list of the servers' shares cannot be read at a glance. */
const MOST_SHARES = 6;
/** A server is called slower only if its responses take this many times as long as the others'. */
const SLOWER = 1.5;

/** `totals` counts the requests of the whole run. */
export function summariseAction(course: Course, end: EndOfRun, totals: Statement, language: Language): Summary {
  const strings = loadConclusionStrings[language];
  const first = end.action[0]!;
  // The requests that a fault has already doomed say nothing about its repair.
  const requests = requestsAfter(end, first.world.seq - 1, CATEGORY[first.choice!.type] === 'repair');
  const tell = (outage: Outage): string => textOf(tellOutage(outage, headlineStrings[language]));
  const ongoing = course.outages.filter(({ isOngoing }) => isOngoing).map(tell);
  const passed = course.outages.filter(({ from, isOngoing }) => !isOngoing && from >= first.world.now).map(tell);
  const backlog = Object.entries(course.queues)
    .filter(([node, { last }]) => last >= LONG_QUEUE && end.world.nodes[node]!.status === 'up')
    .toSorted(([, a], [, b]) => b.last - a.last)
    .map(([node, { last }]) => strings.backlog(node, last));
  const isHeldUp = requests.heldUp > 0 || (ongoing.length > 0 && requests.open.length > 0);
  const delays = [...backlog, ...(isHeldUp ? [strings.waiting(requests.open.length)] : [])].slice(0, 1);
  const results = tellCommand(end, requests, totals, language) ?? tellLoad(end, requests, delays, language);
  const statements = [
    ...ranked('blocked', ongoing),
    ...ranked('result', [...passed.slice(0, 1), ...(ongoing.length > 0 ? delays : []), ...results.slice(0, 1)]),
    ...ranked('state', [...results.slice(1), ...delays]),
  ];
  const answerRecovery = (): Answer => {
    if (ongoing.length > 0) return { reply: 'no', text: ongoing[0]! };
    const { begun, total, counts, ended } = requests;
    // Without new requests, those that waited for the repair test it, but only if they succeed.
    if (begun === 0 && counts.ok === 0) return { text: strings.untested(nameLoadAction(end, language)) };
    const isServing = begun === 0 || (total > 0 && counts.ok === total) || streakOf(requests)?.isServing === true;
    const text = strings.servedSince(nameLoadAction(end, language), counts, total);
    if (delays.length > 0) return { reply: 'notYet', text: delays[0]! };
    return { reply: isServing ? 'yes' : ended.length === 0 ? 'notYet' : 'no', text };
  };
  const counted = new Set(requests.ended.map(({ id }) => id));
  return { statements, counted, answer: ({ asksAbout }) => (asksAbout === 'recovery' ? answerRecovery() : null) };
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
function tellLoad(end: EndOfRun, requests: Requests, delays: readonly string[], language: Language): readonly string[] {
  const strings = loadConclusionStrings[language];
  const { begun, total, counts, open, latencies } = requests;
  const action = nameLoadAction(end, language);
  if (begun + total + open.length === 0) return [strings.untested(action)];
  const streak = streakOf(requests);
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
    strings.servedSince(action, counts, total),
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
