/** How a run of the ring turned out: what moved, which copies are missing, and which servers have each write. */
import { cachedPerName } from '#base/maps.ts';
import {
  defineConcluder,
  ranked,
  type Answer,
  type Concluder,
  type EndOfRun,
  type Statement,
  type Suggestion,
  type Summary,
} from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf, runningAmong } from '#model/reach.ts';
import type { Prediction } from '#model/story/story.ts';
import { commandText } from '#model/strings/en-phrases.ts';
import { serverStatusStrings } from '#model/strings/en-server-status.ts';
import { identify } from '#model/wording.ts';
import { isWrite, keyOf } from '#protocols/ring/node/commands.ts';
import { operationOf } from '#protocols/ring/node/items.ts';
import { memberInTransit } from '#protocols/ring/node/membership.ts';
import type { ClaimParams } from '#protocols/ring/node/notes.ts';
import type { Durable, Message, ServerDurable, State } from '#protocols/ring/node/state.ts';
import { ringConclusionStrings } from '#protocols/ring/strings/en-conclusion.ts';
import { ringStoryStrings } from '#protocols/ring/strings/en-story.ts';
import { holders, idsOn, versionNamed } from '#protocols/ring/verify/causal-history.ts';
import type { RingObserved } from '#protocols/ring/verify/observer.ts';
import { disksIn, memoryOf, newestRing } from '#protocols/ring/verify/records.ts';
import { replicasOn } from '#protocols/ring/verify/ring-changes.ts';
import { takeCensus } from '#protocols/ring/view/census.ts';
import { ringContents } from '#protocols/ring/view/contents.ts';
import { idsOf, type Item } from '#protocols/shared/conflicts/node/items.ts';
import { statementAbout, tellStopped } from '#protocols/shared/kit/story/conclusion.ts';
import { serverConclusionStrings } from '#protocols/shared/kit/strings/en-conclusion.ts';
import { claimsOf } from '#protocols/shared/kit/verify/claims.ts';
import { harmStrings } from '#protocols/shared/kit/strings/en-harms.ts';
import { describeChange, type RingExpectation } from './outlook.ts';
import { tellPlacement } from './placement.ts';
import { tellMissedQuorum, tellReadQuorum } from './quorums.ts';
import { situationOf, type Situation } from './situation.ts';
import { tellVersions } from './versions.ts';

type End = EndOfRun<State, Message, Durable, RingObserved>;
type Nodes = readonly NodeId[];

const claimed = claimsOf<ClaimParams>();

export function ringConcluder(language: Language): Concluder {
  const harms = harmStrings[language];
  return defineConcluder<State, Message, Durable, RingObserved>({
    progressOf: ({ disk }) => disk,
    nameOf: (command, text) => (isWrite(command) ? commandText(text) : null),
    harmsIn: ({ failures }) => ({
      ...harms,
      Fresh: failures.some(({ name, isViolated }) => name === 'Fresh' && isViolated) ? harms.missedWrite : harms.Stale,
      AckOnDisk: harms.MessageOnDisk,
      Genuine: harms.Integrity,
    }),
    summarise: (end) => ({
      ...summarise(end, language),
      details: [],
      leader: null,
      statusOf: writeStatuses(end, language),
    }),
  });
}

