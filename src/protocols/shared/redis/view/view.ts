/** The appearance of keys, commands and the client library in both Redis-based locks. */
import type { Field } from '#model/panels/panels.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { localTime, type NodeRecord, type World } from '#model/world.ts';
import { titled } from '#protocols/shared/kit/view/view.ts';
import type { ClientState } from '#protocols/shared/locks/node/client-turn.ts';
import { endSessionActs } from '#protocols/shared/locks/view/nodes.ts';
import type { KnownHolder, MessageLooks, ServiceRow } from '#protocols/shared/locks/view/service-view.ts';
import type { KeySpan } from '#protocols/shared/redis/verify/keys.ts';
import type { Key, Keys, LibraryState, RedisMessage } from '#protocols/shared/redis/node/state.ts';
import type { RedisViewStrings } from '#protocols/shared/redis/strings/en-view.ts';

type Kind = { readonly kind: string };

/** A server's memory, or what a restart would find. */
export function latestOf<S extends Kind, D extends Kind>(record: {
  readonly state: S | null;
  readonly durable: D | null;
  readonly unsynced: readonly D[];
}) {
  const latest = record.state ?? record.unsynced.at(-1) ?? record.durable;
  return latest?.kind === 'server' ? (latest as Extract<S | D, { readonly kind: 'server' }>) : null;
}

export function keyFields(keys: Keys, on: Field['on'], strings: RedisViewStrings): readonly Field[] {
  return Object.entries(keys).map(([lock, { value, expireAt }]) => ({
    name: strings.keyTitle(lock),
    value: strings.key(value, expireAt),
    on,
  }));
}

export const keyHolders = (keys: Keys): readonly KnownHolder[] =>
  Object.entries(keys).map(([lock, { client }]) => ({ lock, client }));

/** A replica has no expiry timers, and neither has a server that is down, so they can only compare their clocks. */
export function hasKeyExpired(
  { clock, timers }: Pick<NodeRecord, 'clock' | 'timers'>,
  lock: string,
  { expireAt }: Key,
  now: Millis,
  wallClock: boolean,
): boolean {
  const timer = wallClock ? undefined : timers[`expire:${lock}`];
  return timer === undefined ? expireAt !== null && expireAt <= localTime(clock, now) : timer.due <= now;
}

export const keyActs = (keys: Keys) => endSessionActs([...new Set(Object.values(keys).map(({ client }) => client))]);

/** `end` gives the expiry time of a key that still exists. If the clock jumps past it, the bar ends at the jump. */
export function keyBars(
  { nodes }: Pick<World, 'nodes'>,
  node: NodeId,
  spans: readonly KeySpan[],
  end: (span: KeySpan) => Millis,
  strings: RedisViewStrings,
): ServiceRow['bars'] {
  return spans.map((span) => {
    const { lock, key, from } = span;
    const to = Math.max(from, span.to ?? Math.max(end(span), nodes[node]!.clock.at));
    return {
      from,
      to,
      kind: 'lease',
      client: key.client,
      label: key.client,
      text: strings.keyBar(node, lock, key.value, key.client),
    };
  });
}

export function libraryView({ library: { master, rounds } }: ClientState<LibraryState>, strings: RedisViewStrings) {
  const open = Object.entries(rounds).map(([lock, { agreed, refused, sent }]) =>
    strings.round(lock, agreed, refused, sent),
  );
  return {
    fields: titled(strings.libraryFields, 'memory', {
      master: master ?? undefined,
      rounds: open.join('; ') || strings.none,
    }),
  };
}

export function commandLooks({ labels }: RedisViewStrings): MessageLooks<RedisMessage> {
  return {
    Set: { label: ({ lock }) => labels.set(lock) },
    Extend: { label: ({ lock }) => labels.extend(lock), kind: 'heartbeat' },
    Unlock: { label: ({ lock }) => labels.unlock(lock) },
    Reply: {
      label: ({ of, done, master }) => (master === null ? labels[done ? 'done' : 'refused'][of] : labels.readOnly),
      kind: ({ of }) => (of === 'Extend' ? 'heartbeatReply' : 'client'),
      answer: ({ done }) => (done ? 'yes' : 'no'),
    },
  };
}
