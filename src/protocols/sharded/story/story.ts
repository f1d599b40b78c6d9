/** How the sharded store's runs are narrated in rounds: its moves and transactions, and not the logs underneath. */
import { inEachLanguage } from '#model/language.ts';
import { defineRoundTable, type RoundTable } from '#model/story.ts';
import { isClientCommand } from '#protocols/sharded/node/commands.ts';
import { CONTROLLER, shardOf } from '#protocols/sharded/node/layout.ts';
import { keysIn } from '#protocols/sharded/node/machine.ts';
import type { NoteParams } from '#protocols/sharded/node/notes.ts';
import type { Durable, GroupId, Message, Move, State } from '#protocols/sharded/node/state.ts';
import { shardedStoryStrings, type Route, type ShardedStoryStrings } from '#protocols/sharded/strings/en-story.ts';
import type { ShardedObserved } from '#protocols/sharded/verify/observer.ts';
import { leadingOf, type ShardedMoment } from '#protocols/sharded/verify/records.ts';
import { explained } from '#protocols/shared/kit/story/notes.ts';
import { nameOf, outcomeLine } from '#protocols/shared/transactions/story/lines.ts';
import { transactionStoryStrings } from '#protocols/shared/transactions/strings/en-story.ts';
import { shardedOutlook } from './outlook.ts';

/** Of Raft's notes, only the result of an election is narrated. */
type Notes = NoteParams & { readonly 'election-won': { readonly group: GroupId; readonly term: number } };
type Lines = RoundTable<Notes, State, Message, Durable>['lines'];

/** Where the client that has just received a configuration sends its request, if anywhere. */
function routeIn({ node, world, effects }: ShardedMoment): Route | null {
  const client = world.nodes[node!]!.state;
  const [request] = effects.flatMap((one) =>
    one.type === 'send' && one.message.type === 'ClientRequest' ? [one.message] : [],
  );
  if (request === undefined || !isClientCommand(request.command) || client?.kind !== 'client') return null;
  const key = keysIn(request.command)[0]!;
  const shard = shardOf(client.map!, key);
  const machine = leadingOf(world, request.group)?.[1].machine;
  const isServed = machine?.kind === 'group' && machine.shards[shard]?.state === 'serving';
  return { key, shard, group: request.group, isServed };
}

function routingLines(strings: ShardedStoryStrings): Lines {
  const { names } = strings;
  const refusal = { weight: 'step', retry: true, isTentative: true } as const;
  return {
    'asks-for-map': {
      name: names.lookup,
      weight: 'step',
      retry: true,
      same: ({ have }) => have,
      say: ({ have }, { nodes }) => strings.asksForMap(nodes, have < 0),
    },
    'map-newer': {
      name: names.routing,
      weight: 'step',
      same: ({ config }, { node }) => [node, config],
      say: ({ config }, { node, moment }) => strings.routes(node, config, routeIn(moment)),
    },
    'wrong-group': {
      ...refusal,
      name: names.wrongGroup,
      say: ({ group, client, config }) => strings.wrongGroup(group, client, config),
    },
    'admin-refused': explained(names.refused),
    'not-now': {
      ...refusal,
      name: names.busy,
      // The decision to abort has its own sentence.
      skip: ({ why }) => why === 'aborted',
      say: ({ group, client, why }) => strings.busy(group, client, why),
    },
    'answered-again': {
      name: names.duplicate,
      weight: 'step',
      say: ({ group, client }) => strings.repeatsResponse(group, client),
    },
    'election-won': {
      name: names.failover,
      weight: 'result',
      skip: ({ term }) => term === 1,
      say: ({ group }, { node }) => strings.failsOver(node, group === CONTROLLER ? null : group),
    },
  };
}

function moveLines(strings: ShardedStoryStrings): Lines {
  const { names } = strings;
  const shardsIn = (moves: readonly Move[]): readonly number[] => moves.map(({ shard }) => shard);
  return {
    'config-made': {
      name: names.configuration,
      weight: 'result',
      say: ({ config, by, moved }) => strings.configures(config, by, moved),
    },
    'config-waits': {
      name: names.moveWaits,
      weight: 'step',
      say: ({ group, config }) => strings.defers(group, config),
    },
    'config-applied': {
      name: names.handover,
      weight: 'step',
      skip: ({ pulls, leaves }) => pulls.length + leaves.length === 0,
      say: ({ group, config, pulls, leaves }) => strings.applies(group, config, pulls, leaves),
    },
    gives: {
      name: names.transfer,
      weight: 'step',
      retry: true,
      same: ({ group, to, config }) => [group, to, config],
      say: ({ group, to }, { all }) => strings.gives(group, to, shardsIn(all)),
    },
    installed: {
      name: names.install,
      weight: 'result',
      same: ({ group, config }) => [group, config],
      say: ({ group }, { all }) => strings.installs(group, shardsIn(all)),
    },
    deleted: {
      name: names.cleanUp,
      weight: 'result',
      same: ({ group, config }) => [group, config],
      say: ({ group }, { all }) => strings.deletes(group, shardsIn(all)),
    },
  };
}

function transactionLines(strings: ShardedStoryStrings): Lines {
  const { names } = strings;
  const groupsIn = (all: readonly { readonly group: GroupId }[]): readonly GroupId[] => all.map(({ group }) => group);
  return {
    began: {
      name: names.prepare,
      weight: 'step',
      say: ({ group, client, participants }) => strings.coordinates(group, client, participants),
    },
    voted: {
      name: names.vote,
      weight: 'step',
      same: ({ tid, why }) => [tid, why],
      say: ({ tid, why }, scene) => strings.votes(groupsIn(scene.all), nameOf(tid, scene), why),
    },
    decided: ({ outcome }) => ({
      name: names.decision[outcome],
      weight: 'result',
      say: ({ group, tid, why }, scene) => strings.decides(group, nameOf(tid, scene), outcome, why),
      why: () => strings.whyLogged,
    }),
    obeyed: ({ outcome, found }) =>
      found
        ? {
            name: names.outcome[outcome],
            weight: 'result',
            same: ({ tid }) => [tid, outcome],
            say: ({ tid }, scene) => strings.obeys(groupsIn(scene.all), nameOf(tid, scene), outcome),
          }
        : null,
    presumed: {
      name: names.presumption,
      weight: 'step',
      say: ({ group, to, tid }, scene) => strings.presumes(group, to, nameOf(tid, scene)),
    },
  };
}

export const shardedRoundTable = inEachLanguage((language) => {
  const strings = shardedStoryStrings[language];
  return defineRoundTable<Notes, State, Message, Durable>({
    lines: { ...routingLines(strings), ...moveLines(strings), ...transactionLines(strings) },
    // Only transactions have a table of values as their result.
    reply: (reply) =>
      reply.outcome === 'ok' && typeof reply.result === 'object' && !Array.isArray(reply.result)
        ? outcomeLine(reply, transactionStoryStrings[language])
        : undefined,
    outlook: (world, scenario, observed) => shardedOutlook(world, scenario, observed as ShardedObserved, language),
    concluder: async () => (await import('./conclusion.ts')).shardedConcluder(language),
    refusals: { refused: strings.operationRefused },
    role(state) {
      const groups = Object.entries(state.kind === 'server' ? state.groups : {});
      const led = groups.filter(([, { leading }]) => leading !== null).map(([group]) => group);
      return led.length === 0 ? null : strings.leaderOf(led.map((group) => (group === CONTROLLER ? null : group)));
    },
  });
});
