/** Lines of etcd's traces (etcd-io/raft, state_trace.go), and the messages of its specification that they describe. */

export interface Event {
  readonly name: string;
  readonly nid: string;
  readonly state: { readonly term: number; readonly vote: string; readonly commit: number };
  readonly role: 'StateFollower' | 'StateCandidate' | 'StateLeader';
  readonly log: number;
  readonly conf: readonly [readonly string[], readonly string[]];
  readonly msg?: {
    readonly type: string;
    readonly term: number;
    readonly from: string;
    readonly to: string;
    readonly entries: number;
    readonly logTerm: number;
    readonly index: number;
    readonly commit: number;
    readonly reject: boolean;
  };
  readonly prop?: { readonly cc: { readonly newconf?: readonly string[] } };
}

export interface Entry {
  readonly term: number;
  readonly config: readonly string[] | null;
}

export interface Message {
  readonly kind: 'vote' | 'vote-answer' | 'append' | 'append-answer';
  readonly heartbeat: boolean;
  readonly from: string;
  readonly to: string;
  readonly term: number;
  /**
   * For a vote, the last log index and term. For an append, those of the preceding entry. For its reply, the match
   * index.
   */
  readonly index: number;
  readonly logTerm: number;
  readonly entries: readonly Entry[];
  readonly commit: number;
  readonly yes: boolean;
}

export const EMPTY_MESSAGE = { heartbeat: false, index: 0, logTerm: 0, entries: [], commit: 0, yes: false } as const;

const TYPES: { readonly [type: string]: readonly [kind: Message['kind'], heartbeat: boolean] } = {
  MsgVote: ['vote', false],
  MsgVoteResp: ['vote-answer', false],
  MsgApp: ['append', false],
  MsgHeartbeat: ['append', true],
  MsgAppResp: ['append-answer', false],
  MsgHeartbeatResp: ['append-answer', true],
};

export function isDescribedBy(sent: Message, { msg }: Event): boolean {
  const { type, from, to, term, index, logTerm, entries, commit, reject } = msg!;
  const [kind, heartbeat] = TYPES[type] ?? [];
  if (sent.kind !== kind || sent.heartbeat !== heartbeat || sent.from !== from || sent.to !== to || sent.term !== term)
    return false;
  switch (kind) {
    case 'vote':
      return sent.index === index && sent.logTerm === logTerm;
    case 'vote-answer':
      return sent.yes === !reject;
    case 'append':
      return (
        sent.commit === commit &&
        sent.entries.length === entries &&
        (heartbeat || (sent.index === index && sent.logTerm === logTerm))
      );
    default:
      return sent.yes === !reject && (reject || heartbeat || sent.index === index);
  }
}
