/** @module-tag slow */
import { expect, test } from 'vitest';
import { linkTo, openFragment } from '#app/site/address/address.ts';
import { loadInquire } from '#app/play/ask/load-inquiry.ts';
import { startSearching } from '#app/play/ask/search-job.ts';
import { endOfWitness, witnessIn } from '#app/play/ask/shown-witness.ts';
import type { Lab } from '#app/lab.ts';
import { nextRound, previousRound } from '#app/play/stepping/step-round.ts';
import { beginScenario } from '#app/play/scenarios/open-scenario.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { signature } from '#app/share/signature.ts';
import { momentOf } from '#app/state.ts';
import { plugins } from '#protocols/index.ts';
import { idleLab, settled } from '#testing/app/idle-lab.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { backToQuestion, countPresses, dropQuestion, showMe } from './show-me.ts';

const search = startSearching(() => {
  throw new Error('workers are forbidden');
});
const press = (lab: Lab): Promise<void> => nextRound(controllerOf(lab), { isAnimated: false });

async function open(protocol: string, id: string, presses: number): Promise<Lab> {
  const plugin = await plugins.find(({ name }) => name === protocol)!.load();
  const preset = presetOf(plugin, id);
  const lab = await idleLab(plugin, preset.scenario);
  await beginScenario(lab, plugin, preset);
  for (let count = 0; count < presses; count++) await press(lab);
  return lab;
}

async function inquire(lab: Lab) {
  const { branch, cursor } = lab.store.getState();
  return (await loadInquire(branch.plugin))(branch, cursor);
}

async function show(lab: Lab, question: string) {
  const inquiry = await inquire(lab);
  const [answer] = await search(inquiry.branch, inquiry.seq, [question]);
  await showMe(lab, inquiry, answer!);
  return answer!.witness;
}

async function countRounds(lab: Lab): Promise<number> {
  let presses = 0;
  for (; !controllerOf(lab).isConcluded && presses < 100; presses++) await press(lab);
  return presses - 1;
}

test.each([
  ['raft', 'election-and-write', 6],
  ['raft', 'figure-7', 1],
  ['paxos', 'proposer-crashes', 6],
  ['zab', 'epoch-and-write', 12],
  ['two-phase', 'all-or-nothing', 5],
])(
  'in %s/%s, every Show me takes the rounds that it names, stops at its result and leads back',
  async (protocol, id, rounds) => {
    const lab = await open(protocol, id, 0);
    let shown = 0;
    for (let round = 0; round < rounds; round++, await press(lab))
      for (const question of (await inquire(lab)).list().slice(-7)) {
        const { branchId, cursor, time } = lab.store.getState();
        const witness = await show(lab, question);
        if (witness === null) continue;
        shown++;
        expect.soft(await countRounds(lab), `${question} at ${cursor}`).toBe(countPresses(witness));
        expect(signature(momentOf(lab.store.getState()).world)).toBe(witness.checksum);
        await backToQuestion(lab);
        expect(lab.store.getState()).toMatchObject({ branchId, cursor, time });
      }
    expect(shown).toBeGreaterThan(1);
  },
);

test('a link keeps the question, the scenario and the result, and leads back to the story', async () => {
  const [sender, receiver] = [await open('raft', 'figure-8-panels', 14), await open('raft', 'new-leader', 0)];
  const { position, trace } = (await show(sender, 'lost 2@2'))!;
  await countRounds(sender);
  const { fragment } = await linkTo(sender);
  await openFragment(receiver, plugins, `#${fragment}`);
  expect(receiver.store.getState()).toMatchObject({ scenarioId: 'figure-8-panels', problem: null });
  expect((await linkTo(receiver)).fragment).toBe(fragment);
  await previousRound(controllerOf(receiver));
  expect([controllerOf(receiver).isConcluded, receiver.store.getState().cursor]).toEqual([false, trace.length]);
  await backToQuestion(receiver);
  expect(receiver.trace()).toMatchObject({ script: [], length: position });

  await openFragment(receiver, plugins, `#${fragment.replace('2%402', '9%409')}`);
  expect(receiver.store.getState().problem?.detail).toContain('not an answer to "lost 9@9"');
  await openFragment(receiver, plugins, `#${fragment.replace('ask=lost', 'ask=committed')}`);
  expect(endOfWitness(receiver.store.getState().branch)).toBeUndefined();
});

test('a witness can be changed, asked about again, and played past its result', async () => {
  const lab = await open('raft', 'figure-8-panels', 14);
  const { trace } = (await show(lab, 'lost 2@2'))!;
  await press(lab);
  await lab.choose({ type: 'crash', node: 'n2' });
  expect(endOfWitness(lab.store.getState().branch)).toBeUndefined();
  lab.undo();
  await settled(lab);
  await show(lab, 'committed 2@2');
  expect(witnessIn(lab.store.getState().branch)?.question).toBe('committed 2@2');
  await backToQuestion(lab);
  await countRounds(lab);
  expect(lab.store.getState().cursor).toBe(trace.length);
  dropQuestion(lab);
  await press(lab);
  expect(lab.store.getState().cursor).toBeGreaterThan(trace.length);
  expect((await linkTo(lab)).fragment).not.toContain('ask=');
});

test('a guide makes way for a witness, and resumes where it was', async () => {
  const lab = await open('raft', 'leader-crash', 0);
  const { standing } = controllerOf(lab).guide!;
  await show(lab, 'leader n2');
  expect(controllerOf(lab).guide).toBeNull();
  await backToQuestion(lab);
  await controllerOf(lab).guide!.ready();
  expect(controllerOf(lab).guide!.standing).toMatchObject({ phase: standing.phase, next: standing.next });
});
