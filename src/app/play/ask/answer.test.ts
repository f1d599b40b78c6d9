/** @module-tag slow */
import { describe, expect, inject, test } from 'vitest';
import { tellRun } from '#app/narration/rounds/tell-run.ts';
import { Rng } from '#base/rng.ts';
import { WitnessSearch } from '#checks/ask/search.ts';
import { traceUntil } from '#model/trace.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { startedBranch } from '#testing/ask/built-states.ts';
import { denialsOf, happensAfter } from '#testing/ask/denials.ts';
import { randomStates } from '#testing/ask/random-states.ts';
import { LANGUAGES } from '#testing/languages/languages.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { sample } from '#testing/vitest/sample.ts';
import { branchToAsk, loadAsker } from './answer.ts';
import { Inquiry, phraseText } from './inquiry.ts';
import { shownIn } from './witness-link.ts';

const ROUGH_STATES = 30;
const CHALLENGE_EVENTS = 500;

describe.each([raft, paxos, zab, twoPhase].map((plugin) => [plugin.protocol.name, plugin] as const))(
  'in %s',
  (_, plugin) => {
    const stories = plugin.scenarios.filter(({ isStory }) => isStory).map(({ id }) => id);

    describe.each(stories)('every question about %s gets an answer that fits the cell’s status', async (id) => {
      const branch = playedBranch(plugin, id);
      const { rounds } = await tellRun(plugin, traceUntil(branch.scenario, [], branch.moments.length - 1), 'en');
      const ends = rounds.map(({ to }) => to);
      test.each(sample(id, ends, { oneIn: 3 }))('after the round that ends at event %i', async (to) => {
        const asker = (await loadAsker(branch, to))!;
        const { inquiry } = asker;
        for (const typed of inquiry.list()) {
          const { answer, text, reason, witness, settled } = structuredClone(asker.answer(typed));
          const [verb, subject] = typed.split(' ') as [string, string];
          expect(answer, typed).not.toBe('unknown');
          expect(witness !== null).toBe(answer === 'yes' && settled === null);
          expect(witness?.rounds.length ?? 0, typed).toBeLessThanOrEqual(25);
          const status = inquiry.statusOf(subject);
          if (verb === 'lost' || verb === 'aborted')
            expect(answer === 'no').toBe(status === 'committed' || status === 'safe');
          else if (status === 'lost') expect(answer).toBe('no');
          for (const phrase of [text, ...reason, witness?.closing ?? text]) {
            const texts = LANGUAGES.map((language) => phraseText(inquiry.questioner, phrase, language));
            expect(new Set(texts).size).toBe(LANGUAGES.length);
            expect(texts.join()).not.toMatch(/undefined|null|object/);
          }
        }
      });
    });

    test('a witness replays from the start, with the same rounds and result', async () => {
      const questioner = await plugin.questions!();
      let witnesses = 0;
      for (const { inquiry, questions } of randomStates(plugin, questioner, inject('propertySeed'), 5, true))
        for (const typed of questions) {
          const { witness, reason } = (await loadAsker(inquiry.branch, inquiry.seq))!.answer(typed);
          if (witness === null) continue;
          const { trace, position, closing, rounds } = witness;
          const branch = branchToAsk(plugin, trace);
          expect(shownIn(questioner, branch, typed)).toMatchObject({
            position,
            result: { event: trace.length, closing, summary: reason[0] },
          });
          expect((await tellRun(plugin, trace, 'en')).rounds.filter(({ to }) => to > position)).toEqual(rounds);
          const [verb, subject] = typed.split(' ') as [string, string];
          if (verb !== 'leader')
            expect(new Inquiry(questioner, branch, trace.length).statusOf(subject)).toBe(
              /lost|aborted/.test(verb) ? 'lost' : 'committed',
            );
          witnesses += 1;
        }
      expect(witnesses).toBeGreaterThan(3);
    });

    test('with unusual settings and faults, neither the run nor a search contradicts a "No"', async () => {
      let denials = 0;
      for (const { inquiry } of randomStates(
        plugin,
        await plugin.questions!(),
        inject('propertySeed'),
        ROUGH_STATES,
        true,
      )) {
        const { branch, seq } = inquiry;
        const { scenario, moments, script } = branch;
        const changesMembers = script.some(
          ([after, , one]) => after >= seq && one.type === 'request' && /^(add|remove|members) n/.test(one.command),
        );
        for (const denial of denialsOf(inquiry)) {
          const where = `${denial.typed} at event ${seq} of seed ${scenario.seed}`;
          expect(!changesMembers && happensAfter(denial, branch, seq), where).toBe(false);
          const search = new WitnessSearch(plugin.protocol, scenario, moments[seq]!.world, denial.question, {
            prunes: false,
          });
          for (const { isFound } of search.paths()) {
            expect(isFound, where).toBe(false);
            if (search.spent > CHALLENGE_EVENTS) break;
          }
          denials += 1;
        }
      }
      expect(denials).toBeGreaterThan(3);
    });
  },
);

/** In each term, a server that can win appends some entries, and copies part of its log to some others. */
function examLogs(rng: Rng, terms: number): readonly (readonly number[])[] {
  let logs: (readonly number[])[] = Array.from({ length: rng.pick([3, 5, 5, 7]) }, () => []);
  for (let term = 1; term <= terms; term++) {
    const ranked = logs.toSorted((a, b) => (a.at(-1) ?? 0) - (b.at(-1) ?? 0) || a.length - b.length);
    const leader = rng.pick(ranked.slice(logs.length >> 1));
    const longer = [...leader, ...Array.from({ length: 1 + rng.below(2) }, () => term)];
    logs = logs.map((log) => (log === leader ? longer : rng.once(3) ? longer.slice(0, leader.length + 1) : log));
  }
  return logs;
}

test.each([1, 2, 3, 4, 5, 6, 7, 8])(
  'every question about the random exam %i is answered within 25 rounds',
  async (seed) => {
    const disks = examLogs(new Rng(seed), 5).map((log) => ({ currentTerm: 5, log }));
    const asker = (await loadAsker(startedBranch(raft, { disks, off: seed % 2 === 0 ? ['noop-at-start'] : [] })))!;
    const answers = asker.inquiry.list().map((typed) => asker.answer(typed));
    const poor = answers.filter(({ answer, witness }) => answer === 'unknown' || (witness?.rounds.length ?? 0) > 25);
    expect(
      poor.map(({ question }) => question),
      JSON.stringify(disks),
    ).toEqual([]);
  },
);
