/** The experiments that the file store suggests. Those that a node's card lacks are left out later. */
import type { EndOfRun, Suggestion } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { identify, type Identified } from '#model/wording.ts';
import type { Durable, Message, State } from '#protocols/file-store/node/state.ts';
import { printContent } from '#protocols/file-store/text/commands.ts';
import { copiesOn } from '#protocols/file-store/verify/health.ts';
import type { Observed } from '#protocols/file-store/verify/observer.ts';
import { SAMPLES } from '#protocols/file-store/view/actions.ts';
import { hasNote } from '#protocols/shared/kit/story/find-notes.ts';
import { askAfter, untestedChange } from '#protocols/shared/kit/story/untested.ts';
import { questionStrings } from '#protocols/shared/kit/strings/en-questions.ts';

export function suggestForFiles(
  end: EndOfRun<State, Message, Durable, Observed>,
  language: Language,
): readonly Suggestion[] {
  const { moments, scenario, world, observed, operations } = end;
  const questions = identify(questionStrings[language]);
  const ask = (kind: Suggestion['kind'], nodes: readonly NodeId[], question: Identified): Suggestion[] =>
    nodes.map((node) => ({ kind, node, question }));
  const hasHappened = (note: string): boolean => moments.some((moment) => hasNote(moment, note));
  const holders = scenario.servers.filter((id) => copiesOn(world.nodes[id]).length > 0);
  const change = untestedChange(end, operations.at(-1)?.invoked.seq ?? 0);
  const reads = change === null ? [] : ask('fetch', scenario.clients, askAfter(change, questions.succeeds));
  const hasOriginal = observed.metadata.files.some(
    ({ name, content }) => name === 'v1' && printContent(content) === SAMPLES.v1,
  );
  const isEditNew = hasOriginal && observed.activity.uploads.every(({ file }) => file !== 'v2');
  return [
    ...reads.map((one): Suggestion => ({ ...one, asksAbout: 'success' })),
    ...ask('upload', isEditNew ? scenario.clients : [], questions.chunksSent),
    ...ask('destroy', hasHappened('disk-destroyed') ? [] : holders, questions.chunksLost),
    ...ask('corrupt', hasHappened('copy-corrupted') ? [] : holders, questions.noticed),
  ];
}