function summarise(end: End, language: Language): Pick<Summary, 'statements' | 'stuck' | 'suggestions' | 'answer'> {
  const strings = ringConclusionStrings[language];
  const { world, scenario, observed, lastRequest } = end;
  const situation = situationOf(world, scenario, observed.latestKey);
  const stopped = tellStopped(end, language);
  if (situation === null || situation.replicas.length === 0)
    return { statements: stopped.length > 0 ? stopped : ranked('state', [strings.noRing]), stuck: [], suggestions: [] };
  const { members } = situation;
  const contents = ringContents(end.moments.at(-1)!, observed, end.moments)!;
  const census = takeCensus(contents);
  const { statements, hints, behind } = tellVersions(end, situation, census, language);
  const reach = (node: NodeId): number => contactsOf(world, node, members).length;
  const cutOff = members.filter((node) => (reach(node) === 1 ? members.length > 1 : 2 * reach(node) < members.length));
  const obstacle = (end.outlook as readonly Prediction<RingExpectation>[]).find(
    ({ expects }) => expects?.kind === 'no-writes',
  );
  const change = lastRequest?.returned?.outcome === 'ok' && keyOf(lastRequest.command) === null ? [lastRequest.op] : [];
  const moving = memberInTransit(situation.ring);
  const unfinished = moving === null ? [] : [describeChange(moving, situation, ringStoryStrings[language])];
  const { sentences, since, shortage, named = [] } = tellPlacement(end, contents, census, cutOff, language);
  const leads = since > 0 && !hasLaterRequest(end, since);
  const placement = sentences.map((one, index): Statement => ({
    ...one,
    isWarning: one === shortage,
    // Only the user's last request could otherwise outrank it.
    rank: one.kind === 'lost' ? 'loss' : leads && lastRequest !== null ? 'result' : 'state',
    about: [...(one.about ?? []), ...(index === 0 && moving === null ? change : [])],
  }));
  // The lab tells the result of the user's read, and the reason follows it directly.
  const read = ranked('state', tellReadQuorum(end, situation, language));
  // The key that the traffic happened to use last matters only if something is wrong with it.
  const isIncidental = end.background.has(
    end.operations.findLast(({ command }) => keyOf(command) === situation.key)?.op ?? '',
  );
  const isUnwritten = leads && !contents.keys.includes(situation.key);
  const versions = isUnwritten ? [] : statements.filter(({ rank }) => !isIncidental || rank !== 'state');
  const away = statementAbout(cutOff, serverStatusStrings[language].cutOff).map((one) => ({ ...one, isBare: true }));
  const aboutKey = [...read, ...versions, ...away];
  const conflict = statements.find(({ rank }) => rank === 'loss');
  const tellRecovery = (): Answer | null => {
    if (shortage !== undefined) return { ...shortage, reply: 'no' };
    if (moving !== null || cutOff.length > 0) return null;
    return leads && placement.length > 0 ? { ...placement[0]!, reply: 'yes' } : null;
  };
  const isStopTold = scenario.servers.every((node) => world.nodes[node]!.status === 'up' || named.includes(node));
  return {
    statements: [
      ...unfinished.map((text): Statement => ({ rank: 'blocked', text, about: change })),
      ...placement.filter(({ rank }) => rank === 'loss'),
      ...tellMissedQuorum(end, conflict, contents.focus, language),
      ...(leads ? [...placement, ...aboutKey] : [...aboutKey, ...placement]),
      ...tellForgottenRing(end, language),
      ...ranked('state', isIncidental ? [] : hints),
      ...(isStopTold ? [] : stopped),
      ...(obstacle ? [{ rank: 'state', text: obstacle.text, isLasting: obstacle.isHalt === true } as const] : []),
    ],
    stuck: cutOff,
    suggestions: suggestionsFor(end, situation, behind, language),
    answer: ({ asksAbout }) => (asksAbout === 'recovery' ? tellRecovery() : null),
  };
}

/** A replaced disk takes the server's ring with it. That is no mistake of the server's, and gossip repairs it. */
function tellForgottenRing({ failures, moments }: End, language: Language): readonly Statement[] {
  const failure = failures.find(({ name, isViolated }) => name === 'RingForward' && !isViolated);
  const { choice } = moments[failure?.seq ?? 0]!;
  if (choice?.type !== 'restart' || choice.disk === undefined) return [];
  return [{ rank: 'state', about: ['RingForward'], text: ringConclusionStrings[language].forgotRing(choice.node) }];
}

/** Whether a write, or any request of the user's, has an outcome that is newer than event `seq`. Traffic does not count. */
function hasLaterRequest({ operations, lastRequest, background }: End, seq: number): boolean {
  return operations.some((request) => {
    const { op, command, returned } = request;
    if (returned !== null && returned.seq < seq) return false;
    if (request === lastRequest) return keyOf(command) !== null || returned?.outcome !== 'ok';
    return isWrite(command) && !background.has(op);
  });
}

