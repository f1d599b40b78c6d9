/** The experiments that a run with load generators suggests. Those that a node's card lacks are left out later. */
import type { EndOfRun, Suggestion } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { runningAmong } from '#model/reach.ts';
import { identify, type Identified } from '#model/wording.ts';
import type { Moment } from '#model/world.ts';
import { hasNote } from '#protocols/shared/kit/story/find-notes.ts';
import { askAfter, untestedChange } from '#protocols/shared/kit/story/untested.ts';
import { questionStrings } from '#protocols/shared/kit/strings/en-questions.ts';
import type { GeneratorState } from '#protocols/shared/load/node/generator-state.ts';
import { hasLoad } from './requests.ts';

export function suggestForLoad(end: EndOfRun, language: Language): readonly Suggestion[] {
  const { moments, scenario, world } = end;
  const questions = identify(questionStrings[language]);
  const ask = (kind: Suggestion['kind'], nodes: readonly NodeId[], question: Identified): Suggestion[] =>
    nodes.map((node) => ({ kind, node, question }));
  const hasHappened = (note: string): boolean => moments.some((moment) => hasNote(moment, note));
  const hasCrashed = moments.some(({ choice }) => choice?.type === 'crash');
  const clients = runningAmong(world, scenario.clients);
  const work = moments.find(startsRequest);
  const workers = work === undefined ? [] : [work.node!];
  if (clients.some((id) => hasLoad(world.nodes[id]!.state as GeneratorState))) {
    const after = (question: Identified, id: string): Identified => ({ ...question, id });
    return [
      ...ask('normalWork', scenario.servers, after(questions.speed, 'full-speed')),
      ...ask('enable', scenario.servers, after(questions.spread, 'enabled')),
      ...ask('slowWork', hasHappened('work-slowdown') ? [] : workers, questions.speed),
      ...ask('crash', hasCrashed ? [] : workers, questions.failures),
      ...ask('drain', hasHappened('drains-server') ? [] : scenario.servers, questions.spread),
    ];
  }
  const change = untestedChange(
    end,
    moments.findLastIndex((moment) => hasNote(moment, 'load-sends')),
  );
  if (change !== null)
    return [
      ...ask('startLoad', clients, askAfter(change, questions.served)),
      ...clients.map((node): Suggestion => ({
        kind: 'fetch',
        node,
        question: askAfter(change, questions.succeeds),
        asksAbout: 'success',
      })),
    ];
  return [
    ...ask('startLoad', hasHappened('load-changes') ? [] : clients, questions.served),
    ...ask('crash', hasCrashed ? [] : workers, questions.interrupted).map((one) => ({ ...one, at: work!.world.seq })),
  ];
}

/** Whether one of the servers at the back, whose names begin with s, starts to work on a request. */
function startsRequest(moment: Moment): boolean {
  return moment.node?.startsWith('s') === true && hasNote(moment, 'work-starts');
}
