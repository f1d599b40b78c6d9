/**
 * Tries every fault, command, card action and suggested experiment in the balancer, the store, the file store and recovery.
 *
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { allRepairsAt } from '#app/play/faults/heal.ts';
import { serverActions } from '#app/play/faults/server-actions.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { viewOf } from '#app/plugins/plugin-view.ts';
import type { Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { parsePlan, print } from '#model/text.ts';
import balancer from '#protocols/balancer/index.ts';
import fileStore from '#protocols/file-store/index.ts';
import recovery from '#protocols/recovery/index.ts';
import store from '#protocols/store/index.ts';
import { ALL_ROUNDS, runExperiment } from '#testing/narration/experiment.ts';
import { sample } from '#testing/vitest/sample.ts';
import { singleClicks, type Click } from './cases.ts';
import { finaleOf } from './experiments.ts';
import { mistakesIn } from './oracles/storage.ts';
import { act, openStory, type Leg } from './visit.ts';

/** The page watches a load for three seconds. */
const QUIET_MS = 3_200;
const LOAD = 'request c1 load 20/s';

const open = (plugin: ProtocolPlugin) => openStory(plugin, openingScenario(plugin).id, () => QUIET_MS);
const nameOf = ({ stop, choices }: Click) => `${choices.map((one) => print(one)).join(' and ')} at event ${stop}`;
const endOf = (leg: Leg): number => finaleOf(leg).conclusion.event;

/** Takes each action at the conclusion of the one before. An action is a line of a plan without its time. */
function play(story: Leg, ...actions: readonly string[]): Leg {
  return actions.reduce((leg, line) => act(leg, endOf(leg), [parsePlan(`0ms ${line}`)[0]![1]]), story);
}

/** What the cards, their menus and the conclusion offer. */
function offersAfter(leg: Leg): readonly Click[] {
  const { branch } = leg;
  const { conclusion, experiments } = finaleOf(leg);
  const stop = conclusion.event;
  const own = Object.entries(branch.moments[stop]!.world.nodes).flatMap(([node, record]) => [
    ...serverActions(branch, stop, node).flatMap(({ choices, refused }) => (refused === null ? [choices] : [])),
    ...(viewOf(branch.plugin, 'en').node(record, node).acts ?? []).map((command): Choice[] => [
      { type: 'request', node, command },
    ]),
  ]);
  return [
    ...own.map((choices) => ({ leg, stop, choices })),
    ...experiments.map(({ at, choices }) => ({ leg, stop: at, choices })),
  ];
}

function inspect(leg: Leg, stop: number): readonly string[] {
  const { conclusion, question } = finaleOf(leg);
  const answer = [conclusion, ...conclusion.facts].find(({ rank }) => rank === 'answer')?.text ?? '';
  const isAnswered = /^(?:Yes\.|No\.|Not yet\.|No request has tested)/.test(answer);
  const unanswered = question === 'Does the cluster recover?' && !isAnswered ? [`no answer: ${conclusion.text}`] : [];
  return [...mistakesIn(conclusion, leg, stop), ...unanswered];
}

describe.each([
  ['the balancer', balancer, [], 40],
  ['the balancer under load', balancer, [LOAD], 10],
  ['the store', store, [], 200],
  ['the store under load', store, [LOAD], 40],
  ['the file store', fileStore, [], 60],
  ['recovery', recovery, [], 30],
] as const)('in %s, the conclusion counts what the run did', async (name, plugin, actions, oneIn) => {
  const leg = play(await open(plugin), ...actions);
  const faults = singleClicks(actions.length === 0 ? leg : { ...leg, stops: [endOf(leg)] });
  const all = new Map([...faults, ...offersAfter(leg)].map((click) => [nameOf(click), click]));
  const clicks = sample(`clicks in ${name}`, [...all.values()], {
    oneIn,
    name: nameOf,
    groups: ({ choices: [first] }) => (plugin === store ? [] : [first!.type]),
  });
  test.each(clicks.map((click) => [nameOf(click), click] as const))('after %s', (_name, { stop, choices }) => {
    const acted = act(leg, stop, choices);
    const end = endOf(acted);
    const repairs = allRepairsAt(acted.branch, end);
    const healed = repairs.length === 0 ? [] : inspect(act(acted, end, repairs), end);
    expect({ acted: inspect(acted, stop), healed }).toEqual({ acted: [], healed: [] });
  });
});

