/** What a lock service can still do after a fault. */
import type { NodeId } from '#model/protocol.ts';
import { contactsOf, isLinkOpen, runningAmong } from '#model/reach.ts';
import type { Prediction } from '#model/story/story.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { fact, isClosed, isTimely, keepsRules } from '#protocols/shared/kit/story/conditions.ts';
import { lockServers, resourceOf } from '#protocols/shared/locks/node/cluster.ts';
import { protectionOf } from '#protocols/shared/locks/node/settings.ts';
import type { LockStoryStrings } from '#protocols/shared/locks/strings/en-story.ts';
import { inForceAmong } from '#protocols/shared/locks/verify/ledger.ts';
import type { LockObserved } from '#protocols/shared/locks/verify/observed.ts';
import { sharedRules } from '#protocols/shared/locks/verify/rules.ts';
import { ableServers, majorityOf, obstacleFor, type Service } from './service.ts';

export type LockExpectation =
  | { readonly kind: 'grants' | 'no-grant' | 'no-update' }
  | { readonly kind: 'cut-off'; readonly clients: readonly NodeId[] }
  | { readonly kind: 'expires'; readonly client: NodeId; readonly lock: string };

interface Situation {
  readonly world: World;
  readonly scenario: Scenario;
  readonly observed: LockObserved;
}

type Strings = LockStoryStrings['outlook'];
type Outlook = readonly Prediction<LockExpectation>[];

export function lockOutlook(service: Service, strings: Strings, now: Situation): Outlook {
  const {
    world,
    observed: { cluster },
  } = now;
  const servers = lockServers(cluster);
  const able = ableServers(service, world, cluster);
  if (able?.length === 0) {
    const text =
      service.grantor === 'server'
        ? strings.noServer(service.leader!.title)
        : strings.noMajority(majorityOf(servers), servers.length);
    return [{ text, isHalt: true, expects: { kind: 'no-grant' } }];
  }
  const hung = servers.filter(
    (id) => service.hasStickyClients && able?.includes(id) === false && world.nodes[id]!.status !== 'down',
  );
  const isWorking = able !== null && hung.length === 0 && isDependable(service, able, now);
  // The lab itself names the clients that reach no server at all.
  const clients = runningAmong(world, cluster.clients).filter(
    (id) => obstacleFor(service, world, cluster, id) === 'cut' && contactsOf(world, id, cluster.servers).length > 0,
  );
  const troubles = [...(isWorking ? silentHolders(service, strings, now) : []), ...resourceOutlook(strings, now)];
  const delayed = service.delayedLocks?.(now.observed, world) ?? [];
  if (delayed.length > 0) troubles.push(fact(strings.delayed(delayed)));
  if (hung.length > 0) troubles.push(fact(strings.mayHang(hung)));
  if (clients.length > 0) troubles.push({ text: strings.cutOff(clients), expects: { kind: 'cut-off', clients } });
  if (service.grantor === 'server' && able!.length > 1) troubles.push(fact(strings.twoMasters(able!)));
  if (!isWorking || troubles.length > 0) return troubles.map((one) => ({ ...one, isProgress: isWorking }));
  const isReduced = service.grantor !== 'server' && able.length < servers.length;
  return [
    { text: isReduced ? strings.majorityGrants(able) : strings.grants, isProgress: true, expects: { kind: 'grants' } },
  ];
}

/** True if nothing stands in the way of these servers. The resource's rules do not affect them. */
function isDependable(
  { grantor }: Service,
  able: readonly NodeId[],
  { world, scenario, observed }: Situation,
): boolean {
  const { cluster, disturbances } = observed;
  const servers = lockServers(cluster);
  if (!keepsRules(scenario, ...sharedRules(true).map(({ id }) => id)) || !isTimely(world, scenario)) return false;
  if (disturbances.some(({ kind }) => kind === 'delay' || kind === 'clock-jump')) return false;
  if (grantor === 'log') return isClosed(world, able, runningAmong(world, servers));
  if (grantor === 'majority') return true;
  return able.length === 1 && contactsOf(world, able[0]!, servers).length > Number(cluster.config['waitReplicas'] ?? 0);
}

function silentHolders(
  { hasLease }: Service,
  strings: Strings,
  { world, observed: { cluster, ledger } }: Situation,
): Outlook {
  const isSilent = (client: NodeId): boolean =>
    world.nodes[client]!.status !== 'up' || !lockServers(cluster).some((id) => isLinkOpen(world, client, id));
  const grants = inForceAmong(ledger.grants).filter(({ client, mode }) => mode === 'exclusive' && isSilent(client));
  const hasDelay = Number(cluster.config['lockDelay'] ?? 0) > 0;
  return grants.map(({ client, lock }) =>
    hasLease?.(cluster) === false
      ? fact(strings.noLease(client, lock))
      : { text: strings.expires(client, lock, hasDelay), expects: { kind: 'expires', client, lock } },
  );
}

function resourceOutlook(strings: Strings, { world, observed: { cluster } }: Situation): Outlook {
  const resource = resourceOf(cluster);
  if (resource === null || protectionOf(cluster) === 'transaction') return [];
  const isServed =
    world.nodes[resource]!.status === 'up' && cluster.clients.some((id) => isLinkOpen(world, id, resource));
  return isServed ? [] : [{ text: strings.noResource(resource), expects: { kind: 'no-update' } }];
}
