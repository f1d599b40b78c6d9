/** A decision that a server makes when a message arrives. Each outcome emits a different note. */
import type { QuestionKind } from './question.ts';

export interface Decision {
  readonly kind: QuestionKind;
  readonly protocol: string;
  /** Each option is an argument for the `note` goal. */
  readonly options: { readonly [option: string]: string };
  /** A parameter of the note. If it is 0, there is nothing to ask. */
  readonly needs?: string;
  /** The question lists the servers that have already emitted this note. */
  readonly earlier?: string;
}

export const DECISIONS = {
  vote: {
    kind: 'vote',
    protocol: 'raft',
    options: {
      grants: 'vote-granted',
      term: 'vote-refused-old-term',
      voted: 'vote-refused-already-voted',
      log: 'vote-refused-log-behind',
    },
  },
  commit: {
    kind: 'committed',
    protocol: 'raft',
    options: { commits: 'committed', waits: 'commit-waits-for-own-term' },
  },
  append: {
    kind: 'fate',
    protocol: 'raft',
    options: { accepts: 'append-accepted', short: 'append-refused-too-short', conflict: 'append-refused-conflict' },
    needs: 'prevLogIndex',
  },
  accept: { kind: 'vote', protocol: 'paxos', options: { votes: 'accepted', refuses: 'accept-refused' } },
  value: {
    kind: 'fate',
    protocol: 'paxos',
    options: { own: 'value-free', reported: 'value-forced' },
    earlier: 'accepted',
  },
  sync: {
    kind: 'fate',
    protocol: 'zab',
    options: { diff: 'sync-chosen kind=DIFF', trunc: 'sync-chosen kind=TRUNC', snap: 'sync-chosen kind=SNAP' },
    needs: 'max',
  },
} as const satisfies { readonly [name: string]: Decision };

export type Decisions = typeof DECISIONS;
