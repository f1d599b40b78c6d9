/**
 * Ballot numbers are totally ordered, and no two proposers share one ("Paxos Made Simple" §2.4; a pair of round and
 * proposer in "Paxos Made Moderately Complex" §2). A ballot is stored as one integer, so that it can be compared and
 * sorted as a number.
 */
import { describedCluster, hasUsualNames } from '#model/described-cluster.ts';
import type { NodeId } from '#model/protocol.ts';

/** 0 means no ballot. */
export type Ballot = number;

export const NO_BALLOT: Ballot = 0;

/** Larger than the maximum number of servers (`LIMITS.servers`). A ballot is round × PROPOSERS + server index. */
const PROPOSERS = 10;

/** Returns the given proposer's ballot for a round. Rounds start at 1. */
export function ballotOf(round: number, proposer: NodeId, servers: readonly NodeId[]): Ballot {
  return round * PROPOSERS + servers.indexOf(proposer);
}

/** Parses a ballot written as `3.2` or `3:n2`. Returns null if the text is not a ballot or the server does not exist. */
export function ballotFrom(text: unknown, servers: readonly NodeId[]): Ballot | null {
  const [, round, place] = /^([1-9]\d{0,8})(?:\.|:n)([1-9])$/.exec(typeof text === 'string' ? text : '') ?? [];
  const owner = servers[Number(place) - 1];
  return owner === undefined ? null : ballotOf(Number(round), owner, servers);
}

export function roundOf(ballot: Ballot): number {
  return Math.floor(ballot / PROPOSERS);
}

/** Returns the server that owns the ballot, or null for `NO_BALLOT`. */
export function proposerOf(ballot: Ballot, servers: readonly NodeId[]): NodeId | null {
  return ballot < PROPOSERS ? null : (servers[ballot % PROPOSERS] ?? null);
}

/** Returns the proposer's smallest ballot that is higher than `ballot`. */
export function ballotAbove(ballot: Ballot, proposer: NodeId, servers: readonly NodeId[]): Ballot {
  const same = ballotOf(Math.max(1, roundOf(ballot)), proposer, servers);
  return same > ballot ? same : ballotOf(roundOf(ballot) + 1, proposer, servers);
}

/** Formats a ballot for files and programs: `3.2` is round 3 of the second server, and `–` is no ballot. */
export function ballotText(ballot: Ballot): string {
  return ballot < PROPOSERS ? '–' : `${roundOf(ballot)}.${placeIn(ballot)}`;
}

/**
 * Formats a ballot for display as `3:n2`, because `3.2` looks like a decimal number. The papers also use a pair of a
 * number and a server ("The Part-Time Parliament" §2.2). If the servers have other names, it is `3.2`, which fits
 * where a name would not.
 */
export function ballotLabel(ballot: Ballot): string {
  const hasOwnNames = !hasUsualNames(describedCluster()?.servers ?? []);
  return ballot < PROPOSERS || hasOwnNames ? ballotText(ballot) : `${roundOf(ballot)}:n${placeIn(ballot)}`;
}

function placeIn(ballot: Ballot): number {
  return (ballot % PROPOSERS) + 1;
}
