/** Bugs that the random tests must find. Each one wraps the steps of a correct protocol. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import type * as Paxos from '#protocols/paxos/node/state.ts';
import { termAt, truncatedFrom } from '#protocols/raft/node/log.ts';
import type * as Raft from '#protocols/raft/node/state.ts';
import { routesOf } from '#protocols/ring/node/routes.ts';
import type * as Ring from '#protocols/ring/node/state.ts';
import { withBug } from './planted-bug.ts';
import { withStep } from './planted-effects.ts';

/** A server keeps a configuration whose entry was truncated. */
function keepConfiguration(raft: ProtocolPlugin): ProtocolPlugin {
  return withBug<Raft.State>(raft, ([state, effects], before) => {
    if (state.kind !== 'server' || before.kind !== 'server') return [state, effects];
    const { config, configIndex } = before;
    const isReverted = state.configIndex < configIndex && state.snapshot.lastIndex < configIndex;
    return [isReverted ? { ...state, config, configIndex } : state, effects];
  });
}

/** A follower that installs a snapshot drops the entries after it, although its log matches. */
function dropSuffix(raft: ProtocolPlugin): ProtocolPlugin {
  return withStep<Raft.State, Raft.Message, unknown>(raft, (step) => (state, input) => {
    if (state.kind !== 'server' || input.type !== 'message' || input.message.type !== 'InstallSnapshot')
      return step(state, input);
    const { term, snapshot } = input.message;
    const isInstalled = term >= state.currentTerm && snapshot.lastIndex > state.commitIndex;
    if (!isInstalled || termAt(state.log, snapshot.lastIndex) !== snapshot.lastTerm) return step(state, input);
    return step({ ...state, log: truncatedFrom(state.log, snapshot.lastIndex + 1) }, input);
  });
}

/** A proposer does not learn the higher ballot from a rejection. */
function ignoreNackBallot(paxos: ProtocolPlugin): ProtocolPlugin {
  return withBug<Paxos.State, Paxos.Message>(paxos, ([state, effects], before, input) => {
    const isNack = input.type === 'message' && input.message.type === 'Nack';
    return [isNack && before.kind === 'server' ? { ...state, seen: before.seen } : state, effects];
  });
}

/** A joining server fetches each arc from its first replica, instead of the one that it replaces. */
function streamFromFirst(ring: ProtocolPlugin): ProtocolPlugin {
  const sourcesOf = ({ env, disk }: Ring.ServerState, arc: string) => {
    const { natural = [], future = [] } = routesOf(env, disk.ring).arcs.find(({ to }) => String(to) === arc) ?? {};
    const right = natural.find((node) => !future.includes(node));
    return right === undefined ? null : { right, wrong: natural[0]! };
  };
  return withStep<Ring.State, Ring.Message, unknown>(ring, (step) => (state, input) => {
    if (state.kind !== 'server') return step(state, input);
    const sources = input.type === 'message' && input.message.type === 'Stream' && sourcesOf(state, input.message.arc);
    const [next, effects] = step(
      state,
      sources && input.type === 'message' ? { ...input, from: sources.right } : input,
    );
    const diverted = effects.flatMap((effect): typeof effects => {
      if (effect.type !== 'send' || effect.message.type !== 'Fetch') return [effect];
      const { message } = effect;
      return message.arcs.map((arc) => {
        const to = sourcesOf(next as Ring.ServerState, arc)?.wrong ?? effect.to;
        return { ...effect, to, message: { ...message, arcs: [arc] } };
      });
    });
    return [next, diverted];
  });
}

export const PLANTED_BUGS: {
  readonly [name: string]: { readonly subject: string; readonly plant: (plugin: ProtocolPlugin) => ProtocolPlugin };
} = {
  'keeps-configuration': { subject: 'raft', plant: keepConfiguration },
  'snapshot-drops-suffix': { subject: 'raft', plant: dropSuffix },
  'ignores-nack-ballot': { subject: 'paxos', plant: ignoreNackBallot },
  'streams-from-first': { subject: 'ring', plant: streamFromFirst },
};
