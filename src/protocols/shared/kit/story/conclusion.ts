/** What the conclusions of several subjects share: which servers have stopped, who leads, and who is stuck. */
import { displayWidth } from '#base/display-width.ts';
import { joinSentences } from '#base/prose.ts';
import { isBlockedByDisk, isStuckOnDisk } from '#model/slow-disk.ts';
import {
  ranked,
  WIDEST_HEADLINE,
  type Answer,
  type EndOfRun,
  type Statement,
  type Suggestion,
  type Summary,
} from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import { serversAsked } from '#model/operation-relations.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf, isInMinority, runningAmong } from '#model/reach.ts';
import { serversIn } from '#model/servers.ts';
import type { Prediction } from '#model/story/story.ts';
import { serverStatusStrings } from '#model/strings/en-server-status.ts';
import type { Moment, NodeRecord } from '#model/world.ts';
import { identify } from '#model/wording.ts';
import { opOf } from '#protocols/shared/kit/node/command.ts';
import { serverConclusionStrings } from '#protocols/shared/kit/strings/en-conclusion.ts';
import type { MajorityExpectation } from './majority-outlook.ts';

type Nodes = readonly NodeId[];

/** Joins the first two sentences if they fit into one headline. */
export function joinIfShort(sentences: readonly string[]): readonly string[] {
  const joined = joinSentences(sentences.slice(0, 2));
  return sentences.length < 2 || displayWidth(joined) > WIDEST_HEADLINE ? sentences : [joined, ...sentences.slice(2)];
}

/** One sentence about these nodes, or none if there are none. */
export function sentenceAbout(nodes: Nodes, say: (nodes: Nodes) => string): readonly string[] {
  return nodes.length === 0 ? [] : [say(nodes)];
}

/** The same as a statement about the state, with the nodes as its topics. */
export function statementAbout(nodes: Nodes, say: (nodes: Nodes) => string): readonly Statement[] {
  return sentenceAbout(nodes, say).map((text) => ({ rank: 'state', text, about: nodes }));
}

function joinStatements(statements: readonly Statement[]): readonly Statement[] {
  const texts = joinIfShort(statements.map(({ text }) => text));
  if (texts.length === statements.length) return statements;
  const about = statements.slice(0, 2).flatMap((one) => one.about ?? []);
  return [{ rank: 'state', text: texts[0]!, about }, ...statements.slice(2)];
}

function absenceOf(record: NodeRecord): 'down' | 'paused' | 'waitsForDisk' | null {
  if (record.status !== 'up') return record.status;
  return isStuckOnDisk(record) ? 'waitsForDisk' : null;
}

/** `told` are servers that other sentences describe. */
export function tellStopped({ world, scenario }: EndOfRun, language: Language, told: Nodes = []): readonly Statement[] {
  const servers = serversIn(world, scenario).filter((node) => !told.includes(node));
  return (['down', 'paused', 'waitsForDisk'] as const).flatMap((status) => {
    const nodes = servers.filter((node) => absenceOf(world.nodes[node]!) === status);
    if (nodes.length === 0) return [];
    return [{ rank: 'state', text: serverStatusStrings[language][status](nodes), isBare: true }];
  });
}

/** The functions are called only for running servers. */
export interface Leadership {
  /** The epoch in which the server thinks it is the leader, or null. */
  leads(node: NodeId): number | null;
  follows(node: NodeId, leader: NodeId): boolean;
  /** The servers to which this leader should replicate. */
  membersOf(leader: NodeId): Nodes;
  /** Whether the server is trying to find or become a leader. */
  isSeeking(node: NodeId): boolean;
  describeSeeking(nodes: Nodes, isCutOff: boolean): string;
  epochText(epoch: number): string;
}

