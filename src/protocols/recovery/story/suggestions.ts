/** The experiments that a recovery run suggests. Those that a server's card lacks are left out later. */
import type { EndOfRun, Suggestion } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { reaches } from '#model/reach.ts';
import { identify, type Identified } from '#model/wording.ts';
import { archiveOf } from '#protocols/recovery/node/settings.ts';
import type { Durable, Message, State } from '#protocols/recovery/node/state.ts';
import { recoveryStrings } from '#protocols/recovery/strings/en.ts';
import type { Observed } from '#protocols/recovery/verify/observed.ts';
import { askAfter, untestedChange } from '#protocols/shared/kit/story/untested.ts';
import { questionStrings } from '#protocols/shared/kit/strings/en-questions.ts';

export function suggestForRecovery(
  end: EndOfRun<State, Message, Durable, Observed>,
  language: Language,
): readonly Suggestion[] {
  const { moments, scenario, world, observed, operations } = end;
  const { primary, downSince, mistakeAt, attempts, backups } = observed;
  const questions = identify(questionStrings[language]);
  const ask = (kind: Suggestion['kind'], nodes: readonly NodeId[], question: Identified): Suggestion[] =>
    nodes.map((node) => ({ kind, node, question }));
  const archive = archiveOf(scenario);
  const crashed = moments.flatMap(({ choice }) => (choice?.type === 'crash' ? choice.node : []));
  const whichRows = askAfter(attempts.length, questions.recovered);
  const paused = attempts.slice(-1).flatMap(({ node, result }) => (result === 'paused' ? node : []));
  const undo = { id: `restore-${mistakeAt}`, text: recoveryStrings[language].view.conclusion.doRowsReturn };
  const repairs = [
    ...ask('promote', paused, whichRows),
    ...ask('restore', mistakeAt === null ? [] : [primary, ...scenario.servers], undo),
  ];
  if (downSince !== null)
    return [
      ...repairs,
      ...ask('restoreLatest', scenario.servers, whichRows),
      ...ask('promote', scenario.servers, whichRows),
    ];
  const change = untestedChange(end, operations.at(-1)?.invoked.seq ?? 0);
  const writes = change === null ? [] : ask('write', [primary], askAfter(change, questions.succeeds));
  const hasArchive =
    archive !== null && backups.length > 0 && !crashed.includes(archive) && reaches(world, primary, archive);
  return [
    ...repairs,
    ...writes.map((one): Suggestion => ({ ...one, asksAbout: 'success' })),
    ...ask('crash', crashed.every((node) => node === archive) ? [primary] : [], questions.writable),
    ...ask('crash', hasArchive ? [archive] : [], questions.restorable),
  ];
}
