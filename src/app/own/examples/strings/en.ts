import type { ExampleName } from '#app/own/examples/examples.ts';
import { defineStrings } from '#model/language.ts';

const en = {
  broadcast: { title: 'Broadcast', text: 'Reliable broadcast: a message spreads even if its sender crashes.' },
  'primary-backup': { title: 'Primary-backup', text: 'A primary copies each write to its backup before it replies.' },
  paxos: { title: 'Paxos', text: 'Servers agree on one value in two phases.' },
  raft: { title: 'Raft', text: 'Elections and log replication, as in Figure 2 of the paper.' },
  chain: { title: 'Chain replication', text: 'Writes enter at the head of a chain, and the tail serves reads.' },
  viewstamped: {
    title: 'Viewstamped Replication',
    text: 'A primary orders requests, and a view change replaces it.',
  },
  pbft: { title: 'PBFT', text: 'Four servers agree although one of them lies.' },
  kafka: { title: 'Kafka replication', text: 'In-sync replicas, the high watermark and unclean leader election.' },
  'chandy-lamport': { title: 'Chandy-Lamport', text: 'Markers on FIFO links record a consistent global state.' },
  bully: { title: 'Bully election', text: 'The running server with the highest number wins.' },
  counter: { title: 'CRDT counter', text: 'Servers count on their own, and converge by gossip.' },
} satisfies Record<ExampleName, { title: string; text: string }>;

export const exampleStrings = defineStrings('examples', en);
