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
