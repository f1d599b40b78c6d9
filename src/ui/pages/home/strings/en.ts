import type { OverviewCells, OverviewTopic } from '#app/site/subjects/overview.ts';
import type { CoreSubject } from '#app/site/subjects/strings/core.ts';
import { defineStrings } from '#model/language.ts';

const en = {
  title: 'See how distributed systems work, and how they fail',
  text: 'Real protocols run in this page. Step through them round by round, crash a server or cut the network, and share what happened as a link.',
  introduction: 'One-minute introduction',
  course: 'Short course',
  stories: 'Step through a protocol',
  core: {
    raft: 'Elect a leader and replicate a log.',
    paxos: 'Agree on one value in two phases.',
    zab: 'See how ZooKeeper orders its writes.',
    'two-phase': 'Commit on every server or on none.',
    ring: 'Find the servers that store a key.',
  } satisfies Record<CoreSubject, string>,
  write: {
    title: 'Write your own',
    editor: (examples: number) => `Editor and ${examples} examples`,
    track: 'Build Raft yourself',
  },
  overview: {
    topics: {
      agreement: 'Who agrees on what?',
      leader: 'Who leads?',
      crash: 'What if the leader crashes?',
      split: 'What if the network splits?',
    } satisfies Record<OverviewTopic, string>,
    answers: {
      raft: {
        agreement: 'A majority, on a log of writes',
        leader: 'Any server whose log is recent enough',
        crash: 'Another is elected for the next term',
        split: 'Only a majority commits writes',
      },
      paxos: {
        agreement: 'A majority, on one value',
        leader: 'Any proposer, so two can compete',
        crash: 'Another continues with a higher ballot',
        split: 'Only a majority chooses a value',
      },
      zab: {
        agreement: 'A majority, on ZooKeeper’s log of writes',
        leader: 'The server with the latest history in a majority',
        crash: 'Another is elected, and first syncs a majority',
        split: 'Only a majority commits writes',
      },
      'two-phase': {
        agreement: 'Every participant, on committing a transaction',
        leader: 'A coordinator, which is not elected',
        crash: 'Participants can block until it returns',
        split: 'A transaction that needs both sides cannot commit',
      },
    } satisfies OverviewCells<string>,
    multiPaxos: {
      name: 'Multi-Paxos',
      text: 'repeats Paxos to agree on a log.',
      table: 'See how it differs from Raft.',
    },
  },
  questions: 'Start with a question',
  subjects: 'All subjects',
  own: 'Your own system',
};

export const homeStrings = defineStrings('home', en);
