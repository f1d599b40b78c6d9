/** What Why? adds to the notes of Raft. */
import type { Language } from '#model/language.ts';
import { cellsAt, type Reasons } from '#model/story/story.ts';
import type { NoteParams } from '#protocols/raft/node/notes.ts';
import { raftReasonStrings } from '#protocols/raft/strings/en-reasons.ts';

export function raftReasons(language: Language): Reasons<NoteParams> {
  const strings = raftReasonStrings[language];
  return {
    'asks-for-votes': ({ lastLogIndex }, node) => ({ rule: strings.election, cells: cellsAt([node], lastLogIndex) }),
    'vote-granted': ({ candidate, lastLogIndex, ownLastIndex }, node) => ({
      cells: [...cellsAt([candidate], lastLogIndex), ...cellsAt([node], ownLastIndex)],
    }),
    'vote-refused-log-behind': ({ candidate, lastLogIndex, ownLastIndex }, node) => ({
      rule: '',
      cells: [...cellsAt([candidate], lastLogIndex), ...cellsAt([node], ownLastIndex)],
    }),
    'pre-vote-refused-log-behind': ({ candidate, lastLogIndex, ownLastIndex }, node) => ({
      cells: [...cellsAt([candidate], lastLogIndex), ...cellsAt([node], ownLastIndex)],
    }),
    // It is listed so that it takes precedence over the no-op that the same event appends.
    'election-won': () => ({}),
    proposed: ({ index }, node) => ({ cells: cellsAt([node], index) }),
    'log-truncated': ({ from, index }, node) => ({ cells: cellsAt([node, from], index) }),
    'append-accepted': ({ from, matchIndex }, node) => ({
      rule: strings.logMatching,
      cells: cellsAt([node, from], matchIndex),
    }),
    'append-refused-too-short': ({ from, prevLogIndex, lastIndex }, node) => ({
      rule: strings.logMatching,
      cells: [...cellsAt([from], prevLogIndex), ...cellsAt([node], lastIndex)],
    }),
    'append-refused-conflict': ({ from, prevLogIndex }, node) => ({
      rule: strings.logMatching,
      cells: cellsAt([node, from], prevLogIndex),
    }),
    committed: ({ holders, index }) => ({ cells: cellsAt(holders, index) }),
    'committed-old-term': ({ holders, index }) => ({ cells: cellsAt(holders, index) }),
    'commit-waits-for-own-term': ({ index }, node) => ({ cells: cellsAt([node], index) }),
    'commit-learned': ({ index }, node) => ({ rule: strings.commitIndex, cells: cellsAt([node], index) }),
  };
}
