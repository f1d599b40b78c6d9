/** Plays seeded runs of four to eight ordinary actions, and checks that each conclusion follows the latest one. */
import type { Concluded, Conclusions } from '#app/narration/rounds/conclusion/conclude.ts';
import { addCuts, isolateNode } from '#kernel/cuts.ts';
import { allRepairsAt } from '#app/play/faults/heal.ts';
import { serverActions } from '#app/play/faults/server-actions.ts';
import { chooseLines } from '#app/play/stepping/conclusion-lines.ts';
import { finaleAt, type Finale } from '#app/play/stepping/experiments.ts';
import { rosterOf } from '#app/plugins/plugin-view.ts';
import { items } from '#base/sequence.ts';
import type { Choice } from '#model/choice.ts';
import type { Conclusion, Statement } from '#model/story/conclusion.ts';
import { contactsOf, isLinkOpen, runningAmong } from '#model/reach.ts';
import { print } from '#model/text.ts';
import type { World } from '#model/world.ts';
import { Draws } from '#testing/generators/fault-schedules.ts';
import { act, type Leg } from './visit.ts';

const NEEDS_MAJORITY = ['raft', 'zab', 'multi-paxos'];
const WHOLE_CLUSTER =
  /majority(?! has accepted)|\b(?:all|every|each|no) (?:\d |running )?(?:server|key|primary|side|group)|\d servers know/i;

export interface Screen extends Conclusion, Omit<Finale, 'conclusion'> {
  readonly shown: readonly Required<Pick<Statement, 'text' | 'about'>>[];
  readonly world: World;
}

/** Whether each rule holds, or undefined if it does not apply. */
type Rules = Record<'fresh' | 'named' | 'majority' | 'blockage' | 'harm' | 'survives' | 'request', boolean | undefined>;

/** The headline and the lines under it in a laptop's window. */
export function screenOf({ story: { conclusions }, branch, stops }: Leg): Screen {
  const event = Math.min(conclusions.settle(branch, stops.at(-1)!), branch.moments.length - 1);
  let last: Concluded | undefined;
  const spy: Conclusions = { ...conclusions, at: (...given) => (last = conclusions.at(...given)) };
  const { conclusion, question, experiments } = finaleAt(spy, branch, event, { name: '', text: '' }, 'en');
  const all = conclusion.facts.map((fact, index) => ({ ...fact, about: last!.topics[index + 1] ?? [] }));
  const { facts, answer } = chooseLines({ ...conclusion, facts: all }, { question });
  const headline = { text: conclusion.text, about: last!.topics[0]! };
  const shown = [headline, ...facts, ...(answer ? [answer] : [])];
  return { ...conclusion, question, experiments, shown, world: branch.moments[event]!.world };
}

function drawAction(draws: Draws, { branch }: Leg, { event, world, leader, experiments }: Screen): readonly Choice[] {
  const servers = rosterOf(branch, world).members;
  const running = runningAmong(world, servers);
  const node = leader !== null && draws.chance() ? leader : draws.pick(running.length > 0 ? running : servers);
  const card = (...kinds: string[]) =>
    [node, ...running]
      .flatMap((one) => serverActions(branch, event, one))
      .find(({ kind, refused }) => kinds.includes(kind) && !refused)?.choices ?? [];
  const ifUp = (choice: Choice | null) => (choice !== null && running.includes(node) ? [choice] : []);
  const write = () => card('write', 'transact', 'propose');
  const crash = () => ifUp({ type: 'crash', node });
  const heal = () => allRepairsAt(branch, event);
  const revive = (): Choice[] =>
    servers
      .filter((one) => !running.includes(one))
      .slice(0, 1)
      .map((one) => ({ type: world.nodes[one]!.status === 'down' ? 'restart' : 'resume', node: one }));
  const frequent = [write, write, write, write, crash, crash, crash, heal, heal, revive, revive, revive];
  return draws.pick<() => readonly Choice[]>([
    ...frequent,
    () => card('read'),
    () => ifUp({ type: 'pause', node }),
    () => ifUp(isolateNode(world, node)),
    () => ifUp(addCuts(world, { type: 'partition', groups: [servers.slice(0, 2), servers.slice(2)] })),
    () => ('election' in world.nodes[node]!.timers ? ifUp({ type: 'fire', node, timer: 'election' }) : []),
    () => experiments.findLast(({ at }) => at === event)?.choices ?? [],
  ])();
}

