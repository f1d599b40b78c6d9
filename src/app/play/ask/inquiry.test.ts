import { expect, test, vi } from 'vitest';
import { latestAt } from '#app/run/branch.ts';
import { scenarioOf } from '#library/run.ts';
import { parse } from '#model/text.ts';
import { traceUntil } from '#model/trace.ts';
import raft from '#protocols/raft/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { startedBranch } from '#testing/ask/built-states.ts';
import { randomRun } from '#testing/ask/random-states.ts';
import { playVariation } from '#testing/runs/golden-runs.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { branchToAsk, loadAsker } from './answer.ts';
import { Inquiry } from './inquiry.ts';
import { shownIn } from './witness-link.ts';

test('the arguments stop applying at the event in which the user replaces a disk', async () => {
  const before = playVariation(raft, 'election-and-write until 10ms / 5ms crash n1');
  const seq = latestAt(before, 10);
  const branch = branchToAsk(raft, traceUntil(before.scenario, [[seq, 10, parse('restart n1 empty')]], seq + 1));
  const questioner = await raft.questions!();
  expect([seq, seq + 1].map((at) => new Inquiry(questioner, branch, at).doubt)).toEqual([null, ['diskReplaced', 'n1']]);
});

test('the arguments stop applying once a new cluster is forced', async () => {
  const branch = playedBranch(raft, 'forced-recovery');
  const questioner = await raft.questions!();
  const doubts = [600, 700].map((time) => new Inquiry(questioner, branch, latestAt(branch, time)).doubt);
  expect(doubts).toEqual([null, ['forcedCluster', 'n3']]);
});

test('a witness shows no result for the opposite question, and an ordinary run is no witness', async () => {
  const branch = playVariation(raft, 'election-and-write until 620ms');
  const asker = (await loadAsker(branch))!;
  const witness = branchToAsk(raft, asker.answer('committed 2@1').witness!.trace);
  expect(shownIn(asker.inquiry.questioner, witness, 'lost 2@1')).toMatchObject({ result: null });
  expect(shownIn(asker.inquiry.questioner, branch, 'lost 2@1')).toBeNull();
});

test('what an initial ZAB snapshot covers is committed, and only proposals can be asked about', async () => {
  const disk = { log: ['1.1', '1.2', '1.3'], base: '1.1', snapshot: '1.2' };
  const { inquiry } = (await loadAsker(startedBranch(zab, { disks: [disk, disk, disk] })))!;
  expect(['1.1', '1.2', '1.3'].map((zxid) => inquiry.statusOf(zxid))).toEqual(['committed', 'committed', 'open']);
  expect(inquiry.rule(inquiry.pose('committed 1.1'))).toMatchObject({ answer: 'yes', reason: ['inSnapshot'] });
  for (const subject of ['1.0', '1.4', 'tea']) expect(() => inquiry.pose(`lost ${subject}`)).toThrow(subject);
});

const RECALLING = Object.entries({ raft, zab, 'two-phase': twoPhase });

test.for(RECALLING)(
  '%s: a question about a long run examines few of its events',
  { tags: 'slow' },
  async ([, plugin]) => {
    const writes = Array.from({ length: 60 }, (_, index) => `${1_000 + 150 * index}ms write x = ${index}`);
    const { scenario } = scenarioOf(plugin, { servers: 3, plan: writes.join('\n') });
    const branch = playedBranch(plugin, plugin.scenarios[0]!.id, { ...scenario, until: 11_000 });
    const inquiry = new Inquiry(await plugin.questions!(), branch, branch.moments.length - 1);
    expect(inquiry.list().length).toBeGreaterThan(100);
    for (const typed of inquiry.list()) {
      const question = inquiry.pose(typed);
      if (question.recall === undefined) continue;
      const outcome = vi.fn<typeof question.outcome>((moment) => question.outcome(moment));
      expect(inquiry.rule({ ...question, outcome })?.answer, typed).toBe(typed.startsWith('committed') ? 'yes' : 'no');
      expect(outcome.mock.calls.length, typed).toBeLessThan(20);
    }
  },
);

test.for(RECALLING)(
  '%s: no other event would have decided a question earlier',
  { tags: 'slow' },
  async ([, plugin]) => {
    const questioner = await plugin.questions!();
    let decided = 0;
    for (let seed = 1; seed <= 20; seed++) {
      const branch = randomRun(plugin, seed, true);
      const [middle, end] = [2, 1].map(
        (part) => new Inquiry(questioner, branch, Math.floor((branch.moments.length - 1) / part)),
      );
      for (const typed of new Set([...middle!.list(), ...end!.list()])) {
        const question = end!.pose(typed);
        for (const outcome of [true, false]) {
          const first = end!.firstEvent({ ...question, deciders: undefined }, outcome);
          expect(end!.firstEvent(question, outcome), `${seed}: ${typed}`).toBe(first);
          if (first !== null) decided += 1;
        }
      }
    }
    expect(decided).toBeGreaterThan(20);
  },
);
