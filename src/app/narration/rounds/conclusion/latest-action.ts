/** What the user's latest fault or repair has changed, so that an earlier request does not keep the headline. */
import type { Reading } from '#app/narration/rounds/reading.ts';
import type { Voice } from '#app/narration/rounds/voice.ts';
import { rosterOf } from '#app/plugins/plugin-view.ts';
import { cutAfter, type Branch } from '#app/run/branch.ts';
import { startsOfActions } from '#app/run/user-actions.ts';
import { displayWidth } from '#base/display-width.ts';
import { joinSentences } from '#base/prose.ts';
import { stopsRequests } from '#model/clients.ts';
import { WIDEST_HEADLINE, type EndOfRun, type Statement } from '#model/story/conclusion.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import { isLinkOpen } from '#model/reach.ts';
import { serverStatusStrings } from '#model/strings/en-server-status.ts';
import type { Moment, World } from '#model/world.ts';
import type { Findings } from './answers.ts';
import type { Account } from './writes.ts';

/** What is remembered of the previous conclusion. */
export interface Earlier {
  readonly world: World;
  /** The sentences that are no longer news. */
  readonly texts: ReadonlySet<string>;
  /** The writes that were undecided, or lost but still stored somewhere. */
  readonly unsettled: ReadonlySet<OpId>;
}

type Status = keyof (typeof serverStatusStrings)['en'];

/** Finding out whether a run was over takes a look ahead, so only the latest actions are examined. */
const MOST_ACTIONS = 3;
/** How far `wasOver` looks for a further round. */
const EVENTS_AHEAD = 300;

/** Whether the run had reached its conclusion at event `seq`, before the user acted there. */
export function wasOver(reading: Reading, branch: Branch, seq: number): boolean {
  return reading.copy().after(cutAfter(branch, seq), seq, seq + EVENTS_AHEAD) === null;
}

/** The events of the user's latest action up to event `seq`. */
export function latestActionIn(branch: Branch, seq: number): readonly Moment[] {
  const script = branch.script.filter(([at]) => at < seq);
  const start = startsOfActions(branch, script).at(-1);
  return start === undefined ? [] : script.slice(script.indexOf(start)).map(([at]) => branch.moments[at + 1]!);
}

/** Repeats the round in which the user's latest command ended. `notes` are those that tell such an end. */
export function tellCommandResult(
  reading: Reading,
  branch: Branch,
  { action: [first], moments }: EndOfRun,
  notes: readonly string[],
): readonly Statement[] {
  if (first?.choice?.type !== 'request') return [];
  const seq = moments
    .slice(first.world.seq)
    .findLast(({ effects }) => effects.some((one) => one.type === 'note' && notes.includes(one.note)))?.world.seq;
  const round = seq === undefined ? null : reading.after(branch, seq - 1);
  return round?.kind === 'protocol' ? [{ rank: 'result', text: round.text }] : [];
}

/** The events after which the user has acted since the last request ended. Until then, that request is the news. */
export function actionsAfterRequests(branch: Branch, { world, operations }: EndOfRun): readonly number[] {
  const script = branch.script.filter(([at]) => at < world.seq);
  if (operations.length === 0 || script.at(-1)?.[2].type === 'request') return [];
  return startsOfActions(branch, script)
    .slice(-MOST_ACTIONS)
    .map(([at]) => at)
    .filter((at) => operations.every(({ invoked, returned }) => (returned ?? invoked).seq <= at));
}

/** The events after which the user has done anything but switch traffic off. */
export function latestActions(branch: Branch, { moments, world }: EndOfRun): readonly number[] {
  const script = branch.script.filter(([at]) => at < world.seq && !stopsRequests(moments, at + 1));
  return startsOfActions(branch, script)
    .slice(-MOST_ACTIONS)
    .map(([at]) => at);
}

/** Conflicts and failed requests are news only once. Any other loss stays news, such as that of an acknowledged write. */
export function passingLosses({ operations }: EndOfRun, statements: readonly Statement[]): readonly Statement[] {
  const failed = new Set(operations.flatMap(({ op, returned }) => (returned?.outcome === 'ok' ? [] : op)));
  return statements.filter(
    ({ rank, isConflict, about = [] }) =>
      rank === 'loss' && (isConflict || (about.length > 0 && about.every((op) => failed.has(op)))),
  );
}

const isUnsettled = ({ write: { fate, servers } }: Account): boolean =>
  fate === 'open' || (fate === 'lost' && servers.length > 0);

export function remember({ end, statements, accounts }: Findings): Earlier {
  const old = statements.filter(({ rank }) => rank !== 'loss' && rank !== 'detail');
  return {
    world: end.world,
    texts: new Set([...old, ...passingLosses(end, statements)].map(({ text }) => text)),
    unsettled: new Set(accounts.filter(isUnsettled).map(({ write }) => write.op)),
  };
}

/**
 * The statements about the unacknowledged writes that the latest fault or repair has discarded or committed. They are news,
 * however long ago the client gave up. `recall` examines the run at an earlier event.
 */
