/** The requests on a Raft server's card. */
import type { Actions, Admission, RouteContext } from '#model/actions.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf, runningAmong } from '#model/reach.ts';
import { serversIn } from '#model/servers.ts';
import { isQuorum, membersOf } from '#protocols/raft/node/configuration.ts';
import { FORCE_NEW_CLUSTER } from '#protocols/raft/node/force.ts';
import type { Durable, Message, ServerState, State } from '#protocols/raft/node/state.ts';
import { isTrueQuorum, leadersOf, memoryOf, topLeader, type RaftWorld } from '#protocols/raft/verify/records.ts';
import { keyValueOffers, membershipOffer } from '#protocols/shared/client/view/actions.ts';
import { serversWithQuorum } from '#protocols/shared/client/view/routes.ts';

type Context = RouteContext<State, Message, Durable>;

export const raftActions: Actions<State, Message, Durable> = {
  offers(server, context) {
    const leader = operatedLeader(context.world);
    const members = leader === null ? [] : membersOf(leader.config);
    return [
      ...keyValueOffers(server, context),
      membershipOffer(server, leader?.env.self, members),
      ...(isSurvivor(server, context) ? [{ kind: 'force', operation: FORCE_NEW_CLUSTER } as const] : []),
    ];
  },
  admit,
  route: (_command, context) => ({
    ...serversWithQuorum(context, ({ env, config: own }, contacts) => {
      // A removed server may not know that it has been removed.
      const config = operatedLeader(context.world)?.config ?? own;
      return membersOf(config).includes(env.self) && isQuorum(env, config, (id) => contacts.includes(id));
    }),
    electsLeader: true,
  }),
};

/** An operator who has forced a new cluster works with that one, even if the old one is in a later term. */
function operatedLeader(world: RaftWorld): ServerState | null {
  const forced = [...leadersOf(world)].filter(({ config }) => config.expelled !== undefined);
  return forced.toSorted((a, b) => b.currentTerm - a.currentTerm)[0] ?? topLeader(world);
}

/** Whether the running server reaches a majority of its voters, not counting `without`. */
function hasMajority({ env, config }: ServerState, world: RaftWorld, without: NodeId | null = null): boolean {
  const voters = config.voters.filter((id) => id !== without);
  return isTrueQuorum({ ...config, voters }, (id) => contactsOf(world, env.self, [id]).length > 0);
}

/** True for a running member that cannot reach a majority. */
function isSurvivor(server: NodeId, { world }: Context): boolean {
  const state = world.nodes[server]!.status === 'up' ? memoryOf(world.nodes[server]) : null;
  return state !== null && membersOf(state.config).includes(server) && !hasMajority(state, world);
}

/** The old member is removed first, as etcd requires, unless it is the only voter. */
function admit(server: NodeId, replaced: NodeId | null, { world, scenario }: Context): Admission {
  const leader = operatedLeader(world);
  const states = runningAmong(world, serversIn(world, scenario))
    .map((id) => memoryOf(world.nodes[id])!)
    .toSorted((a, b) => Number(b === leader) - Number(a === leader) || b.commitIndex - a.commitIndex);
  const asked = states.find((state) => hasMajority(state, world)) ?? states[0];
  const { voters = [], learners = [] } = asked?.config ?? {};
  const addition = `${learners.includes(replaced!) ? 'learner' : 'add'} ${server}`;
  const removal = replaced === null ? [] : [`remove ${replaced}`];
  const isOnlyVoter = voters.join() === replaced;
  return {
    to: asked?.env.self ?? scenario.servers[0]!,
    commands: isOnlyVoter ? [addition, ...removal] : [...removal, addition],
    hasMajority:
      asked !== undefined && hasMajority(asked, world) && (isOnlyVoter || hasMajority(asked, world, replaced)),
  };
}
