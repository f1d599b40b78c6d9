/** Which files can still be read, from the same figures as the picture. */
import { defineConcluder, ranked, type Concluder, type EndOfRun, type Statement } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import { contactsOf, isLinkOpen, reaches } from '#model/reach.ts';
import type { Durable, Message, State } from '#protocols/file-store/node/state.ts';
import { fileStoreViewStrings } from '#protocols/file-store/strings/view.ts';
import { inspectMetadata } from '#protocols/file-store/verify/findings.ts';
import { inspectFiles, toleratedFailures, type FileHealth } from '#protocols/file-store/verify/health.ts';
import type { Observed } from '#protocols/file-store/verify/observer.ts';
import { findDamage } from '#protocols/file-store/view/chunks-panel.ts';
import { latestRequest } from '#protocols/shared/kit/story/latest-action.ts';
import { tellLatestAction } from './since-action.ts';
import { suggestForFiles } from './suggestions.ts';

type End = EndOfRun<State, Message, Durable, Observed>;

/** Unless these are violated, the files' present state says all that matters about them. */
const TOLD_PROPERTIES = ['FilesSurvive', 'FilesAvailable', 'RequestsSucceed', 'ReadsReturnWrittenBytes'];

export function fileStoreConcluder(language: Language): Concluder {
  return defineConcluder({
    commandResults: ['nothing-to-collect', 'command-ignored'],
    summarise(end: End) {
      const files = tellFiles(end, language);
      const [state] = files as [Statement];
      return {
        statements: [...tellLatestAction(end, language), ...files],
        votersFor: () => [{ nodes: end.observed.layout.metadataNodes }],
        suggestions: suggestForFiles(end, language),
        answer: ({ asksAbout }) =>
          asksAbout === 'recovery' && state.rank !== 'detail'
            ? { ...state, reply: state.rank === 'state' ? 'yes' : 'no' }
            : null,
      };
    },
  });
}

/** Any trouble comes first. */
function tellFiles(end: End, language: Language): readonly Statement[] {
  const { world, observed, operations, failures } = end;
  const { layout, metadata } = observed;
  const strings = fileStoreViewStrings[language];
  const files = inspectFiles(world, metadata, layout);
  const damage = findDamage({ world, observed, files, strings });
  const misread = observed.activity.reads.filter(({ outcome }) => outcome === 'wrong').map(({ file }) => file);
  const intact = files
    .filter(({ name }) => !misread.includes(name))
    .filter(
      (file) => !inspectMetadata(layout, file, world).unavailable && toleratedFailures(file, layout).servers >= 0,
    );
  const readable = intact.filter((file) => marginOf(file, end) >= 0);
  const cutOff = intact.filter((file) => !readable.includes(file)).map(({ name }) => name);
  const margin = Math.min(...readable.map((file) => marginOf(file, end)));
  const names = readable.map(({ name }) => name);
  const succeeded = operations.filter((one) => one !== latestRequest(end) && one.returned?.outcome === 'ok');
  const rank = failures.some(({ isViolated }) => isViolated) ? 'harm' : 'loss';
  return [
    ...(damage === null ? [] : [{ rank, text: damage.text, about: ['FilesSurvive'] } as const]),
    ...ranked('blocked', cutOff.length === 0 ? [] : [strings.conclusion.cutOff(cutOff)]),
    {
      rank: names.length === 0 && files.length > 0 ? 'detail' : 'state',
      text: names.length === 0 ? strings.conclusion.none : strings.conclusion.readable(names, margin),
      about: [...TOLD_PROPERTIES, ...succeeded.map(({ op }) => op)],
    },
  ];
}

/** How many more chunk servers can fail before no client can read the file, or -1 if none can now. */
function marginOf({ chunks }: FileHealth, { world, scenario, observed: { layout } }: End): number {
  const members = layout.metadataNodes;
  const margins = scenario.clients.map((client) => {
    const isNear = (server: string) => reaches(world, client, server) && isLinkOpen(world, server, client);
    if (!members.some((id) => isNear(id) && 2 * contactsOf(world, id, members).length > members.length)) return -1;
    const near = chunks.map((chunk) => ({ ...chunk, copies: chunk.copies.filter(({ server }) => isNear(server)) }));
    return toleratedFailures({ chunks: near }, layout).servers;
  });
  return Math.max(-1, ...margins);
}
