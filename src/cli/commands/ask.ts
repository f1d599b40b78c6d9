/** `ask`: answers "Can this still happen?" about the event at which a link or file opens. */
import { askStrings } from '#app/play/ask/strings/en.ts';
import type { AskAnswer } from '#library/ask-types.ts';
import { askAbout } from '#library/ask.ts';
import { BadInput, defineCommand, EXIT } from '#cli/command.ts';
import { JSON_FLAG } from '#cli/flags.ts';
import { openScenario, warnOfOldFormat } from '#cli/input.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';

export const ask = defineCommand({
  name: 'ask',
  positionals: '<link|file|-> [QUESTION]…',
  about: 'Says whether something can still happen, such as "lost 2@3" or "leader n2", and shows how or says why not.',
  flags: { json: JSON_FLAG },
  async run({ flags, positionals: [source, ...questions] }, context) {
    if (source === undefined) throw new BadInput(cli.ask.noSource);
    const opened = await openScenario(context, source);
    const result = await askAbout(opened.plugin, opened.shared, questions);
    warnOfOldFormat(context, opened);
    const { answers, now } = result;
    const lines =
      answers.length === 0 ? [cli.ask.nothing(now)] : answers.flatMap((one) => linesOf(one, questions.length > 0));
    context.write(`${flags.json === true ? JSON.stringify(result, null, 2) : lines.join('\n')}\n`);
    return answers.some(({ answer }) => answer === 'unknown') ? EXIT.undecided : EXIT.ok;
  },
});

function linesOf({ question, text, answer, reason, witness }: AskAnswer, showsRounds: boolean): readonly string[] {
  const verdict = `${text} ${askStrings[LANGUAGE][answer]}`;
  if (witness === null) return [`${verdict} ${reason}`];
  const { rounds, link } = witness;
  if (!showsRounds) return [`${verdict} ${reason} ${cli.ask.toSee(question, rounds.length)}`];
  return [
    `${verdict} ${cli.ask.oneWay}`,
    ...rounds.map((round, index) => `${String(index + 1).padStart(3)}  ${round.name} | ${round.text}`),
    `  ${cli.ask.inShort(reason)}`,
    `  ${link}`,
  ];
}
