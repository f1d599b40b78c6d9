/** Parts of sentences that many string tables share. */
import { ballotLabel, type Ballot } from '#protocols/ballots/node/ballot.ts';

/** `n1, n2 and n3`. */
export function list(items: readonly (string | number)[], none = 'nobody'): string {
  if (items.length < 2) return String(items[0] ?? none);
  return `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`;
}

/** `1 key`, `3 keys`. */
export const quantity = (count: number, one: string, more = `${one}s`) => `${count} ${count === 1 ? one : more}`;

/** The verb for several, or for one and for nobody. */
export const isOrAre = (items: readonly unknown[]) => (items.length > 1 ? 'are' : 'is');
export const hasOrHave = (items: readonly unknown[]) => (items.length > 1 ? 'have' : 'has');

export const capitalised = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

/** `ballot 1:n2`. */
export const inBallot = (ballot: Ballot) => (ballot === 0 ? 'no ballot' : `ballot ${ballotLabel(ballot)}`);
