/**
 * What a learner expects of a first story: with enough servers reachable, a write with the defaults succeeds, and a read
 * then returns it. Right after Heal, a returning server may depose the leader, so those moments are left out.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { readingOf } from '#app/narration/rounds/stops.ts';
import { rosterOf } from '#app/plugins/plugin-view.ts';
import { momentOf } from '#app/state.ts';
import { keyValueAccesses } from '#model/story/accesses.ts';
import type { Choice, ChoiceOf } from '#model/choice.ts';
import { heldFor } from '#model/detours.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf, runningAmong } from '#model/reach.ts';
import { parse, print } from '#model/text.ts';
import { goTo, settled } from '#testing/app/idle-lab.ts';
import {
  fromCard,
  fromDialog,
  fromSearch,
  openFirstStory,
  resultOf,
  type Variant,
} from '#testing/own-protocols/own-requests.ts';
import { sample } from '#testing/vitest/sample.ts';

/** Whether servers that reach each other can serve a write. */
type IsEnough = (side: readonly NodeId[], members: readonly NodeId[]) => boolean;

const majority: IsEnough = (side, members) => 2 * side.length > members.length;
const all: IsEnough = (side, members) => side.length === members.length;
const primary: IsEnough = (side) => side.includes('n1');

const CLUSTERS: readonly (readonly [subject: string, IsEnough, Variant?])[] = [
  ['raft', majority],
  ['raft', majority, { size: 5 }],
  ['zab', majority],
  ['zab', majority, { size: 5 }],
  ['paxos', majority],
  ['two-phase', all],
  ['ring', majority],
  ['multi-paxos', majority],
  ['multi-paxos', majority, { config: { variant: 'basic' } }],
  ['multi-primary', () => true],
  ['three-phase', all],
  ['primary-backup', primary],
  ['primary-backup', majority, { config: { preset: 'mongodb-w1' } }],
  ['sharded', all],
];

const SETTLING_MS = 2_000;
const worldOf = (lab: Lab) => momentOf(lab.store.getState()).world;
const membersOf = (lab: Lab): readonly NodeId[] => rosterOf(lab.store.getState().branch, worldOf(lab)).members;

async function undo(lab: Lab): Promise<void> {
  lab.undo();
  await settled(lab);
}

async function* afterFaults(lab: Lab, faults: readonly string[]): AsyncGenerator<string> {
  yield 'the end';
  for (const fault of faults) {
    await lab.choose(parse(fault));
    yield fault;
    await lab.chooseAll(fromDialog(lab));
    yield `${fault} and a pending write`;
    await undo(lab);
    await goTo(lab, lab.store.getState().time + SETTLING_MS);
    yield `${fault}, settled`;
    await undo(lab);
  }
}

/** Each takes a lab at the end of its story to one situation after another. */
const SITUATIONS = {
  async *'at every round'(lab: Lab): AsyncGenerator<string> {
    const { branch } = lab.store.getState();
    const started = Object.keys(worldOf(lab).nodes).length;
    for (const seq of [started, ...(await readingOf(branch, 'en')).whole(branch).map(({ to }) => to)]) {
      lab.seek(seq);
      await settled(lab);
      yield `event ${seq}`;
    }
  },
  'after each crash': (lab: Lab) =>
    afterFaults(
      lab,
      membersOf(lab).map((id) => `crash ${id}`),
    ),
  'after each split'(lab: Lab): AsyncGenerator<string> {
    const members = membersOf(lab);
    const sides = members.flatMap((id, i) => [
      [id],
      [id, 'c1'],
      ...(members.length === 5 ? [[id, members.at(i - 1)!]] : []),
    ]);
    const others = (side: readonly NodeId[]) => Object.keys(worldOf(lab).nodes).filter((id) => !side.includes(id));
    return afterFaults(
      lab,
      sides.map((side) => `partition ${side.join()} | ${others(side).join()}`),
    );
  },
};

