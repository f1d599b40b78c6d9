/** Bounds on the work of one step, which keep it within `LIMITS.effects`. */
import { LIMITS } from '#model/world.ts';

/** The transactions that a server replays in one step. A leader has two effects for each, and a few more per server. */
export const MAX_REPLAYED = LIMITS.effects / 2 - 20;
/** A protocol that embeds ZAB adds effects of its own for each transaction. */
export const MAX_REPLAYED_IN_GROUP = 200;
/** The proposals that a leader commits in one step. The rest follow a millisecond later. */
export const MAX_COMMITS = 32;
/**
 * The proposals and sync() calls that may wait at the leader, which drops further requests. At its own
 * globalOutstandingLimit, ZooKeeper stops reading from the connection instead.
 */
export const MAX_OUTSTANDING = 200;
/** The same limit for a protocol that embeds ZAB, which may serve many more clients. */
export const MAX_OUTSTANDING_IN_GROUP = 500;
