/** Checks client replies against the store alone: a single history in zxid order must explain every reply. */
import { withTornSteps } from '#checks/fuzz/torn.ts';
import { play } from '#kernel/replay.ts';
import type { RandomTest } from '#model/random-test.ts';
import type { OpId, Plain } from '#model/protocol.ts';
import { executeOnObject, isKeyValue, mutates, type Store } from '#protocols/shared/client/node/key-value.ts';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { randomZab } from '#protocols/zab/verify/random-tests.ts';
import { zab } from '#protocols/zab/zab.ts';

interface Asked {
  readonly command: Plain;
  /** The last zxid among the writes that were acknowledged before this request was sent. */
  readonly after: number;
  result?: Plain;
}

/** Records requests and replies, the zxid of each delivered command, and the zxid that each read saw. */
class Witness {
  readonly asked = new Map<OpId, Asked>();
  readonly zxids = new Map<OpId, number>();
  readonly reads = new Map<OpId, number>();
  private answered = 0;

  see(randomTest: RandomTest): void {
    for (const { world, effects } of play(zab, randomTest.scenario, withTornSteps(randomTest), 200_000)) {
      if (world.now > randomTest.until) return;
      for (const effect of effects) {
        if (effect.type === 'invoke') this.asked.set(effect.op, { command: effect.command, after: this.answered });
        else if (effect.type === 'reply' && effect.outcome === 'ok') this.answer(effect.op, effect.result);
        else if (effect.type === 'fact' && effect.fact.type === 'claims')
          this.claim(
            effect.fact.claim,
            effect.fact.with as { zxid: number; client: string; seq: number; op: string; lastCommitted: number },
          );
      }
    }
  }

  private claim(
    claim: string,
    {
      zxid,
      client,
      seq,
      op,
      lastCommitted,
    }: { zxid: number; client: string; seq: number; op: string; lastCommitted: number },
  ): void {
    if (claim === 'delivers' && seq > 0 && !this.zxids.has(`${client}.${seq}`))
      this.zxids.set(`${client}.${seq}`, zxid);
    // A server that gets a request twice may reply twice, and the client may receive either reply first.
    if (claim === 'reads') this.reads.set(op, this.reads.has(op) ? Number.NaN : lastCommitted);
  }

  private answer(op: OpId, result: Plain): void {
    this.asked.get(op)!.result = result;
    this.answered = Math.max(this.answered, this.zxids.get(op) ?? 0);
  }
}

/** The store after each zxid, and the result of each command. */
function replayed({ asked, zxids }: Witness): {
  readonly stores: readonly (readonly [zxid: number, store: Store])[];
  readonly results: Map<OpId, Plain>;
} {
  const results = new Map<OpId, Plain>();
  let store: Store = {};
  const stores = [...zxids]
    .toSorted(([, a], [, b]) => a - b)
    .map(([op, zxid]) => {
      const { command } = asked.get(op)!;
      if (!isKeyValue(command)) throw new Error(`${op} is no command of the store`);
      const [next, result] = executeOnObject(store, command);
      store = next;
      results.set(op, result);
      return [zxid, next] as const;
    });
  return { stores, results };
}

test(
  'replies match a single store, writes take effect between request and reply, and reads see a prefix',
  { tags: 'slow' },
  async () => {
    let writes = 0;
    let reads = 0;
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 1_000_000 }), (seed) => {
        const randomTest = randomZab(seed);
        const witness = new Witness();
        const config = { ...randomTest.scenario.config, sessions: true, sessionLimit: 16 };
        witness.see({ ...randomTest, scenario: { ...randomTest.scenario, config } });
        const { stores, results } = replayed(witness);
        for (const [op, { command, after, result }] of witness.asked) {
          if (result === undefined) continue;
          if (mutates(command)) {
            expect(result, `seed ${seed} ${op}`).toEqual(results.get(op));
            expect(witness.zxids.get(op), `seed ${seed} ${op}`).toBeGreaterThan(after);
            writes += 1;
          } else if (isKeyValue(command) && !Number.isNaN(witness.reads.get(op)!)) {
            const store = stores.findLast(([zxid]) => zxid <= witness.reads.get(op)!)?.[1] ?? {};
            expect(result, `seed ${seed} ${op}`).toEqual(store[command.key] ?? null);
            reads += 1;
          }
        }
      }),
      { numRuns: 12 },
    );
    expect(Math.min(writes, reads)).toBeGreaterThan(100);
  },
);
