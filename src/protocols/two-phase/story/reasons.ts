/** What Why? adds to the notes of two-phase commit. */
import type { Language } from '#model/language.ts';
import type { Span } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import { cellsAt, spanColumn, type CellPlace, type Reasons } from '#model/story/story.ts';
import type { NoteParams } from '#protocols/two-phase/node/notes.ts';
import { twoPhaseReasonStrings } from '#protocols/two-phase/strings/en-reasons.ts';

const DECIDED = { commit: 'committed', abort: 'aborted' } as const;

const spans = (tid: string, kind: Span['kind'], ...nodes: readonly NodeId[]): readonly CellPlace[] =>
  cellsAt(nodes, spanColumn(`lanes-${tid}`, kind));

export function twoPhaseReasons(language: Language): Reasons<NoteParams> {
  const strings = twoPhaseReasonStrings[language];
  return {
    works: ({ tid }, node) => ({ rule: strings.locks, cells: spans(tid, 'working', node) }),
    'asks-for-votes': ({ tid, participants }) => ({ cells: spans(tid, 'working', ...participants) }),
    'votes-yes': ({ tid }, node) => ({ cells: spans(tid, 'inDoubt', node) }),
    'decides-commit': ({ tid, yes }, node) => ({
      cells: [...spans(tid, 'inDoubt', ...yes), ...spans(tid, 'committed', node)],
    }),
    inquires: ({ tid }, node) => ({ cells: spans(tid, 'inDoubt', node) }),
    'peer-in-doubt-too': ({ tid, to }, node) => ({ cells: spans(tid, 'inDoubt', node, to) }),
    commits: ({ tid }, node) => ({ rule: strings.commits, cells: spans(tid, 'committed', node) }),
    aborts: ({ tid }, node) => ({ rule: strings.aborts, cells: spans(tid, 'aborted', node) }),
    forgets: () => ({ rule: strings.forgets, needsTitle: true }),
    'ack-counted': () => ({ rule: strings.acknowledgements }),
    'resends-decision': () => ({ rule: strings.acknowledgements }),
    'inquiry-answered': ({ tid, decision }, node) => ({
      rule: strings.final,
      needsTitle: true,
      cells: spans(tid, DECIDED[decision], node),
    }),
    'request-lost-in-crash': () => ({ rule: strings.noRecord }),
  };
}
