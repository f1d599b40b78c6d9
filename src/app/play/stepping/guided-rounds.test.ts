/** Next round, Back, Play and the strip in a run with a guide. */
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { leaderAt } from '#app/learn/guide/names.ts';
import { isolate } from '#kernel/partitions.ts';
import { stepsOf } from '#app/learn/guide/steps.ts';
import type { Lab } from '#app/lab.ts';
import { VIOLATIONS } from '#app/tool-pages/rule-lab/violations.ts';
import { watchViolation } from '#app/tool-pages/rule-lab/watch.ts';
import { startGuide } from '#app/learn/open/guide.ts';
import { beginScenario } from '#app/play/scenarios/open-scenario.ts';
import { momentOf } from '#app/state.ts';
import { readingOf } from '#app/narration/rounds/stops.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { parse, print } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import { eventually } from '#testing/vitest/eventually.ts';
import { idleLab, settled } from '#testing/app/idle-lab.ts';
import { pressesOf, pressOn } from '#testing/narration/presses.ts';
import { sample } from '#testing/vitest/sample.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { controllerOf } from './controller.ts';
import { playRounds } from './play-rounds.ts';
import { nextRound, previousRound, showCaption } from './step-round.ts';

const AT_ONCE = { isAnimated: false };
const SLOW = { tags: 'slow' } as const;

beforeEach(() => {
  let frames = 0;
  vi.stubGlobal('requestAnimationFrame', (draw: (time: number) => void) => setImmediate(() => draw(100 * ++frames)));
});
afterEach(() => void vi.unstubAllGlobals());

async function guided(id: string, plugin: ProtocolPlugin = raft) {
  const preset = presetOf(plugin, id);
  const lab = await idleLab(plugin, preset.scenario);
  await beginScenario(lab, plugin, preset);
  if (preset.opensUnguided) await startGuide(lab);
  return { lab, player: controllerOf(lab).guide! };
}

function seen(lab: Lab) {
  const { branch, cursor } = lab.store.getState();
  const { say = '', hint = '' } = controllerOf(lab).guide!.captionAt(cursor) ?? {};
  const { phase, offers } = controllerOf(lab).guide!.store.getState();
  return { say, hint, phase, offers: offers.length, cursor, off: branch.scenario.off };
}

/** Returns what was on screen at first and after each press. */
async function pressUntil(lab: Lab, phase: string): Promise<ReturnType<typeof seen>[]> {
  const screens = [seen(lab)];
  while (seen(lab).phase !== phase && screens.length < 80) {
    await pressOn(lab);
    screens.push(seen(lab));
  }
  expect(seen(lab).phase, lab.store.getState().scenarioId ?? '').toBe(phase);
  return screens;
}

async function atRest(lab: Lab): Promise<void> {
  await eventually(() => expect(lab.store.getState().status).not.toBe('playing'));
  await settled(lab);
  await controllerOf(lab).guide?.ready();
}

const WRITTEN = await Promise.all(
  plugins.map(async ({ name, load }) => {
    const plugin = await load();
    return Object.entries((await plugin.guides!()).en).map(([id, guide]) => ({ name, plugin, id, guide }));
  }),
);

const SAMPLED = sample('captions', WRITTEN.flat(), { oneIn: 6, groups: ({ name }) => [name] });

test.each(SAMPLED)('the guide $name $id shows every caption', SLOW, async ({ plugin, id, guide }) => {
  const { lab } = await guided(id, plugin);
  const captions = (await pressUntil(lab, 'ended')).filter(({ phase }) => phase !== 'going');
  expect(captions.length).toBeGreaterThanOrEqual(stepsOf(guide).length);
  lab.dispose();
});

test('a guide opens at its first caption, and no later fault is folded', { tags: 'slow' }, async () => {
  const [first, ...later] = await pressesOf(raft, 'figure-8-broken');
  expect(first!.text).toContain('n1 is the leader in term 4');
  expect(new Set(later.flatMap(({ folded }) => folded.map(({ kind }) => kind)))).toEqual(new Set(['protocol']));
  expect(later.map(({ round }) => round.action)).toContain('crash');
});

test('no checker’s sentence gives the answer away between two captions', async () => {
  const presses = await pressesOf(raft, 'lost-writes');
  expect(presses.filter(({ text }) => text.includes('is violated'))).toEqual([]);
  expect(presses.flatMap(({ folded }) => folded.map(({ kind }) => kind))).toContain('violation');
});

