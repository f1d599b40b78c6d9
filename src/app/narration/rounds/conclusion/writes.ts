/** Accounts for every write: what the servers did with it, whether its request can still arrive, and what its client knows. */
import { conclusionStrings, type ConclusionStrings } from '#app/narration/rounds/strings/en-conclusion.ts';
import type { Voice } from '#app/narration/rounds/voice.ts';
import { displayWidth } from '#base/display-width.ts';
import { joinSentences, withFullStop } from '#base/prose.ts';
import type { Operation } from '#checks/history.ts';
import { hasSucceeded, RANKS, WIDEST_HEADLINE } from '#model/story/conclusion.ts';
import type {
  ConcludedWrite,
  Concluder,
  ConclusionLine,
  EndOfRun,
  Rank,
  Statement,
  Summary,
  WriteStatus,
} from '#model/story/conclusion.ts';
import type { NodeId, Outcome } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import { countEach, isAwaited, obstacleTo } from './clients.ts';
import { findMissingMajority } from './majority.ts';
import { findDeadEnd, findRefusal, hasAvoidedRetry, requestIn } from './request-path.ts';

type Knowledge = keyof ConclusionStrings['knowledge'];
type Run = Pick<EndOfRun, 'scenario' | 'moments' | 'operations'>;

export interface Account extends Pick<
  WriteStatus,
  'say' | 'harm' | 'position' | 'caughtUp' | 'executions' | 'isWarning' | 'isUntold'
> {
  readonly write: ConcludedWrite;
  readonly name: string;
  readonly knowledge: Knowledge;
  readonly operation: Operation;
}

/** A line has room for this many sentences. The writes of earlier ones are only counted. */
const MOST_SENTENCES = 4;
/** A phone has room for this many sentences about failed writes. Writes that failed in the same way share one. */
const MOST_ESSENTIAL_FAILURES = 2;

export function accountForWrites(
  voice: Voice,
  concluder: Concluder,
  summary: Summary,
  end: Run,
): { readonly accounts: readonly Account[]; readonly lines: readonly ConclusionLine[] } {
  const strings = conclusionStrings[voice.language];
  const { operations, moments } = end;
  const received = new Set(
    moments.flatMap(({ packet, node }, seq) =>
      packet !== null && node === packet.to && moments[seq - 1]!.world.nodes[node]!.status === 'up'
        ? [requestIn(packet)]
        : [],
    ),
  );
  const inFlight = new Map(moments.at(-1)!.world.packets.map((packet) => [requestIn(packet), packet.to]));
  const accounts = operations.flatMap((operation): Account[] => {
    const { op, client, returned } = operation;
    const command = voice.plugin.commands.print(operation.command);
    const name = concluder.nameOf?.(operation.command, command) ?? null;
    if (name === null) return [];
    const told = returned?.outcome ?? null;
    const hasReachedServer = received.has(op);
    const isWaiting = isAwaited(operation, moments);
    const found: WriteStatus = summary.statusOf?.({ op, command: operation.command, told, hasReachedServer }) ?? {
      fate: 'never-received',
      servers: [],
      say: hasReachedServer
        ? (writes) => tellUnaccepted(voice, writes, operation, moments)
        : (writes) => strings.neverReceived(writes, obstacleTo(operation, moments)),
    };
    const explained = withMissingMajority(voice, end, summary, operation, found);
    const status = withRetries(explained, inFlight.get(op), isWaiting, strings);
    const { fate, servers } = status;
    const isAbandoned = fate === 'never-received' && hasReachedServer && hasAvoidedRetry(operation, moments);
    const knowledge = isWaiting ? 'waiting' : isAbandoned ? 'abandoned' : knowledgeOf(status, told);
    return [{ ...status, write: { op, client, command, fate, servers, told }, name, knowledge, operation }];
  });
  const succeeded = accounts.filter(({ write }) => hasSucceeded(write.fate));
  const others = accounts.filter(({ write, isUntold }) => !hasSucceeded(write.fate) && !isUntold);
  const isOpen = others.some(({ write }) => write.fate === 'open' || write.fate === 'unknown');
  const lines: readonly ConclusionLine[] = [
    { kind: 'succeeded', text: describe(succeeded, strings) },
    { kind: isOpen ? 'open' : 'lost', text: describe(others, strings) },
  ];
  return { accounts, lines: lines.filter(({ text }) => text !== '') };
}

function tellUnaccepted(
  voice: Voice,
  writes: readonly string[],
  operation: Operation,
  moments: readonly Moment[],
): string {
  const strings = conclusionStrings[voice.language];
  const refusal = findRefusal(voice, operation);
  return refusal === undefined
    ? strings.neverAccepted(writes, findDeadEnd(operation, moments))
    : strings.writeRefused(writes, refusal);
}

/** Without a majority, it does not matter what became of the client's last attempt. */
function withMissingMajority(
  voice: Voice,
  end: Run,
  summary: Summary,
  operation: Operation,
  status: WriteStatus,
): WriteStatus {
  const isUnaccepted = status.fate === 'never-received' && findRefusal(voice, operation) === undefined;
  const missing = isUnaccepted || status.isUnexplained ? findMissingMajority(end, summary, operation) : null;
  if (missing === null) return status;
  const strings = conclusionStrings[voice.language];
  const stuck = (writes: readonly string[]): string => strings.stuckInLogs(writes, status.servers);
  const start = isUnaccepted ? strings.unaccepted : status.fate === 'open' ? stuck : status.say;
  return { ...status, say: (writes) => strings.withoutMajority(start(writes), missing) };
}