export function settledByAction(
  { end, accounts, statements }: Findings,
  recall: (seq: number) => Earlier,
): readonly Statement[] {
  const settled = accounts.filter(
    (one) => one.write.told === 'unknown' && !isUnsettled(one) && !end.background.has(one.write.op),
  );
  if (settled.length === 0 || end.action.length === 0 || end.action.at(-1)!.choice?.type === 'request') return [];
  const { unsettled } = recall(end.action[0]!.world.seq - 1);
  const ops = settled.map(({ write }) => write.op).filter((op) => unsettled.has(op));
  return statements.filter(
    ({ kind, about = [] }) => (kind === 'lost' || kind === 'succeeded') && about.some((op) => ops.includes(op)),
  );
}

export function promoteWrites(statements: readonly Statement[], news: readonly Statement[]): readonly Statement[] {
  return statements.map((one) =>
    one.rank === 'state' && news.includes(one) ? { ...one, rank: one.kind === 'lost' ? 'loss' : 'result' } : one,
  );
}

/** After a request, only a loss can be old news. A new request may have failed in the same words as an earlier one. */
export function oldLossesIn({ end, statements }: Findings, earlier: Earlier): ReadonlySet<string> | undefined {
  const later = new Set(end.operations.flatMap(({ op, invoked }) => (invoked.seq > earlier.world.seq ? op : [])));
  const old = passingLosses(end, statements).filter(
    ({ text, about = [] }) => earlier.texts.has(text) && !about.some((op) => later.has(op)),
  );
  return old.length === 0 ? undefined : new Set(old.map(({ text }) => text));
}

/** A read that had already failed is no news either, even if a fault or repair has changed its sentence. */
export function oldTextsIn({ end, accounts, statements }: Findings, earlier: Earlier): ReadonlySet<string> {
  const writes = new Set(accounts.map(({ write }) => write.op));
  const failed = new Set(
    end.operations.flatMap(({ op, returned }) => (returned?.outcome === 'fail' && !writes.has(op) ? op : [])),
  );
  const retold = statements.filter(({ about = [] }) => about.length > 0 && about.every((op) => failed.has(op)));
  return new Set([...earlier.texts, ...retold.map(({ text }) => text)]);
}

function linksOf(world: World, node: NodeId, servers: readonly NodeId[]): readonly NodeId[] {
  return servers.filter(
    (other) => other === node || (isLinkOpen(world, node, other) && isLinkOpen(world, other, node)),
  );
}

/** A running server is cut off unless it is linked to the server that has the most links. */
function statusesIn(world: World, servers: readonly NodeId[]): (node: NodeId) => Status {
  const [largest = []] = servers.map((node) => linksOf(world, node, servers)).toSorted((a, b) => b.length - a.length);
  const connected = largest.length > 1 || servers.length === 1 ? largest : [];
  return (node) => {
    const { status } = world.nodes[node]!;
    return status === 'up' && !connected.includes(node) ? 'cutOff' : status;
  };
}

/** Names the servers that are back. If one has gone, it names all that are away for the same reason. */
function describeChanges(voice: Voice, before: World, world: World): readonly string[] {
  const servers = rosterOf(voice, world).members;
  const [was, is] = [statusesIn(before, servers), statusesIn(world, servers)];
  // A further cut can make another side the largest, although none of its servers has come back.
  const isBack = (node: NodeId): boolean =>
    was(node) !== 'cutOff' || linksOf(world, node, servers).length > linksOf(before, node, servers).length;
  return [...Map.groupBy(servers, is)].flatMap(([status, nodes]) => {
    const changed = nodes.filter((node) => was(node) !== status && (status !== 'up' || isBack(node)));
    return changed.length === 0 ? [] : serverStatusStrings[voice.language][status](status === 'up' ? changed : nodes);
  });
}

/** If the subject has no other news, this adds which servers have gone or come back, and what is possible now. */
export function withNews(voice: Voice, findings: Findings, earlier: Earlier): Findings {
  const { end, summary, statements } = findings;
  const own = summary.statements.filter(({ rank, isBare }) => rank !== 'detail' && !isBare);
  if (own.some(({ rank, text }) => rank === 'blocked' || !earlier.texts.has(text))) return findings;
  const changes = describeChanges(voice, earlier.world, end.world);
  // If no server has changed either, the outlook is needed only to replace a sentence about a request.
  if (changes.length === 0 && !end.operations.some(({ op }) => own[0]?.about?.includes(op))) return findings;
  const prospects = end.outlook
    .filter(({ isProgress, isHalt, text }) => (isProgress || isHalt) && statements.every((one) => one.text !== text))
    .map(({ text }) => text)
    .slice(0, 1);
  const text = joinSentences([...changes, ...prospects]);
  if (text === '') return findings;
  const isSplit = changes.length > 0 && prospects.length > 0 && displayWidth(text) > WIDEST_HEADLINE;
  const wording = isSplit ? { text: joinSentences(changes), sequel: prospects[0]! } : { text };
  const addTo = (others: readonly Statement[]): readonly Statement[] => [
    { rank: 'state', isBare: true, ...wording },
    ...others.filter((one) => !changes.includes(one.text)),
  ];
  return { ...findings, summary: { ...summary, statements: addTo(summary.statements) }, statements: addTo(statements) };
}
