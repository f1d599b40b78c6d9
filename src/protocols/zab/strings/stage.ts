/** The stage's texts for ZAB. */
import { defineStrings } from '#model/language.ts';

export const zabStageStrings = defineStrings('zab-stage', {
  epoch: (epoch: number) => `epoch ${epoch}`,
  roles: { LOOKING: 'looking', FOLLOWING: 'follower', LEADING: 'leader', OBSERVING: 'observer', STOPPED: 'stopped' },
  votesFor: (node: string) => `votes for ${node}`,
  asksWhoLeads: 'asks who leads',
  whoLeads: 'who leads?',
  syncing: 'synchronising',
  vote: (node: string) => `vote for ${node}`,
  leads: (node: string) => `${node} is leader`,
  notServing: 'not serving',
  forward: 'request',
  emptyDiff: 'DIFF: empty',
  afterSync: (read: string) => `sync, ${read}`,
  /** About 18 characters fit beside a server. */
  notes: {
    lacksCommitted: (zxid: string) => `lacks commit ${zxid}`,
    alsoLeads: (epoch: number) => `also leads epoch ${epoch}`,
    keeps: (zxid: string) => `wrongly keeps ${zxid}`,
    hasValue: (key: string, value: string | undefined) =>
      value === undefined ? `has no ${key}` : `has ${key} = ${value}`,
    unsavedSnapshot: 'SNAP not on disk',
    unsavedEpoch: (epoch: number) => `epoch ${epoch} not on disk`,
    fuzzySnapshot: 'fuzzy snapshot',
    truncated: 'received TRUNC',
    reconnected: 'reconnected',
    forgotEpoch: (epoch: number) => `forgot epoch ${epoch}`,
    countedObserver: (observer: string) => `counted observer ${observer}`,
    repeats: (zxid: string) => `${zxid} is a duplicate`,
    timedOut: (leader: string) => `timed out on ${leader}`,
    lostQuorum: 'lost its quorum',
  },
  /** The three ways to synchronise keep their names, because guides use them. */
  messages: {
    ConnectRequest: 'connect',
    FOLLOWERINFO: 'I follow you',
    OBSERVERINFO: 'I observe',
    ACKEPOCH: 'epoch accepted',
    DIFF: 'DIFF: catch up',
    TRUNC: 'TRUNC: undo',
    SNAP: 'SNAP: snapshot',
    UPTODATE: 'up to date',
    SYNC: 'sync',
    EXPIRED: 'session expired',
    REFUSED: 'try again',
  },
});
