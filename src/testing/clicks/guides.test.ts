/**
 * Tries every click at every screen of the short course and of each subject's first guide.
 *
 * @module-tag slow
 */
import { describe, expect, test, vi } from 'vitest';
import { SHORT_COURSE } from '#app/learn/course/course.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { parse } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { sample } from '#testing/vitest/sample.ts';
import { clicksIn, disagreements, inspectGuide, type GuideClick } from './guides.ts';

const LESSONS = SHORT_COURSE.filter(({ opens }) => opens !== null).map(({ id }) => `#lesson=${id}`);
const GUIDES = await Promise.all(
  plugins.map(async ({ name, load }) => `#/${name}/${Object.keys((await (await load()).guides!()).en)[0]}`),
);

describe.each([...LESSONS, ...GUIDES])('%s stays truthful and can be finished', async (address) => {
  const clicks = sample(`clicks in ${address}`, await clicksIn(address), {
    oneIn: 400,
    name: ({ name }) => name,
    groups: ({ isAtTask }) => [isAtTask ? 'at a task' : 'at a caption'],
  });
  for (const click of clicks) test(`with ${click.name}`, async () => expect(await inspectGuide(click)).toEqual([]));
});

function clickOf(address: string, presses: number, line: string): GuideClick {
  return { name: line, address, presses, isAtTask: false, choices: [parse(line)] };
}

test.each([
  ['#/three-phase/three-phases', 2, 'crash n2'],
  ['#lesson=local-read', 1, 'crash n5'],
  ['#/primary-backup/streaming-replication', 2, 'crash n1'],
  ['#lesson=majority', 1, 'crash n2'],
  ['#lesson=majority', 3, 'request c1>n1 remove n5'],
  ['#/sharded/two-groups', 4, 'partition n3 | n1,n2,c1,c2'],
  ['#/balancer/three-users', 5, 'pause lb1'],
])('%s gives no false caption or impossible task after %i presses and “%s”', async (...click) => {
  expect(await inspectGuide(clickOf(...click))).toEqual([]);
});

test('a run concludes although a removed server keeps starting elections', async () => {
  const click = clickOf('#lesson=majority', 0, 'client c2 at n1');
  expect(await inspectGuide({ ...click, choices: [...click.choices, parse('request c2>n1 remove n4')] })).toEqual([]);
});

test('a run concludes although the candidates of a minority keep passing their terms to each other', async () => {
  expect(await inspectGuide(clickOf('#lesson=why-majority', 10, 'request c2>n5 remove n5'))).toEqual([]);
});

test('a player that overlooks the click is caught', async () => {
  const mistakes = await inspectGuide(clickOf('#lesson=majority', 1, 'crash n2'), (lab) => {
    vi.spyOn(controllerOf(lab).guide!, 'hasActedBetween').mockReturnValue(false);
  });
  expect(mistakes).toEqual([
    expect.stringContaining('a caption follows'),
    expect.stringContaining('cannot be finished'),
  ]);
});

test.each(['n1 leads term 1.', 'n2 is down.'])('the false headline “%s” is caught', async (text) => {
  const lab = await idleLab(raft, raft.scenarios[0]!.scenario, 1);
  expect(disagreements(lab, { text, rank: 'state' })).toHaveLength(1);
});
