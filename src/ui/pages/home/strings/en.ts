import type { CoreSubject } from '#app/site/subjects/strings/core.ts';
import { defineStrings } from '#model/language.ts';

const en = {
  title: 'See how distributed systems work, and how they fail',
  text: 'Real protocols run in this page. Step through them round by round, crash a server or cut the network, and share what happened as a link.',
  introduction: 'Start the 2-minute introduction',
  course: 'Take the short course',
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
    text: 'One TypeScript file gets the live picture, faults and tests. Start from one of these examples.',
    editor: 'Open the editor',
    track: 'Build Raft yourself',
    examples: 'Examples',
    example: (title: string) => `${title} example`,
  },
  questions: 'Start with a question',
  subjects: 'All subjects',
  own: { title: 'Your own system', question: 'Is mine correct?' },
};

export const homeStrings = defineStrings('home', en);
