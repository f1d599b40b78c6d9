/**
 * A storage node: a copy of a shard behind a queue. Each call that it serves takes the service time, while the log's
 * messages take none. A resent call is dropped if the first one is still waiting, before it can occupy the queue.
 */
import { EMPTY_SORTED, valueAt, withoutValue, withValue, type SortedMap } from '#base/sorted-map.ts';
import type { Env, Input, Step } from '#model/protocol.ts';
import type { NodeCode } from '#protocols/kit/node/code.ts';
import { serviceTime } from '#protocols/load/node/service-time.ts';
import type { Working, WorkRules } from '#protocols/load/node/work-state.ts';
import { withWork } from '#protocols/load/node/work.ts';
import type { LogDisk } from './logs.ts';
import type { StoreNotes } from './notes.ts';
import { replicaCode, serves, type Replica } from './replica.ts';
import { storeConfig } from './settings.ts';
import { replyTo, type Call, type Message } from './wire.ts';

export interface StorageState {
  readonly kind: 'server';
  readonly role: 'storage';
  readonly env: Env;
  /** The tags of the calls that have arrived and have no reply yet. */
  readonly unanswered: SortedMap<true>;
  readonly work: Working<Replica, Message>;
}

type Result = Step<StorageState, Message, LogDisk>;

export function storageCode(parse: WorkRules<Replica, Message>['parse']): NodeCode<StorageState, Message, LogDisk> {
  const working = withWork(replicaCode, {
    parse,
    task: (call, replica) =>
      call.type === 'Call' && serves(replica, call)
        ? { id: call.id, tag: call.tag, cost: serviceTime(replica.env, call), deadline: call.deadline }
        : null,
    reject: (call) => replyTo(call as Call, { status: 'overloaded' }),
  });
  return {
    boot(env, disk, clock) {
      const [work, effects] = working.boot(env, disk, clock);
      return [{ kind: 'server', role: 'storage', env, unanswered: EMPTY_SORTED, work }, effects];
    },
    step(state: StorageState, input: Input<Message>): Result {
      const { env } = state;
      let { unanswered } = state;
      if (input.type === 'message' && input.message.type === 'Call' && storeConfig(env).dropDuplicates) {
        const { id, tag } = input.message;
        const params: StoreNotes['drops-duplicate-call'] = { id };
        if (valueAt(unanswered, tag)) return [state, [{ type: 'note', note: 'drops-duplicate-call', with: params }]];
        unanswered = withValue(unanswered, tag, true);
      }
      const [work, effects] = working.step(state.work, input);
      for (const effect of effects) {
        if (effect.type !== 'send' || effect.message.type !== 'Replies') continue;
        for (const { tag } of effect.message.replies) unanswered = withoutValue(unanswered, tag);
      }
      return [{ kind: 'server', role: 'storage', env, unanswered, work }, effects];
    },
  };
}
