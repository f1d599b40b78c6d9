/** What clients may ask of a cluster: its words, what asking twice would do, and a steady load. */
import type { CommandLanguage } from '#model/spec.ts';
import type { Env, Millis, NodeId, Plain } from '#model/protocol.ts';
import type { Sentence } from '#model/sentence.ts';
import { opOf } from '#protocols/kit/node/command.ts';
import { mutates, readMode, type KeyValueCommand } from './key-value.ts';

/** Reads what people type, and has the words for what cannot be done. */
export interface CommandReader {
  readonly language: CommandLanguage;
  /** What a client says when that many commands wait already. */
  queueFull(limit: number): Sentence;
}

/** What asking twice would do, and a steady load. */
export interface CommandSemantics {
  /**
   * none: a read, which may be asked again, and if nobody answers it certainly did nothing; idempotent: twice is as good
   * as once; changes: twice may differ from once, so that without a session it is sent once only.
   */
  effect(command: Plain, env: Env): 'none' | 'idempotent' | 'changes';
  /** The nth command of a client's steady load. */
  workload(client: NodeId, n: number, env: Env): Plain;
}

export type Service = CommandReader & CommandSemantics;

/** Where clients ask for keys and values. */
export const keyValueSemantics: CommandSemantics = {
  effect: (command, { config }) =>
    readMode(command, config) !== null ? 'none' : mutates(command) ? 'changes' : 'idempotent',
  workload: workloadCommand,
};

/**
 * A steady load that a person may switch on: `workload 400ms`, `workload off`. The mix is fixed and every value is
 * written once, so that a history can be checked sharply and a run is the same on every machine. `every` null: off.
 */
export type WorkloadCommand = { readonly op: 'workload'; readonly every: Millis | null };

const KEYS = ['x', 'y', 'z'] as const;
const MIX = ['put', 'get', 'append', 'get', 'put', 'get', 'cas', 'get'] as const;

/** The nth command of a client's steady load. */
export function workloadCommand(client: NodeId, n: number): KeyValueCommand {
  const key = KEYS[Math.floor(n / 2) % KEYS.length]!;
  const op = MIX[n % MIX.length]!;
  const value = `${client}.${n}`;
  switch (op) {
    case 'get':
      return { op, key };
    // What this client put last there, eight or more operations ago: sometimes it still stands.
    case 'cas':
      return { op, key, old: `${client}.${n - 6}`, new: value };
    default:
      return { op, key, value };
  }
}

export function isWorkload(command: Plain): command is WorkloadCommand {
  return opOf(command) === 'workload';
}
