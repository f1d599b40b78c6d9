/**
 * Each subject's answers from the past, by an argument and by a search. `run` chooses the event that is asked about.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { cutAfter } from '#app/run/branch.ts';
import type { Phrase } from '#model/question.ts';
import { print } from '#model/text.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { goldenAsync, playVariation } from '#testing/runs/golden-runs.ts';
import { branchToAsk, loadAsker, type Asker } from './answer.ts';
import { phraseText, type Inquiry } from './inquiry.ts';
import { shownIn } from './witness-link.ts';

function describeCells(inquiry: Inquiry): string {
  const questions = inquiry.list().filter((typed) => !typed.startsWith('leader'));
  const subjects = new Set(questions.map((typed) => typed.split(' ')[1]!));
  return `cells: ${[...subjects].map((subject) => `${subject} ${inquiry.statusOf(subject)}`).join(', ') || 'none'}`;
}

/** Also checks that a witness shows its result at its last event, and not before. */
function describeAnswer(asker: Asker, typed: string): string {
  const { questioner, branch } = asker.inquiry;
  const say = (...phrases: readonly Phrase[]) => phrases.map((one) => phraseText(questioner, one, 'en')).join(' ');
  const { text, answer, reason, servers, witness } = asker.answer(typed);
  const said = say(text, [answer], ...reason);
  if (witness === null) return `${said} [${servers.join(' ')}]`;
  const { trace, position, closing } = witness;
  const shown = branchToAsk(branch.plugin, trace);
  const result = { event: trace.length, summary: reason[0], closing };
  expect(shownIn(questioner, shown, typed)).toEqual({ text, position, result });
  expect(shownIn(questioner, cutAfter(shown, trace.length - 1), typed)).toEqual({ text, position, result: null });
  return `${said}\n  ${trace.script.map(([, , choice]) => print(choice)).join(' / ')} => ${say(closing)}`;
}

test.each(Object.entries({ raft, paxos, zab, 'two-phase': twoPhase }))(
  'the answers about %s are as recorded',
  async (name, plugin) => {
    let asker: Asker;
    await goldenAsync(new URL(`testdata/${name}.txt`, import.meta.url), async (command) => {
      if (!command.startsWith('run ')) return describeAnswer(asker, command);
      asker = (await loadAsker(playVariation(plugin, command.slice('run '.length))))!;
      return describeCells(asker.inquiry);
    });
  },
);
