/** What a conclusion says about all keys together: what the latest change moved, and which copies are missing. */
import { joinSentences } from '#base/prose.ts';
import type { EndOfRun, Statement } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf, runningAmong } from '#model/reach.ts';
import { compareNodes } from '#model/strings/en-phrases.ts';
import { memberInTransit, statusOf } from '#protocols/ring/node/membership.ts';
import { numberSetting } from '#protocols/ring/node/settings.ts';
import { ringConclusionStrings, type Shortage } from '#protocols/ring/strings/en-conclusion.ts';
import type { RingMoment } from '#protocols/ring/verify/records.ts';
import { deliveriesIn, stopOf, type CountedKey } from '#protocols/ring/view/census.ts';
import type { RingContents } from '#protocols/ring/view/contents.ts';
import { keysIn } from '#protocols/ring/view/moves.ts';
import { tellCatchUp } from './catch-up.ts';

type Sentences = Pick<Statement, 'text' | 'sequel' | 'about' | 'kind'>;
type Change = NonNullable<RingContents['change']>;

interface Survey {
  readonly end: EndOfRun;
  readonly contents: RingContents;
  readonly census: readonly CountedKey[];
  /** The keys that lack a live copy. */
  readonly short: readonly CountedKey[];
  readonly repairs: boolean;
  readonly strings: (typeof ringConclusionStrings)['en'];
}

interface Placement {
  /** The latest news comes first. */
  readonly sentences: readonly Sentences[];
  /** The event that the first sentence is about, or 0 if there is no news. */
  readonly since: number;
  readonly shortage?: Sentences;
  /** The stopped servers that the sentences name. */
  readonly named?: readonly NodeId[];
}

const namesOf = (keys: readonly CountedKey[]): readonly string[] => keys.map(({ key }) => key);
const distinct = (nodes: readonly NodeId[]): readonly NodeId[] => [...new Set(nodes)].toSorted(compareNodes);

export function tellPlacement(
  end: EndOfRun,
  contents: RingContents,
  census: readonly CountedKey[],
  cutOff: readonly NodeId[],
  language: Language,
): Placement {
  const { world, observed, ring, focus } = contents;
  const short = census.filter(({ lacking, health }) => lacking.length > 0 && health !== 'full');
  const repairs = numberSetting(observed, 'syncEvery') > 0 && !end.scenario.off.includes('anti-entropy');
  const survey: Survey = { end, contents, census, short, repairs, strings: ringConclusionStrings[language] };
  const change = memberInTransit(ring) === null ? contents.latestChange : null;
  const moved = change === null ? [] : [tellChange(survey, change)];
  const since = change?.seq ?? 0;
  if (short.length > 0 && change?.isRemoval && explainsShortage(change, survey)) {
    const shortage = { text: survey.strings.removedShort(change.node, shortageOf(survey)), ...tellRepair(survey) };
    return { sentences: [shortage, { text: tellOwners(survey, change) }], since, shortage };
  }
  // The sentence about the user's key says everything else about a single key.
  if (census.length < 2) return { sentences: moved, since };
  const unreachable = tellUnreachable(survey, cutOff);
  if (short.length === 0) {
    const latest = Math.max(since, focus.faultSeq, focus.recoverySeq);
    const complete = latest > 0 || end.background.size > 0 ? tellComplete(survey) : [];
    const news = unreachable ?? (latest > since ? tellFault(survey, cutOff, language) : null);
    if (news !== null) return { sentences: [news, ...complete, ...moved], since: latest };
    return { sentences: latest > since ? [...complete, ...moved] : [...moved, ...complete], since };
  }
  const lacking = distinct(short.flatMap((key) => key.lacking));
  const stop = stopOf(world, lacking[0]!);
  const isOnlyCause = stop !== null && lacking.every((node) => stopOf(world, node) === stop);
  const shortage: Sentences =
    tellLoss(survey) ??
    tellMissedWrites(survey, lacking, cutOff) ??
    unreachable ??
    (isOnlyCause
      ? { text: survey.strings.stopped(lacking, stop, shortageOf(survey)), ...tellWait(survey, lacking) }
      : { text: survey.strings.short(shortageOf(survey)), ...tellRepair(survey) });
  const missing = unreachable === null || unreachable === shortage ? [shortage] : [shortage, unreachable];
  return {
    sentences: since > focus.faultSeq ? [...moved, ...missing] : [...missing, ...moved],
    since: Math.max(since, focus.faultSeq),
    shortage,
    named: isOnlyCause && shortage.kind === undefined ? lacking : [],
  };
}

