import { expect, expectTypeOf, test } from 'vitest';
import { assembleGuide, defineGuides, type GuideScripts, type GuideTextTable } from './guide-script.ts';
import { defineStrings } from '#model/language.ts';

const en = {
  crash: {
    question: { ask: 'Who leads next?', options: { nobody: 'Nobody' }, rightWith: { nobody: 'No majority is left.' } },
    // Deliberately not in the order of the script.
    stops: { elected: { say: '{node} leads.', more: 'It has two votes.' }, leaderCrashes: 'n1 crashes.' },
    tasks: { restart: { ask: 'Restart n1.', button: 'Restart', stops: { back: 'n1 is back.' } } },
    saw: ['A majority elects a new leader.'],
    next: { rules: 'All rules' },
  },
} satisfies GuideTextTable;

type Script = GuideScripts<typeof en>['crash'];

const crash: Script = {
  question: { before: 'elected', options: { n2: 'leads n2', nobody: 'else' }, rightWith: { nobody: 'servers 2' } },
  stops: { leaderCrashes: 'down n1', elected: { when: 'leads', maybe: true } },
  tasks: { restart: { does: 'restart n1', stops: { back: 'up n1' } } },
  next: { rules: '#rules' },
};

const guide = defineGuides(defineStrings('test', en), { crash }).en['crash']!;

test('texts are joined by key, in the order of the script', () => {
  expect(guide).toStrictEqual({
    question: {
      before: 1,
      ask: 'Who leads next?',
      options: [
        { on: 'n2', comes: 'leads n2' },
        { say: 'Nobody', comes: 'else', rightWith: { changes: 'servers 2', say: 'No majority is left.' } },
      ],
    },
    stops: [
      { key: 'leaderCrashes', when: 'down n1', say: 'n1 crashes.' },
      { key: 'elected', when: 'leads', maybe: true, say: '{node} leads.', more: 'It has two votes.' },
    ],
    tasks: [
      {
        ask: 'Restart n1.',
        actions: [{ on: null, text: 'Restart', does: 'restart n1' }],
        solution: 'restart n1',
        stops: [{ key: 'back', when: 'up n1', say: 'n1 is back.' }],
      },
    ],
    end: { saw: ['A majority elects a new leader.'], next: [{ text: 'All rules', opens: '#rules' }] },
  });
});

test('a script inherits the parts that it omits, and its question can name an inherited stop', () => {
  const question = { before: 'leaderCrashes', options: { n1: 'down n1' } };
  expect(assembleGuide({ question, tasks: {} }, { question: { ask: 'Who crashes?' } }, guide)).toMatchObject({
    question: { before: 0, ask: 'Who crashes?' },
    stops: guide.stops,
    tasks: [],
  });
});

test('a question that names an unknown stop or option is rejected', () => {
  const assemble = (changes: object) => () =>
    assembleGuide({ question: { ...crash.question, ...changes } }, en.crash, guide);
  expect(assemble({ before: 'typo' })).toThrow('unknown stop typo');
  expect(assemble({ rightWith: { typo: 'servers 2' } })).toThrow('unknown option typo');
});

// The compiler checks these assertions.
test('the type of a script has exactly the keys of its texts', () => {
  expectTypeOf<keyof Script>().toEqualTypeOf<'question' | 'stops' | 'tasks' | 'next'>();
  expectTypeOf<keyof Script['stops']>().toEqualTypeOf<'leaderCrashes' | 'elected'>();
  expectTypeOf<keyof Script['tasks']['restart']['stops']>().toEqualTypeOf<'back'>();
  expectTypeOf<Script['question']['before']>().toEqualTypeOf<'leaderCrashes' | 'elected'>();
  expectTypeOf<{ leaderCrashes: string }>().not.toExtend<Script['stops']>();
  expectTypeOf<{ n2: string }>().not.toExtend<Script['question']['options']>();
});
