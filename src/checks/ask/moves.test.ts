import { expect, test } from 'vitest';
import type { Team } from '#model/question.ts';
import { parse, print } from '#model/text.ts';
import raft from '#protocols/raft/index.ts';
import { playVariation } from '#testing/runs/golden-runs.ts';
import { movesIn, requestChoices } from './moves.ts';

/** At 620 ms, c1 is waiting for a write that n3 has appended but not synced. */
function stateAfter(choices: readonly string[], time = 1) {
  const lines = choices.map((choice) => ` / ${time}ms ${choice}`).join('');
  const { moments, scenario } = playVariation(raft, `election-and-write until ${time}ms${lines}`);
  return [moments.at(-1)!.world, scenario] as const;
}

function movesOf(state: ReturnType<typeof stateAfter>, teams: readonly Team[] = []): readonly string[] {
  return [...movesIn(...state, { teams: () => teams, patienceMs: 0 })].map(
    ({ setup, isRushed }) => `${isRushed ? 'rushed: ' : ''}${setup.map(print).join(' / ') || 'wait'}`,
  );
}

test.each([
  ['crash n1', 'restart n1'],
  ['pause n1', 'resume n1'],
  ['cut n1>n2', 'heal'],
  ['hold n1>n2', 'release n1>n2'],
  ['slow n1>n2 500-600ms', 'slow n1>n2 off'],
  ['lossy n1>n2 50%', 'lossy n1>n2 off'],
  ['loss 50%', 'loss 0%'],
  ['latency 500-600ms', 'latency 13-21ms'],
])('after “%s”, the search first waits and then tries “%s”', (fault, repair) => {
  expect(movesOf(stateAfter([fault]))).toEqual(['wait', repair]);
});

test('the two best teams are tried gently and after a power failure, then the others, and then those two in a rush', () => {
  const teams = [
    { actor: 'n1', group: ['n1', 'n2'] },
    { actor: 'n2', group: ['n2'], setup: [parse('pause n3')] },
    { actor: 'n3', group: ['n3'] },
  ];
  expect(movesOf(stateAfter([], 620), teams)).toEqual([
    'wait',
    'partition n1,n2 | n3',
    'pause n3',
    'crash n1 / crash n2 / crash n3 lose 1 / partition n1,n2 | n3,c1 / reset n1>n2 / restart n1 / restart n2',
    'partition n3 | n1,n2',
    'crash n1 / crash n2 / crash n3 lose 1 / partition n3 | n1,n2,c1 / restart n3',
    'rushed: partition n1,n2 | n3',
    'rushed: pause n3',
  ]);
});

test('a team of all servers is reconnected and restarted', () => {
  const team = { actor: 'n1', group: ['n1', 'n2', 'n3'] };
  expect(movesOf(stateAfter(['cut n1>n2', 'crash n2']), [team])[2]).toBe('heal / restart n2');
});

test.each([
  [[], 1, 'request c1>n1 get x'],
  [['cut c1>n1'], 1, 'client c1 at n1 / request c1>n1 get x'],
  [['cut n1>c1'], 1, 'client c1 at n1 / request c1>n1 get x'],
  [['crash c1'], 1, 'client c2 at n1 / request c2>n1 get x'],
  [[], 620, 'client c2 at n1 / request c2>n1 get x'],
])('after %j at %i ms, a request is sent with “%s”', (faults, time, choices) => {
  expect(
    requestChoices(...stateAfter(faults, time), 'n1', 'get x')
      .map(print)
      .join(' / '),
  ).toBe(choices);
});
