/**
 * Checks every claim of the handout's remarks, and the overview's answers about a split, against the runs.
 * @module-tag slow
 */
import { afterAll, describe, expect, test } from 'vitest';
import { handoutOf, type HandoutRun } from '#app/play/handout.ts';
import { findPlace } from '#app/play/remarks/places.ts';
import { goOn, onwardOf } from '#app/play/remarks/reader.ts';
import { remarkOnScreen } from '#app/play/remarks/on-screen.ts';
import { copyOf } from '#app/play/remarks/runs.ts';
import { loadLanguage, provideTranslations } from '#app/screen/languages.ts';
import { addressOfSplits } from '#app/site/address/site-address.ts';
import { OVERVIEW_PROTOCOLS } from '#app/site/subjects/overview.ts';
import { displayWidth } from '#base/display-width.ts';
import { REMARK_LIMITS } from '#app/share/remark-lines.ts';
import { reachedAt } from '#checks/goals/evaluate.ts';
import { printPlan } from '#model/text.ts';
import { settled } from '#testing/app/idle-lab.ts';
import { LANGUAGES } from '#testing/languages/languages.ts';
import { openLab } from '#testing/walk/walker.ts';
import { translations } from '#translations/index.ts';
import { SPLIT_RUNS } from './splits.ts';
import { splitStrings } from './strings/en.ts';

type Claims = { readonly [kind in 'by' | 'not' | 'now']?: readonly string[] };

/**
 * `by` lists events that have happened when the remark is shown, `not` events that have not, and `now` what is true then.
 * An opening remark speaks about the whole run, so its events may come at any time.
 */
const CLAIMS: Record<string, Record<string, Claims>> = {
  raft: {
    start: { by: ['cut n5>n1', 'cut n4>n3'], not: ['cut n4>n5', 'cut n1>n3'] },
    minority: {
      by: ['asks c1.1'],
      not: ['note committed index=2'],
      now: ['leads n5', 'stored 1 on 2', 'not stored 1 on 3'],
    },
    leaders: {
      by: ['note election-won n5 term=1', 'note election-won n1 term=2'],
      now: ['leads n5', 'leads n1', 'cut n5>n2', 'not cut n1>n2', 'not cut n1>n3', 'calm'],
    },
    end: { by: ['c2.1 = ok and cut n5>n1'], not: ['reply c1.1 ok'], now: ['stored 1 on 0', 'stored 2 on 5', 'calm'] },
  },
  paxos: {
    start: { by: ['note prepares n5', 'note prepares n1'] },
    minority: {
      by: ['note promised n4'],
      not: ['note promised n1', 'note promised n2', 'note promised n3', 'note value-free n5', 'note value-forced n5'],
    },
    chosen: { by: ['note learned n1 value=coffee'], not: ['note learned n4', 'note learned n5'], now: ['cut n5>n1'] },
    end: {
      by: ['note value-forced n5 value=coffee own=tea', 'reply c1.1 ok coffee'],
      not: ['note accepted value=tea'],
      now: ['calm'],
    },
  },
  zab: {
    minority: { by: ['note proposed n5'], not: ['note committed'], now: ['leads n5', 'stored 1 on 2', 'cut n5>n1'] },
    stepDown: { by: ['leads n5'], now: ['not leads n5', 'cut n5>n1'] },
    synchronised: { by: ['note broadcast-begins n3 acks=["n3","n1","n2"]'], not: ['note proposed n3'] },
    end: { by: ['c2.1 = ok and cut n5>n1'], not: ['reply c1.1 ok'], now: ['stored 1 on 0', 'stored 2 on 5', 'calm'] },
  },
  'two-phase': {
    start: {
      by: ['note begins n1 participants=["n2","n4"]', 'note begins n1 participants=["n2","n3"]'],
    },
    aborted: { now: ['c2.1 = fail', 'cut n1>n4', 'not cut n1>n2', 'not cut n1>n3'] },
    oneSide: { now: ['c2.2 = ok', 'cut n1>n4'] },
    end: { not: ['c2.3 = ok and cut n1>n4'], now: ['c2.1 = fail', 'c2.3 = ok', 'calm'] },
  },
  ring: {
    start: {
      by: ['note writes-version n5', 'note stands-in n5 home=n2', 'note stands-in n5 home=n3', 'set writeQuorum 2'],
      not: ['leads'],
    },
    minority: { by: ['note keeps-for n4'], now: ['c1.1 = ok', 'cut n5>n2', 'cut n5>n3'] },
    majority: { now: ['c2.1 = ok', 'cut n5>n2', 'stored 1 on 2', 'not stored 1 on 3', 'stored 2 on 2'] },
    end: { by: ['reply c1.2 ok ["1","2"]'], now: ['c1.1 = ok', 'c2.1 = ok', 'calm'] },
  },
};