/** A fault in an idle ring shows nothing, so it branches from the key's last write, or else its last read. */
function suggestionsFor(
  { moments, world }: End,
  { env, ring, key, members }: Situation,
  behind: Nodes,
  language: Language,
): readonly Suggestion[] {
  const questions = identify(ringConclusionStrings[language].questions);
  const requests = moments.flatMap(({ effects, world: { seq } }) =>
    effects.flatMap((effect) =>
      effect.type === 'invoke' && keyOf(effect.command) === key ? [{ at: seq, writes: isWrite(effect.command) }] : [],
    ),
  );
  const request = requests.findLast(({ writes }) => writes) ?? requests.at(-1);
  const [stale] = key === 'x' ? runningAmong(world, behind) : [];
  const earlier = moments[request?.at ?? world.seq]!.world;
  const [first, second] = runningAmong(earlier, replicasOn(env, newestRing(earlier) ?? ring, key).natural);
  const suggestions: Suggestion[] = [];
  if (stale !== undefined)
    suggestions.push({
      kind: 'read',
      node: stale,
      question: identify(serverConclusionStrings[language].questions).read,
      asksAbout: 'staleness',
    });
  if (request !== undefined && first !== undefined)
    suggestions.push({ kind: 'crash', node: first, at: request.at, question: questions.crash, asksAbout: 'success' });
  if (request?.writes === true && second !== undefined)
    suggestions.push({ kind: 'isolate', node: second, at: request.at, question: questions.isolate });
  return [...suggestions, ...members.map((node): Suggestion => ({ kind: 'write', node, question: questions.write }))];
}

function itemsIn(message: Message): readonly (Item | null)[] {
  if ('items' in message) return message.items.map(([, item]) => item);
  return 'item' in message ? [message.item] : [];
}

function writeStatuses({ world, scenario, moments, observed }: End, language: Language): Summary['statusOf'] {
  const strings = ringConclusionStrings[language];
  const disks = [...disksIn(world)];
  const versions = new Map(
    moments.flatMap((moment) => claimed(moment, 'writes').map(({ op, id }) => [op, id] as const)),
  );
  const states = scenario.servers.flatMap((node) => memoryOf(world.nodes[node]) ?? []);
  const carried = [
    ...world.packets.flatMap(({ message }) => itemsIn(message)),
    ...states.flatMap(({ requests }) => Object.values(requests).map(({ item }) => item)),
  ];
  const inTransit = new Set([
    ...carried.flatMap((item) => idsOf(item).map(operationOf)),
    ...states.flatMap(({ forwarded = {} }) => Object.keys(forwarded)),
  ]);
  // Many writes may be siblings under one key.
  const writesOn = (withHints: boolean) =>
    cachedPerName((disk: ServerDurable, key) => new Set(idsOn(disk, key, withHints).map(operationOf)));
  const [anyWrites, ownWrites] = [writesOn(true), writesOn(false)];
  return ({ op, command }) => {
    const key = keyOf(command)!;
    const holding = (writes: typeof ownWrites): Nodes =>
      disks.flatMap(([node, disk]) => (writes(disk, key).has(op) ? [node] : []));
    const [servers, owners] = [holding(anyWrites), holding(ownWrites)];
    const hinted = servers.filter((node) => !owners.includes(node));
    if (servers.length > 0) return { fate: 'stored', servers, say: (writes) => strings.stored(writes, owners, hinted) };
    const version = versionNamed(observed, key, versions.get(op) ?? '');
    if (version !== undefined && holders(observed, disks, version, true).length > 0)
      return { fate: 'overwritten', servers, say: strings.overwritten };
    if (inTransit.has(op)) return { fate: 'open', servers, say: strings.inTransit };
    if (!versions.has(op)) return null;
    // The observer forgets old versions, and a deletion without a tombstone leaves no trace.
    if (version === undefined || scenario.off.includes('tombstones'))
      return { fate: 'unknown', servers, say: serverConclusionStrings[language].unknown };
    return { fate: 'lost', servers, say: strings.lost };
  };
}
