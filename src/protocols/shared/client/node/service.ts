/**
 * A service defines the commands that clients can send: their syntax, whether they are safe to retry, and a workload.
 */
import type { CommandLanguage } from '#model/spec.ts';
import type { Env, Millis, NodeId, Plain } from '#model/protocol.ts';
import type { Sentence } from '#model/sentence.ts';
import { opOf } from '#protocols/shared/kit/node/command.ts';
import { mutates, readMode, type KeyValueCommand } from './key-value.ts';
import { keysInTurn, type TrafficPattern } from './traffic.ts';

/** Parses the commands that the user types, and provides the client's error messages. */
export interface CommandReader {
  readonly language: CommandLanguage;
  /** The error message for a full command queue. */
  queueFull(limit: number): Sentence;
}

/** Which commands are safe to retry, and how to generate a workload. */
export interface CommandSemantics {
  /**
   * `none`: a read, which can be retried and has no effect even if it gets no reply. `idempotent`: it can be retried
   * without a session, so the servers must make a copy harmless even if it arrives after other commands. `changes`:
   * executing it twice may differ from once, so without a session it is sent only once.
   */
  effect(command: Plain, env: Env): 'none' | 'idempotent' | 'changes';
  /** Returns the nth command of a client's workload. */
  workload(client: NodeId, n: number, env: Env): Plain;
  /** Required if the service's language has the `traffic` command. */
  readonly traffic?: TrafficPattern;
}

export type Service = CommandReader & CommandSemantics;

export const WORKLOAD_KEYS = ['x', 'y', 'z'] as const;

/** The semantics of the key-value store's commands. */
export const keyValueSemantics: CommandSemantics = {
  effect: (command, { config }) =>
    readMode(command, config) !== null ? 'none' : mutates(command) ? 'changes' : 'idempotent',
  workload: workloadCommand,
  traffic: keysInTurn(WORKLOAD_KEYS),
};

/**
 * Starts or stops a workload: `workload 400ms` or `workload off` (`every` is null). The mix of commands is fixed, so a
 * run is the same on every machine, and every value is written only once, so histories can be checked precisely.
 * With `from`, the workload is traffic whose first write has that value. With `whenReady`, a read must succeed first.
 */
export type WorkloadCommand = {
  readonly op: 'workload';
  readonly every: Millis | null;
  readonly from?: number;
  readonly whenReady?: true;
};

const MIX = ['put', 'get', 'append', 'get', 'put', 'get', 'cas', 'get'] as const;

/** Returns the nth command of a client's workload. */
export function workloadCommand(client: NodeId, n: number): KeyValueCommand {
  const key = WORKLOAD_KEYS[Math.floor(n / 2) % WORKLOAD_KEYS.length]!;
  const op = MIX[n % MIX.length]!;
  const value = `${client}.${n}`;
  switch (op) {
    case 'get':
      return { op, key };
    // Expect the value that this client last put under the key, which is sometimes still there.
    case 'cas':
      return { op, key, old: `${client}.${n - 6}`, new: value };
    default:
      return { op, key, value };
  }
}

export function isWorkload(command: Plain): command is WorkloadCommand {
  return opOf(command) === 'workload';
}