/** The write by every route on which it must succeed. */
function writesIn(lab: Lab, isEnough: IsEnough): readonly (readonly Choice[])[] {
  const [world, members] = [worldOf(lab), membersOf(lab)];
  const { protocol } = lab.store.getState().plugin;
  const working = runningAmong(world, members).filter((id) => isEnough(contactsOf(world, id, members), members));
  if (working.length === 0) return [];
  // A standby refuses a write, as it should.
  const cards = working.filter(
    (id) => protocol.name !== 'primary-backup' || protocol.leads(world.nodes[id]!.state) !== null,
  );
  return [
    fromDialog(lab),
    fromSearch(lab, protocol.name === 'paxos' ? 'propose red' : 'write x = 77'),
    contactsOf(world, 'c1', working).length > 0 ? fromDialog(lab, {}, 'c1') : [],
    ...cards.map((id) => fromCard(lab, id, 'write', 'propose', 'transact')),
  ].filter((choices) => choices.length > 0);
}

async function findSurprise(lab: Lab, choices: readonly Choice[]): Promise<string | null> {
  const { plugin, scenario } = lab.store.getState().branch;
  const { outcome, at } = resultOf(lab, choices);
  if (outcome !== 'ok') return `the write’s outcome is ${outcome}`;
  const { node, command } = choices.at(-1) as ChoiceOf<'request'>;
  const [write] = keyValueAccesses(plugin.commands.parse(command), undefined);
  // Another client's pending write may take effect before or after this one.
  const isPending = (id: NodeId): boolean =>
    'deadline' in worldOf(lab).nodes[id]!.timers || heldFor(worldOf(lab), id).length > 0;
  if (write?.kind !== 'write' || Object.keys(worldOf(lab).nodes).some((id) => id !== node && isPending(id)))
    return null;
  await lab.chooseAll(choices);
  await goTo(lab, Math.max(at, scenario.plan.at(-1)![0]) + 200);
  const read = `get ${write.key}`;
  const { result } = resultOf(lab, fromDialog(lab, { command: read }, node));
  await undo(lab);
  const [found] = keyValueAccesses(plugin.commands.parse(read), result);
  return found?.kind === 'read' && found.values.join() === write.value
    ? null
    : `the read returns ${JSON.stringify(result)}`;
}

const CASES = CLUSTERS.flatMap(([subject, isEnough, variant]) =>
  Object.entries(SITUATIONS).map(([when, visit]) => {
    const name = [subject, variant?.size ?? [], Object.values(variant?.config ?? {}), when].flat().join(' ');
    return { name, subject, isEnough, variant, when, visit };
  }),
);

test.each(
  sample('default writes', CASES, {
    oneIn: 6,
    groups: ({ when }) => [when],
    always: ({ name }) => name === 'raft after each crash',
  }),
)('the default write succeeds and is read back: $name', async ({ subject, isEnough, variant, visit }) => {
  const lab = await openFirstStory(subject, variant);
  const surprises: string[] = [];
  let sent = 0;
  for await (const situation of visit(lab))
    for (const choices of writesIn(lab, isEnough)) {
      sent += 1;
      const surprise = await findSurprise(lab, choices);
      if (surprise !== null) surprises.push(`${situation}: ${choices.map(print).join(', ')}: ${surprise}`);
    }
  expect(surprises).toEqual([]);
  expect(sent).toBeGreaterThan(0);
});

const SELF_ROUTING = ['zookeeper-lock', 'etcd-lock', 'consul-lock', 'chubby', 'redlock', 'file-store'];

test.each(sample('self-routing clients', SELF_ROUTING, { oneIn: 6 }))(
  'the client of %s gets past a crashed server by itself',
  async (subject) => {
    const lab = await openFirstStory(subject);
    for (const node of membersOf(lab).slice(0, 3)) {
      await lab.choose({ type: 'crash', node });
      expect.soft(resultOf(lab, fromDialog(lab)).outcome, node).toBe('ok');
      await undo(lab);
    }
  },
);
