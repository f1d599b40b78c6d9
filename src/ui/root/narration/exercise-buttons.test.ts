import { expect, test } from 'vitest';
import { createStore } from 'zustand/vanilla';
import type { ExercisePlayer } from '#app/learn/exercises/exercise-player.ts';
import type { Lab } from '#app/lab.ts';
import { exercisePageStrings } from '#ui/pages/course/exercises/strings/en.ts';
import { exerciseButtons } from './exercise-buttons.ts';

test('an exercise can be handed in when its goal is out of reach', () => {
  const store = createStore(() => ({ part: 'task', reached: null, changed: null, obstacle: 'actions' }));
  const player = { exercise: { goal: 'leaders 2', challenge: null }, store } as unknown as ExercisePlayer;
  const buttons = exerciseButtons({} as Lab, player, exercisePageStrings.en.bar);
  expect(buttons.map((button) => button[2])).toEqual(['Start over', 'Hand in']);
});