/** What the latest fault, or its end, has done if no copy is missing. */
function tellFault(
  { end, contents: { ring, focus, latestChange }, census, strings }: Survey,
  cutOff: readonly NodeId[],
  language: Language,
): Sentences | null {
  const keysOn = (nodes: readonly NodeId[]): readonly string[] =>
    namesOf(census.filter(({ cells }) => nodes.some((node) => cells[node]?.isStored)));
  if (keysOn(cutOff).length > 0)
    return { text: strings.cutOffWith(cutOff, keysOn(cutOff), census.length), about: cutOff };
  const moments = end.moments as readonly RingMoment[];
  const wasStopped = (node: NodeId): boolean => stopOf(moments[focus.faultSeq]!.world, node) !== null;
  const back = runningAmong(end.world, Object.keys(ring)).filter(wasStopped);
  const outsider = back.find((node) => statusOf(ring, node) === 'gone');
  if (outsider !== undefined) return { text: strings.backOutside(outsider) };
  const from = Math.max(focus.faultSeq, latestChange?.seq ?? 0);
  const text = tellCatchUp(moments, from, language);
  if (text !== null) return { text };
  return keysOn(back).length > 0 ? { text: strings.back(back, keysOn(back).length) } : null;
}

/** Counts the keys that only cut-off or stopped servers store, if a cut-off server has one of them. */
function tellUnreachable({ contents, census, strings }: Survey, cutOff: readonly NodeId[]): Sentences | null {
  const { world, ring } = contents;
  const running = runningAmong(world, Object.keys(ring));
  const others = running.filter((node) => !cutOff.includes(node) && statusOf(ring, node) !== 'gone');
  const reachable = new Set(others.flatMap((node) => contactsOf(world, node, running)));
  const placesOf = ({ cells }: CountedKey): readonly NodeId[] =>
    Object.keys(cells).filter((node) => cells[node]!.isStored || cells[node]!.home !== undefined);
  const keys = census.filter((key) => placesOf(key).length > 0 && !placesOf(key).some((node) => reachable.has(node)));
  const away = distinct(keys.flatMap(placesOf));
  const having = (stop: ReturnType<typeof stopOf>): readonly NodeId[] =>
    away.filter((node) => stopOf(world, node) === stop);
  if (others.length === 0 || having(null).length === 0) return null;
  const servers = { 'cut off': having(null), down: having('down'), paused: having('paused') };
  return { text: strings.unreachable(servers, namesOf(keys), census.length), about: [...away, 'unreachable'] };
}

/** A key is lost once it is on no disk and in no message. */
function tellLoss({ contents: { world }, census, short, strings }: Survey): Sentences | null {
  const kept = new Set([...keysIn(world), ...deliveriesIn(world).map(({ key }) => key)]);
  const lost = namesOf(short).filter((key) => !kept.has(key));
  const others = namesOf(short).filter((key) => kept.has(key));
  return lost.length === 0 ? null : { kind: 'lost', text: strings.keysLost(lost, census.length, others) };
}

/** Hints show that the copies are missing because writes could not cross a partition, from either side. */
function tellMissedWrites(survey: Survey, lacking: readonly NodeId[], cutOff: readonly NodeId[]): Sentences | null {
  const {
    strings,
    short,
    contents: { world, ring },
  } = survey;
  const hinted = namesOf(hintedFor(survey, lacking));
  if (hinted.length === 0) return null;
  const shortage = shortageOf(survey);
  // "No live copy" would sound like data loss for a key that is kept as a hint.
  const isKept = short.every(hasSource);
  if (lacking.every((node) => cutOff.includes(node)) && (shortage.fewest > 0 || !isKept))
    return { text: strings.cutOffShort(lacking, shortage), sequel: strings.hintsWait(hinted), about: lacking };
  const running = runningAmong(world, Object.keys(ring));
  const isSplit = runningAmong(world, lacking).some((node) => contactsOf(world, node, running).length < running.length);
  return isSplit && isKept ? { text: strings.splitWithHints(cutOff, hinted), about: cutOff } : null;
}

function hintedFor({ short }: Survey, nodes: readonly NodeId[]): readonly CountedKey[] {
  return short.filter(({ cells }) => Object.values(cells).some(({ home }) => nodes.includes(home ?? '')));
}

