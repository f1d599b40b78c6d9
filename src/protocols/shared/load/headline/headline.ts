/** The headline of a measured run: wrong answers, or else an outage, an overload, failed requests, or its speed. */
import { joinSentences } from '#base/prose.ts';
import { inEachLanguage, type Language, type Localized } from '#model/language.ts';
import type { HeadlineWriter, LoadHeadline, MeasuredFacts } from '#model/load-headline.ts';
import type { Outage } from '#model/outage.ts';
import { headlineStrings, type HeadlineStrings } from '#protocols/shared/load/strings/en-headline.ts';
import { faultPeriods } from './fault-periods.ts';
import { findTroubles, isHarmed, stopIn, tellPeriod, textOf, type Trouble } from './troubles.ts';

/** A second with more than this share of the earlier throughput is not worth mentioning. */
const NOTABLE_DROP = 0.8;
const LISTED_OUTAGES = 5;

export const headlineWriter: Localized<HeadlineWriter> = inEachLanguage((language) => ({
  headline: (facts) => writeHeadline(facts, language),
  outageLabel: headlineStrings[language].outageLabel,
}));

function writeHeadline(facts: MeasuredFacts, language: Language): LoadHeadline {
  const strings = headlineStrings[language];
  const { troubles, asides } = findTroubles(facts, language);
  const [first = tellSpeed(facts, strings), ...others] = [...tellWrong(facts, strings), ...troubles];
  const { kind, lead } = first;
  // Some designs give wrong answers in every run, which must not hide what else happened.
  const next = kind === 'wrong' ? troubles.slice(0, 1).map((one) => one.lead + strings.rest(null)) : [];
  const rest = joinSentences([first.rest, ...next]);
  const wrong = others.filter((one) => one.kind === 'wrong').map(textOf);
  const restored = facts.restoredWrites > 0 ? [strings.restored(facts.restoredWrites)] : [];
  const further = line([...others.filter((one) => one.kind !== 'wrong').map(textOf), ...asides], 'warn');
  const cutShort = facts.isCutShort ? [strings.cutShort(facts.duration)] : [];
  const impact = line([...tellImpact(facts, troubles, kind, strings), ...cutShort], null);
  const tone = facts.violation !== null ? 'bad' : kind === 'healthy' && facts.ok > 0 ? 'good' : 'warn';
  const isCorrect = facts.wrong !== null && facts.ok > 0;
  return {
    kind,
    tone,
    lead,
    rest,
    text: lead + rest,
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

/** What the users noticed, as far as the troubles have not said it. */
function tellImpact(
  facts: MeasuredFacts,
  troubles: readonly Trouble[],
  kind: LoadHeadline['kind'],
  strings: HeadlineStrings,
): readonly string[] {
  const { outages, latency, throughput, offered, explanation, firstErrorAt } = facts;
  const speed = latency === null || kind === 'healthy' ? [] : [strings.speed(throughput, offered, latency.p99)];
  if (troubles[0]?.hasCounts === true) return explanation === null ? speed : [explanation];
  const harm = isHarmed(facts) ? strings.harm(facts) : null;
  const unharmed = latency === null ? [] : [strings.noneFailed(latency.max)];
  const outcome = harm === null ? unharmed : [harm + strings.rest(null)];
  const [outage] = outages;
  const drop = outage === undefined ? null : findDrop(facts, outage);
  if (outage === undefined || drop === null) return [...outcome, ...speed];
  const faults = faultPeriods(facts.marks);
  const trigger = faults.findLast(
    ({ from, choice }) => from === outage.from && 'node' in choice && outage.nodes.includes(choice.node),
  );
  const fell = strings.fell(
    trigger === undefined ? null : stopIn(trigger, faults, facts.duration),
    drop.before,
    drop.worst,
  );
  const isOnlyCause = troubles.length === 1 && (firstErrorAt ?? Infinity) >= outage.from;
  return harm !== null && isOnlyCause
    ? [fell + strings.rest(strings.and(harm))]
    : [fell + strings.rest(null), ...outcome];
}

/** Compares the mean of the whole seconds before an outage with its worst one. Returns null if chance explains it. */
function findDrop(
  { okPerSecond, warmUp, duration }: MeasuredFacts,
  { from, to }: Outage,
): { readonly before: number; readonly worst: number } | null {
  const start = Math.floor(from / 1_000);
  const earlier = okPerSecond.slice(Math.ceil(warmUp / 1_000), start);
  const during = okPerSecond.slice(start, Math.min(Math.ceil(to / 1_000), Math.floor(duration / 1_000)));
  if (earlier.length === 0 || during.length === 0) return null;
  const before = earlier.reduce((sum, count) => sum + count, 0) / earlier.length;
  const worst = Math.min(...during);
  return worst < Math.min(NOTABLE_DROP * before, before - 3 * Math.sqrt(before)) ? { before, worst } : null;
}
