/** A told run as plain text, with one line per round. */
import { alignRight, displayWidth } from '#base/display-width.ts';
import type { Language } from '#model/language.ts';
import type { Quorum } from '#model/story/story.ts';
import { storyStrings } from './strings/en.ts';
import type { ToldRun } from './tell-run.ts';

export function transcriptOf({ rounds, ending }: ToldRun, language: Language): string {
  const strings = storyStrings[language];
  const numberWidth = String(rounds.length).length;
  const timeWidth = displayWidth(strings.time(rounds.at(-1)?.at ?? 0));
  const indent = ' '.repeat(numberWidth + timeWidth + 4);
  const counted = ({ have, need, of, old }: Quorum): string =>
    old === undefined
      ? strings.quorum(have, need, of)
      : strings.jointQuorum(counted(old), strings.quorum(have, need, of));
  const lines = rounds.flatMap(({ at, name, text, quorum, network, outlook, chapter }, index) => {
    const count = quorum === undefined ? '' : ` [${counted(quorum)}]`;
    const place = `${String(index + 1).padStart(numberWidth)}  ${alignRight(strings.time(at), timeWidth)}`;
    return [
      ...(chapter === undefined ? [] : [`${indent}== ${chapter}`]),
      `${place}  ${name}${count} | ${text}`,
      ...(network === undefined ? [] : [`${indent}~> ${network}`]),
      ...(outlook === undefined ? [] : [`${indent}=> ${outlook}`]),
    ];
  });
  const { turningPoint, withoutRule } = ending;
  const facts = [
    ...(turningPoint ? [`${strings.inRound(turningPoint.round)} ${turningPoint.text}`] : []),
    ...ending.facts.map(({ text }) => text),
    ...(withoutRule ? [strings.withoutRule(withoutRule.title, withoutRule.text)] : []),
  ];
  const conclusion = [`${ending.name} | ${ending.text}`, ...facts.map((text) => `=> ${text}`)];
  return [...lines, ...conclusion.map((line) => indent + line)].map((line) => `${line}\n`).join('');
}
