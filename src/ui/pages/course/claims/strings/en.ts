/** English. */
import type { Topic } from '#app/claims/claim.ts';

export const en = {
  title: 'Common claims',
  text: 'Things that are often said and do not hold as stated. Open one to see the run that tests it.',
  topics: {
    paxos: 'Paxos',
    logs: 'Raft and ZAB',
    costs: 'Fault tolerance and cost',
    consistency: 'Consistency',
    locks: 'Locks',
    placement: 'Placement',
  } satisfies Record<Topic, string>,
  claim: 'A claim',
  shows: 'What the run shows',
  showsAt: (event: number) => `What the run shows (event ${event})`,
  showed: 'What the run showed before your changes',
  holds: 'What holds',
  about: (claim: string, shows: string) => `A claim: “${claim}”\nWhat the run shows: ${shows}`,
  open: (run: string) => `Open the run: ${run}`,
  back: 'All claims',
  close: 'Hide the claim',
  copy: 'Copy the link',
  copied: 'Copied',
  notCopied: 'The browser refused. Copy the link from the address bar.',
  notLoaded: 'The run could not be loaded. Check the connection and reload the page.',
  unknown: (name: string) => `The link names the claim “${name}”, which does not exist. Choose one below.`,
};
