/** A mutable draft of a group's state machine while one entry is applied, with the events that it emits. */
import { withValue } from '#base/key-table.ts';
import { withoutKey } from '#base/table.ts';
import type { Draft, Env } from '#model/protocol.ts';
import type { Store } from '#protocols/shared/transactions/node/operations.ts';
import { shardOf } from './layout.ts';
import { ruleOn, type ShardedRule } from './rules.ts';
import type { Answer, RequestId, Event, GroupMachine, LogCommand, Reply, Shard, ShardId } from './state.ts';

/** Handlers for the given kinds of log entry. */
export type CommandHandlers<K extends LogCommand['kind']> = {
  readonly [N in K]: (work: MachineDraft, command: Extract<LogCommand, { readonly kind: N }>) => void;
};

export class MachineDraft {
  readonly env: Env;
  readonly machine: Draft<GroupMachine>;
  /** The entry's index in the group's log. */
  readonly index: number;
  readonly events: Event[] = [];

  constructor(env: Env, machine: GroupMachine, index: number) {
    this.env = env;
    this.machine = { ...machine };
    this.index = index;
  }

  on(rule: ShardedRule): boolean {
    return ruleOn(this.env, rule);
  }

  emit(event: Event): void {
    this.events.push(event);
  }

  answer({ client, seq }: RequestId, reply: Reply): void {
    this.emit({ event: 'answered', client, seq, reply });
  }

  shard(id: ShardId): Shard | null {
    return this.machine.shards[id] ?? null;
  }

  setShard(id: ShardId, shard: Shard): void {
    this.machine.shards = { ...this.machine.shards, [id]: shard };
  }

  dropShard(id: ShardId): void {
    this.machine.shards = withoutKey(this.machine.shards, String(id));
  }

  shardOf(key: string): ShardId {
    return shardOf(this.machine.config, key);
  }

  /** The distinct shards of these keys. */
  shardsOf(keys: readonly string[]): readonly ShardId[] {
    return [...new Set(keys.map((key) => this.shardOf(key)))];
  }

  /**
   * Records a response in the session table of the key's shard and sends it. A transaction may be decided long after
   * its client has moved on. The shard must then keep the later response, or it would execute that operation again.
   */
  remember(asked: RequestId, key: string, answer: Answer): void {
    const id = this.shardOf(key);
    const shard = this.shard(id);
    const { client, seq } = asked;
    const latest = shard?.sessions[client]?.seq ?? 0;
    if (seq < latest && this.on('latest-answer-kept'))
      this.emit({ event: 'later-answer-kept', client, seq, shard: id, latest });
    else if (shard !== null)
      this.setShard(id, { ...shard, sessions: { ...shard.sessions, [client]: { seq, answer } } });
    this.answer(asked, answer);
  }

  /** Records that this group has executed its part of a client's operation. */
  executed({ client, seq }: RequestId, keys: readonly string[]): void {
    const shards = this.shardsOf(keys);
    const away = shards.filter((id) => this.shard(id)?.state !== 'serving');
    this.emit({ event: 'executed', client, seq, shards, away });
  }

  /** Applies writes to the shards that serve them. Returns the keys whose shard is absent or moving. */
  write(writes: Store): readonly string[] {
    return Object.entries(writes).flatMap(([key, value]) => {
      const id = this.shardOf(key);
      const shard = this.shard(id);
      if (shard?.state !== 'serving') return [key];
      this.setShard(id, { ...shard, data: withValue(shard.data, key, value) });
      return [];
    });
  }
}
