/** The checks that avoid the search must agree with it, and must handle histories that are too large for it. */
import { expect, test } from 'vitest';
import { Rng } from '#base/rng.ts';
import type { HistoryEvent } from '#checks/histories/event.ts';
import type { Plain } from '#model/protocol.ts';
import { SAMPLES } from '#testing/histories/model-samples.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { check } from './check.ts';
import type { Model } from './model.ts';
import { modelNamed } from './models/models.ts';
import { operationsFor } from './pairing.ts';
import { simulateHistory, type Simulation } from '#testing/histories/simulated-history.ts';

function simulate(name: string, changes: Partial<Simulation>): readonly HistoryEvent[] {
  const { request, object } = SAMPLES[name]!;
  return simulateHistory({ seed: 1, processes: 4, operations: 12, lost: 8, request, object: object(), ...changes });
}

/** Swaps some results, and turns failed dequeues into successful ones that found the queue empty. */
function garble(events: readonly HistoryEvent[], rng: Rng): readonly HistoryEvent[] {
  return events.map((event) => {
    if (event.f !== 'read' && event.f !== 'dequeue') return event;
    if (event.type === 'fail') return { ...event, type: 'ok' };
    if (event.type !== 'ok' || !rng.once(4)) return event;
    const others = events.filter(({ type, f }) => type === 'ok' && f === event.f);
    return { ...event, value: rng.once(3) ? null : rng.pick(others).value };
  });
}

function works(model: Model, events: readonly HistoryEvent[], order: readonly number[]): boolean {
  const operations = operationsFor(model, events);
  let [states, latest]: [readonly Plain[], number] = [[model.initial], -1];
  for (const operation of order.map((place) => operations[place]!)) {
    if ((operation.return ?? Infinity) < latest) return false;
    latest = Math.max(latest, operation.call);
    states = states.flatMap((state) => model.step(state, operation));
  }
  return states.length > 0 && operations.every((one, place) => one.return === null || order.includes(place));
}

test.each(['set', 'fifo-queue', 'unordered-queue', 'counter', 'bank'])(
  '%s: the direct check agrees with the search',
  { tags: 'slow' },
  (name) => {
    const model = modelNamed(name)!;
    const searched: Model = { ...model, decide: () => null, approaches: () => true, specialize: () => searched };
    let wrong = 0;
    for (let seed = 0; seed < 300; seed += 1) {
      const rng = new Rng(seed);
      const repeating = (event: HistoryEvent): HistoryEvent =>
        seed % 3 === 0 && name.endsWith('queue') && event.value !== null
          ? { ...event, value: Number(event.value) % 3 }
          : event;
      const events = garble(simulate(name, { seed, lost: seed % 2 === 0 ? 0 : 6 }), rng).map(repeating);
      const decided = model.decide!(operationsFor(model, events), model.initial);
      const { verdict } = check(events, searched);
      expect([seed, check(events, model).verdict]).toEqual([seed, verdict]);
      if (decided !== null && 'order' in decided)
        expect([seed, works(model, events, decided.order)]).toEqual([seed, true]);
      if (verdict === false) wrong += 1;
    }
    expect(wrong).toBeGreaterThan(50);
    expect(wrong).toBeLessThan(275);
  },
);

sweep(Object.keys(SAMPLES))('%s: a long history without concurrency needs no search', (name) => {
  const model = modelNamed(name)!;
  const size = { processes: 1, operations: 700, lost: 0 };
  expect(check(simulate(name, size), model)).toMatchObject({ verdict: true, steps: 0 });
  expect(check(simulate(name, { ...size, object: SAMPLES[name]!.broken() }), model)).toMatchObject({
    verdict: false,
    firstBad: { operation: expect.any(Number) },
    steps: 0,
  });
});

test('a set test with concurrent and indeterminate adds and one final read needs no search', () => {
  const members: Plain[] = [];
  const adds = simulate('set', {
    operations: 3_000,
    lost: 10,
    request: (_, asked) => ({ f: 'add', asked }),
    object: ({ asked }) => (members.push(asked), asked),
  });
  const withRead = (value: Plain): readonly HistoryEvent[] => [
    ...adds,
    { index: adds.length, process: 'reader', type: 'invoke', f: 'read', value: null },
    { index: adds.length + 1, process: 'reader', type: 'ok', f: 'read', value },
  ];
  expect(check(withRead(members), modelNamed('set')!)).toMatchObject({ verdict: true, steps: 0 });
  const lost = adds.find(({ type }) => type === 'ok')!.value;
  const { firstBad } = check(withRead(members.filter((member) => member !== lost)), modelNamed('set')!);
  expect(firstBad!.why!.en).toBe(
    `the result lacks ${JSON.stringify(lost)}, which had been added before the read began`,
  );
});

test.each(['counter', 'bank'])(
  '%s: dozens of indeterminate updates do not exhaust the search',
  { tags: 'slow' },
  (name) => {
    const events = simulate(name, { operations: 1_000, lost: 20 });
    expect(check(events, modelNamed(name)!, { configurations: 300_000 }).verdict).toBe(true);
  },
);
