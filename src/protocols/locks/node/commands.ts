/** What people ask of clients and servers: the same for every lock service, so that one plan plays on all. */
import type { NodeId } from '#model/protocol.ts';
import type { WorkloadCommand } from '#protocols/client/node/service.ts';

export type Mode = 'exclusive' | 'shared';

/** `elect`: takes an exclusive lock, as a candidate of an election. */
export const LOCK_OPS = ['cycle', 'lock', 'rlock', 'unlock', 'elect'] as const;

type FileOp = 'get' | 'set' | 'open' | 'close' | 'delete' | 'acl' | 'sequencer' | 'check';

type ZookeeperOp = 'leader' | 'await-leader' | 'revoke' | 'evict' | 'use-session' | 'new-session';

/**
 * `cycle`: lock, read, work, write, unlock. In the history it has the `value` that it appends. Any `op` that is
 * not one of `LOCK_OPS` is a call of the service's own, such as `get` and `set` where a lock is also a small file.
 */
export type LockCommand = {
  readonly op: (typeof LOCK_OPS)[number] | FileOp | ZookeeperOp;
  /** Empty if it is about no lock. */
  readonly lock: string;
  readonly value?: string;
  /** Further words, which only the service's library reads. */
  readonly options?: readonly string[];
};

/** To a server, past all clients. */
export type OperatorCommand =
  | { readonly op: 'promote' }
  | { readonly op: 'end-session' | 'remove-check' | 'remove-node'; readonly client: NodeId };

export type Command = LockCommand | OperatorCommand | WorkloadCommand;

export function isOperatorText(text: string): boolean {
  return /^\s*(?:promote|end-session)(?:\s|$)/.test(text);
}

export function isOperatorCommand(command: Command): command is OperatorCommand {
  return command.op === 'promote' || 'client' in command;
}

export function conflict(a: Mode, b: Mode): boolean {
  return a === 'exclusive' || b === 'exclusive';
}
