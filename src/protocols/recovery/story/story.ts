/** How backups and recoveries are narrated in rounds. */
import { keyValueAccesses, type AccessesOf } from '#model/story/accesses.ts';
import { inEachLanguage } from '#model/language.ts';
import { defineRoundTable, type Chapter, type Scene, type RoundTable } from '#model/story/story.ts';
import type { NoteParams } from '#protocols/recovery/node/notes.ts';
import type { Durable, Message, ServerState } from '#protocols/recovery/node/state.ts';
import { recoveryStoryStrings, type RecoveryStoryStrings } from '#protocols/recovery/strings/en-story.ts';
import { recoveryCommands } from '#protocols/recovery/text/commands.ts';
import { opOf } from '#protocols/shared/kit/node/command.ts';
import { titled } from '#protocols/shared/kit/story/notes.ts';

type Lines = RoundTable<NoteParams, ServerState, Message, Durable>['lines'];
type Notes = readonly (keyof NoteParams)[];

/** The command that a client's request in this event carries. */
function commandIn(scene: Scene<NoteParams, ServerState, Message, Durable>): string | null {
  const message = scene.moment.packet?.message;
  return message?.type === 'ClientRequest' ? recoveryCommands.print(message.command) : null;
}

function backupLines(strings: RecoveryStoryStrings): Lines {
  const { names } = strings;
  return {
    committed: {
      ...titled(names.commit),
      say: ({ xid, segment }, scene) => strings.commits(scene.node, commandIn(scene), xid, segment),
    },
    'all-rows-deleted': {
      ...titled(names.deleteAll),
      say: ({ xid, rows }, { node }) => strings.deletesAll(node, xid, rows),
    },
    'replica-applied': {
      ...titled(names.replicate),
      skip: ({ deletesAll }) => !deletesAll,
      say: ({ xid }, { node }) => strings.replicaDeletes(node, xid),
    },
    'restore-point-created': titled(names.restorePoint),
    'segment-archived': { ...titled(names.archive), weight: 'result' },
    'backup-started': titled(names.backup),
    'backup-stored': {
      ...titled(names.backup),
      weight: 'result',
      say: ({ name, kind, parent }, { node }) => strings.stores(node, name, kind, parent),
    },
    'file-removed': titled(names.operator),
    'command-rejected': {
      ...titled(names.operator),
      say: ({ command, why }, { node }) => strings.rejects(node, command, why),
    },
  };
}

function restoreLines(strings: RecoveryStoryStrings): Lines {
  const { names } = strings;
  const result = (name: string) => ({ ...titled(name), weight: 'result' }) as const;
  return {
    'restore-started': { ...titled(names.restore), say: ({ chain }, { node }) => strings.restores(node, chain) },
    'segment-replayed': { ...titled(names.replay), weight: 'detail' },
    'segment-skipped': titled(names.replay),
    'replay-ended': {
      ...result(names.replay),
      say: ({ end, xid, rows }, scene) =>
        strings.stops(
          scene.node,
          end,
          xid,
          rows,
          scene.also('promoted')?.timeline ?? null,
          scene.also('recovery-paused') !== undefined,
        ),
      skip: (_, scene) => scene.also('recovery-failed') !== undefined,
    },
    'recovery-paused': result(names.replay),
    'recovery-failed': {
      ...result(names.failed),
      say: ({ problem, target }, { node }) => strings.fails(node, problem, target),
    },
    promoted: result(names.promotion),
  };
}

/** The first scenario has four writes, so it tells them only by their replies. */
function chaptersOf({ chapters }: RecoveryStoryStrings): readonly Chapter[] {
  return [
    { at: 0, title: chapters.backup, tells: ['backup-stored'] satisfies Notes },
    { at: 400, title: chapters.writes, tells: [] },
    { at: 800, title: chapters.mistake, tells: ['all-rows-deleted', 'replica-applied'] satisfies Notes },
    {
      at: 1_200,
      title: chapters.recovery,
      tells: ['segment-archived', 'restore-started', 'replay-ended', 'promoted'] satisfies Notes,
    },
  ];
}

const accesses: AccessesOf = (command, result) =>
  opOf(command) === 'delete-all' ? [{ kind: 'update', key: null }] : keyValueAccesses(command, result);

export const recoveryRoundTable = inEachLanguage((language) => {
  const strings = recoveryStoryStrings[language];
  return defineRoundTable<NoteParams, ServerState, Message, Durable>({
    accesses,
    concluder: async () => (await import('./conclusion.ts')).recoveryConcluder(language),
    lines: { ...backupLines(strings), ...restoreLines(strings) },
    role: ({ kind, role }) => (kind !== 'server' || role === 'spare' ? null : strings.roles[role]),
    chapters: { 'point-in-time': chaptersOf(strings) },
  });
});