/** A write stays open while its request can still arrive. `to` is the server to which a copy is in flight. */
function withRetries(
  status: WriteStatus,
  to: NodeId | undefined,
  isWaiting: boolean,
  strings: ConclusionStrings,
): WriteStatus {
  const { fate, isFinal, servers } = status;
  if ((fate !== 'lost' && fate !== 'never-received') || isFinal === true) return status;
  if (to !== undefined) return { fate: 'open', servers, say: (writes) => strings.inFlight(writes, to) };
  return isWaiting ? { fate: 'open', servers, say: strings.mayBeRetried } : status;
}

function knowledgeOf({ fate, isKnown }: WriteStatus, told: Outcome | null): Knowledge {
  if (isKnown ?? (fate === 'committed' && told === 'ok')) return 'knows';
  return told === 'ok' ? 'acknowledged' : told === 'fail' ? 'failed' : 'unaware';
}

function groupByWording(accounts: readonly Account[]): readonly (readonly Account[])[] {
  return [...Map.groupBy(accounts, (account) => `${account.knowledge} ${account.say([''])}`).values()];
}

export const inLogOrder = (accounts: readonly Account[]): readonly Account[] =>
  accounts.toSorted((a, b) => (a.position ?? 0) - (b.position ?? 0));

const namesOf = (group: readonly Account[]): readonly string[] => [
  ...new Set(inLogOrder(group).map(({ name }) => name)),
];

/** The fate of these writes and what their clients know, in one sentence or two. */
function describeGroup(group: readonly Account[], strings: ConclusionStrings): readonly string[] {
  const { say, knowledge } = group[0]!;
  const fate = say(namesOf(group));
  const clients = group.map(({ write }) => write.client);
  if (knowledge === 'knows' || knowledge === 'acknowledged') return [strings.knowledge[knowledge](fate, clients)];
  return [withFullStop(fate), strings.knowledge[knowledge](clients)];
}

function tellGroup(group: readonly Account[], rank: Rank, strings: ConclusionStrings): Statement {
  const {
    write: { fate },
    harm,
  } = group[0]!;
  const about = group.map(({ write }) => write.op);
  if (harm !== undefined)
    return {
      rank,
      about,
      kind: 'violation',
      ...harm.tell(namesOf(group)),
      ...(harm.sequel && { sequel: harm.sequel }),
    };
  const kind = hasSucceeded(fate) ? 'succeeded' : fate === 'open' || fate === 'unknown' ? 'open' : 'lost';
  const sentences = describeGroup(group, strings);
  const [first, sequel] = sentences;
  const text = joinSentences(sentences);
  const isSplit = sequel !== undefined && rank !== 'state' && displayWidth(text) > WIDEST_HEADLINE;
  if (isSplit) return { rank, about, kind, text: first!, sequel };
  const latest = group.at(-1)!;
  const caughtUp = latest.caughtUp?.() ?? [];
  return {
    rank,
    about,
    kind,
    text,
    isWarning: latest.isWarning === true,
    ...(caughtUp.length > 0 && { sequel: strings.caughtUp(caughtUp, latest.name) }),
  };
}

/** A write that ended before the user's last request belongs to an earlier experiment. */
function rankOf({ write: { fate, told }, knowledge, harm, operation }: Account, last: Operation | null): Rank {
  if (harm !== undefined) return 'harm';
  if (hasSucceeded(fate) || fate === 'unknown' || knowledge === 'knows') return operation === last ? 'result' : 'state';
  if (told !== 'ok' && (operation.returned?.seq ?? Infinity) < (last?.invoked.seq ?? 0)) return 'state';
  return fate === 'open' ? 'blocked' : 'loss';
}

/** The latest writes come first. */
export function writeStatements(
  { language }: Voice,
  accounts: readonly Account[],
  last: Operation | null,
): readonly Statement[] {
  const ranks = accounts.map((account) => rankOf(account, last));
  return [...new Set(ranks)].flatMap((rank) => {
    const groups = groupByWording(accounts.filter(({ isUntold }, index) => ranks[index] === rank && !isUntold));
    return groups
      .slice(-MOST_SENTENCES)
      .toReversed()
      .map((group) => tellGroup(group, rank, conclusionStrings[language]));
  });
}

/** A write that is committed has not failed, even if its client gave up. */
function hasFailed({ write: { fate, told }, harm }: Account): boolean {
  if (harm !== undefined || fate === 'lost' || fate === 'never-received') return true;
  return fate !== 'committed' && (told === 'fail' || told === 'unknown');
}

/** Makes the most important statement about each of the latest lost or failed writes essential. */
export function markFailedWrites(
  statements: readonly Statement[],
  accounts: readonly Account[],
  { background }: EndOfRun,
): readonly Statement[] {
  const visible = statements
    .filter(({ rank }) => rank !== 'detail')
    .toSorted((a, b) => RANKS.indexOf(a.rank) - RANKS.indexOf(b.rank));
  const telling = accounts
    .filter((account) => hasFailed(account) && !background.has(account.write.op))
    .toReversed()
    .flatMap(({ write }) => visible.find(({ about }) => about?.includes(write.op)) ?? []);
  const essential = [...new Set(telling)].slice(0, MOST_ESSENTIAL_FAILURES);
  return statements.map((one) => (essential.includes(one) ? { ...one, isEssential: true } : one));
}

function describe(accounts: readonly Account[], strings: ConclusionStrings): string {
  const groups = groupByWording(accounts);
  const sentences = groups.slice(-MOST_SENTENCES).flatMap((group) => describeGroup(group, strings));
  const rest = groups
    .slice(0, -MOST_SENTENCES)
    .flat()
    .map(({ write }) => write.fate);
  return joinSentences([...sentences, ...(rest.length === 0 ? [] : [strings.otherWrites(countEach(rest))])]);
}
