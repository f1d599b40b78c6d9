/**
 * What a subject says about the audit that ends each of its random tests. `checks/fuzz/auditor.ts` carries it out.
 *
 * The audit restarts any client that has a long queue of commands. In load balancing and the whole store, whose
 * deadlines depend on synchronised clocks, it also sets each clock to the right time.
 *
 * For Raft, Paxos, Multi-Paxos, ZAB, two-phase commit and the hash ring, some audits also cut the power of one or all
 * servers during a write, and then read every key again. Some go further:
 *
 * - Other kinds of writes, such as `delete`, must succeed too.
 * - Raft and Multi-Paxos must remove a server and add it again, and Raft must transfer the leadership to it. A server
 *   of the ring must leave and rejoin.
 * - A Raft leader must commit an entry with the help of a follower that has compacted more of its log than the leader
 *   has.
 * - In two-phase commit, a client makes a heuristic decision while the coordinator is cut off, and then writes to the
 *   key that this has unlocked. `HeuristicDamage` does not count there.
 *
 * The ring's audit waits for anti-entropy before it reads, because read repair would hide a fault in it.
 */
import type { Rng } from '#base/rng.ts';
import type { Choice } from './choice.ts';
import type { Operation } from './operation.ts';
import type { Env, Millis, NodeId, Plain } from './protocol.ts';
import type { Planned } from './trace.ts';
import type { World } from './world.ts';

/** Why a run was not audited. These strings appear in JSON and in the library. */
export const AUDIT_OBSTACLES = [
  'no-audit',
  'violation',
  'event-limit',
  'lost-disk',
  'assumption',
  'settings',
  'operator',
] as const;
export type AuditObstacle = (typeof AUDIT_OBSTACLES)[number];

export interface AuditedRun {
  /** The first server's environment, which has all the settings. */
  readonly env: Env;
  /** It may decide whom to ask and when, but only the clients' replies and the plugin's `copies` are evidence. */
  readonly world: World;
  /** The clients' operations so far, including those of the audit. */
  readonly operations: readonly Operation[];
  /** The faults, repairs and requests before the audit. */
  readonly actions: readonly Choice[];
  /** The last event before the audit. */
  readonly began: number;
  /** Whether the network may have delivered a message twice. */
  readonly hasDuplicates: boolean;
  /** Whether the servers began with data that no client wrote. */
  readonly hasInitialDisks: boolean;
}

export interface AuditPlan {
  /** Set if the audit cannot be expected to pass. */
  readonly obstacle?: AuditObstacle | null;
  /** How long each stage may take to succeed. */
  readonly patience: Millis;
  /** The servers through which clients must be able to read and write. */
  readonly servers: readonly NodeId[];
  /** Set if every server passes a key's requests to the same place, so that one read per key is enough. */
  readonly isRouted?: true;
  /** Set if each server must also respond to a read from every client at once, without any of them being repeated. */
  readonly overlapsReads?: boolean;
  /** Those of `servers` that accept `read` and `write`, if not all do. */
  readonly primaries?: readonly NodeId[];
  /** The servers that are no longer needed, and are switched off. */
  readonly retired?: readonly NodeId[];
  /** Whether the subject must serve while these servers are down. By default it needs all of them. */
  readonly tolerates?: (down: readonly NodeId[]) => boolean;
  /** Set if servers may be switched off only after an audit with all of them has passed, as after a membership change. */
  readonly needsAllFirst?: boolean;
  /** With `needsAllFirst`, whether a membership change may still take effect. No further server is switched off then. */
  readonly isChanging?: () => boolean;
  /** The retired servers that are known to have finished their work. They stay off even if `needsAllFirst`. */
  readonly departed?: readonly NodeId[];
  /** Set if the subject must recover, with its acknowledged writes, after all servers have lost power at once. */
  readonly survivesPowerFailure?: true;
  /** The commands that stop the load and undo what an operator has done. By default, every client gets `workload off`. */
  readonly resets?: readonly Choice[];
  /** What an operator or an application has to do now, besides repairing the network and restarting nodes. */
  readonly repairs?: readonly Choice[];
  /** False while these running servers are still recovering. Requests then wait, but no longer than `patience`. */
  readonly isReady?: (running: readonly NodeId[]) => boolean;
  /** Only a request completes the recovery, so requests wait half as long. Elsewhere, early reads could repair a bug's damage. */
  readonly recoversOnRequest?: boolean;
  /** The default is every key that a client has used. */
  readonly keys?: readonly string[];
  /** The command that reads a key. Without it, the audit only writes. */
  readonly read?: (key: string) => string;
  /** The command that reads a server's own copy. That server itself must reply. */
  readonly readCopy?: (key: string) => string;
  /** The property that `readCopy` violates if a copy is behind. The audit ignores it, and reads again later. */
  readonly freshness?: string;
  /** The command that writes a key. Without it, the audit only reads. */
  readonly write?: (key: string, value: string) => string;
  /** Commands that must succeed in this order, such as membership changes. */
  readonly administration?: readonly string[];
  /** Further faults and requests, after which the audit must pass again. They may violate the property `risks` by design. */
  readonly drill?: { readonly risks?: string; readonly plan: (rng: Rng) => readonly Planned[] };
  /** The nodes that crash before the audit must pass again. They stay down while `survives` allows, so that successors must serve. */
  readonly failover?: {
    readonly leaders: () => readonly NodeId[];
    readonly survives: (down: readonly NodeId[]) => boolean;
  };
  /** For a result that the acknowledged writes rule out, returns one that they allow. */
  readonly correctResult?: ((key: string, result: Plain) => Plain | undefined) | undefined;
}

/** It is called again before each attempt, so that the plan follows the cluster's recovery. */
export type Audit = (run: AuditedRun) => AuditPlan;
