import { describe, expect, test } from 'vitest';
import { planOf } from '#app/play/steps/plan-text.ts';
import { firstBranch, type Branch } from '#app/run/branch.ts';
import { playAction, playOn } from '#app/run/simulate.ts';
import type { Repeated, Step } from '#app/run/steps.ts';
import { replayInSlices } from '#app/run/replay-in-slices.ts';
import { assemble } from '#app/share/scenario.ts';
import { isolateNode } from '#kernel/cuts.ts';
import { leaderOf } from '#kernel/plan.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { parse, parsePlan, print, printPlan } from '#model/text.ts';
import raft from '#protocols/raft/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import { carryOver } from './carry-over.ts';
import { applyEdit, type Edited } from './edit-steps.ts';
import { explainMiss, explainNote } from './outcome-text.ts';
import { realise, stepsFor } from './realise.ts';
import { fitCluster, type Fitted } from './resize-scenario.ts';
import { listClicks, listPlan, stepsOf } from './step-list.ts';

/** A cluster in which `leader` wins the first election, if it is given. */
function cluster(servers: number, leader: string | null, plugin: ProtocolPlugin = raft): Branch {
  const plan = leader === null ? [] : [`20ms fire ${leader} election`];
  return firstBranch(plugin, assemble(plugin, { servers, plan }).scenario);
}

/** Makes each line as a click. `isolate` presses the button. */
function click(run: Branch, lines: string): Branch {
  for (const line of lines.split('; ')) {
    const [, time, action, node] = /^(\d+) (isolate (\w+)|.*)$/.exec(line)!;
    const { world } = playOn(run, Number(time)).moments.at(-1)!;
    playAction(run, [Number(time), node === undefined ? parse(action!) : parse(print(isolateNode(world, node)!))]);
  }
  return run;
}

function describeStep({ choices, miss, notes }: Repeated): string {
  const done = choices.length === 0 ? [] : [choices.map(print).join('; ')];
  const why = miss === null ? [] : [`Not done: ${explainMiss(miss, 'en')}`];
  return [...done, ...why, ...notes.map((note) => explainNote(note, 'en'))].join(' / ');
}

async function repeatOn(run: Branch, other: Branch): Promise<readonly string[]> {
  return (await carryOver(run, other)).repeated.map(describeStep);
}

async function edit(run: Branch, steps: readonly Step[]): Promise<{ run: Branch; outcomes: readonly string[] }> {
  const edited = (await applyEdit(run, [...listPlan(run), ...steps], [])) as Edited;
  const { repeated, ...realised } = await realise(run, edited, edited.wanted);
  const shared = { trace: realised.trace, steps: realised.steps, position: 0, checksum: null };
  const { branch } = await replayInSlices(run.plugin, shared, () => undefined);
  return { run: branch, outcomes: repeated.map(describeStep) };
}

const withoutFirst = async (run: Branch) => (await edit(run, listClicks(run).slice(1))).outcomes;
const typed = (at: number, line: string): Step => ({ at, choices: [parse(line)], source: 'user' });

