/** The example protocols that the site lists. Their sources load separately. Addresses contain these names. */
export const EXAMPLE_NAMES = [
  'broadcast',
  'primary-backup',
  'paxos',
  'raft',
  'chain',
  'viewstamped',
  'pbft',
  'kafka',
  'chandy-lamport',
  'bully',
  'counter',
] as const;
export type ExampleName = (typeof EXAMPLE_NAMES)[number];

export function isExampleName(name: string): name is ExampleName {
  return (EXAMPLE_NAMES as readonly string[]).includes(name);
}

export const addressOfExampleCode = (name: ExampleName): string => `#/examples/${name}`;
