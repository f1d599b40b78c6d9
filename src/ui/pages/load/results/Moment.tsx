/** Says what happened in the selected second, and opens that second message by message. */
import { ChevronDown, CircleX, Gauge, LogIn, type LucideIcon } from 'lucide-react';
import { useState } from 'react';
import { useStore } from 'zustand';
import type { Lab } from '#app/lab.ts';
import { followRequest } from '#app/tool-pages/load/follow-request.ts';
import type { Measurement } from '#app/tool-pages/load/measurements.ts';
import { openSecond } from '#app/tool-pages/load/open-second.ts';
import { playhead, shownTime, showTime } from '#app/tool-pages/load/playhead.ts';
import { slowestTime, summariseSecond, type SecondSummary } from '#app/tool-pages/load/second-summary.ts';
import { joinSentences } from '#base/prose.ts';
import type { TimeMark } from '#model/panels/charts.ts';
import { FIXED_LANGUAGE, type Language } from '#model/language.ts';
import { BUCKET_MS, CHECKPOINT_MS } from '#model/load/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { sentenceIn } from '#model/sentence.ts';
import { loadPageStrings } from '#ui/pages/load/strings/en.ts';
import { useShownRun } from '#ui/pages/load/use-shown-run.ts';
import { formatSeconds } from '#ui/shared/charts/read-out.ts';
import { formatValue } from '#ui/shared/charts/scales.ts';
import { chartStrings } from '#ui/shared/charts/strings/en.ts';
import { usePhone } from '#ui/shared/tool/Panel.tsx';
import tool from '#ui/shared/tool/tool.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import { firstElections, markOf, notableMarks } from './marks.ts';
import styles from './moment.module.css';

/** Latency counts when a request ends, so the cause of a bad second can be earlier than the second itself. */
const LOOK_BACK_MS = 2_000;
const MOST_EVENTS = 4;
const NOTABLE_QUEUE = 10;

const isBad = ({ usual, ok, errors, wrongAnswers }: SecondSummary): boolean =>
  usual !== null || ok === 0 || errors + wrongAnswers > 0;

function eventsOf(
  plugin: ProtocolPlugin,
  measurement: Measurement,
  second: SecondSummary,
  language: Language,
): readonly TimeMark[] {
  const { items } = measurement;
  const first = firstElections(plugin, measurement, language);
  const { firstElected } = loadPageStrings[language].charts;
  const from = Math.max(0, second.from - (isBad(second) ? LOOK_BACK_MS : 0));
  return items.slice(from / BUCKET_MS, (second.from + CHECKPOINT_MS) / BUCKET_MS).flatMap(({ at, marks, frame }) => {
    const before = items[at / BUCKET_MS - 1]?.frame;
    const changes = before && frame ? plugin.livePicture!.views[language].changes(before, frame) : [];
    return [
      ...marks.flatMap((mark): TimeMark[] =>
        mark.kind === 'leader' && first.has(mark) && mark.at >= second.from
          ? [{ at: mark.at, kind: 'change', label: firstElected(mark.node) }]
          : [],
      ),
      ...notableMarks(marks, first).map((mark) => markOf(mark, plugin, measurement, language)),
      ...changes.map((label): TimeMark => ({ at: at + BUCKET_MS, kind: 'change', label })),
    ];
  });
}

function describe({ p99, usual, ok, errors, wrongAnswers, longestQueue }: SecondSummary, language: Language): string {
  const strings = loadPageStrings[language].moment;
  const latency = formatValue(p99, 'ms');
  return joinSentences(
    [
      p99 === null
        ? strings.silent
        : usual === null
          ? strings.steady(ok, latency)
          : strings.spike(latency, formatValue(usual, 'ms')),
      errors > 0 && strings.errors(errors),
      wrongAnswers > 0 && strings.wrong(wrongAnswers),
      longestQueue !== null &&
        longestQueue.length >= NOTABLE_QUEUE &&
        strings.queue(longestQueue.node, longestQueue.length),
    ].filter((text) => text !== false),
  );
}

export function openMoment(lab: Lab, plugin: ProtocolPlugin, measurement: Measurement, time: Millis): void {
  const { items, spec } = measurement;
  const start = Math.max(0, time - BUCKET_MS);
  if (plugin.livePicture === undefined) return void openSecond(lab, plugin, spec, start);
  // A second in which no request ended opens at its first event.
  const second = summariseSecond(items, time, spec.warmUp);
  const first = eventsOf(plugin, measurement, second, FIXED_LANGUAGE).find(({ at }) => isIn(second, at));
  void followRequest(lab, plugin, spec, first?.at ?? start);
}