describe('an edit', () => {
  test('keeps an impossible step with its reason, and the next edit tries it again', async () => {
    const original = click(cluster(3, 'n1'), '100 crash n3; 200 restart n3');
    const { run } = await edit(original, listClicks(original).slice(1));
    const [, restart] = stepsOf(run);
    expect(restart).toMatchObject({ at: 200, event: null, miss: { kind: 'status', node: 'n3', status: 'up' } });
    expect((await edit(run, [typed(150, 'crash n3'), restart!])).outcomes).toEqual(['crash n3', 'restart n3']);
  });

  test('says that the target has another role, also at a cut link', async () => {
    const run = click(cluster(3, 'n1'), '100 cut n1-n3; 150 crash n1');
    expect(await repeatOn(run, cluster(3, 'n2'))).toEqual([
      'cut n1-n3 / n1 is no longer the leader here.',
      'crash n1 / n1 is no longer the leader here.',
    ]);
  });

  test('says that the target is now down', async () => {
    const run = click(cluster(3, 'n1'), '200 request c1>n3 put x 1');
    const { outcomes } = await edit(run, [typed(100, 'crash n3'), ...listClicks(run)]);
    expect(outcomes[1]).toBe('request c1>n3 put x 1 / n3 is now down at this point.');
  });

  test('works out a second Isolate again, although it was saved as a partial partition', async () => {
    const run = click(cluster(5, 'n1'), '100 isolate n5; 110 isolate n4');
    expect(print(run.script[1]![2])).not.toContain('n5');
    expect((await withoutFirst(run))[0]).toMatch(/^partition n4 \| n1,n2,n3,n5,/);
  });

  test('makes Heal repair whatever is broken when it runs', async () => {
    const run = click(cluster(3, 'n1'), '100 cut n2-n3; 200 heal');
    const [, heal] = listClicks(run);
    expect((await edit(run, [typed(100, 'crash n2'), heal!])).outcomes).toEqual(['crash n2', 'restart n2']);
  });

  test('does not let a drawn partition restore a link', async () => {
    const original = click(cluster(5, 'n1'), '200 partition n1,n2,n3 | n4,n5');
    const { run } = await edit(original, [typed(100, 'cut n2-n3'), ...listClicks(original)]);
    expect(run.moments.at(-1)!.world.links).toMatchObject({ 'n2>n3': { cut: true }, 'n1>n4': { cut: true } });
  });

  test('says that a repair now changes nothing', async () => {
    const run = click(cluster(3, 'n1'), '100 cut n2-n3; 200 mend n2-n3');
    expect(await withoutFirst(run)).toEqual([`mend n2-n3 / Not done: ${explainMiss({ kind: 'unchanged' }, 'en')}`]);
  });

  test('checks each of several repairs in one step', async () => {
    const run = click(cluster(3, 'n1'), '100 cut n2-n3; 110 crash n3; 120 pause n2');
    for (const line of ['restart n3', 'mend n2-n3']) playAction(run, [200, parse(line)]);
    expect((await withoutFirst(run)).at(-1)).toMatch('restart n3; mend n2-n3 / Not done: ');
  });

  test('does not let a heartbeat stand in for an entry', async () => {
    const run = click(cluster(3, 'n1'), '200 request c1>n1 put x 1');
    const entryIn = ({ moments }: Branch) =>
      moments
        .at(-1)!
        .world.packets.find(
          ({ message }) => JSON.stringify(message).includes('"x"') && !JSON.stringify(message).includes('Request'),
        );
    for (let time = 200; entryIn(run)?.from !== 'n1'; time++) playOn(run, time);
    const entry = entryIn(run)!;
    click(run, `${entry.sent} drop ${entry.id}`);
    const { outcomes, run: edited } = await edit(run, [typed(entry.sent, 'fire n1 heartbeat'), listClicks(run)[1]!]);
    expect(edited.moments.at(-1)!.world.packets.some(({ from, to }) => from === 'n1' && to === entry.to)).toBe(true);
    expect(outcomes[1]).toBe('Not done: no such message is in flight at this time');
  });

  test('keeps a typed line for several servers as one step', async () => {
    const first = await edit(cluster(3, 'n1'), [typed(100, 'crash n2,n3')]);
    expect((await edit(first.run, listClicks(first.run))).outcomes).toEqual(['crash n2; crash n3']);
  });
});

test('a copied plan is exact although Heal resumes a server whose timers are overdue', async () => {
  const run = click(cluster(3, 'n1'), '100 pause n2; 110 cut n1-n3; 900 crash n3');
  for (const line of ['resume n2', 'restart n3', 'heal']) playAction(run, [900, parse(line)]);
  const { lines, isExact } = await planOf(playOn(run, 1_200));
  expect([lines.at(-1), isExact]).toEqual(['900ms resume n2', true]);
});

