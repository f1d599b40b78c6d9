import { quantity } from '#base/english.ts';

export const en = {
  /** `times` is the factor by which the runs are slowed down. */
  text: (times: number) =>
    `In each picture a cluster runs right now, ${times} times slower than its own clock. Choose one to take it apart.`,
  /** Replaces `text` when motion is reduced. */
  stillText: 'Each picture is a moment of a real run. Choose one to take it apart.',
  close: 'Back to the run',
  learn: 'Learn',
  pause: 'Pause the pictures',
  resume: 'Let the pictures run',
  onScreen: 'on screen',
  survives: 'Survives',
  fails: 'Does not survive',
  open: 'Open',
  /** The button's label for screen readers. */
  openNamed: (protocol: string) => `Open ${protocol}`,
  scenarios: (count: number) => quantity(count, 'scenario'),
  breaks: 'a rule is off',
  /** The picture's description for screen readers. */
  picture: (protocol: string, servers: number, clients: number, scenario: string) =>
    `${protocol}: ${quantity(servers, 'server')} and ${quantity(clients, 'client')} exchange messages. Scenario: ${scenario}`,
  locks: {
    title: 'Lock services',
    compare: 'The same faults for all',
    text: 'The same clients and the same protected resource with each: see who holds the lock, and who only believes so.',
  },
  placement: {
    name: 'Placement',
    text: 'Which node keeps which key: the hash ring and what else is in use, computed as real systems do.',
    points: [
      'Two dozen schemes, from ketama and Cassandra’s tokens to Maglev and jump hash',
      'Add, weigh, fail and remove nodes; what moves is counted against the least possible',
      'Follow one key, step by step, to its copies',
    ],
    picture: 'A hash ring of five nodes that a sixth joins: only keys of the new arcs change hands',
    open: 'Open',
    openNamed: 'Open the placement lab',
  },
  coming: 'This protocol is being loaded.',
  failed: 'This protocol could not be loaded.',
  again: 'Try again',
};
