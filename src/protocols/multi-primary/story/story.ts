/** How multi-primary runs are narrated in rounds. */
import { valueAt } from '#base/key-table.ts';
import { inEachLanguage } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { defineRoundTable, type Scene } from '#model/story/story.ts';
import type { NoteParams } from '#protocols/multi-primary/node/notes.ts';
import type { Durable, Message, ServerState } from '#protocols/multi-primary/node/state.ts';
import { includes, type Vector } from '#protocols/multi-primary/node/vector.ts';
import { multiPrimaryStoryStrings } from '#protocols/multi-primary/strings/en-story.ts';
import { failureReasonStrings } from '#protocols/shared/client/strings/en-refusals.ts';
import { titled } from '#protocols/shared/kit/story/notes.ts';
import { notesOf } from '#protocols/shared/kit/story/find-notes.ts';
import { multiPrimaryOutlook } from './outlook.ts';

const updatesIn = (scene: Scene<NoteParams, ServerState, Message, Durable>): number =>
  notesOf(scene, 'updates-copy').length;

/** The servers whose copy of the key has an update that this server's copy lacks. */
function serversAhead(
  key: string,
  { world, scenario, node }: Scene<NoteParams, ServerState, Message, Durable>,
): readonly NodeId[] {
  const vectorAt = (id: NodeId): Vector => {
    const { state, durable } = world.nodes[id]!;
    const held = state ?? durable;
    return (held?.kind === 'server' ? valueAt(held.store, key)?.vector : undefined) ?? {};
  };
  return scenario.servers.filter((id) => !includes(vectorAt(node), vectorAt(id)));
}

export const multiPrimaryRoundTable = inEachLanguage((language) => {
  const strings = multiPrimaryStoryStrings[language];
  const { names } = strings;
  return defineRoundTable<NoteParams, ServerState, Message, Durable>({
    // The server's own line tells from the version vectors that a read is stale, for counters and sets too.
    accesses: () => [],
    outlook: (world, scenario) => multiPrimaryOutlook(world, scenario, language),
    concluder: async () => (await import('./conclusion.ts')).multiPrimaryConcluder(language),
    refusals: failureReasonStrings[language],
    lines: {
      'accepts-write': {
        ...titled(names.write),
        say: ({ command, key, value }, { node }) => strings.accepts(node, command, key, value),
      },
      'discards-write': { ...titled(names.write), say: ({ command }, { node }) => strings.discards(node, command) },
      'refuses-decrement': {
        ...titled(names.refused),
        say: ({ key, value, amount }, { node }) => strings.refusesDecrement(node, key, value, amount),
      },
      'wrong-type': {
        ...titled(names.refused),
        say: ({ command, key, type }, { node }) => strings.wrongType(node, command, key, type),
      },
      reads: {
        ...titled(names.read),
        say: ({ key }, scene) => strings.reads(scene.node, key, serversAhead(key, scene)),
      },
      'updates-copy': {
        name: names.replicate,
        weight: 'detail',
        // The copies that one server has sent in one step share a sentence.
        same: ({ key, value }, { moment }) => [key, value, moment.packet!.seq],
        say: ({ from, key, value }, scene) => strings.update(scene.nodes, from, key, value, updatesIn(scene) - 1),
      },
      'resolves-conflict': {
        name: names.conflict,
        weight: 'result',
        same: (params, { moment }) => [params, moment.packet!.seq],
        say: (params, { nodes }) => strings.resolve(nodes, params),
      },
      'sends-missing': {
        name: names.antiEntropy,
        weight: 'step',
        same: ({ peer, keys }, { node, state }) => [
          node,
          peer,
          keys,
          keys.map((key) => valueAt(state.store, key)!.vector),
        ],
        say: ({ peer, keys }, { node }) => strings.sendsMissing(node, peer, keys),
      },
    },
  });
});
