/** How a run of the sharded store turned out: which keys are unavailable, and where the shards have moved. */
import { valueAt } from '#base/key-table.ts';
import { at } from '#base/sequence.ts';
import { CATEGORY } from '#model/choice.ts';
import {
  defineConcluder,
  ranked,
  type Concluder,
  type EndOfRun,
  type Statement,
  type Summary,
  type Voters,
} from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { OpId, Plain } from '#model/protocol.ts';
import { commandText } from '#model/strings/en-phrases.ts';
import { identify } from '#model/wording.ts';
import { commandsAfter } from '#protocols/raft/verify/group.ts';
import {
  adminText,
  commandText as printCommand,
  isAdmin,
  isClientCommand,
  shardedSpec,
} from '#protocols/sharded/node/commands.ts';
import { statusOf } from '#protocols/sharded/node/group-log.ts';
import { CONTROLLER, liveShards, membersOf, ownerOf, shardOf } from '#protocols/sharded/node/layout.ts';
import { shortTid } from '#protocols/sharded/node/log-text.ts';
import { keysIn } from '#protocols/sharded/node/machine.ts';
import { commandOf } from '#protocols/sharded/node/state.ts';
import type { ClientCommand, Durable, Message, Replica, RequestId, State } from '#protocols/sharded/node/state.ts';
import { availabilityStrings } from '#protocols/sharded/strings/en-conclusion.ts';
import { committedConfig, groupMachines, holdersOf, type ShardedObserved } from '#protocols/sharded/verify/observer.ts';
import { envIn, leaderIn } from '#protocols/sharded/verify/records.ts';
import { tellStopped } from '#protocols/shared/kit/story/conclusion.ts';
import { keepsRules } from '#protocols/shared/kit/story/conditions.ts';
import { serverConclusionStrings } from '#protocols/shared/kit/strings/en-conclusion.ts';
import { diskOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { isTransaction } from '#protocols/shared/transactions/node/operations.ts';
import { harmStrings } from '#protocols/shared/kit/strings/en-harms.ts';
import { ALL_AVAILABLE, keysInUse, shardedOutlook } from './outlook.ts';

type End = EndOfRun<State, Message, Durable, ShardedObserved>;

/** After one of these has failed, an executed write may be missing from the data. */
const DATA_PROPERTIES = [
  'ServedByOne',
  'ShardKept',
  'OwnerExecutes',
  'Atomic',
  'LeaderCompleteness',
  'StateMachineSafety',
];

export function shardedConcluder(language: Language): Concluder {
  const harms = harmStrings[language];
  return defineConcluder<State, Message, Durable, ShardedObserved>({
    progressOf: ({ groups }) => Object.values(groups).map((replica) => statusOf(replica).applied),
    nameOf: (command, text) => (isClientCommand(command) && !shardedSpec.reads!(command) ? commandText(text) : null),
    harmsIn: () => ({ PreparedLocked: harms.InDoubtLocks, VoteIsLogged: harms.WAL, ToldIsDecided: harms.WAL }),
    summarise: (end) => summarise(end, language),
  });
}

function summarise(end: End, language: Language): Summary {
  const strings = availabilityStrings[language];
  const { world, scenario, observed, operations } = end;
  const config = committedConfig(observed);
  if (config === null) return { statements: [] };
  const asked = operations
    .map(({ command }) => command)
    .filter(isClientCommand)
    .flatMap(keysIn);
  const keys = [...new Set([...keysInUse(world, observed), ...asked])].toSorted();
  const outlook = end.isPredictable ? shardedOutlook(world, scenario, observed, language, keys) : [];
  const obstacles = ranked(
    isUnaffected(end) ? 'state' : 'blocked',
    outlook.filter(({ expects }) => expects?.kind !== 'writable').map(({ text }) => text),
  );
  const available = outlook.filter(({ expects }) => expects?.kind === 'writable').map(({ text }) => text);
  const stopped = tellStopped(end, language);
  const moves = tellLatestMove(end, keys, language);
  const placement = Object.keys(config.groups)
    .map((group) => [group, keys.filter((key) => ownerOf(config, key) === group)] as const)
    .filter(([, own]) => own.length > 0);
  const isUneventful =
    outlook.some(({ id }) => id === ALL_AVAILABLE) && placement.length > 0 && moves.length + stopped.length === 0;
  const node = leaderIn(world, ownerOf(config, keys[0] ?? 'a') ?? CONTROLLER);
  return {
    statements: [
      ...tellHarm(end, language),
      ...obstacles,
      ...moves,
      ...tellTransaction(end, language),
      ...ranked('state', isUneventful ? [strings.placement(placement)] : available),
      ...stopped,
    ],
    stuck: [],
    statusOf: writeStatuses(end, language),
    votersFor: (command) => votersFor(end, command),
    suggestions:
      node === null
        ? []
        : (['move', 'crash'] as const).map((kind) => ({ kind, node, question: identify(strings.questions)[kind] })),
    answer({ kind }) {
      if (kind === 'move')
        return moves.find(({ about }) => about?.includes(end.lastRequest?.op ?? '')) ?? obstacles[0] ?? null;
      return kind === 'crash' ? (obstacles[0] ?? ranked('answer', available)[0] ?? null) : null;
    },
  };
}

/** The groups that own the command's keys. After a move, others may have owned them at the time of the request. */
function votersFor({ world, scenario, observed }: End, command: Plain): readonly Voters[] {
  const [env, config] = [envIn(world), committedConfig(observed)];
  if (env === null || config === null || !isClientCommand(command) || !keepsRules(scenario)) return [];
  const { machine } = observed.groups[CONTROLLER]!;
  const configs = machine.kind === 'controller' ? machine.configs : [];
  return keysIn(command).flatMap((key) => {
    const owner = ownerOf(config, key);
    const hasMoved = configs.some((one) => (ownerOf(one, key) ?? owner) !== owner);
    return owner === null || hasMoved ? [] : [{ nodes: membersOf(env, owner) }];
  });
}

/** Whether the user's last request began after every fault, and has succeeded. A move can still be stuck after that. */
function isUnaffected({ lastRequest, moments }: End): boolean {
  if (lastRequest?.returned?.outcome !== 'ok' || isAdmin(lastRequest.command)) return false;
  return moments
    .slice(lastRequest.invoked.seq)
    .every(({ choice, refused }) => refused !== null || CATEGORY[choice!.type] !== 'fault');
}

/** The checker's own sentence is clear enough for the other properties. */
function tellHarm({ failures, operations }: End, language: Language): readonly Statement[] {
  const { harms } = availabilityStrings[language];
  return failures.flatMap(({ name, params }): readonly Statement[] => {
    const { client, seq, group, shard } = params as RequestId & { group: string; shard: number };
    const request = operations.find(({ op }) => op === `${client}.${seq}`);
    if (request === undefined || (name !== 'ExactlyOnce' && name !== 'OwnerExecutes')) return [];
    const harm = harms[name](client, printCommand(request.command), group, shard);
    return [{ rank: 'harm', kind: 'violation', about: [request.op], ...harm }];
  });
}

/** The latest transaction that wrote to several groups, if all of them have committed it. */
function tellTransaction(
  { observed: { obeyed, holding }, operations, failures }: End,
  language: Language,
): readonly Statement[] {
  const request = operations.findLast(({ command }) => isTransaction(command) && !shardedSpec.reads!(command));
  const tid = Object.keys(obeyed).findLast((one) => shortTid(one) === request?.op);
  if (
    tid === undefined ||
    request?.returned?.outcome !== 'ok' ||
    failures.length > 0 ||
    Object.keys(holding).length > 0
  )
    return [];
  const text = availabilityStrings[language].committed(commandText(printCommand(request.command)));
  return [{ rank: 'state', kind: 'succeeded', about: [request.op], text }];
}

/** The shards that the newest configuration has reassigned, and whether their new owners serve them yet. */
function tellLatestMove(
  { observed, operations }: End,
  keys: readonly string[],
  language: Language,
): readonly Statement[] {
  const { machine } = observed.groups[CONTROLLER]!;
  const [before, config] = machine.kind === 'controller' ? machine.configs.slice(-2) : [];
  if (before === undefined || config === undefined) return [];
  const moved = liveShards(config).filter(
    (shard) => (before.owners[shard] ?? config.owners[shard]) !== config.owners[shard],
  );
  const hasArrived = moved.every((shard) =>
    holdersOf(observed, shard).some(([group, { state }]) => group === config.owners[shard] && state === 'serving'),
  );
  if (moved.length === 0) return [];
  const request = operations.findLast(
    ({ command, returned }) => isAdmin(command) && adminText(command) === config.by && returned?.outcome !== 'fail',
  );
  const isAtOwner = (key: string): boolean =>
    holdersOf(observed, shardOf(config, key)).some(
      ([group, { data }]) => group === ownerOf(config, key) && valueAt(data, key) !== undefined,
    );
  const text = availabilityStrings[language][hasArrived ? 'moved' : 'assigned'](
    moved,
    keys.filter((key) => moved.includes(shardOf(config, key)) && (!hasArrived || isAtOwner(key))),
    moved.map((shard) => config.owners[shard]!),
  );
  return [{ rank: 'state', text, about: request === undefined ? [] : [request.op] }];
}

/** The operations whose entries are in a log or a message, at an index that their group has not applied yet. */
function unappliedOperations({ world, observed }: End): readonly OpId[] {
  return Object.entries(observed.groups).flatMap(([group, { applied }]) => {
    const holders = Object.values(world.nodes).flatMap(
      (record) => memoryOf(record)?.groups[group]?.raft ?? diskOf(record)?.groups[group] ?? [],
    );
    const messages = world.packets.flatMap(({ message }) =>
      message?.type === 'Raft' && message.group === group ? [message.message] : [],
    );
    const commands = commandsAfter(applied, holders, messages).map((command) => commandOf(command));
    return commands.flatMap((command) => (command.kind === 'client' ? [`${command.client}.${command.seq}`] : []));
  });
}

function writeStatuses(end: End, language: Language): Summary['statusOf'] {
  const { world, scenario, observed, failures, isPredictable } = end;
  const [strings, shared] = [availabilityStrings[language], serverConclusionStrings[language]];
  const isDamaged = failures.some(({ name }) => DATA_PROPERTIES.includes(name));
  const undecided = [...groupMachines(observed)]
    .flatMap(([, { prepared }]) => Object.keys(prepared))
    .filter((tid) => observed.outcomes[tid] === undefined)
    .map(shortTid);
  const unapplied = unappliedOperations(end);
  return ({ op, command, told, hasReachedServer }) => {
    if (!hasReachedServer) return null;
    if (told === 'fail') return { fate: 'lost', servers: [], isFinal: true, isKnown: true, say: strings.refused };
    if (isDamaged || !isPredictable)
      return { fate: 'unknown', servers: [], say: shared.unknown, isUntold: isDamaged && told === 'ok' };
    const [client, seq] = op.split('.');
    const counts = observed.executed[client!];
    const isExecuted = counts !== undefined && (at(counts, Number(seq) - 1) ?? 0) > 0;
    const hasApplied = ({ machine }: Replica): boolean =>
      machine.kind === 'group' &&
      (machine.shards[shardOf(machine.config, keysIn(command as ClientCommand)[0]!)]?.sessions[client!]?.seq ?? 0) >=
        Number(seq);
    const servers = scenario.servers.filter((node) =>
      Object.values(memoryOf(world.nodes[node])?.groups ?? {}).some(hasApplied),
    );
    if (isExecuted) return { fate: 'committed', servers, say: shared.committed };
    if (undecided.includes(op)) return { fate: 'open', servers: [], say: strings.inDoubt };
    if (unapplied.includes(op)) return { fate: 'open', servers: [], say: strings.notExecuted };
    // The lab keeps it open while the client may retry, or a copy of its request is in flight.
    return { fate: 'lost', servers: [], say: strings.neverExecuted, isUnexplained: true };
  };
}