/** What happens to the keys of stopped servers. A hint of the user's key has its own sentence. */
function tellWait(survey: Survey, stopped: readonly NodeId[]): Pick<Sentences, 'sequel'> {
  const { contents, strings } = survey;
  const hinted = hintedFor(survey, stopped);
  if (hinted.some(({ key }) => key !== contents.observed.latestKey))
    return { sequel: strings.hintsWait(namesOf(hinted)) };
  return contents.change === null ? { sequel: strings.stillOnRing(stopped) } : {};
}

function shortageOf({ census, short }: Survey): Shortage {
  const fewest = Math.min(...short.map(({ live }) => live));
  const keys = namesOf(short.filter(({ live }) => live === fewest));
  return { keys, all: census.length, fewest, others: namesOf(short.filter(({ live }) => live > fewest)) };
}

/** Whether every copy that is missing is one that this change has assigned to a running server. */
function explainsShortage({ keys }: Change, { short, contents }: Survey): boolean {
  const gains = new Map(keys.map(({ key, gainedBy }) => [key, gainedBy]));
  return short.every(({ key, lacking }) =>
    lacking.every((node) => gains.get(key)?.includes(node) && stopOf(contents.world, node) === null),
  );
}

/** A missing copy can be restored from a live one or from a hint. */
const hasSource = ({ live, cells }: CountedKey): boolean =>
  live > 0 || Object.values(cells).some(({ home }) => home !== undefined);

function tellRepair({ contents: { world }, short, repairs, strings }: Survey): Pick<Sentences, 'sequel'> {
  const running = distinct(short.flatMap(({ lacking }) => lacking)).filter((node) => stopOf(world, node) === null);
  if (running.length === 0) return {};
  if (!short.some(hasSource)) return { sequel: strings.nothingToRepairFrom };
  return { sequel: repairs ? strings.notRepaired(running) : strings.repairIsOff };
}

function tellComplete({ census, contents, strings }: Survey): readonly Sentences[] {
  if (census.some(({ lacking, health }) => lacking.length > 0 || health !== 'full')) return [];
  const [copies, wanted] = [Math.min(...census.map(({ live }) => live)), numberSetting(contents.observed, 'copies')];
  if (copies < wanted) return [{ text: strings.tooFewServers(copies, wanted) }];
  return copies === 1 ? [] : [{ text: strings.complete(copies) }];
}

function withModulo({ strings }: Survey, { modulo }: Change, text: string): string {
  return modulo === null ? text : joinSentences([text, strings.modulo(modulo)]);
}

function tellOwners(survey: Survey, change: Change): string {
  return withModulo(survey, change, survey.strings.reassigned(change.reassigned.length, change.keys.length));
}

/** A copy has moved only once it is on its new server's disk. */
function tellChange(survey: Survey, change: Change): Sentences {
  const { end, census, repairs, strings } = survey;
  const { node, keys, reassigned } = change;
  if (keys.length === 0) return { text: change.isJoin ? strings.joined(node) : strings.left(node) };
  const cells = new Map(census.map((column) => [column.key, column.cells]));
  const arrivalsOf = ({ key, gainedBy }: Change['keys'][number]) =>
    gainedBy.filter((id) => cells.get(key)?.[id]?.isStored);
  const arrivals = keys.flatMap(arrivalsOf);
  if (change.isJoin) {
    const others = keys.filter((key) => !key.moves.ring && arrivalsOf(key).includes(node)).length;
    const all = keys.flatMap(({ replicas }) => replicas).length;
    const text = withModulo(survey, change, strings.tookOver(node, reassigned.length, keys.length));
    return { text, ...(others > 0 && { sequel: strings.alsoStores(node, others, arrivals.length, all) }) };
  }
  const due = keys.flatMap(({ gainedBy }) => gainedBy).length;
  const copies = [node, arrivals.length, distinct(arrivals)] as const;
  if (change.isRemoval) {
    // A removed server that is running passes on its copies itself.
    const isRebuilt =
      repairs && end.moments.slice(change.seq).every(({ world }) => world.nodes[node]!.status === 'down');
    const text =
      arrivals.length > 0 ? strings[isRebuilt ? 'rebuilt' : 'replaced'](...copies, due) : strings.removed(node);
    return { text, sequel: tellOwners(survey, change) };
  }
  const heirs = distinct(reassigned.flatMap(({ replicas }) => replicas.slice(0, 1)));
  const text = withModulo(survey, change, strings.leftTo(node, heirs, reassigned.length, keys.length));
  return { text, ...(due > 0 && arrivals.length === due && { sequel: strings.handed(...copies) }) };
}
