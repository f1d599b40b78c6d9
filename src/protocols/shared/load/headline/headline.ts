/** The headline of a measured run: wrong answers, or else what did the most harm, or else its speed. */
import { joinSentences } from '#base/prose.ts';
import { inEachLanguage, type Language, type Localized } from '#model/language.ts';
import type { HeadlineWriter, LoadHeadline, MeasuredFacts } from '#model/load/load-headline.ts';
import { headlineStrings, type HeadlineStrings } from '#protocols/shared/load/strings/en-headline.ts';
import { findTroubles, isHarmed, tellPeriod, textOf, type Trouble } from './troubles.ts';

const LISTED_OUTAGES = 5;

export const headlineWriter: Localized<HeadlineWriter> = inEachLanguage((language) => ({
  headline: (facts) => writeHeadline(facts, language),
  outageLabel: headlineStrings[language].outageLabel,
}));

function writeHeadline(facts: MeasuredFacts, language: Language): LoadHeadline {
  const strings = headlineStrings[language];
  const { troubles, asides, impact: harm, hasDrop, period } = findTroubles(facts, language);
  const [first = tellSpeed(facts, strings), ...others] = [...tellWrong(facts, strings), ...troubles];
  const { kind, lead } = first;
  // Some designs give wrong answers in every run, which must not hide what else happened.
  const next = kind === 'wrong' ? troubles.slice(0, 1).map((one) => one.lead + strings.rest(null)) : [];
  const rest = joinSentences([first.rest, ...next]);
  const wrong = others.filter((one) => one.kind === 'wrong').map(textOf);
  const restored = facts.restoredWrites > 0 ? [strings.restored(facts.restoredWrites)] : [];
  const further = line([...others.filter((one) => one.kind !== 'wrong').map(textOf), ...asides], 'warn');
  const cutShort = facts.isCutShort ? [strings.cutShort(facts.duration)] : [];
  const impact = line(
    [...harm, ...tellService(facts, troubles, hasDrop || kind === 'healthy', strings), ...cutShort],
    null,
  );
  const tone = facts.violation !== null ? 'bad' : kind === 'healthy' && facts.ok > 0 ? 'good' : 'warn';
  const isCorrect = facts.wrong !== null && facts.ok > 0;
  return {
    kind,
    tone,
    lead,
    rest,
    text: lead + rest,
    period,
    lines:
      kind === 'wrong'
        ? [...line([...restored, ...wrong], wrong.length > 0 ? tone : null), ...further, ...impact]
        : [...impact, ...further, ...line(isCorrect ? [strings.correct] : [], 'good')],
    why: facts.outages.slice(0, LISTED_OUTAGES).map((one) => tellPeriod(one, strings)),
  };
}

function line(sentences: readonly string[], mark: LoadHeadline['tone'] | null): LoadHeadline['lines'] {
  return sentences.length === 0 ? [] : [{ text: joinSentences(sentences), mark }];
}

function tellWrong({ wrong, violation }: MeasuredFacts, strings: HeadlineStrings): readonly Trouble[] {
  const counts = (wrong ?? []).map(({ property, count, condition }): Trouble => {
    const cause = property === violation?.property ? strings.notPermitted : condition && strings.permitted(condition);
    return { kind: 'wrong', lead: strings.wrong(property, count), rest: strings.rest(cause) };
  });
  if (violation === null || wrong?.[0]?.property === violation.property) return counts;
  return [{ kind: 'wrong', lead: strings.violated(violation.title), rest: strings.rest(null) }, ...counts];
}

function tellSpeed({ ok, throughput, latency }: MeasuredFacts, strings: HeadlineStrings): Trouble {
  if (latency !== null)
    return { kind: 'healthy', lead: strings.served(throughput), rest: strings.rest(strings.withP99(latency.p99)) };
  return { kind: 'healthy', lead: ok === 0 ? strings.nothingYet : strings.onlyInWarmUp, rest: strings.rest(null) };
}

/** How the run went as a whole. */
function tellService(
  facts: MeasuredFacts,
  [trouble]: readonly Trouble[],
  isSpeedTold: boolean,
  strings: HeadlineStrings,
): readonly string[] {
  const { latency, throughput, offered, explanation } = facts;
  if (trouble?.hasCounts === true && explanation !== null) return [explanation];
  if (latency === null) return [];
  return [
    ...(isHarmed(facts) ? [] : [strings.noneFailed(latency.max)]),
    ...(isSpeedTold ? [] : [strings.speed(throughput, offered, latency.p99)]),
  ];
}