test.each([
  [balancer, ['request s1 slowdown 3'], /^No request has tested the system since s1 slowed down/],
  [balancer, [LOAD], /^After c1 started its load, [4-7]\d requests succeeded and none failed/],
  [balancer, [LOAD, 'request lb1 drain s1'], /^After s1 was drained, no request was routed to s1, \d\d to s2/],
  [balancer, [LOAD, 'crash s3', 'restart s3'], /^Yes\. After s3 restarted, \d\d requests succeeded and none/],
  [store, ['request c1 get /cart'], /^c1 read the key cart and got the latest value, which c1 wrote/],
  [store, ['request monitor backup'], /^The monitor has completed a backup of 2 keys/],
  [fileStore, ['request c1 upload v2 sample 1 insert 100'], /had to send only 1 of its 5 chunks/],
  [fileStore, ['crash s2'], /^After s2 crashed, s1 rebuilt 2 copies/],
  [store, [LOAD, 'crash r1'], /^After r1 crashed, \d\d requests succeeded/],
  [fileStore, ['request c1 read v9'], /^c1 found no file v9/],
  [recovery, ['crash n3'], /^No\. Nothing can be archived or restored/],
] as const)('the headline tells the latest action: case %$', async (plugin, actions, headline) => {
  const leg = play(await open(plugin), ...actions);
  const { conclusion } = finaleOf(leg);
  expect(conclusion.text).toMatch(headline);
  expect(mistakesIn(conclusion, leg, leg.stops[0]! - 1)).toEqual([]);
});

test('requests that waited for a repair show that the store has recovered', async () => {
  const paused = act(await open(store), 199, [{ type: 'pause', node: 'lb1' }]);
  const beforeTimeouts = paused.stops.findLast((stop) => paused.branch.moments[stop]!.world.now < 5_000)!;
  expect(finaleOf(act(paused, beforeTimeouts, [{ type: 'resume', node: 'lb1' }])).conclusion.text).toMatch(
    /^Yes\. After lb1 resumed, \d requests succeeded/,
  );
});

test('recovery says that the archive is back', async () => {
  const { conclusion } = finaleOf(play(await open(recovery), 'crash n3', 'restart n3'));
  expect(conclusion.facts[0]!.text).toBe('The archive is available again.');
});

test('Next round plays three seconds of a load before it concludes', async () => {
  const lab = await runExperiment(balancer, [ALL_ROUNDS, LOAD]);
  const { branch, time } = lab.store.getState();
  expect(controllerOf(lab).isConcluded).toBe(true);
  expect(time - branch.script[0]![1]).toBeGreaterThanOrEqual(3_000);
});

test('a load is watched for the same three seconds wherever the reader stands', async () => {
  const leg = play(await open(balancer), LOAD, 'request lb1 drain s1');
  const { branch, story } = leg;
  const end = endOf(leg);
  expect(branch.moments[end]!.world.now - branch.script.at(-1)![1]).toBeGreaterThanOrEqual(3_000);
  expect([end - 50, end].map((seq) => story.conclusions.settle(branch, seq))).toEqual([end, end]);
});

test('the oracle catches wrong counts and a hidden repair', async () => {
  const mistakesAfter = (leg: Leg, text: string) =>
    mistakesIn({ ...finaleOf(leg).conclusion, text, facts: [] }, leg, leg.stops[0]! - 1);
  const crashed = play(await open(balancer), LOAD, 'crash s3');
  expect(mistakesAfter(crashed, 'After s3 crashed, 4 requests succeeded and none failed. 2 to s1.')).toHaveLength(3);
  expect(mistakesAfter(play(await open(fileStore), 'crash s2'), 's2 is down.')).toEqual([
    'missing: the rebuilt copies',
  ]);
});
