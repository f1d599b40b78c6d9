/** How the file store's runs are narrated in rounds. Of the metadata log, only a new leader is narrated. */
import type { AccessesOf } from '#model/story/accesses.ts';
import { inEachLanguage } from '#model/language.ts';
import { defineRoundTable, type Line, type Reply, type Scene, type RoundTable } from '#model/story/story.ts';
import type { FileStoreNotes } from '#protocols/file-store/node/notes.ts';
import type { Durable, FileClientState, Message, Refusal, State } from '#protocols/file-store/node/state.ts';
import { fileStoreStoryStrings, type FileStoreStoryStrings } from '#protocols/file-store/strings/en-story.ts';
import { fileSpec } from '#protocols/file-store/verify/spec.ts';
import type { RaftNotes } from '#protocols/raft/node/group.ts';
import type { ClientNoteParams } from '#protocols/shared/client/node/client.ts';
import { titled } from '#protocols/shared/kit/story/notes.ts';
import { notesOf } from '#protocols/shared/kit/story/find-notes.ts';

type Notes = FileStoreNotes & Pick<RaftNotes, 'election-won'> & Pick<ClientNoteParams, 'client-no-answer'>;
type FileScene = Scene<Notes, State, Message, Durable>;
type Lines = RoundTable<Notes, State, Message, Durable>['lines'];

/** Repairs within the same period of this length share a sentence. */
const REPAIR_WAVE_MS = 100;

const waveOf = (_: unknown, { world }: FileScene): number => Math.floor(world.now / REPAIR_WAVE_MS);

const total = <P>(all: readonly P[], count: (params: P) => number): number =>
  all.reduce((sum, one) => sum + count(one), 0);

function receiversOf({ moment }: FileScene, type: Message['type']): readonly string[] {
  return moment.effects.flatMap((one) => (one.type === 'send' && one.message.type === type ? [one.to] : []));
}

function requestLines(strings: FileStoreStoryStrings): Lines {
  const { names } = strings;
  return {
    'splits-file': { ...titled(names.split), say: ({ file, chunks }, { node }) => strings.splits(node, file, chunks) },
    'upload-planned': {
      ...titled(names.plan),
      say: ({ client, file, missing, total: all }, { node }) => strings.plans(node, client, file, missing, all),
    },
    'sends-chunks': {
      ...titled(names.transfer),
      say: ({ file }, scene) =>
        strings.sends(
          scene.node,
          file,
          receiversOf(scene, 'WriteCopies').length,
          scene.also('requests-commit') !== undefined,
        ),
    },
    'stores-copies': {
      name: names.store,
      weight: 'detail',
      skip: ({ count }) => count === 0,
      same: (_, { moment }) => moment.packet!.seq,
      say: (_, { nodes, all }) =>
        strings.store(
          nodes,
          total(all, ({ count }) => count),
        ),
    },
    'requests-commit': {
      ...titled(names.commitRequest),
      say: ({ file }, { node }) => strings.requestsCommit(node, file),
    },
    'file-committed': {
      ...titled(names.commit),
      weight: 'result',
      say: ({ file, chunks }, { node }) => strings.commits(node, file, chunks),
    },
    'file-deleted': { ...titled(names.delete), weight: 'result' },
    'file-located': {
      ...titled(names.lookup),
      say: ({ client, file, existed }, { node }) => strings.locates(node, client, file, existed),
    },
    'fetches-chunks': {
      ...titled(names.fetch),
      say({ file, chunks }, { node, was }) {
        const isAgain = (was.nodes[node]!.state as FileClientState).transfer?.file != null;
        return isAgain ? strings.fetchesAgain(node, file) : strings.fetches(node, file, chunks);
      },
    },
    'refuses-request': {
      ...titled(names.refused),
      say: ({ client, file, why }, { node }) => strings.refuses(node, client, file, why),
    },
    'transfer-times-out': { ...titled(names.timeout), retry: true },
    'client-no-answer': {
      name: names.timeout,
      weight: 'step',
      retry: true,
      say: ({ from }, { node }) => strings.noResponse(node, from),
    },
    'upload-expired': titled(names.garbage),
    'chunks-collected': titled(names.garbage),
    'nothing-to-collect': titled(names.garbage),
    'command-ignored': titled(names.command),
  };
}

function repairLines(strings: FileStoreStoryStrings): Lines {
  const { names } = strings;
  return {
    'election-won': { name: names.leader, weight: 'result', say: (_, { node }) => strings.leads(node) },
    'server-declared-dead': {
      ...titled(names.dead),
      say: (_, scene: FileScene) =>
        strings.declaresDead(
          scene.node,
          notesOf(scene, 'server-declared-dead').map(({ server }) => server),
        ),
    },
    'server-returned': titled(names.returned),
    'repair-started': {
      name: names.repair,
      weight: 'step',
      same: waveOf,
      say: ({ sources }, { nodes, all }) =>
        strings.startRepair(
          nodes,
          total(all, ({ count }) => count),
          sources,
        ),
    },
    'copies-rebuilt': {
      name: names.repair,
      weight: 'result',
      same: waveOf,
      say: (_, { nodes, all }) =>
        strings.rebuilt(
          nodes,
          total(all, ({ count }) => count),
          total(all, ({ bytes }) => bytes),
          total(all, ({ bytesRead }) => bytesRead),
        ),
    },
    'redundancy-restored': {
      ...titled(names.repaired),
      weight: 'result',
      say: (_, { node }) => strings.restored(node),
    },
    'checksum-mismatch': { ...titled(names.checksum), say: ({ isScrub }, { node }) => strings.mismatch(node, isScrub) },
    'copy-corrupted': { ...titled(names.corruption), say: (_, { node }) => strings.corrupted(node) },
    'disk-destroyed': { ...titled(names.destroyed), say: ({ count }, { node }) => strings.destroyed(node, count) },
    'loses-power': titled(names.destroyed),
  };
}

function replyLine(
  strings: FileStoreStoryStrings,
  { command, outcome, result }: Reply,
  scene: FileScene,
): Line<Reply, FileScene> {
  const [op = '', file = ''] = command.split(' ');
  const read = scene.also('assembles-file');
  return {
    name: strings.names.reply,
    weight: 'result',
    same: (reply) => reply.op,
    say: () =>
      read === undefined
        ? strings.ends(scene.node, op, file, outcome, outcome === 'fail' ? strings.refusals[result as Refusal] : '')
        : strings.assembles(scene.node, file, read.size, read.decoded),
  };
}

const accesses: AccessesOf = (command, result) => {
  const { op, file: key } = command as { readonly op: string; readonly file: string };
  if (op === 'read') return result === undefined ? [] : [{ kind: 'read', key, values: [result] }];
  const [files] = fileSpec.apply(fileSpec.initial, command);
  return [{ kind: 'write', key, value: fileSpec.apply(files, { op: 'read', file: key })[1] }];
};

export const fileStoreRoundTable = inEachLanguage((language) => {
  const strings = fileStoreStoryStrings[language];
  return defineRoundTable<Notes, State, Message, Durable>({
    lines: { ...requestLines(strings), ...repairLines(strings) },
    accesses,
    refusals: strings.refusals,
    concluder: async () => (await import('./conclusion.ts')).fileStoreConcluder(language),
    reply: (reply, scene) => replyLine(strings, reply, scene),
    ignores: () => true,
    role: (state) =>
      state.kind === 'server' && state.role === 'metadata' && state.leading !== null ? strings.leader : null,
  });
});