describe('a new size', () => {
  test('aims at the leader, and restarts the server that crashed', async () => {
    const run = click(cluster(3, 'n1'), '100 crash n1; 150 restart n1');
    expect(await repeatOn(run, cluster(5, 'n4'))).toEqual(['crash n4', 'restart n4']);
  });

  test('restores the link that it cut, although the leader has changed since', async () => {
    const run = click(cluster(3, 'n1'), '100 slow n1>n2 30ms; 110 crash n1; 120 restart n1; 900 slow n1>n2 off');
    const outcomes = await repeatOn(run, cluster(5, 'n4'));
    expect([outcomes[0], outcomes[3]!.split(' / ')[0]]).toEqual(['slow n4>n2 30ms', 'slow n4>n2 off']);
  });

  test('keeps the leader on its side, and the majority on the other', async () => {
    const run = click(cluster(5, 'n1'), '100 partition n1,n2 | n3,n4,n5');
    expect(await repeatOn(run, cluster(3, 'n3'))).toEqual([expect.stringMatching(/^partition n3 \| n[12],n[12]$/)]);
  });

  test('says when the same faults leave a majority', async () => {
    const run = click(cluster(3, 'n1'), '100 isolate n2; 110 isolate n3');
    expect((await repeatOn(run, cluster(5, 'n1')))[1]).toMatch(/ \/ This now leaves sides of 3, 1 and 1 servers\.$/);
  });

  test('leaves out a step for which there are too few servers', async () => {
    const run = click(cluster(5, 'n1'), '100 crash n3; 101 crash n4; 102 crash n5');
    expect(await repeatOn(run, cluster(3, 'n1'))).toEqual([
      'crash n3',
      'crash n2',
      'Not done: no server here has the role that n5 had',
    ]);
  });

  test('waits for a leader, and moves the later steps with it', async () => {
    const run = click(cluster(3, 'n1'), '100 crash n1; 150 restart n1');
    const { repeated, moments } = await carryOver(run, cluster(5, null));
    const [crash, restart] = repeated as [Repeated, Repeated];
    const leader = leaderOf(raft.protocol, moments[crash.seq]!.world);
    expect(describeStep(crash)).toMatch(`crash ${leader} / Waited ${crash.at - 100} ms for a leader.`);
    expect([restart.at - crash.at, describeStep(restart)]).toEqual([50, `restart ${leader}`]);
  });

  test('says once that keys have moved', async () => {
    const run = click(cluster(3, null, twoPhase), '100 crash n2; 110 crash n3');
    expect(await repeatOn(run, cluster(5, null, twoPhase))).toEqual([
      'crash n2 / With 5 servers, keys belong to other servers.',
      'crash n3',
    ]);
  });
});

describe('a plan in a resized cluster', () => {
  async function resize(servers: number, plan: string, size: number): Promise<Branch> {
    const scenario = { ...cluster(servers, null).scenario, plan: parsePlan(plan.replaceAll('; ', '\n')) };
    const fitted = (await fitCluster(raft, scenario, { size })) as Fitted;
    return { ...firstBranch(raft, fitted.scenario), steps: stepsFor(fitted, []) };
  }

  test('keeps `leader`, and puts new servers on the side of the majority', async () => {
    const { scenario } = await resize(3, '20 fire n1 election; 100 partition leader | n1,n2,n3; 200 crash leader', 5);
    expect(printPlan(scenario.plan.slice(1))).toBe('100ms partition leader | n2,n3,n4,n5,n1\n200ms crash leader');
  });

  test('restores only the links that the original restores', async () => {
    const { scenario } = await resize(3, '20 fire n1 election; 100 cut n1>n2,n1>n3; 110 mend n1>n2', 5);
    expect(printPlan(scenario.plan.slice(1))).toBe('100ms cut n1>n2,n1>n3,n1>n4,n1>n5\n110ms mend n1>n2');
  });

  test('gives a line to the most similar server if none has the role, and says so', async () => {
    const run = await resize(5, '20 fire n1 election; 100 crash n3; 101 crash n4; 102 crash n5', 3);
    const last = stepsOf(run).at(-1);
    expect(last).toMatchObject({ choices: [parse('crash n1')], notes: [{ kind: 'role', node: 'n1', leads: true }] });
  });
});
