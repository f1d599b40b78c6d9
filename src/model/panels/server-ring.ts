/** A hash ring whose owners are the servers themselves. Positions are fractions of a turn, clockwise from the top. */
import type { NodeId } from '#model/protocol.ts';

export interface ServerRing {
  /** All servers of the scenario in its order, including those that are not members. */
  readonly seats: readonly RingSeat[];
  /** The servers that have a row in the picture, in the order of the ring if each has one token. */
  readonly rows: readonly NodeId[];
  /** The keys in clockwise order, starting with the arc that crosses the top. */
  readonly columns: readonly KeyColumn[];
  /** The positions decide nothing in this run, so the servers are drawn as plain replicas, without the ring. */
  readonly isPlain: boolean;
  /** The latest read or write, unless the membership has changed since. */
  readonly walk: RingWalk | null;
  /** The join or leave that is in progress, or that has ended since the latest fault. */
  readonly change: RingChange | null;
  /** The numbers of copies that the reader can switch between. */
  readonly copies: readonly CopiesOption[];
  /** A headline and a sentence below the picture. */
  readonly summary: readonly [headline: string, detail: string];
}

export interface CopiesOption {
  readonly count: number;
  readonly isChosen: boolean;
  /** The settings that choosing it changes, and a sentence that says so. */
  readonly config: { readonly [key: string]: number };
  readonly text: string;
}

export interface RingSeat {
  readonly node: NodeId;
  readonly tokens: readonly number[];
  /** A server that is joining or leaving is a member. */
  readonly isMember: boolean;
  readonly isDown: boolean;
  /** A spare server that is not drawn, because another one will join before it. */
  readonly isOffstage?: boolean;
}

/** What a server has of a key, from the most ordinary state to the worst. See `docs/placement.md`. */
export const COPY_STATES = [
  'stored',
  'moved',
  'coming',
  'surplus',
  'dropped',
  'conflict',
  'paused',
  'down',
  'hint',
  'stale',
  'missing',
  'lost',
] as const;

export type CopyState = (typeof COPY_STATES)[number];

export interface KeyCopy {
  readonly state: CopyState;
  /** Whether it counts among the keys that the server stores, now and before the change that is shown. */
  readonly isStored: boolean;
  readonly wasStored: boolean;
  /** The server for which a hint is kept. The state is `hint` only if there is nothing else to show. */
  readonly home?: NodeId;
  /** The server for which a `dropped` hint was kept. */
  readonly formerHome?: NodeId;
}

export interface KeyColumn {
  readonly key: string;
  /** The first replica, once any change is complete. */
  readonly owner: NodeId | undefined;
  readonly cells: { readonly [node: NodeId]: KeyCopy };
  /** The copies on running replicas, including future ones, without stale ones and hints. */
  readonly live: number;
  /** `short`: too few copies are live or on their way. `critical`: none is, or a write is lost. */
  readonly health: 'full' | 'short' | 'critical';
  /** Whether the change gives it another owner, and whether hash mod N would. Absent if the key is newer. */
  readonly moves?: { readonly ring: boolean; readonly modulo: boolean };
}

/** A server with the keys that are listed beside its name. */
export interface KeyRow extends RingSeat {
  readonly keys: readonly (Pick<KeyCopy, 'state' | 'home' | 'formerHome'> & { readonly key: string })[];
}

/** The way from a key's position to its replicas. */
export interface RingWalk {
  readonly key: string;
  readonly at: number;
  /** In clockwise order. */
  readonly stops: readonly WalkStop[];
}

export interface WalkStop {
  readonly node: NodeId;
  /** The server's first token after the key. */
  readonly at: number;
  /** The position in the preference list, from 1. A fallback server has that of the replica that it stands in for. */
  readonly order: number;
  readonly isFallback: boolean;
  /** Why the walk stops here, such as 'first server after x'. */
  readonly reason: string;
  /** What else the server has done with the key, such as 'keeps a hint for n1'. */
  readonly remark?: string;
  /** What the server has, such as 'x = 1'. A `pending` value has not been acknowledged, or is not on disk. */
  readonly value: {
    readonly text: string;
    /** Replaces a text that does not fit, such as '1'. */
    readonly short?: string;
    /** A second line, such as 'not on disk'. */
    readonly note?: string;
    readonly state: 'stored' | 'pending' | 'none';
  };
  readonly copy?: KeyCopy | undefined;
}

export interface RingChange {
  /** The server that joins, or null if one leaves. */
  readonly newcomer: NodeId | null;
  /** The keys that change owner. */
  readonly keys: readonly string[];
  /** How many of all keys change owner on the ring and with hash mod N, if there are enough to compare. */
  readonly comparison?: { readonly ring: number; readonly modulo: number; readonly all: number };
  /** The text in the middle of the ring, such as '4 of 20' and 'keys move'. */
  readonly count: string;
  readonly caption: string;
}

/** The palette in an order that keeps similar colours apart. */
const SEAT_COLOURS = [3, 2, 0, 4, 5, 1, 6, 7, 8];

/** The index in the palette of the server at this position in the scenario. */
export function seatColour(position: number): number {
  return SEAT_COLOURS[position % SEAT_COLOURS.length]!;
}
