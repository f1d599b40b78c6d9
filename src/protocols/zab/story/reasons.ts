/** What Why? adds to the notes of ZAB. */
import type { Language } from '#model/language.ts';
import { cellsAt, type Reasons } from '#model/story/story.ts';
import type { NoteParams } from '#protocols/zab/node/notes.ts';
import { zxidText } from '#protocols/zab/node/zxid.ts';
import { zabReasonStrings } from '#protocols/zab/strings/en-reasons.ts';

export function zabReasons(language: Language): Reasons<NoteParams> {
  const strings = zabReasonStrings[language];
  return {
    'better-vote': ({ leader, zxid, ownLeader, ownZxid }) => ({
      cells: [...cellsAt([leader], zxidText(zxid)), ...cellsAt([ownLeader], zxidText(ownZxid))],
    }),
    elected: ({ leader, zxid }) => ({ cells: cellsAt([leader], zxidText(zxid)) }),
    'gives-up-leader-gone': () => ({ rule: strings.leaderGone }),
    'joins-ensemble': () => ({ rule: strings.joins }),
    'epoch-accepted': ({ lastZxid }, node) => ({ cells: cellsAt([node], zxidText(lastZxid)) }),
    'sync-chosen': ({ learner, peerZxid, lastProcessed }, node) => ({
      rule: strings.sync,
      cells: [...cellsAt([learner], zxidText(peerZxid)), ...cellsAt([node], zxidText(lastProcessed))],
    }),
    'new-leader-accepted': ({ lastZxid }, node) => ({ cells: cellsAt([node], zxidText(lastZxid)) }),
    'broadcast-begins': () => ({ rule: strings.established }),
    'learner-up-to-date': () => ({ rule: strings.upToDate }),
    proposed: ({ zxid }, node) => ({ cells: cellsAt([node], zxidText(zxid)) }),
    'proposal-logged': ({ zxid }, node) => ({ rule: strings.logged, cells: cellsAt([node], zxidText(zxid)) }),
    'commit-learned': ({ zxid }, node) => ({ rule: strings.commit, cells: cellsAt([node], zxidText(zxid)) }),
    committed: ({ acks, zxid }) => ({ cells: cellsAt(acks, zxidText(zxid)) }),
  };
}
