import { expect, test } from 'vitest';
import { Rng } from '#base/rng.ts';
import type { HistoryEvent } from '#checks/histories/event.ts';
import type { Plain } from '#model/protocol.ts';
import { SAMPLES } from '#testing/histories/model-samples.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import * as fc from 'fast-check';
import { check } from './check.ts';
import type { Model } from './model.ts';
import { MODELS, modelNamed } from './models/models.ts';
import { operationsOf, type Operation } from './pairing.ts';
import { simulateHistory } from '#testing/histories/simulated-history.ts';

const history = (
  name: string,
  seed: number,
  size: Partial<Parameters<typeof simulateHistory>[0]> = {},
  violated = false,
) => {
  const sample = SAMPLES[name]!;
  return simulateHistory({
    seed,
    processes: 3,
    operations: 30,
    lost: 8,
    request: sample.request,
    object: violated ? sample.broken() : sample.object(),
    ...size,
  });
};

/** Corrupts some results, by using another operation's or by turning a failure into a success. */
function garbled(events: readonly HistoryEvent[], rng: Rng): readonly HistoryEvent[] {
  return events.map((event) => {
    if (event.type === 'invoke' || event.type === 'info' || !rng.once(3)) return event;
    const others = events.filter(({ type, f }) => type === 'ok' && f === event.f);
    return { ...event, type: 'ok', value: others.length > 0 ? rng.pick(others).value : event.value };
  });
}

/** The reference check. It yields the state after every order of every subset that contains all returned operations. */
function* ends(model: Model, left: readonly Operation[], state = model.initial): Generator<Plain> {
  if (left.every((one) => one.return === null)) yield state;
  for (const one of left) {
    if (left.some((other) => other.return !== null && other.return < one.call)) continue;
    for (const next of model.step(state, one))
      yield* ends(
        model,
        left.filter((other) => other !== one),
        next,
      );
  }
}

const asText = (states: Iterable<Plain>): readonly string[] =>
  [...new Set([...states].map((state) => JSON.stringify(state)))].sort();

function kept(model: Model, events: readonly HistoryEvent[]): readonly Operation[] {
  return operationsOf(events).filter(({ outcome }) => outcome !== 'fail' || model.failed === 'observed');
}

const open = (one: Operation): Operation => ({ ...one, outcome: 'unknown', answered: null, return: null });

/** The first return that no order explains and the states before it, or null if there is none. */
function truth(
  model: Model,
  operations: readonly Operation[],
): { readonly end: number; readonly states: readonly string[] } | null {
  const returns = operations.flatMap((one) => (one.return === null ? [] : [one.return])).sort((a, b) => a - b);
  for (const end of returns) {
    const known = operations
      .filter(({ call }) => call < end)
      .map((one) => (one.return !== null && one.return <= end ? one : open(one)));
    if (ends(model, known).next().done === false) continue;
    const without = asText(
      ends(
        model,
        known.filter((one) => one.return !== end),
      ),
    );
    return {
      end,
      states:
        without.length > 0
          ? without
          : asText(
              ends(
                model,
                known.map((one) => (one.return === end ? open(one) : one)),
              ),
            ),
    };
  }
  return null;
}

test('every model has a sample', () => {
  expect(Object.keys(SAMPLES)).toEqual(MODELS.map(({ name }) => name));
});

sweep(Object.keys(SAMPLES))('%s: a correct object’s history has an order, and that order is valid', async (name) => {
  const model = modelNamed(name)!;
  await fc.assert(
    fc.property(fc.integer(), (seed) => {
      const { verdict, order, operations, firstBad } = check(history(name, seed), model);
      expect([verdict, firstBad]).toEqual([true, null]);
      expectToWork(model, kept(model, history(name, seed)), order!);
      expect(operations).toHaveLength(kept(model, history(name, seed)).length);
    }),
    { numRuns: 30 },
  );
});

/** Checks that the order respects real time, contains every returned operation and produces the recorded results. */
function expectToWork(model: Model, operations: readonly Operation[], order: readonly number[]): void {
  const states = new Map<string, readonly Plain[]>();
  let latest = -1;
  for (const place of order) {
    const operation = operations[place]!;
    expect(operation.return === null || operation.return > latest).toBe(true);
    latest = Math.max(latest, operation.call);
    const key = JSON.stringify(operation.key ?? null);
    const next = (states.get(key) ?? [model.initial]).flatMap((state) => model.step(state, operation));
    expect(next).not.toEqual([]);
    states.set(key, next);
  }
  const placed = new Set(order);
  expect(placed.size).toBe(order.length);
  expect(operations.filter((one, place) => one.return !== null && !placed.has(place))).toEqual([]);
}

sweep(Object.keys(SAMPLES))('%s: a faulty object is caught', (name) => {
  const model = modelNamed(name)!;
  const wrong = Array.from({ length: 20 }, (_, seed) => check(history(name, seed, { lost: 0 }, true), model)).filter(
    ({ verdict }) => verdict === false,
  );
  expect(wrong.length).toBeGreaterThan(10);
});

sweep(Object.keys(SAMPLES))(
  '%s: the verdict, first wrong operation and preceding states match the reference check',
  async (name) => {
    const model = modelNamed(name)!;
    let wrong = 0;
    await fc.assert(
      fc.property(fc.nat(), (seed) => {
        const events = garbled(history(name, seed, { operations: 7, lost: 5 }, seed % 2 === 0), new Rng(seed));
        const operations = kept(model, events);
        // Use a single object, because partitioning has its own test.
        const one = operations.map(({ key: _, ...rest }) => rest);
        const expected = truth(model, one);
        const { verdict, order, firstBad } = check(
          events.map(({ key: _, ...rest }) => rest),
          model,
        );
        expect(verdict).toBe(expected === null);
        if (order !== null) return expectToWork(model, one, order);
        wrong += 1;
        expect(one[firstBad!.operation]!.return).toBe(expected!.end);
        expect(firstBad!.states).toHaveLength(Math.min(16, expected!.states.length));
        expect(expected!.states).toEqual(expect.arrayContaining([...asText(firstBad!.states)]));
      }),
      { numRuns: 80 },
    );
    expect(wrong).toBeGreaterThan(4);
  },
);

test.for(['multi-register', 'transactional-store'])(
  '%s: in a large store, the states are exactly the possible values of the wrong operation’s keys',
  (name) => {
    const unused = Object.fromEntries(Array.from({ length: 20 }, (_, key) => [`unused ${key}`, 1]));
    const general = modelNamed(name)!;
    const model = general.startingWith?.(unused) ?? { ...general, initial: unused };
    let wrong = 0;
    for (let seed = 0; seed < 60; seed++) {
      const events = garbled(history(name, seed, { operations: 7, lost: 5 }, seed % 2 === 0), new Rng(seed));
      const operations = kept(model, events);
      const expected = truth(model, operations);
      const { verdict, firstBad } = check(events, model);
      expect(verdict).toBe(expected === null);
      if (expected === null) continue;
      wrong += 1;
      const { asked, return: end } = operations[firstBad!.operation]!;
      const keys = (asked as readonly (readonly Plain[])[]).map(([, key]) => key as string);
      const valuesOf = (state: Plain): Plain => keys.map((key) => (state as { [key: string]: Plain })[key] ?? null);
      expect(end).toBe(expected.end);
      expect(firstBad!.states.map((state) => JSON.stringify(valuesOf(state))).sort()).toEqual(
        asText(expected.states.map((text) => valuesOf(JSON.parse(text) as Plain))),
      );
    }
    expect(wrong).toBeGreaterThan(10);
  },
);
