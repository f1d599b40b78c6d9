import { expect, test } from 'vitest';
import { capabilitiesOf, type Context } from './capabilities.ts';

const FREE_PLAY: Context = {
  mode: 'free',
  role: 'own',
  source: 'simulated',
  traffic: 'off',
  start: 'closed',
  showsPlacement: false,
  embedded: false,
  presenting: false,
  isCore: true,
  isAsking: false,
  isFreePlay: true,
  guideWaits: false,
};
const OTHER_SUBJECT: Partial<Context> = { isCore: false, start: 'unsupported' };
const during = (mode: Context['mode'], more?: Partial<Context>): Partial<Context> => ({
  mode,
  isFreePlay: false,
  ...more,
});

/** Each row says how a screen differs from free play in Raft, and lists every capability that it lacks. */
const TABLE: [screen: string, context: Partial<Context>, lacks: string][] = [
  ['free play', {}, ''],
  ['running traffic', { traffic: 'on' }, ''],
  ['a core subject without traffic', { traffic: 'unsupported' }, 'traffic'],
  ['another subject', OTHER_SUBJECT, 'editStart traffic playLive'],
  ['the editor of the start', { start: 'editing' }, 'traffic resumePlay playLive'],
  ['loading', during('loading'), 'traffic remark resumePlay playLive suggestRule'],
  ['the tour', during('tour'), 'traffic remark resumePlay playLive suggestRule'],
  ['a guide', during('guide'), 'traffic resumePlay playLive seeFuture suggestRule'],
  [
    'a guide’s question',
    during('guide', { isAsking: true }),
    'editSteps traffic resumePlay playLive seeAnswers seeFuture suggestRule',
  ],
  ['a guide’s last caption', { mode: 'guide', guideWaits: true }, 'seeFuture'],
  ['a guide that the reader has left', { mode: 'guide' }, ''],
  ['a lesson', during('lesson'), 'editSteps traffic remark resumePlay playLive seeFuture leaveRun suggestRule'],
  [
    'a lesson’s question',
    during('lesson', { isAsking: true }),
    'editSteps traffic remark resumePlay playLive seeAnswers seeFuture leaveRun suggestRule',
  ],
  ['a finished lesson', { mode: 'lesson' }, 'editSteps remark leaveRun suggestRule'],
  [
    'an exercise',
    during('exercise'),
    'editSteps editStart traffic remark resumePlay playLive seeAnswers seeFuture leaveRun suggestRule',
  ],
  [
    'a key placement over a finished lesson',
    { mode: 'lesson', showsPlacement: true },
    'editSteps leaveRun suggestRule',
  ],
  ['a witness', { mode: 'witness' }, 'traffic remark resumePlay playLive'],
  [
    'a comparison',
    during('comparison'),
    'editSteps editStart traffic resumePlay playLive playByRound leaveRun suggestRule',
  ],
  [
    'a comparison with traffic',
    during('comparison', { traffic: 'on' }),
    'editSteps editStart resumePlay playLive playByRound leaveRun suggestRule',
  ],
  ['writing a handout', { role: 'author' }, ''],
  ['reading a handout', { role: 'reader' }, 'playLive seeFuture'],
  ['a presentation', { presenting: true }, 'editStart seeFuture'],
  ['an embedded lab', { embedded: true }, 'editStart resumePlay playLive browse store'],
  [
    'a second of a load test',
    { ...OTHER_SUBJECT, source: 'second' },
    'useWholeRun listSteps editSteps editStart traffic remark playLive store',
  ],
  [
    'attached programs',
    { ...OTHER_SUBJECT, source: 'live' },
    'undo simulate listSteps editSteps editStart traffic remark resumePlay playLive playByRound replaceScreen browse store',
  ],
  [
    'a saved run of attached programs',
    { ...OTHER_SUBJECT, source: 'recording', isFreePlay: false },
    'act undo simulate listSteps editSteps editStart traffic remark resumePlay playLive playByRound suggestRule store',
  ],
];

test.each(TABLE)('the capabilities of %s', (_, context, lacks) => {
  const entries = Object.entries(capabilitiesOf({ ...FREE_PLAY, ...context }));
  const missing = entries.filter(([, isAllowed]) => !isAllowed).map(([name]) => name);
  expect(new Set(missing)).toEqual(new Set(lacks.match(/\w+/g)));
});
