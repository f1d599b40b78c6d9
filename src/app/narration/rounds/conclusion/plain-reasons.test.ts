/**
 * Conclusions give reasons that a student can follow.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { conclusionsOf, readingOf } from '#app/narration/rounds/stops.ts';
import type { RoundsResult } from '#library/types.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import { REFUSALS } from '#protocols/ring/strings/en-phrases.ts';
import { finaleOf } from '#testing/clicks/experiments.ts';
import { FIRST_SCENARIOS, playStory, STORIES } from '#testing/clicks/inspect.ts';
import { act } from '#testing/clicks/visit.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { loadConclusions } from './conclude.ts';

/** Takes each action at the conclusion of the one before it, starting from the subject's first story. */
async function finaleAfter(protocol: string, actions: string) {
  let leg = await playStory(...[...STORIES, ...FIRST_SCENARIOS].find(([name]) => name === protocol)!);
  for (const line of actions.split('; '))
    leg = act(leg, finaleOf(leg).conclusion.event, [parsePlan(`0ms ${line}`)[0]![1]]);
  return finaleOf(leg);
}

test.each([
  ['ring', 'join n1', 'failed, because that server is already on the ring.'],
  ['sharded', 'join g9', 'failed, because there is no such group.'],
  ['multi-primary', 'increment x 1', 'was refused, because the key holds another type of value.'],
])('in %s, the refusal of “%s” has its reason', async (protocol, command, reason) => {
  expect((await finaleAfter(protocol, `request c1 ${command}`)).conclusion.text).toContain(reason);
});

test.each([
  [
    'primary-backup --set preset=redis --set min-replicas-to-write=4',
    '1s crash n2; 2s write x = 1',
    'too few replicas are connected (NOREPLICAS)',
  ],
  [
    'primary-backup --set preset=redis --set replica-serve-stale-data=no',
    '1s request n2 disconnect; 2s request c1>n2 get x',
    'the replica has lost its primary (MASTERDOWN)',
  ],
  ['primary-backup --set preset=redis', '2s request c1>n2 WAIT 1 100', 'only a primary can wait for replicas'],
  [
    'file-store',
    '100ms crash s1,s2,s3,s4; 3s request c1 upload a sample 1',
    'too few chunk servers are alive to give each part its own server',
  ],
])('the rounds and the conclusion of %s give the reason for a refusal', async (line, plan, reason) => {
  const { out } = await commandLine(`run ${line} --plan "${plan}" --rounds --json`, { plugins });
  const { rounds, ending } = JSON.parse(out) as RoundsResult;
  expect(rounds.map(({ text }) => text.toLowerCase()).join()).toContain(reason.toLowerCase());
  expect([ending, ...ending.facts].map(({ text }) => text).join()).toContain(`because ${reason}.`);
});

test('every reason for which the ring refuses a change has a clause', async () => {
  expect(Object.keys((await ring.roundTable!()).en.refusals!)).toEqual(expect.arrayContaining(Object.keys(REFUSALS)));
});

test.each([
  ['crash n3; crash n2; restart n3', ['n1 beat n3 despite its lower id, because its history was more recent.']],
  ['crash n3; crash n2; restart n3; restart n2', []],
  ['crash n3', []],
])('after “%s”, ZAB explains only a new victory of a lower id', async (actions, expected) => {
  const { facts } = (await finaleAfter('zab', actions)).conclusion;
  expect(facts.map(({ text }) => text).filter((text) => text.includes('lower id'))).toEqual(expected);
});

test('the ring suggests a crash of n3, but not right after the user has crashed it', async () => {
  const labelsAfter = async (action: string) =>
    (await finaleAfter('ring', action)).experiments.map(({ label }) => label);
  expect(await labelsAfter('request c1 join n1')).toContain('Go back and crash n3');
  expect(await labelsAfter('crash n3')).toEqual(['Restart n3', 'Go back and isolate n4']);
});

test.each<[Scenario['config'], string, string]>([
  [{}, 'the time limit is 5 s', 'giveUpAfter is 5 s'],
  [{ batch: 4 }, 'the time limit is 5 s', 'giveUpAfter is 5 s'],
  [{ giveUpAfter: 2_000 }, '“Client gives up after” is 2 s', 'giveUpAfter is 2 s'],
])('with the settings %o, the page says “%s”, and the command line “%s”', async (config, onPage, printed) => {
  const plan = parsePlan('0ms crash n1\n0ms crash n2\n10ms request c1 put x 1');
  const lab = await idleLab(raft, { ...raft.scenarios[0]!.scenario, servers: ['n1', 'n2', 'n3'], config, plan }, 5_100);
  const { branch, cursor } = lab.store.getState();
  const reading = await readingOf(branch, 'en');
  const lastFacts = [await conclusionsOf(reading), await loadConclusions(reading.voice)].map(
    (conclusions) => conclusions.at(branch, cursor, { name: '', text: '' }).conclusion.facts.at(-1)!.text,
  );
  expect(lastFacts).toEqual([onPage, printed].map((limit) => `c1’s write x = 1 timed out: ${limit}.`));
});
