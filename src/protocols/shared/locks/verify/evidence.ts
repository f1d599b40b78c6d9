/** Finds the failures that wrong claims would hide, in the resource's disk and in what the clients received. */
import type { NodeId } from '#model/protocol.ts';
import { firstViolation } from '#protocols/shared/kit/verify/properties.ts';
import { conflict } from '#protocols/shared/locks/node/commands.ts';
import type { ResourceDisk, ResourceMessage } from '#protocols/shared/locks/node/resource.ts';
import { sureAmong } from './beliefs.ts';
import { accessOf, endedGrants, type BreachParams } from './breaches.ts';
import { grantNamed, type GrantRecord } from './ledger.ts';
import type { LockObserved, LockProperty } from './observed.ts';
import type { ServiceProperty } from './properties.ts';
import { clientOf, type LockMoment, type LockWorld } from './records.ts';

type Check<P extends LockProperty> = (
  moment: LockMoment,
  was: LockWorld,
  observed: LockObserved,
) => BreachParams[P] | null;

/** The synced lists of the resource, or of a database that stores them beside its locks. */
function listsOn({ nodes }: LockWorld, node: NodeId): ResourceDisk | undefined {
  const { durable } = nodes[node]!;
  return durable?.kind === 'resource' ? durable : (durable as { readonly lists?: ResourceDisk } | null)?.lists;
}

const updatesIn = (lists: ResourceDisk | undefined, lock: string): readonly string[] =>
  lists?.items[lock]?.value.match(/\S+/g) ?? [];

/** When a write is first acknowledged, the disk must have it, and every update that it had before. */
const findLostUpdate: Check<'NoLostUpdate'> = ({ node, packet, effects, world }, was, observed) =>
  firstViolation(effects, (effect) => {
    if (effect.type !== 'send' || effect.message.type !== 'ResourceWritten') return null;
    const client = effect.to;
    const { seq } = effect.message as ResourceMessage;
    const [before, after] = [listsOn(was, node!), listsOn(world, node!)];
    const latest = before?.latest[client];
    const lock = (packet?.message as { readonly lock?: string } | undefined)?.lock ?? accessOf(observed)?.lock;
    if (after === undefined || lock === undefined || (latest?.seq === seq && latest.did === 'written')) return null;
    const op = `${client}.${seq}`;
    if (after.items[lock]?.value === `${before?.items[lock]?.value} ${op}`) return null;
    const kept = new Set(updatesIn(after, lock));
    const overwritten = [...updatesIn(before, lock), op].filter((update) => !kept.has(update));
    return overwritten.length === 0 ? null : { client, lock, overwritten };
  });

/** Compares the tokens that the clients received. A grant without a token of its own has no fixed order. */
const findOldToken: Check<'TokensRise'> = ({ world }, _was, { beliefs, ledger }) =>
  firstViolation(sureAmong(beliefs), ({ client, lock, mode, token, grant: id, from }) => {
    const grant = from === world.now ? grantNamed(ledger, id) : undefined;
    if (grant?.token == null || token === null) return null;
    return firstViolation(beliefs, (other) => {
      if ((other.token ?? -1) < token || other.lock !== lock || !conflict(mode, other.mode)) return null;
      const earlier = grantNamed(ledger, other.grant);
      if (earlier?.token == null || earlier.serial >= grant.serial) return null;
      return { client, lock, token, other: other.client, earlier: other.token };
    });
  });

function isStillUsed({ client, lock, id }: GrantRecord, { nodes }: LockWorld): boolean {
  const belief = clientOf(nodes[client])?.beliefs[lock];
  return belief?.grant.id === id && belief.ignored === undefined;
}

/** A release needs a holder that has let go, and an intervention needs an operator. A torn step may give no reason. */
const findFalseEnding: Check<'EndsRightly'> = ({ choice, world }, _was, observed) =>
  firstViolation(endedGrants(observed), (grant) => {
    const { client, lock, end } = grant;
    const isFalse =
      end!.why === 'operator'
        ? !observed.disturbances.some(({ kind }) => kind === 'operator')
        : end!.why === 'released' && isStillUsed(grant, world);
    if (!isFalse || choice === null || 'cut' in choice) return null;
    return { client, lock, why: choice.type === 'crash' ? ('lost' as const) : ('removed' as const), by: null };
  });

const CHECKS: { readonly [property: string]: ServiceProperty['check'] } = {
  NoLostUpdate: findLostUpdate,
  TokensRise: findOldToken,
  EndsRightly: findFalseEnding,
};

export function withEvidence(property: ServiceProperty): ServiceProperty {
  const check = CHECKS[property.name];
  if (check === undefined) return property;
  return {
    ...property,
    check: (moment, was, observed) => property.check(moment, was, observed) ?? check(moment, was, observed),
  };
}
