import { defineStrings } from '#model/language.ts';

const en = {
  title: 'What happens when the network splits?',
  summary: 'Follow the same network partition through Raft, Paxos, ZAB, two-phase commit and the hash ring.',
  remarks: {
    raft: {
      start:
        'Five protocols meet the same fault: n4 and n5 are cut off from the other three servers. Raft goes first. Which side can still write?',
      minority:
        'n5 still thinks it is the leader, so it accepts x = 1. Only two of the five servers get the entry, which is not enough to commit it.',
      leaders:
        'There are now two leaders, n5 in term 1 and n1 in term 2. That is safe, because only n1 can reach a majority.',
      end: 'The larger side kept working, and x = 1 is gone. No guarantee was violated, because that write was never acknowledged to c1.',
    },
    paxos: {
      start: 'Paxos chooses a single value. Any server may propose one, and this time each side does.',
      minority: 'n5 has two promises and needs three. It does not even get as far as asking the others to accept tea.',
      chosen: 'The larger side has chosen coffee. n4 and n5 do not know that yet.',
      end: 'Once the network had healed, n5 found coffee in a promise and proposed it instead of tea. Any two majorities overlap, so it could not miss the chosen value.',
    },
    zab: {
      minority:
        'ZAB, the protocol of ZooKeeper, starts out like Raft. The leader is on the smaller side, where it logs x = 1 but cannot commit it.',
      stepDown:
        'Here is a difference: n5 notices that it has lost its quorum, and steps down. In Raft, that check is optional, and it was off in the first run.',
      synchronised: 'The new leader, n3, serves clients only now that a majority has adopted its history.',
      end: 'The result is the same as in Raft: x = 2 is committed, and x = 1 is discarded.',
    },
    'two-phase': {
      start:
        'Two-phase commit divides the data instead of copying it: x is on n2, y is on n3, and z is on n4. The coordinator is n1.',
      aborted:
        'The coordinator is on the larger side, but a majority does not help here. The transaction needs z, which is on the other side, so it aborts.',
      oneSide: 'This transaction commits during the split, because both of its keys are on the coordinator’s side.',
      end: 'x and z can be written together only after the split has ended. Raft, Paxos and ZAB need a majority, but a transaction needs all of its participants.',
    },
    ring: {
      start:
        'The hash ring has no leader. It keeps x on n2, n3 and n5, and acknowledges a write once two servers have stored it.',
      minority: 'For the first time, the smaller side succeeds. n4 stands in for a replica that n5 cannot reach.',
      majority: 'The larger side succeeds too, without knowing about x = 1. The two sides now disagree.',
      end: 'Both sides stayed available, and neither write is lost. The price is a conflict: c1 reads two values, and has to decide which one to keep.',
    },
  },
};

export const splitStrings = defineStrings('splits', en);
