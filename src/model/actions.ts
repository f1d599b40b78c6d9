/** What a user can ask of one node with a single click. `app/play/faults/server-actions.ts` turns an offer into choices. */
import type { NodeId, Plain } from './protocol.ts';
import type { Refusal } from './refusal.ts';
import type { Scenario } from './trace.ts';
import type { World } from './world.ts';

export type ActionKind =
  | 'write'
  | 'read'
  | 'propose'
  | 'transact'
  | 'voteNo'
  | 'lock'
  | 'unlock'
  | 'use'
  | 'fetch'
  | 'post'
  | 'upload'
  | 'startLoad'
  | 'stopLoad'
  | 'slowWork'
  | 'normalWork'
  | 'drain'
  | 'enable'
  | 'corrupt'
  | 'destroy'
  | 'promote'
  | 'follow'
  | 'move'
  | 'takeBackup'
  | 'restore'
  | 'restoreLatest'
  | 'force'
  | 'join'
  | 'remove';

export interface ActionRequest {
  readonly to: NodeId;
  readonly command: string;
  /** If any of these clients is running, one of them sends the request. */
  readonly preferred?: readonly NodeId[];
  /** A read that this client must send first, if any. */
  readonly readFirst?: (client: NodeId) => string | null;
}

export interface ActionOffer {
  readonly kind: ActionKind;
  /** What the label names, such as `x = 5` or `cake`. */
  readonly about?: string;
  /** Where a shard moves to. */
  readonly target?: string;
  /** A command to the node itself, which for a server is an operator's command. It precedes the request. */
  readonly operation?: string;
  /** The node that receives the command instead, such as the balancer that drains this server. */
  readonly via?: NodeId;
  /** Another such command, which must come first. */
  readonly preparation?: string;
  readonly request?: ActionRequest;
  readonly refused?: Refusal;
}

export interface ActionContext<S = unknown, M = unknown, D = unknown> {
  readonly scenario: Scenario;
  readonly world: World<S, M, D>;
  /** The run's past and planned commands and its starting disks, one per line, so that an offer can use a new value. */
  readonly used: string;
  /** The keys that the user is working with, the latest first. */
  readonly keys?: readonly string[];
}

/** Where a command can go if the user names no server. */
export interface Route {
  /** The running servers that reach enough others to serve it, if necessary after an election. */
  readonly servers: readonly NodeId[];
  /** Where it goes if its client reaches none of those. By default, the client then chooses. */
  readonly fallbacks?: readonly NodeId[];
  /** Whether it needs a leader, which the servers elect by themselves. */
  readonly electsLeader?: boolean;
  /** Whether it is a write that competes with pending ones, instead of waiting behind them. */
  readonly competes?: boolean;
  /** A read that this client must send first, if any. */
  readonly readFirst?: (client: NodeId) => string | null;
}

export type RouteContext<S = unknown, M = unknown, D = unknown> = Pick<ActionContext<S, M, D>, 'scenario' | 'world'>;

/** How a server that has just started becomes a member. */
export interface Admission {
  /** The server to ask, and the commands to send it in turn. */
  readonly to: NodeId;
  readonly commands: readonly string[];
  /** False if too few members can communicate to commit the change. */
  readonly hasMajority: boolean;
}

export interface Actions<S = unknown, M = unknown, D = unknown> {
  /** Called for servers that are down, too. */
  offers(server: NodeId, context: ActionContext<S, M, D>): readonly ActionOffer[];
  /** For subjects in which it matters which client acts. */
  clientOffers?(client: NodeId, context: ActionContext<S, M, D>): readonly ActionOffer[];
  /** For a protocol that allows the choice `server`. `replaced` is the member that leaves, if any. */
  admit?(server: NodeId, replaced: NodeId | null, context: RouteContext<S, M, D>): Admission;
  /** Null or absent if the client finds a working server by itself. */
  route?(command: Plain, context: RouteContext<S, M, D>): Route | null;
  /** The command that the request dialog starts with. */
  usualCommand?(context: ActionContext<S, M, D>): string | null;
  /** Fits one of the language's examples to this cluster. Returns null if it cannot work here. */
  adaptExample?(example: string, context: RouteContext<S, M, D>): string | null;
}

/** A number that a command writes, or that a starting disk stores under x. */
const WRITTEN_NUMBER = /(?:(?:put|append|cas \S+) \S+ |"x":"?)(\d{1,9})\b/g;

export function nextNumber(used: string): number {
  return [...used.matchAll(WRITTEN_NUMBER)].reduce((most, [, number]) => Math.max(most, Number(number)), 0) + 1;
}