function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

const isIn = ({ from }: SecondSummary, at: Millis): boolean => at >= from && at < from + CHECKPOINT_MS;

/** On a phone and below a drawer, it takes one line, until the user unfolds it. */
export function Moment({ isCrowded }: { readonly isCrowded: boolean }) {
  const lab = useLab();
  const { moment: strings, charts } = useStrings(loadPageStrings);
  const { interval } = useStrings(chartStrings);
  const { plugin, measurement, watch } = useShownRun();
  const { items, spec, result } = measurement;
  const position = useStore(playhead);
  const canFold = usePhone() || isCrowded;
  const [isUnfolded, setUnfolded] = useState(false);
  const isBrief = canFold && !isUnfolded;
  const time = shownTime(position, measurement);
  const second = summariseSecond(items, time, spec.warmUp);
  const title = <b>{interval(formatSeconds(second.from), formatSeconds(second.from + CHECKPOINT_MS))}</b>;
  const slowest = result && slowestTime(items, spec.warmUp);
  const wrong = result?.wrongAnswers?.listed.find(({ at }) => isIn(second, at));
  const offer = (Icon: LucideIcon, label: string, run: () => void) => (
    <button type="button" className={isBrief ? tool.link : styles.offer} onClick={run}>
      <Icon size={14} aria-hidden />
      {label}
    </button>
  );
  const toSlowest = slowest !== null && offer(Gauge, strings.slowest, () => showTime(slowest));
  if (position.at === null && !result?.outages?.length)
    return (
      <section className={styles.moment} aria-label={strings.label} data-brief={isBrief}>
        {!canFold && (
          <p className={styles.second} tabIndex={0}>
            {watch ?? strings.hint}
          </p>
        )}
        {toSlowest}
      </section>
    );
  return (
    <section ref={isUnfolded ? reveal : null} className={styles.moment} aria-label={strings.label} data-brief={isBrief}>
      {canFold ? (
        <button type="button" className={tool.link} aria-expanded={isUnfolded} onClick={() => setUnfolded(!isUnfolded)}>
          {title} <span>{strings.brief(second.ok, second.isWaiting ? second.open : 0)}</span>
          <ChevronDown size={14} aria-hidden />
        </button>
      ) : (
        <h2>{title}</h2>
      )}
      {!isBrief && <Second second={second} isPlaying={position.isPlaying} />}
      {offer(LogIn, charts.open, () => openMoment(lab, plugin, measurement, time))}
      {!isBrief &&
        wrong &&
        offer(CircleX, strings.openWrong, () => void followRequest(lab, plugin, spec, wrong.at, wrong))}
      {!isBrief && toSlowest}
    </section>
  );
}

function Second({ second, isPlaying }: { readonly second: SecondSummary; readonly isPlaying: boolean }) {
  const strings = useStrings(loadPageStrings).moment;
  const { seconds } = useStrings(chartStrings);
  const { plugin, measurement, language } = useShownRun();
  const { items, spec } = measurement;
  const [from, to] = [second.from, second.from + CHECKPOINT_MS];
  const events = eventsOf(plugin, measurement, second, language);
  const causes = (isBad(second) && plugin.measurable!.explainSpike?.(spec.scenario, items, from, to)) || [];
  const notes = [
    ...causes.map((cause) => sentenceIn(cause, language)),
    ...(from < spec.warmUp ? [strings.warmUp] : []),
  ];
  return (
    <div className={styles.second} tabIndex={0} aria-live={isPlaying ? 'off' : 'polite'}>
      <p>
        {second.isWaiting && <b>{strings.waiting(second.open)}</b>} {describe(second, language)}
      </p>
      <p>{joinSentences(notes)}</p>
      {events.slice(0, MOST_EVENTS).map(({ at, kind, label }, index) => (
        <p key={index} className={kind === 'fault' ? tool.warn : kind === 'violation' ? tool.bad : undefined}>
          <span className={tool.note}>{seconds(formatSeconds(at))}</span> {label}{' '}
        </p>
      ))}
      {events.length > MOST_EVENTS && <p className={tool.note}>{strings.more(events.length - MOST_EVENTS)}</p>}
    </div>
  );
}
