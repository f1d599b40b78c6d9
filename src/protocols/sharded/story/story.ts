/** How the sharded store's runs are narrated in rounds: its moves and transactions, and not the logs underneath. */
import { inEachLanguage } from '#model/language.ts';
import { defineRoundTable, type Group, type RoundTable, type Scene } from '#model/story/story.ts';
import { isClientCommand } from '#protocols/sharded/node/commands.ts';
import { CONTROLLER, shardOf } from '#protocols/sharded/node/layout.ts';
import { keysIn } from '#protocols/sharded/node/machine.ts';
import type { NoteParams } from '#protocols/sharded/node/notes.ts';
import type { Durable, GroupId, Message, ShardId, State } from '#protocols/sharded/node/state.ts';
import { shardedStoryStrings, type Route, type ShardedStoryStrings } from '#protocols/sharded/strings/en-story.ts';
import type { ShardedObserved } from '#protocols/sharded/verify/observer.ts';
import { leadingOf, type ShardedMoment } from '#protocols/sharded/verify/records.ts';
import { explained } from '#protocols/shared/kit/story/notes.ts';
import { notesOf } from '#protocols/shared/kit/story/find-notes.ts';
import { nameOf, outcomeLine } from '#protocols/shared/transactions/story/lines.ts';
import { transactionStoryStrings } from '#protocols/shared/transactions/strings/en-story.ts';
import { shardedOutlook } from './outlook.ts';

/** Of Raft's notes, only the result of an election is narrated. */
type Notes = NoteParams & { readonly 'election-won': { readonly group: GroupId; readonly term: number } };
type Events = Group<unknown, Scene<Notes, State, Message, Durable>>;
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

/** The shards that a group has installed or deleted in a round. One event can apply the entries of several shards. */
function shardsIn(
  note: 'installed' | 'deleted',
  group: GroupId,
  config: number,
  { scenes }: Events,
): readonly ShardId[] {
  const moves = scenes.flatMap((scene) => notesOf(scene, note));
  return [...new Set(moves.filter((one) => one.group === group && one.config === config).map(({ shard }) => shard))];
}

/** The shards that the group still has to hand over to the same receiver. */
function shardsLeaving({ group, to, config }: Notes['gives'], { state }: Events): readonly ShardId[] {
  const machine = state.kind === 'server' ? state.groups[group]!.machine : null;
  return Object.entries(machine?.kind === 'group' ? machine.shards : {})
    .filter(([, shard]) => shard.state === 'leaving' && shard.other === to && shard.since === config)
    .map(([id]) => Number(id));
}

function moveLines(strings: ShardedStoryStrings): Lines {
  const { names } = strings;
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
      // A shard that follows in a later round counts as a retry, so the first round names all of them.
      say(params, events) {
        const { group, to } = params;
        const sent = events.all.map(({ shard }) => shard);
        const others = shardsLeaving(params, events).filter((shard) => !sent.includes(shard));
        return others.length === 0
          ? strings.gives(group, to, sent)
          : strings.startsGiving(group, to, [...sent, ...others]);
      },
    },
    installed: {
      name: names.install,
      weight: 'result',
      // A deletion reads like a loss, unless the shard's arrival is reported first.
      isAlwaysTold: true,
      isSeparateRole: true,
      standsAlone: true,
      same: ({ group, config }) => [group, config],
      say: ({ group, config }, events) => strings.installs(group, shardsIn('installed', group, config, events)),
    },
    deleted: {
      name: names.cleanUp,
      weight: 'result',
      isAlwaysTold: true,
      same: ({ group, config }) => [group, config],
      say: ({ group, config }, events) => strings.deletes(group, shardsIn('deleted', group, config, events)),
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
    refusals: { ...strings.adminRefusals, refused: strings.operationRefused },
    role(state) {
      const groups = Object.entries(state.kind === 'server' ? state.groups : {});
      const led = groups.filter(([, { leading }]) => leading !== null).map(([group]) => group);
      return led.length === 0 ? null : strings.leaderOf(led.map((group) => (group === CONTROLLER ? null : group)));
    },
  });
});