test('a generated caption says what the server did before it gives the verdict', SLOW, async () => {
  const { player } = await guided('slow-coordinator-broken', twoPhase);
  const { say } = player.guide.stops.find(({ when }) => when.startsWith('broken'))!;
  expect(say).toMatch(/n2 .+\. The decision on c1’s transaction was commit/);
});

test('a generated guide quotes its rule instead of a changed field, and names it in the task', SLOW, async () => {
  const { plugin } = WRITTEN.flat().find(({ name }) => name === 'multi-paxos')!;
  const { lab, player } = await guided('pipelining-broken', plugin);
  const { title, text } = plugin.strings.en.rules[lab.trace().scenario.off[0]!]!;
  expect(player.guide.stops[0]!.more).toBe(`With the rule on: ${text.split('. ')[0]}.`);
  expect(player.guide.tasks[0]!.ask).toContain(title);
});

test('the tasks can be finished after the reader has isolated the leader without its client', SLOW, async () => {
  const { lab, player } = await guided('first-election');
  while (player.standing.task < 2) await pressOn(lab);
  const { nodes } = momentOf(lab.store.getState()).world;
  await lab.choose(isolate(Object.keys(nodes), leaderAt(lab.store.getState())!));
  await pressUntil(lab, 'ended');
});

test('a caption between two rounds is named after its own event', async () => {
  const presses = await pressesOf(raft, 'first-election');
  expect(presses.find(({ text }) => text.startsWith('A client asks'))!.round.name).toBe('Request');
  expect(presses.find(({ text }) => text.includes('saves it'))!.round.name).toBe('Disk write');
});

test.each(['cut-off-leader', 'figure-8-broken', 'lease-pause'])(
  'in %s, Back retraces every press and Next round repeats it',
  SLOW,
  async (id) => {
    const { lab } = await guided(id);
    const screens = await pressUntil(lab, 'ended');
    for (const screen of screens.slice(0, -1).toReversed()) {
      await previousRound(controllerOf(lab));
      expect(seen(lab)).toEqual(screen);
    }
    expect(await pressUntil(lab, 'ended')).toEqual(screens);
  },
);

test('an opening question waits with running nodes, and its answer goes on to the verdict', async () => {
  const { lab, player } = await guided('first-election');
  expect(momentOf(lab.store.getState()).world.nodes['n3']).toMatchObject({ status: 'up', state: { role: 'follower' } });
  expect([player.isAsking(), lab.store.getState().status]).toEqual([true, 'paused']);
  await controllerOf(lab).answer(0);
  expect(player.store.getState()).toMatchObject({ step: 1, answer: 0, right: 2 });
});

test('Next round skips a question, but not with a press that came before the question did', async () => {
  const { lab, player } = await guided('figure-8-broken');
  await Promise.all([1, 2].map(() => nextRound(controllerOf(lab), { isAnimated: true })));
  expect(player.isAsking()).toBe(true);
  await nextRound(controllerOf(lab), AT_ONCE);
  expect([player.isAsking(), player.store.getState().answer]).toEqual([false, null]);
});

test('Play pauses at the question, at the task and at the end', SLOW, async () => {
  const { lab, player } = await guided('cut-off-leader');
  const pauses = [];
  for (const _ of [1, 2, 3]) {
    await player.showHow();
    playRounds(controllerOf(lab), true);
    await atRest(lab);
    pauses.push(player.isAsking() ? 'question' : seen(lab).phase);
  }
  expect(pauses).toEqual(['question', 'task', 'ended']);
});

test('continuous playback pauses at the next caption', async () => {
  const { lab, player } = await guided('split-vote');
  lab.play();
  await atRest(lab);
  expect(seen(lab).say).toBe(player.guide.stops[1]!.say);
});

test('the strip goes back to any caption, and forward as far as a question or a task', async () => {
  const { lab, player } = await guided('figure-8-broken');
  const steps = stepsOf(player.guide);
  const goTo = async (index: number) => {
    await showCaption(controllerOf(lab), steps.at(index)!.rank);
    return steps.find(({ rank }) => rank === player.rank);
  };
  expect(await goTo(4)).toMatchObject({ kind: 'question' });
  expect(await goTo(4)).toBe(steps[4]);
  expect(await goTo(2)).toBe(steps[2]);
  expect(await goTo(-1)).toMatchObject({ kind: 'task' });
});

test('a task also counts if it is done without its buttons', SLOW, async () => {
  const { lab, player } = await guided('cut-off-leader');
  await pressUntil(lab, 'task');
  await lab.choose(parse('mend n1-n3,n1-n4,n1-n5,n2-n3,n2-n4,n2-n5'));
  await player.ready();
  expect(player.standing.acted).toBe(true);
  await pressUntil(lab, 'ended');
});

