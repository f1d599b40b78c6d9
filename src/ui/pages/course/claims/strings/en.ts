import type { Topic } from '#app/learn/claims/claim.ts';
import { defineStrings } from '#model/language.ts';

const en = {
  topics: {
    paxos: 'Paxos',
    logs: 'Raft and ZAB',
    costs: 'Fault tolerance and cost',
    consistency: 'Consistency',
    locks: 'Locks',
    placement: 'Placement',
  } satisfies Record<Topic, string>,
  myth: 'Myth',
  shows: 'What the run shows',
  showsAt: (event: number) => `What the run shows (event ${event})`,
  showed: 'What the run showed before your changes',
  holds: 'What is true',
  about: (claim: string, shows: string) => `Myth: “${claim}”\nWhat the run shows: ${shows}`,
  open: (run: string) => `Open the run: ${run}`,
  back: 'All myths',
  close: 'Hide the myth',
  copy: 'Copy the link',
  copied: 'Copied',
  notLoaded: 'The run could not be loaded. Check the connection and reload the page.',
  unknown: (name: string) => `The link names the myth “${name}”, which does not exist. Choose one below.`,
};

export const claimCardStrings = defineStrings('claimCard', en);
