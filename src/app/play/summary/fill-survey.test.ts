/** @module-tag slow */
import { expect, test } from 'vitest';
import { assemble } from '#app/share/scenario.ts';
import raft from '#protocols/raft/index.ts';
import { THREE_REGIONS } from '#testing/subjects/sites.ts';
import { fillSurvey, surveyKeyOf, type Survey } from './fill-survey.ts';

const { scenario } = assemble(raft, THREE_REGIONS);

test('the table grows cell by cell, and stops when the user leaves', async () => {
  const leaving = new AbortController();
  const shown: Survey[] = [];
  const show = (survey: Survey): void => {
    shown.push(survey);
    if (survey.cells.length === 2) leaving.abort();
  };
  await fillSurvey(raft, scenario, show, leaving.signal);
  expect(shown.map(({ cells }) => cells.length)).toEqual([0, 1, 2]);
});

test('a run’s plan and seed do not change the table, but its distances do', () => {
  const keyWith = (parts: object) => surveyKeyOf(raft, assemble(raft, { ...THREE_REGIONS, ...parts }).scenario);
  expect(keyWith({ seed: 9, plan: ['1s crash Dublin'] })).toBe(surveyKeyOf(raft, scenario));
  expect(keyWith({ roundTrips: 30 })).not.toBe(surveyKeyOf(raft, scenario));
});