test('a detour is shown round by round, and the reader can go back to the story', SLOW, async () => {
  const { lab, player } = await guided('figure-8-broken');
  for (const line of ['crash n2', 'crash n3']) await lab.choose(parse(line));
  const { branch } = lab.store.getState();
  const reading = await readingOf(branch, 'en');
  for (const _ of [1, 2, 3]) {
    const { to } = reading.after(branch, seen(lab).cursor)!;
    await pressOn(lab);
    expect(seen(lab)).toMatchObject({ cursor: to, phase: 'elsewhere', say: '' });
  }
  player.back();
  await eventually(() => expect(seen(lab).phase).toBe('standing'));
  expect(lab.store.getState().branches.map(({ name }) => name)).toEqual(['crash n3', 'back to the story']);
  await pressUntil(lab, 'task');
});

test('repeated presses of Show me and Next round do each action once', SLOW, async () => {
  const { lab, player } = await guided('first-election');
  while (seen(lab).phase !== 'ended')
    await Promise.all([player.showHow(), player.showHow(), nextRound(controllerOf(lab), AT_ONCE)]);
  const requests = lab.trace().script.flatMap(([, , choice]) => (choice.type === 'request' ? print(choice) : []));
  expect(requests).toEqual([expect.stringMatching(/put y 1$/), expect.stringMatching(/put y 2$/)]);
});

test('the end stays reachable however the reader moves through a guide', SLOW, async () => {
  const moves: Record<string, (lab: Lab) => unknown> = {
    on: pressOn,
    animated: (lab) => nextRound(controllerOf(lab), { isAnimated: true }),
    back: (lab) => controllerOf(lab).back(),
    event: (lab) => lab.step(1),
    earlier: (lab) => lab.step(-1),
    start: (lab) => lab.seek(0),
    newest: (lab) => lab.seek(Infinity),
    strip: (lab) => showCaption(controllerOf(lab), Infinity),
    undo: (lab) => lab.undo(),
  };
  const names = fc.array(fc.constantFrom('on', 'on', 'strip', ...Object.keys(moves)), { minLength: 8, maxLength: 25 });
  await fc.assert(
    fc.property(fc.constantFrom('split-vote', 'lost-writes'), names, async (id, chosen) => {
      const { lab } = await guided(id);
      for (const name of chosen) await Promise.resolve(moves[name]!(lab)).then(() => settled(lab));
      await atRest(lab);
      await pressUntil(lab, 'ended');
      expect(lab.store.getState().problem).toBeNull();
      lab.dispose();
    }),
    { numRuns: 40 },
  );
});

test('opening another run ends the guide', async () => {
  const { lab } = await guided('first-election');
  await lab.open(raft, raft.scenarios[1]!.scenario, null);
  expect([controllerOf(lab).mode.kind, lab.screen.nextCaption]).toEqual(['free', null]);
});

const voteOnce = VIOLATIONS.find(({ protocol, rule }) => protocol === 'raft' && rule === 'vote-once')!;

test(
  'with a rule off, the guide shows where it matters, the violation, and the same run with the rule on',
  SLOW,
  async () => {
    const { notes, rules, properties } = raft.strings.en;
    const refused = notes['vote-refused-already-voted']!({ candidate: 'n1', term: 1, votedFor: 'n2' }, 'n2', []).title;
    const lab = await idleLab(raft, raft.scenarios[0]!.scenario);
    await watchViolation(lab, plugins, raft, voteOnce);
    const without = await pressUntil(lab, 'task');
    expect(without[0]!.say).toContain(rules['vote-once']!.title);
    expect(without.map(({ hint }) => hint)).toContain(`With the rule on: ${refused}.`);
    expect(lab.store.getState().status).toBe('violated');
    const said = (await pressUntil(lab, 'ended')).map(({ say, hint }) => say + hint).join();
    expect(said).toContain(refused);
    expect(said).toContain(`“${properties['VoteOnce']!.title}” is not violated`);
    const { branch, cursor } = lab.store.getState();
    expect([branch.scenario.off, branch.checkStates[cursor]!.violated]).toEqual([[], []]);
  },
);

test('with guides turned off, a known violation just plays', async () => {
  const lab = await idleLab(raft, raft.scenarios[0]!.scenario);
  lab.setPreferences({ guides: false });
  await watchViolation(lab, plugins, raft, voteOnce);
  await atRest(lab);
  expect(controllerOf(lab).activity.kind).toBe('free');
  expect(lab.store.getState()).toMatchObject({ status: 'violated', cursor: voteOnce.events });
});
