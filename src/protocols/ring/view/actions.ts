/** The requests on the card of a server of the ring. */
import type { ActionContext, ActionOffer, Actions, RouteContext } from '#model/actions.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf, runningAmong, runningStates } from '#model/reach.ts';
import { isAdmin, isRingCommand, isWrite } from '#protocols/ring/node/commands.ts';
import { statusOf, type Status } from '#protocols/ring/node/membership.ts';
import { positionOf, routesOf } from '#protocols/ring/node/routes.ts';
import { booleanSetting, conflicts, quorumOf } from '#protocols/ring/node/settings.ts';
import type { ServerState } from '#protocols/ring/node/state.ts';
import { readBeforeWrite } from '#protocols/ring/read-first.ts';
import { ringCommands } from '#protocols/ring/text/commands.ts';
import { keyValueOffers } from '#protocols/shared/client/view/actions.ts';
import { opOf } from '#protocols/shared/kit/node/command.ts';

export const ringActions: Actions = {
  offers(to, context) {
    if (context.world.nodes[to]!.status === 'down') return removalOffers(to, context);
    const status = statusAt(to, to, context);
    if (status === 'gone') return [{ kind: 'join', request: { to, command: `join ${to}` } }];
    const offers = keyValueOffers(to, context).map((offer) =>
      offer.kind === 'write'
        ? {
            ...offer,
            request: {
              ...offer.request!,
              readFirst: (client: NodeId) => missingRead(client, context, context.keys?.[0] ?? 'x'),
            },
          }
        : offer,
    );
    return status === 'normal' ? [...offers, { kind: 'remove', request: { to, command: `leave ${to}` } }] : offers;
  },
  route(command, context) {
    if (!isRingCommand(command)) return null;
    const { world, scenario } = context;
    const members = runningAmong(world, scenario.servers).filter((id) => statusAt(id, id, context) === 'normal');
    if (isAdmin(command))
      return {
        servers:
          command.op === 'remove' ? members.filter((id) => id !== command.node) : runningAmong(world, [command.node]),
      };
    const stateOf = (id: NodeId) => world.nodes[id]!.state as ServerState;
    const replicasAt = (id: NodeId) =>
      routesOf(stateOf(id).env, stateOf(id).disk.ring).at(positionOf(command.key)).natural;
    const servers = members.filter((id) => {
      const { env } = stateOf(id);
      if (booleanSetting(env, 'smartClients') && !replicasAt(id).includes(id)) return false;
      const reached = contactsOf(world, id, booleanSetting(env, 'sloppy') ? members : replicasAt(id));
      return reached.length >= quorumOf(env, isWrite(command) ? 'put' : 'get');
    });
    const readFirst = (client: NodeId) => missingRead(client, context, command.key);
    const keepsSiblings = members.every((id) => conflicts(stateOf(id).env) === 'siblings');
    const replacesVersions = isWrite(command) && !command.blind && keepsSiblings;
    return { servers, fallbacks: members, ...(replacesVersions && { readFirst }) };
  },
  adaptExample(example, context) {
    if (opOf(ringCommands.parse(example)) !== 'join') return example;
    const spare = runningAmong(context.world, context.scenario.servers).find(
      (id) => statusAt(id, id, context) === 'gone',
    );
    return spare === undefined ? null : `join ${spare}`;
  },
};

function missingRead(client: NodeId, { world, scenario }: RouteContext, key: string): string | null {
  return readBeforeWrite(key, world.nodes[client]?.state, runningStates(world, scenario.servers));
}

/** The status of `server` as far as `observer` knows. */
function statusAt(observer: NodeId, server: NodeId, { world }: RouteContext): Status {
  return statusOf((world.nodes[observer]!.state as ServerState).disk.ring, server);
}

/** A server that is down cannot announce that it leaves, so the best-connected member removes it. */
function removalOffers(server: NodeId, context: ActionContext): readonly ActionOffer[] {
  const { world, scenario } = context;
  const members = runningAmong(world, scenario.servers).filter((id) => statusAt(id, id, context) === 'normal');
  const reach = (id: NodeId): number => contactsOf(world, id, members).length;
  const [to] = members.toSorted((a, b) => reach(b) - reach(a));
  if (to === undefined) return [{ kind: 'remove', refused: { kind: 'no-member' } }];
  return statusAt(to, server, context) === 'gone'
    ? []
    : [{ kind: 'remove', request: { to, command: `remove ${server}` } }];
}
