/** Builds the story of a lock service. It tells what happens to the lock, and leaves out the log that stores it. */
import type { AccessesOf } from '#model/story/accesses.ts';
import { inEachLanguage, type Language, type Localized } from '#model/language.ts';
import { defineRoundTable, type RoundTable } from '#model/story/story.ts';
import { explained } from '#protocols/shared/kit/story/notes.ts';
import type { ClientState } from '#protocols/shared/locks/node/client-turn.ts';
import type { LockCommand } from '#protocols/shared/locks/node/commands.ts';
import { CYCLE_NOTES, RESOURCE_NOTES, type OperatorNotes } from '#protocols/shared/locks/node/notes.ts';
import { lockStoryStrings, type LockStoryStrings } from '#protocols/shared/locks/strings/en-story.ts';
import type { LockObserved } from '#protocols/shared/locks/verify/observed.ts';
import { clientLines, replyLine, type CauseOfLoss } from './client-lines.ts';
import { lockOutlook } from './outlook.ts';
import { accessLines, resourceLines } from './resource-lines.ts';
import { type LockLines, type LockScene, type SharedNotes } from './scene.ts';
import type { Service } from './service.ts';

export interface ServiceRoundTable<N> extends Service {
  /** The service's own notes. All others belong to its log, unless every lock has them. */
  readonly notes: object;
  readonly lines: LockLines<N>;
  readonly causeOfLoss: CauseOfLoss<N>;
  /** Replaces the usual sentence for the end of one of the service's own calls, such as reading a file. */
  readonly callEnds?: (scene: LockScene<N>) => { readonly name: string; readonly text: string } | undefined;
}

/** A command that cannot be run is narrated by the title of its note. */
function commandLines({ names }: LockStoryStrings): LockLines<OperatorNotes> {
  const operator = explained(names.operator);
  return {
    'command-refused': explained(names.failed),
    'not-a-lock-server': operator,
    'nothing-to-promote': operator,
    'no-session-to-end': operator,
    'operator-needs-leader': operator,
  };
}

/** For services with files. An empty result proves nothing, because an ephemeral file disappears without a command. */
const accesses: AccessesOf = (command, result) => {
  const { op, lock: key, value = null } = command as LockCommand;
  if (op === 'set' || op === 'delete') return [{ kind: 'write', key, value }];
  return op === 'get' && result != null ? [{ kind: 'read', key, values: [result] }] : [];
};

function roleOf(
  strings: LockStoryStrings,
  leader: ServiceRoundTable<unknown>['leader'],
  state: unknown,
): string | null {
  const { kind } = state as { readonly kind: string };
  if (kind === 'resource') return strings.resourceRole;
  if (kind === 'server') return leader?.protocol.leads(state as never) == null ? null : leader.title;
  const locks = Object.entries((state as ClientState).beliefs).flatMap(([lock, { doubt }]) => (doubt ? [] : lock));
  return locks.length === 0 ? null : strings.holderRole(locks);
}

export function lockRoundTable<N>(
  describe: (shared: LockStoryStrings, language: Language) => ServiceRoundTable<N>,
): Localized<RoundTable> {
  return inEachLanguage((language) => {
    const strings = lockStoryStrings[language];
    const service = describe(strings, language) as unknown as ServiceRoundTable<unknown>;
    const { notes, lines, causeOfLoss, callEnds, leader } = service;
    const known = { ...CYCLE_NOTES, ...RESOURCE_NOTES, ...notes };
    return defineRoundTable<SharedNotes, unknown, unknown, unknown>({
      lines: {
        ...clientLines(strings, causeOfLoss),
        ...accessLines(strings),
        ...resourceLines(strings),
        ...(commandLines(strings) as LockLines),
        ...lines,
      },
      reply(reply, scene) {
        const own = callEnds?.(scene);
        if (own === undefined) return replyLine(strings, causeOfLoss, reply, scene);
        return { name: own.name, weight: 'result', say: () => own.text };
      },
      accesses,
      showsResult: (command) => /^(get|check|leader|await-leader) /.test(command),
      ignores: (note) => !Object.hasOwn(known, note),
      role: (state) => roleOf(strings, leader, state),
      outlook: (world, scenario, observed) =>
        lockOutlook(service, strings.outlook, { world, scenario, observed: observed as LockObserved }),
      concluder: async () => (await import('./conclusion.ts')).lockConcluder(service, language),
    });
  });
}