function checkRules({ branch }: Leg, choices: readonly Choice[], was: Screen, now: Screen): Rules {
  const { servers, protocol } = branch.scenario;
  const operations = items(branch.histories[now.event]!.operations);
  const isRequest = choices.at(-1)!.type === 'request';
  const fateIn = ({ writes }: Screen, op: string) => JSON.stringify(writes.find((one) => one.op === op));
  const told = operations.filter(({ op }) => now.shown[0]!.about.includes(op));
  const isSettled = ({ op, returned }: (typeof told)[number]) =>
    returned !== null &&
    returned.seq <= was.event &&
    fateIn(was, op) === fateIn(now, op) &&
    !/"open"/.test(fateIn(now, op));
  const placeIn = (world: World, node: string) =>
    `${world.nodes[node]!.status} ${servers.filter((other) => isLinkOpen(world, node, other)).join()}`;
  const touched = servers.filter((node) => placeIn(was.world, node) !== placeIn(now.world, node));
  const earlier = [was.text, ...was.facts.map(({ text }) => text)].join(' ');
  const news = now.shown
    .slice(0, 2)
    .flatMap(({ text }) => text.split(/(?<=\.) /))
    .filter((sentence) => !earlier.includes(sentence));
  const running = runningAmong(now.world, servers);
  const hasMajority = running.some((node) => 2 * contactsOf(now.world, node, servers).length > servers.length);
  const shows = (op: string) => now.shown.some(({ about }) => about.includes(op));
  const write = was.writes.at(-1);
  const sent = operations.findLast(({ invoked }) => invoked.seq > was.event);
  const blockages = now.facts.filter(({ rank, kind, text }) => rank === 'blocked' && !kind && !/^c\d/.test(text));
  const isFresh = told.length === 0 || !told.every(isSettled);
  const mayBeOld = now.rank === 'harm' || now.rank === 'blocked' || /survive/.test(now.question ?? '');
  const when = (applies: boolean, holds: () => boolean) => (applies ? holds() : undefined);
  return {
    /** After a fault or repair, the headline is not about a request whose fate and holders are as they were. */
    fresh: when(!isRequest, () => mayBeOld || isFresh),
    /** A new sentence in the headline or the first line names a server that was touched, or the whole cluster. */
    named: when(touched.length > 0 && now.rank !== 'harm', () =>
      news.some((one) => WHOLE_CLUSTER.test(one) || touched.some((node) => one.includes(node))),
    ),
    /** Only the first line counts, because a question or a long headline takes the second one's place. */
    majority: when(NEEDS_MAJORITY.includes(protocol) && !hasMajority && running.length > 0, () =>
      now.shown.slice(0, 2).some(({ text }) => /majority|quorum/.test(text)),
    ),
    blockage: when(blockages.length > 0 && now.rank !== 'blocked', () =>
      now.shown.some(({ text }) => blockages.some((one) => one.text === text)),
    ),
    harm: when(was.rank === 'harm' || branch.checkStates[now.event]!.violated.length > 0, () => now.rank === 'harm'),
    /** After a crash, the screen still says that the last write is committed. */
    survives: when(choices[0]!.type === 'crash' && write?.fate === 'committed', () => shows(write!.op)),
    request: when(isRequest && sent !== undefined && now.rank !== 'harm', () => shows(sent!.op)),
  };
}

export interface Step {
  /** The actions so far, and the lines on the screen. */
  readonly description: string;
  readonly rules: Rules;
}

/** `show` lets a test plant a fault. */
export function playActions(story: Leg, seed: number, show = screenOf): readonly Step[] {
  const draws = new Draws(seed);
  const steps: Step[] = [];
  let [leg, was] = [story, show(story)];
  while (steps.length < 4 + (seed % 5)) {
    const choices = drawAction(draws, leg, was);
    if (choices.length === 0) continue;
    leg = act(leg, was.event, choices);
    const now = show(leg);
    const actions = leg.branch.script.map(([, , choice]) => print(choice)).join('; ');
    const description = `${actions}: ${now.shown.map(({ text }) => text).join(' / ')}`;
    steps.push({ description, rules: checkRules(leg, choices, was, now) });
    was = now;
  }
  return steps;
}