provideTranslations(translations);
afterAll(async () => {
  await loadLanguage('en');
  provideTranslations({});
});

const lab = await openLab('#handout=splits');
const { runs } = handoutOf(lab).getState()!;

/** The claims that the run does not support at this moment. */
async function findFalse(protocol: string, moment: string, { by = [], not = [], now = [] }: Claims) {
  const branch = await copyOf(runs.find(({ plugin }) => plugin?.protocol.name === protocol) as HandoutRun);
  const { to } = (await findPlace(branch, moment === 'start' ? 'end' : moment))!;
  const occurs = (goal: string) => (reachedAt(goal, branch) ?? Infinity) <= to;
  // A misspelt note would never occur.
  for (const [, note] of not.join(' ').matchAll(/note ([\w-]+)/g)) expect(branch.plugin.notes).toHaveProperty([note!]);
  return [
    ...by.filter((goal) => !occurs(goal)),
    ...not.filter((goal) => occurs(goal)),
    ...now.filter((goal) => !occurs(`event ${to} and ${goal}`)),
  ];
}

describe.each(Object.entries(SPLIT_RUNS))('%s', (protocol, { moments }) => {
  test.each(Object.entries(moments))('the run supports the remark “%s”', async (name, moment) => {
    expect(await findFalse(protocol, moment, CLAIMS[protocol]![name]!)).toEqual([]);
  });
});

test('a claim that is made at the wrong moment is caught', async () => {
  expect(await findFalse('raft', '370ms', CLAIMS['raft']!['leaders']!)).toEqual([
    'note election-won n1 term=2',
    'leads n1',
  ]);
  expect(await findFalse('paxos', 'end', CLAIMS['paxos']!['chosen']!)).toEqual([
    'note learned n4',
    'note learned n5',
    'cut n5>n1',
  ]);
});

test('every run has five servers and the same split, and Raft has no check-quorum', () => {
  for (const { shared } of runs) {
    expect(shared!.trace.scenario.servers).toHaveLength(5);
    expect(printPlan(shared!.trace.scenario.plan)).toContain('partition n4,n5,c1 | n1,n2,n3,c2');
  }
  expect(runs[0]!.shared!.trace.scenario.config['checkQuorum']).toBe(false);
});

test.each(LANGUAGES)(
  'in %s, a reader meets every remark in order, and each fits without scrolling',
  async (language) => {
    const reader = await openLab(`#handout=splits&lang=${language}`);
    const seen = [remarkOnScreen(reader)];
    while (onwardOf(reader) !== 'nothing') {
      await goOn(reader);
      await settled(reader);
      seen.push(remarkOnScreen(reader));
    }
    const texts = Object.values(splitStrings[language].remarks).flatMap(Object.values);
    expect(seen.filter((text) => text !== '')).toEqual(texts);
    expect(Math.max(...texts.map(displayWidth))).toBeLessThanOrEqual(REMARK_LIMITS.text);
    expect(reader.store.getState().problem).toBeNull();
    reader.dispose();
  },
);

test.each(OVERVIEW_PROTOCOLS)('the overview’s answer for %s opens that run', async (protocol) => {
  const reader = await openLab(addressOfSplits(protocol));
  expect(reader.store.getState().plugin.protocol.name).toBe(protocol);
  expect(handoutOf(reader).getState()!.title).toBe(splitStrings.en.title);
  reader.dispose();
});