/** It says that a server cannot commit only if the outlook does. */
export function summariseLeadership(
  end: EndOfRun,
  leadership: Leadership,
  language: Language,
): Summary & { readonly leader: NodeId | null } {
  const strings = serverConclusionStrings[language];
  const { world, scenario } = end;
  const outlook = end.outlook as readonly Prediction<MajorityExpectation>[];
  const running = runningAmong(world, serversIn(world, scenario));
  const epochOf = (node: NodeId): string => leadership.epochText(leadership.leads(node)!);
  const [leader = null, ...rivals] = leadersAmong(running, leadership);
  const unable = runningAmong(world, unableToCommit(outlook));
  const onStuckDisks = running.filter((node) => isStuckOnDisk(world.nodes[node]));
  // The outlook's first sentence is about the cluster as a whole.
  const standstill = outlook[0]?.expects?.kind === 'no-commit' ? outlook[0].text : null;
  const isCutOff = (node: NodeId): boolean =>
    leader === null ? unable.includes(node) : contactsOf(world, leader, [node]).length === 0;
  const seeking = running.filter((node) => leadership.isSeeking(node) && !onStuckDisks.includes(node));
  const members = leader === null ? [] : runningAmong(world, leadership.membersOf(leader));
  const others = members.filter((node) => ![leader, ...rivals, ...seeking, ...onStuckDisks].includes(node));
  const describeRival = (node: NodeId): string => {
    if (isBlockedByDisk(world.nodes[node]) && leadership.leads(node)! < leadership.leads(leader!)!)
      return strings.blockedRival(node);
    return unable.includes(node) && isCutOff(node)
      ? strings.strandedLeader(node)
      : strings.rivalLeader(node, epochOf(node));
  };
  const rivalries = rivals.flatMap((node) => statementAbout([node], () => describeRival(node)));
  const troubles = [
    ...statementAbout(seeking.filter(isCutOff), (nodes) => leadership.describeSeeking(nodes, true)),
    ...statementAbout(
      seeking.filter((node) => !isCutOff(node)),
      (nodes) => leadership.describeSeeking(nodes, false),
    ),
    ...statementAbout(others.filter(isCutOff), (nodes) => strings.outOfTouch(nodes, leader!)),
    ...tellStopped(end, language, leader === null ? [] : [leader, ...rivals]),
  ];
  const describeLeader = (node: NodeId): string => {
    if (standstill === null && unable.includes(node)) return strings.strandedLeader(node);
    if (onStuckDisks.includes(node)) return strings.blockedLeader(node, epochOf(node));
    const followers = others.filter((other) => leadership.follows(other, node) && !isCutOff(other));
    return strings.leads(node, epochOf(node), standstill === null && rivals.length === 0 ? followers : []);
  };
  const stuck = running.filter((node) =>
    [...unable, ...rivals, ...seeking, ...onStuckDisks, ...others.filter(isCutOff)].includes(node),
  );
  const led = running.length === 0 ? [] : [leader === null ? strings.noLeader : describeLeader(leader)];
  const [main, ...rest] =
    standstill === null
      ? joinStatements([...ranked('state', led), ...rivalries, ...troubles])
      : [...ranked('state', [standstill, ...led]), ...rivalries];
  const isBlocked = standstill !== null || leader === null || [...unable, ...onStuckDisks].includes(leader);
  return {
    statements: [
      ...tellUnservedRead(end, leadership, stuck, language),
      { ...main!, rank: isBlocked ? 'blocked' : 'state', isLasting: standstill !== null },
      ...rest,
    ],
    leader,
    stuck,
    suggestions: suggestionsFor(isBlocked ? null : leader, rivals[0] ?? stuck[0], leader ?? running[0], language),
    answer({ kind, node }) {
      const reply = (isYes: boolean): Answer => ({ reply: isYes ? 'yes' : 'no', text: main!.text });
      if (kind === 'crash') return reply(!isBlocked);
      if (kind !== 'isolate') return null;
      if (rivals.length > 0 || leader === null || leader === node) return reply(rivals.length > 0);
      return { text: strings.steppedDown(node!, leader, epochOf(leader)) };
    },
  };
}

/** The running servers that think they lead, with the latest epoch first. */
function leadersAmong(running: readonly NodeId[], leadership: Leadership): readonly NodeId[] {
  return running
    .filter((node) => leadership.leads(node) !== null)
    .toSorted((a, b) => leadership.leads(b)! - leadership.leads(a)!);
}

function unableToCommit(outlook: readonly Prediction<MajorityExpectation>[]): readonly NodeId[] {
  return outlook.flatMap(({ expects }) => (expects?.kind === 'no-commit' ? expects.nodes : []));
}

/** A server that is left `behind` has an old value only after a write without it. `leader` must be able to commit. */
function suggestionsFor(
  leader: NodeId | null,
  behind: NodeId | undefined,
  writer: NodeId | undefined,
  language: Language,
): readonly Suggestion[] {
  const strings = serverConclusionStrings[language];
  const questions = identify(strings.questions);
  const suggestions: Suggestion[] = [];
  if (behind !== undefined)
    suggestions.push({ kind: 'read', node: behind, question: questions.read, asksAbout: 'staleness' });
  if (leader !== null) {
    if (behind !== undefined) {
      const question = { id: `writeWithout ${behind}`, text: strings.writeWithout(behind) };
      suggestions.push({ kind: 'write', node: leader, question, asksAbout: 'success' });
    }
    for (const kind of ['isolate', 'crash'] as const)
      suggestions.push({ kind, node: leader, question: questions[kind], isAboutOthers: true });
  }
  if (writer !== undefined)
    suggestions.push({ kind: 'write', node: writer, question: questions.write, asksAbout: 'success' });
  return suggestions;
}

/** Explains why the user's read has no result, if its server has been without a majority from the request on. */
function tellUnservedRead(
  { lastRequest, moments, scenario }: EndOfRun,
  leadership: Leadership,
  stuck: Nodes,
  language: Language,
): readonly Statement[] {
  if (lastRequest === null || lastRequest.returned?.outcome === 'ok' || opOf(lastRequest.command) !== 'get') return [];
  const { op, client, invoked } = lastRequest;
  const [node] = serversAsked(lastRequest, moments);
  if (node === undefined || !stuck.includes(node)) return [];
  const isStranded = ({ world }: Moment): boolean =>
    contactsOf(world, node, [client]).length > 0 && isInMinority(world, node, serversIn(world, scenario));
  if (!moments.slice(invoked.seq).every(isStranded)) return [];
  const text = serverConclusionStrings[language][
    leadership.leads(node) === null ? 'readWithoutLeader' : 'readUnconfirmed'
  ](node, client);
  return [{ rank: 'result', kind: 'lost', about: [op], text }];
}
