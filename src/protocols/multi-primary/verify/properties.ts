/** The properties of multi-primary replication, and the rules that they depend on. */
import { keyCount, valueAt } from '#base/key-table.ts';
import { diskFaultIn } from '#model/cause.ts';
import { exemptionOf, type Exemption } from '#model/property.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { overdue } from '#protocols/shared/kit/verify/liveness.ts';
import {
  firstViolation,
  propertiesFromTable,
  propertyMakers,
  type PropertyEntry,
  type PropertyParamsOf,
} from '#protocols/shared/kit/verify/properties.ts';
import { faultFreePremise, latencyIn } from '#protocols/shared/kit/verify/fault-free.ts';
import { guarded, rulesIn, type RuleTable } from '#protocols/shared/kit/verify/rules.ts';
import { commandText, isCommand } from '#protocols/multi-primary/node/commands.ts';
import { valueOf, valueText } from '#protocols/multi-primary/node/copy.ts';
import { DEMERS, SHAPIRO, THOMAS } from '#protocols/multi-primary/node/notes.ts';
import { keepsSiblings, numberSetting, type RuleName } from '#protocols/multi-primary/node/settings.ts';
import type { Durable, Message, State } from '#protocols/multi-primary/node/state.ts';
import { includes } from '#protocols/multi-primary/node/vector.ts';
import type { LostWrite } from './lost-writes.ts';
import {
  findDiffering,
  haveSameUpdates,
  HEALTHY,
  isDiffering,
  listDiffering,
  storeOf,
  type ClusterMoment,
  type ClusterWorld,
  type Observed,
} from './observer.ts';
import { hasSeen, listUpdates, totalSeen, type Loss } from './updates.ts';

const { always, converges, sometimes, where, withBystanders } = propertyMakers<State, Message, Durable, Observed>();

const COMMIT_LOG = 'Cassandra with commitlog_sync=batch, which is not its default';

const copyOn = (world: ClusterWorld, server: NodeId, key: string) => valueAt(storeOf(world, server), key);
const changesStore = (_moment: unknown, _was: unknown, { change }: Observed): boolean => change !== null;

/** In this time every server asks each of the others once, and gets its response. */
function convergenceLimit(observed: Observed, world: ClusterWorld): Millis {
  const round = Math.ceil(numberSetting(observed, 'syncEvery') * 1.2 * HEALTHY.drift);
  return (observed.servers.length - 1) * round + 3 * Math.max(100, latencyIn(world));
}

/** The other servers that have received the same updates of a key that this event changed. */
function twinsOf(node: NodeId | null, world: ClusterWorld, { change, servers }: Observed) {
  return (change?.keys ?? []).flatMap((key) =>
    servers
      .filter((other) => other !== node && haveSameUpdates(copyOn(world, node!, key), copyOn(world, other, key)))
      .map((other) => ({ key, other })),
  );
}

type Entry<T> = PropertyEntry<State, Message, Durable, Observed, T>;

/** A successful response must give the value of the server's copy, or acknowledge the update that it has just stored. */
function wrongReply({ node, packet, effects, world }: ClusterMoment, { change }: Observed) {
  const request = packet?.message;
  if (request?.type !== 'ClientRequest' || !isCommand(request.command)) return null;
  const { command, client, seq } = request;
  return firstViolation(effects, (effect) => {
    if (effect.type !== 'send' || effect.message.type !== 'ClientReply' || effect.message.status !== 'ok') return null;
    const { result } = effect.message;
    const copy = copyOn(world, node!, command.key);
    const isRight =
      command.op === 'get'
        ? JSON.stringify(result) === JSON.stringify(valueOf(copy))
        : result === false
          ? command.op === 'decrement' && Number(valueOf(copy)) < command.value
          : commandText(change?.accepted?.write ?? null) === commandText(command);
    // A crash in this step may have taken the copy that the response was based on.
    if (isRight || world.nodes[node!]!.state === null) return null;
    return { node: node!, op: `${client}.${seq}`, request: commandText(command), excuse: null };
  });
}

const noLostUpdate: Entry<Loss | NonNullable<ReturnType<typeof wrongReply>>> = {
  ...always(SHAPIRO, (moment, _was, observed) => {
    const { change } = observed;
    const losses = change?.losses ?? [];
    return wrongReply(moment, observed) ?? losses.find(({ excuse }) => excuse === null) ?? losses[0] ?? null;
  }),
  appliesTo: changesStore,
  severity: 2,
  exemption: ({ excuse }) => (excuse === null ? null : exemptionOf(String(excuse))),
  lostWriteExemption: (observed) =>
    observed.fates.lost.length > 0 ? null : exemptionOf(keepsSiblings(observed) ? 'type-conflict' : 'last-writer-wins'),
};

/** A crash must not leave an acknowledged update only in a message, although that message may still arrive. */
function forgottenInCrash(moment: ClusterMoment, was: ClusterWorld, { change, updates, servers }: Observed) {
  const { node, world } = moment;
  return firstViolation(change === null || diskFaultIn(moment) !== null ? [] : change.keys, (key) => {
    const vectorOn = (server: NodeId, when = world) => copyOn(when, server, key)?.vector ?? {};
    if (includes(vectorOn(node!), vectorOn(node!, was))) return null;
    const gone = listUpdates(valueAt(updates, key), vectorOn(node!, was)).find(
      (update) => update.isAcknowledged && !servers.some((server) => hasSeen(vectorOn(server), update)),
    );
    return gone === undefined ? null : { node: node!, op: gone.op, command: commandText(gone.write), fault: null };
  });
}

