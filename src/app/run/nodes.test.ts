import { expect, test, vi } from 'vitest';
import type { Host } from '#hosts/nodes/host.ts';
import type { OpenedHost } from '#hosts/nodes/open-host.ts';
import { begin } from '#kernel/begin.ts';
import { apply, compute } from '#kernel/kernel.ts';
import { addLanguage } from '#model/language.ts';
import { sentenceIn, type Sentence } from '#model/sentence.ts';
import { parse } from '#model/text.ts';
import raft from '#protocols/raft/index.ts';
import { MARKED, markedTranslation } from '#testing/languages/pseudo-language.ts';
import { scenarioBranch } from '#testing/runs/scenario-branch.ts';
import { Nodes } from './nodes.ts';
import { Run } from './run.ts';

addLanguage(MARKED, markedTranslation);

/** Copies its responses, as a worker does. */
const copyingHost: Host = {
  kind: 'workers',
  execute: async (call, world) => structuredClone(compute(raft.protocol, world, call)),
  resume: async () => {},
  settle() {},
  living: () => [],
  dispose() {},
};

test('a frame moves up to its first event before it waits for a worker', async () => {
  const { scenario } = raft.scenarios[0]!;
  const run = new Run(async () => ({ host: copyingHost, fallback: null }), raft, scenario, null, {
    willChange() {},
    changed() {},
    replaced() {},
    hostLost() {},
  });
  await run.restartFrom(scenario);
  await run.reach(1);
  const [{ cursor }, due] = [run.store.getState(), run.nextEvent()];
  const frame = run.advance(due + 0.5);
  expect(run.store.getState()).toMatchObject({ cursor, time: due });
  await frame;
  expect(run.store.getState()).toMatchObject({ cursor: cursor + 1, time: due + 0.5 });
});

test('the reason why a node in a worker rejected a command can be translated, and the run is the same', async () => {
  const branch = scenarioBranch(raft, raft.scenarios[0]!.id, 20);
  const [{ world }, choice] = [branch.moments.at(-1)!, parse('request c1 fetch x')];
  const nodes = new Nodes(raft.protocol, () => {});
  nodes.moveTo(copyingHost);
  const answer = await nodes.answer(branch, begin(raft.protocol, branch.scenario, world, choice, world.now));
  const effects = answer !== null && 'step' in answer ? answer.step[1] : [];
  expect(effects).toEqual(apply(raft.protocol, branch.scenario, world, choice).effects);
  const [why] = effects.flatMap((effect) => (effect.type === 'note' ? [effect.with['why'] as Sentence] : []));
  expect(sentenceIn(why!, MARKED)).toMatch(/^⟦.*fetch.*⟧$/);
});

test('a run steps on the main thread until its postponed workers are ready, and in them afterwards', async () => {
  const { scenario } = raft.scenarios[0]!;
  const execute = vi.fn<Host['execute']>((call, world) => copyingHost.execute(call, world));
  const requests: ((opened: OpenedHost) => void)[] = [];
  const openHost = () => new Promise<OpenedHost>((resolve) => requests.push(resolve));
  const run = new Run(openHost, raft, scenario, null, { willChange() {}, changed() {}, replaced() {}, hostLost() {} });
  run.workers.postpone();
  await run.restartFrom(scenario);
  expect(requests).toHaveLength(0);
  const starting = run.workers.start();
  await run.step();
  expect(run.store.getState()).toMatchObject({ cursor: 1, host: { kind: 'in-place' } });
  requests[0]!({ host: { ...copyingHost, execute }, fallback: null });
  await starting;
  await run.step();
  expect(run.store.getState()).toMatchObject({ cursor: 2, host: { kind: 'workers' } });
  expect(execute).toHaveBeenCalledOnce();
});

test('postponed workers are closed if another run has opened before they are ready', async () => {
  const { scenario } = raft.scenarios[0]!;
  const [late, current] = [vi.fn<() => void>(), vi.fn<() => void>()];
  const requests: ((opened: OpenedHost) => void)[] = [];
  const openHost = () => new Promise<OpenedHost>((resolve) => requests.push(resolve));
  const run = new Run(openHost, raft, scenario, null, { willChange() {}, changed() {}, replaced() {}, hostLost() {} });
  run.workers.postpone();
  await run.restartFrom(scenario);
  const [starting, opening] = [run.workers.start(), run.restartFrom(scenario)];
  requests[1]!({ host: { ...copyingHost, dispose: current }, fallback: null });
  await opening;
  requests[0]!({ host: { ...copyingHost, dispose: late }, fallback: null });
  await starting;
  expect(late).toHaveBeenCalledOnce();
  expect(current).not.toHaveBeenCalled();
});

test('postponed workers start only once, even if both the page and a handout ask for them', async () => {
  const { scenario } = raft.scenarios[0]!;
  const openHost = vi.fn(async (): Promise<OpenedHost> => ({ host: copyingHost, fallback: null }));
  const run = new Run(openHost, raft, scenario, null, { willChange() {}, changed() {}, replaced() {}, hostLost() {} });
  run.workers.postpone();
  await run.restartFrom(scenario);
  await Promise.all([run.workers.start(), run.workers.start()]);
  expect(openHost).toHaveBeenCalledOnce();
});
