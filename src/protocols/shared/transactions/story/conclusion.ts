/** What the conclusions of two-phase and three-phase commit say about their transactions. */
import { ranked, type EndOfRun, type Statement, type Summary } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { NodeId, Plain } from '#model/protocol.ts';
import { compareNodes } from '#model/strings/en-phrases.ts';
import { serverConclusionStrings } from '#protocols/shared/kit/strings/en-conclusion.ts';
import { isTransaction, readsOnly, type TransactionId } from '#protocols/shared/transactions/node/operations.ts';
import { operationOf } from '#protocols/shared/transactions/node/placement.ts';
import { commitConclusionStrings, type Name } from '#protocols/shared/transactions/strings/en-conclusion.ts';
import { transactionCommands } from '#protocols/shared/transactions/text/commands.ts';

type Decision = 'commit' | 'abort';
type Nodes = readonly NodeId[];

export interface Transaction {
  readonly tid: TransactionId;
  readonly coordinator: NodeId;
  readonly began: number;
  /** Both of them if atomicity is violated. */
  readonly outcomes: Set<Decision>;
  readonly appliedBy: Set<NodeId>;
  /** The first outcome that each participant applied. */
  readonly sides: Map<NodeId, Decision>;
  /** The last server that decided each outcome. */
  readonly deciders?: Map<Decision, NodeId>;
}

export function resultOf({ outcomes }: Transaction): Decision | 'open' | 'mixed' {
  return outcomes.size > 1 ? 'mixed' : ([...outcomes][0] ?? 'open');
}

const isWrite = (command: Plain): boolean => isTransaction(command) && !readsOnly(command.ops);

export function nameTransaction(command: Plain, text: string, language: Language): string | null {
  return isWrite(command) ? commitConclusionStrings[language].transaction(text) : null;
}

/** What a sentence calls this transaction. It needs no name if there is no other one, and no request for one. */
export function nameAmongOthers({ operations }: EndOfRun, transaction: Transaction, language: Language): Name {
  const requests = operations.filter(({ command }) => isTransaction(command));
  const own = requests.find(({ op }) => op === operationOf(transaction));
  if (own === undefined || requests.length === 1) return null;
  return commitConclusionStrings[language].transaction(transactionCommands.print(own.command));
}

/**
 * Tells the latest split outcome, the `straggler` that ended after the last transaction, and that last one. `causeOf` says
 * why one was split or aborted.
 */
export function tellOutcomes(
  end: EndOfRun,
  transactions: readonly Transaction[],
  straggler: TransactionId | undefined,
  causeOf: (transaction: Transaction) => string | null,
  language: Language,
): readonly Statement[] {
  if (transactions.length === 0) return ranked('state', [commitConclusionStrings[language].none]);
  const told = new Set([
    transactions.findLast((one) => resultOf(one) === 'mixed'),
    transactions.find(({ tid }) => tid === straggler),
    transactions.at(-1),
  ]);
  return [...told].flatMap((one) => (one === undefined ? [] : [tellOutcome(end, one, causeOf(one), language)]));
}

/** Null unless the coordinator has crashed, and none of its messages since the beginning has arrived or still can. */
function causeOfSilence(
  { moments, world, scenario }: EndOfRun,
  { coordinator, began }: Transaction,
  language: Language,
): string | null {
  if (world.nodes[coordinator]!.status !== 'down') return null;
  const isHeard = [...moments.slice(began).map(({ packet }) => packet), ...world.packets].some(
    (packet) => packet?.from === coordinator && packet.seq >= began && scenario.servers.includes(packet.to),
  );
  return isHeard ? null : commitConclusionStrings[language].causes.unheard(coordinator);
}

function tellOutcome(end: EndOfRun, transaction: Transaction, cause: string | null, language: Language): Statement {
  const strings = commitConclusionStrings[language];
  const result = resultOf(transaction);
  const op = operationOf(transaction);
  const name = nameAmongOthers(end, transaction, language);
  if (result === 'mixed') {
    const side = (decision: Decision): Nodes => {
      const applied = [...transaction.sides].flatMap(([node, one]) => (one === decision ? [node] : []));
      const decider = transaction.deciders?.get(decision);
      return applied.length > 0 || decider === undefined ? applied : [decider];
    };
    return {
      rank: 'harm',
      kind: 'violation',
      about: [op],
      ...strings.split(name, side('commit'), side('abort'), cause),
    };
  }
  const text =
    result === 'commit'
      ? strings.headlines.commit(name, [...transaction.appliedBy])
      : strings.headlines[result](name, result === 'open' ? causeOfSilence(end, transaction, language) : cause);
  const operation = end.operations.find((one) => one.op === op);
  // The lab's own sentence about a read has its result.
  if (result === 'commit' && operation !== undefined && !isWrite(operation.command)) return { rank: 'detail', text };
  const isUnaware = operation?.returned?.outcome === 'unknown';
  return {
    rank: 'state',
    about: [op],
    text,
    ...(isUnaware && { sequel: serverConclusionStrings[language].unaware(operation.client) }),
  };
}

export function writeStatuses(
  transactions: readonly Transaction[],
  isFinal: (aborted: Transaction) => boolean,
  language: Language,
): Summary['statusOf'] {
  const strings = commitConclusionStrings[language];
  const byOperation = Map.groupBy(transactions, operationOf);
  return ({ op, told }) => {
    const attempts = byOperation.get(op);
    if (attempts === undefined) return null;
    const results = attempts.map(resultOf);
    const servers = [...new Set(attempts.flatMap(({ appliedBy }) => [...appliedBy]))].toSorted(compareNodes);
    if (results.includes('mixed')) return { fate: 'unknown', servers, say: strings.mixed };
    if (results.includes('commit'))
      return { fate: 'committed', servers, say: serverConclusionStrings[language].committed };
    if (results.includes('open')) return { fate: 'open', servers, say: strings.open };
    return {
      fate: 'lost',
      servers,
      say: strings.aborted,
      isFinal: isFinal(attempts.at(-1)!),
      isKnown: told === 'fail',
    };
  };
}