const acknowledgedWritesSurvive: Entry<Omit<LostWrite, 'loss'>> = {
  ...always(COMMIT_LOG, (moment, was, observed) => {
    const erased = observed.fates.fresh.find(({ loss }) => loss === null);
    if (erased === undefined) return forgottenInCrash(moment, was, observed);
    const { node, op, command, fault } = erased;
    return { node, op, command, fault };
  }),
  appliesTo: changesStore,
  exemption: ({ fault }) => fault as Exemption | null,
};

/** It fails as soon as the decrement is accepted, although no server can see that before the copies are merged. */
const nonNegativeCounters: Entry<{ node: NodeId; key: string; total: number; known: number }> = {
  ...always(`${SHAPIRO}, non-negative counter`, 'facts', ({ node }, _was, { change }) => {
    const update = change?.accepted;
    if (update?.write.op !== 'decrement') return null;
    const [total, known] = [update.soFar.total, totalSeen(update, update.vector)];
    return total < 0 ? { node: node!, key: update.write.key, total, known } : null;
  }),
  appliesTo: (_moment, _was, { change }) => change?.accepted?.write.op === 'decrement',
  severity: 3,
  exemption: ({ known }) => (Number(known) >= 0 ? exemptionOf('concurrent-decrements') : null),
};

const PROPERTIES = {
  // A replaced disk can lose updates, but the copies must still agree on the others.
  Convergence: {
    isBystander: () => true,
    meetsDeadline: (_moment: unknown, _was: unknown, { updates, differing }: Observed) =>
      keyCount(differing) === 0 && keyCount(updates) > 0,
    unmetPremise: (world: ClusterWorld) => faultFreePremise(world, HEALTHY),
    ...converges(DEMERS, ({ world }, _was, observed) => {
      const { servers, differing, faultFreeSince, lastUpdateAt } = observed;
      if (keyCount(differing) === 0) return null;
      const since = overdue(world.now, convergenceLimit(observed, world), faultFreeSince, lastUpdateAt);
      if (since === null) return null;
      const key = listDiffering(observed)[0]!;
      return { key, node: servers[0]!, other: findDiffering(world, servers, key)!, since };
    }),
  },
  StrongConvergence: withBystanders(
    where(
      ({ node, world }, _was, observed) => twinsOf(node, world, observed).length > 0,
      always(SHAPIRO, 'states', ({ node, world }, _was, observed) =>
        firstViolation(twinsOf(node, world, observed), ({ key, other }) => {
          const [mine, theirs] = [valueText(copyOn(world, node!, key)), valueText(copyOn(world, other, key))];
          return mine === theirs ? null : { node: node!, other, key, mine, theirs };
        }),
      ),
    ),
    () => true,
  ),
  NoLostUpdate: noLostUpdate,
  AcknowledgedWritesSurvive: acknowledgedWritesSurvive,
  NonNegativeCounters: nonNegativeCounters,
  Siblings: sometimes('Almeida et al. 2014', 'states', ({ node, world }, _was, { change }) =>
    firstViolation(change?.keys ?? [], (key) => {
      const copy = copyOn(world, node!, key);
      const hasSiblings = copy?.type === 'register' && Array.isArray(valueOf(copy));
      return hasSiblings ? { node: node!, key, value: valueText(copy) } : null;
    }),
  ),
  Replicated: sometimes(DEMERS, 'states', ({ node, world }, _was, observed) =>
    firstViolation(observed.change?.keys ?? [], (key) =>
      isDiffering(observed, key) || copyOn(world, node!, key) === undefined ? null : { key },
    ),
  ),
};

export type PropertyParams = PropertyParamsOf<typeof PROPERTIES>;

export const ALL_PROPERTIES = propertiesFromTable(PROPERTIES);

export const RULES = rulesIn({
  'merge-copies': guarded(SHAPIRO, 'StrongConvergence', 'Convergence', 'NoLostUpdate'),
  'tie-break': guarded(THOMAS, 'StrongConvergence', 'Convergence'),
  tombstones: guarded(`${DEMERS} §2`, 'NoLostUpdate', 'StrongConvergence'),
  'per-server-counts': guarded(`${SHAPIRO}, G-Counter`, 'NoLostUpdate'),
  'separate-decrements': guarded(`${SHAPIRO}, PN-Counter`, 'NoLostUpdate', 'StrongConvergence'),
  'observed-remove': guarded(`${SHAPIRO}, OR-Set`, 'NoLostUpdate'),
  'anti-entropy': guarded(DEMERS, 'Convergence'),
  'persist-before-ack': guarded(COMMIT_LOG, 'AcknowledgedWritesSurvive', 'NoLostUpdate', 'StrongConvergence'),
} satisfies RuleTable<RuleName, keyof PropertyParams>);
