/**
 * The guides for the sharded store. Their texts are in `strings/en-guides.ts`. They also play in old links with six
 * servers, so their stops name groups instead of servers.
 */
import { defineGuides } from '#model/story/guide-script.ts';
import { shardedGuideStrings } from '#protocols/sharded/strings/en-guides.ts';

export const shardedGuides = defineGuides(shardedGuideStrings, {
  'two-groups': {
    stops: {
      c1Writes: 'asks c1.1',
      groupFound: 'note map-newer c1',
      aStored: 'reply c1.1 ok',
      bStored: 'reply c2.1 ok',
    },
    tasks: {
      cutOff: {
        does: 'partition n1,n2,c1 | n3,c2; request c1 put b 3; request c2 put a 4',
        stops: { bothDone: 'reply c2.2 ok' },
      },
    },
    next: { secondJoin: 'sharded/second-join', transfer: 'sharded/transfer' },
  },
  'second-join': {
    question: { before: 'shardsPulled', options: { waits: 'note not-now group=g2', answersFromCopy: 'else' } },
    stops: {
      g2Joins: 'note config-made',
      configApplied: 'note config-applied group=g1 config=1',
      shardsPulled: 'note pulls group=g2',
      requestWaits: 'note not-now group=g2',
      installed: 'note installed group=g2',
      deleted: 'note deleted group=g1',
      // The run of an old link does not have this write.
      written: { when: 'reply c2.2 ok null', maybe: true },
    },
    tasks: {
      moveShard: { does: 'request c2 move 0 g2', stops: { installed: 'note installed group=g2 shard=0' } },
    },
    next: { twoOwners: 'sharded/two-owners', transfer: 'sharded/transfer' },
  },
  transfer: {
    question: { before: 'decided', options: { before: 'reply c2.2 ok 10', after: 'else' } },
    stops: {
      began: 'note began group=g2',
      voted: 'note voted group=g1',
      readWaits: 'note not-now group=g2',
      decided: 'note decided group=g2',
      applied: 'note obeyed group=g1',
      c2Reads: 'reply c2.2 ok',
    },
    next: { coordinatorDies: 'sharded/coordinator-dies', forgottenCommit: 'sharded/forgotten-commit' },
  },
  'two-owners': {
    question: { before: 'emptyRead', options: { storedValue: 'reply c2.2 ok 1', noValue: 'reply c2.2 ok null' } },
    stops: {
      moveBegins: 'note config-made',
      twoOwners: 'broken ServedByOne',
      emptyRead: 'reply c2.2 ok',
    },
    tasks: {
      ruleOn: {
        does: 'rule install-before-serve on',
        stops: {
          installed: 'note installed group=g1',
          c2Reads: 'reply c2.2 ok 1',
        },
      },
    },
    next: { lostShard: 'sharded/lost-shard', rules: '#rules' },
  },
  'lost-shard': {
    question: { before: 'c1Waits', options: { yes: 'reply c1.2 ok 1', no: 'else' } },
    stops: {
      moveBegins: 'note config-made',
      shardPulled: 'note pulls group=g2',
      shardLost: 'broken ShardKept',
      c1Waits: 'note not-now group=g2',
    },
    tasks: {
      ruleOn: {
        does: 'rule delete-after-ack on',
        stops: {
          installed: 'note installed group=g2',
          deleted: 'note deleted group=g1',
        },
      },
    },
    next: { forgottenSession: 'sharded/forgotten-session', rules: '#rules' },
  },
});
