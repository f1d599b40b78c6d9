/** What Why? adds to the notes of the ring. */
import type { Language } from '#model/language.ts';
import { cellsAt, type Reasons } from '#model/story/story.ts';
import type { NoteParams } from '#protocols/ring/node/notes.ts';
import { ringReasonStrings } from '#protocols/ring/strings/en-reasons.ts';

export function ringReasons(language: Language): Reasons<NoteParams> {
  const strings = ringReasonStrings[language];
  return {
    forwards: ({ owners, key }) => ({ cells: cellsAt(owners, key) }),
    'asks-for-copies': ({ to, key }) => ({ rule: strings.writeQuorum, cells: cellsAt(to, key) }),
    'keeps-copy': ({ key }, node) => ({ rule: strings.versions, cells: cellsAt([node], key) }),
    'write-done': ({ nodes, key }) => ({ rule: strings.acknowledged, cells: cellsAt(nodes, key) }),
    'asks-for-reads': ({ to, key }) => ({ cells: cellsAt(to, key) }),
    'read-done': ({ nodes, key }) => ({ rule: strings.readQuorum, cells: cellsAt(nodes, key) }),
    'keeps-for': ({ key }, node) => ({ rule: strings.sloppy, cells: cellsAt([node], key) }),
    'delivers-hints': ({ keys }, node) => ({ rule: strings.hints, cells: cellsAt([node], ...keys) }),
    'hint-delivered': ({ home, key }) => ({ rule: strings.deletion, cells: cellsAt([home], key) }),
    streams: () => ({ rule: strings.arcs }),
    serves: () => ({ rule: strings.serves, needsTitle: true }),
    'hands-over': ({ keys }, node) => ({ cells: cellsAt([node], ...keys) }),
    'handed-over': ({ to, key }) => ({ rule: strings.deletion, cells: cellsAt(to, key) }),
  };
}
