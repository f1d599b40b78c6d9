/**
 * Tries every fault and every action of a card, at every round of each lock's first scenario.
 *
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { outlookIn, predictionsIn } from '#app/narration/rounds/outlook.ts';
import { serverActions } from '#app/play/faults/server-actions.ts';
import { isolate } from '#kernel/partitions.ts';
import type { Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { print } from '#model/text.ts';
import chubby from '#protocols/chubby/index.ts';
import consulLock from '#protocols/consul-lock/index.ts';
import etcdLock from '#protocols/etcd-lock/index.ts';
import redisLock from '#protocols/redis-lock/index.ts';
import redlock from '#protocols/redlock/index.ts';
import rowLock from '#protocols/row-lock/index.ts';
import zookeeperLock from '#protocols/zookeeper-lock/index.ts';
import type { LockExpectation } from '#protocols/shared/locks/story/outlook.ts';
import type { LockObserved } from '#protocols/shared/locks/verify/observed.ts';
import { sample } from '#testing/vitest/sample.ts';
import { singleClicks, type Click } from './cases.ts';
import { finaleOf } from './experiments.ts';
import { comesTrue, mistakesIn } from './oracles/locks.ts';
import { act, heal, openStory, type Leg } from './visit.ts';

const LOCKS = [chubby, consulLock, etcdLock, redisLock, redlock, rowLock, zookeeperLock];
/** ZooKeeper counts a session's timeout in ticks, so no timer shows that one is about to expire. */
const QUIET_MS = 1_500;

const open = (plugin: ProtocolPlugin, id = 'two-clients') => openStory(plugin, id, () => QUIET_MS);
const nameOf = ({ stop, choices }: Click) => `${choices.map((one) => print(one)).join(' and ')} at event ${stop}`;
const conclusionOf = ({ story, branch, stops }: Leg) =>
  story.conclusions.at(branch, Math.min(story.conclusions.settle(branch, stops.at(-1)!), branch.moments.length - 1), {
    name: '',
    text: '',
  }).conclusion;

/** Adds the clients' faults, the cards' actions and the loss of a majority to the usual clicks. */
function clicksIn(leg: Leg): readonly Click[] {
  const { servers, clients } = leg.branch.scenario;
  const nodes = [...servers, ...clients];
  const faults = clients.flatMap((node): Choice[] => [
    { type: 'crash', node },
    { type: 'pause', node },
    isolate(nodes, node),
  ]);
  const majority = servers.slice(0, Math.ceil(servers.length / 2)).map((node): Choice => ({ type: 'crash', node }));
  const further = leg.stops.flatMap((stop) => {
    const actions = nodes.flatMap((node) => serverActions(leg.branch, stop, node).map(({ choices }) => choices));
    return [...faults.map((fault) => [fault]), majority, ...actions].map((choices) => ({ leg, stop, choices }));
  });
  return [...singleClicks(leg), ...further];
}

function inspect(leg: Leg): readonly string[] {
  const { moments, checkStates } = leg.branch;
  const { world } = moments[leg.stops[0]!]!;
  const untrue = predictionsIn(leg.story.voice, world, checkStates[world.seq]!).filter(
    ({ expects }) => expects !== null && !comesTrue(expects as LockExpectation, leg, world),
  );
  const violated = checkStates.at(-1)!.violated.map(({ property }) => property);
  return [...untrue.map(({ text }) => text), ...mistakesIn(conclusionOf(leg), leg), ...violated];
}

describe.each(LOCKS.map((plugin) => [plugin.protocol.name, plugin] as const))(
  'in %s, the page tells the truth',
  async (name, plugin) => {
    const clicks = sample(`clicks in ${name}`, clicksIn(await open(plugin)), {
      oneIn: 30,
      name: nameOf,
      groups: ({ choices }) => [choices.map(({ type }) => type).join()],
    });
    test.each(clicks.map((click) => [nameOf(click), click] as const))('after %s', (_name, { leg, stop, choices }) => {
      const broken = act(leg, stop, choices);
      const healed = heal(broken);
      expect({ broken: inspect(broken), healed: healed === null ? [] : inspect(healed) }).toEqual({
        broken: [],
        healed: [],
      });
    });
  },
);

test('the oracle catches a false outlook, a wrong waiting time and a hidden loss', async () => {
  const leg = await open(rowLock, 'paused-holder-unprotected');
  const conclusion = conclusionOf(leg);
  expect(mistakesIn(conclusion, leg)).toEqual([]);
  expect(comesTrue({ kind: 'no-grant' }, leg, leg.branch.moments.at(-1)!.world)).toBe(false);
  const text = 'c2 got x after 3 s.';
  expect(mistakesIn({ ...conclusion, text }, leg)).toEqual([text, 'missing: the lost update']);
  const timedOut = 'c2’s update of x timed out: giveUpAfter is 15 s.';
  expect(mistakesIn({ ...conclusion, text: timedOut }, leg)).toContain(timedOut);
  const cutOff = 'c2 is cut off from the lock service, and cannot get a new lock.';
  expect(mistakesIn({ ...conclusion, text: cutOff }, leg)).toContain(cutOff);
});

test('the suggested experiments pause, resume or crash the holder, and get their answers', async () => {
  const follow = (leg: Leg, kind: string): Leg => {
    const { at, choices } = finaleOf(leg).experiments.find((one) => one.kind === kind)!;
    return act(leg, at, choices);
  };
  const story = await open(rowLock);
  const paused = follow(story, 'pause');
  expect(
    [paused, follow(paused, 'repair'), follow(story, 'crash')].map((leg) => finaleOf(leg).conclusion.text),
  ).toEqual([
    'No. c1 still thinks it holds x, but it has lost the lock.',
    'No. Fencing worked: c1’s late write was refused, and no update was lost.',
    'No. c2 got x after 1 s, because the lease of the crashed holder c1 had to expire.',
  ]);
});

test.each([consulLock, chubby])(
  '$protocol.name announces the lock-delay until the next client can get the lock',
  async (plugin) => {
    const story = await open(plugin);
    const { at, choices } = finaleOf(story).experiments.find(({ kind }) => kind === 'crash')!;
    const { branch, stops } = act(story, at, choices);
    const outlooks = branch.moments.slice(stops[0]).map(({ world }) => ({
      now: world.now,
      text: outlookIn(story.story.voice, world, branch.checkStates[world.seq]!),
    }));
    const changes = outlooks.filter(({ text }, index) => text !== outlooks[index - 1]?.text);
    expect(changes.map(({ text }) => text)).toEqual([
      'c1 cannot renew its lease, so another client can get x once it expires and any lock-delay ends.',
      'No client can get x until the lock-delay ends.',
      'The lock service can grant locks.',
    ]);
    const { ledger, cluster } = branch.checkStates.at(-1)!.observed as LockObserved;
    expect(changes[2]!.now - changes[1]!.now).toBeGreaterThanOrEqual(Number(cluster.config['lockDelay']));
    expect(ledger.grants.find(({ client }) => client === 'c2')!.from).toBeGreaterThanOrEqual(changes[2]!.now);
  },
);
