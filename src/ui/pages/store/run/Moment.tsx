/** Says what happened in the second that the picture shows, and opens that second message by message. */
import { useStore } from 'zustand';
import { followRequest } from '#app/tool-pages/load/follow-request.ts';
import { isRunning, type Measurement } from '#app/tool-pages/load/measurements.ts';
import { playhead, showTime } from '#app/tool-pages/load/playhead.ts';
import { slowestTime, summariseSecond, type SecondSummary } from '#app/tool-pages/load/second-summary.ts';
import { joinSentences } from '#base/prose.ts';
import type { TimeMark } from '#model/charts.ts';
import type { Language } from '#model/language.ts';
import { BUCKET_MS, CHECKPOINT_MS } from '#model/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { sentenceIn } from '#model/sentence.ts';
import { firstElections, markOf, notableMarks } from '#ui/pages/load/results/marks.ts';
import { loadPageStrings } from '#ui/pages/load/strings/en.ts';
import styles from '#ui/pages/store/store.module.css';
import { storePageStrings } from '#ui/pages/store/strings/en.ts';
import { formatSeconds } from '#ui/shared/charts/read-out.ts';
import { formatValue } from '#ui/shared/charts/scales.ts';
import { chartStrings } from '#ui/shared/charts/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';

/** Latency counts when a request ends, so the cause of a bad second can be earlier than the second itself. */
const LOOK_BACK_MS = 2_000;
const MOST_EVENTS = 4;
const NOTABLE_QUEUE = 10;

interface Props {
  readonly plugin: ProtocolPlugin;
  readonly measurement: Measurement;
  /** Undefined if the user has not selected a time. `watch` then says what to look for. */
  readonly time: Millis | undefined;
  readonly watch: string | undefined;
}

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
  const strings = storePageStrings[language].moment;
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

export function Moment({ plugin, measurement, time, watch }: Props) {
  const strings = useStrings(storePageStrings).moment;
  const slowest =
    time !== undefined || isRunning(measurement) ? null : slowestTime(measurement.items, measurement.spec.warmUp);
  const isPlaying = useStore(playhead, (state) => state.isPlaying);
  return (
    <section className={styles.moment} aria-label={strings.label} aria-live={isPlaying ? 'off' : 'polite'}>
      {time === undefined ? (
        <div>{watch ?? strings.hint}</div>
      ) : (
        <Second plugin={plugin} measurement={measurement} time={time} />
      )}
      {slowest !== null && (
        <button type="button" className={controls.button} onClick={() => showTime(slowest)}>
          {strings.slowest}
        </button>
      )}
    </section>
  );
}

function Second({ plugin, measurement, time }: Pick<Props, 'plugin' | 'measurement'> & { readonly time: Millis }) {
  const lab = useLab();
  const strings = useStrings(storePageStrings).moment;
  const { open } = useStrings(loadPageStrings).charts;
  const { interval, seconds } = useStrings(chartStrings);
  const language = useLabState((state) => state.language);
  const { items, spec, result } = measurement;
  const second = summariseSecond(items, time, spec.warmUp);
  const [from, to] = [second.from, second.from + CHECKPOINT_MS];
  const events = eventsOf(plugin, measurement, second, language);
  const causes = (isBad(second) && plugin.measurable!.explainSpike?.(spec.scenario, items, from, to)) || [];
  const text = joinSentences([
    describe(second, language),
    ...causes.map((cause) => sentenceIn(cause, language)),
    ...(from < spec.warmUp ? [strings.warmUp] : []),
  ]);
  const wrong =
    second.wrongAnswers > 0 ? result?.wrongAnswers?.listed.find(({ at }) => at >= from && at < to) : undefined;
  // A second in which no request ended opens at its first event.
  const start = events.find(({ at }) => at >= from && at < to)?.at ?? Math.max(0, time - BUCKET_MS);
  return (
    <>
      <div>
        <p>
          <strong>{interval(formatSeconds(from), formatSeconds(to))}</strong> {text}{' '}
          {wrong !== undefined && (
            <button
              type="button"
              className={controls.link}
              onClick={() => void followRequest(lab, plugin, spec, wrong.at, wrong)}
            >
              {strings.openWrong}
            </button>
          )}
        </p>
        <p className={styles.events}>
          {events.slice(0, MOST_EVENTS).map(({ at, kind, label }, index) => (
            <span key={index} data-kind={kind}>
              <small>{seconds(formatSeconds(at))}</small> {label}{' '}
            </span>
          ))}
          {events.length > MOST_EVENTS && <small>{strings.more(events.length - MOST_EVENTS)}</small>}
        </p>
      </div>
      <button type="button" className={controls.primary} onClick={() => void followRequest(lab, plugin, spec, start)}>
        {open}
      </button>
    </>
  );
}
