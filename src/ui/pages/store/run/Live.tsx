/** The live picture with its controls: the time that it shows, and what an operator can do at that time. */
import { ChevronDown, ChevronUp, Pause, Play } from 'lucide-react';
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { errorsIn } from '#app/tool-pages/load/columns.ts';
import { loadPage } from '#app/tool-pages/load/load-store.ts';
import { isRunning, type Measurement } from '#app/tool-pages/load/measurements.ts';
import { act, advance, lastAction, play, playhead, showTime, undoAction } from '#app/tool-pages/load/playhead.ts';
import { joinSentences } from '#base/prose.ts';
import { mergeHistograms, percentile } from '#model/histogram.ts';
import type { LiveAction } from '#model/live-picture.ts';
import { BUCKET_MS, type Bucket } from '#model/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { withoutEffect } from '#ui/pages/load/results/marks.ts';
import { storePageStrings } from '#ui/pages/store/strings/en.ts';
import { formatSeconds } from '#ui/shared/charts/read-out.ts';
import { formatValue } from '#ui/shared/charts/scales.ts';
import { chartStrings } from '#ui/shared/charts/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './live.module.css';
import { Picture } from './Picture.tsx';

/** Rates are averaged over this many buckets, so that they do not flicker. */
const RECENT_BUCKETS = 5;

interface Props {
  readonly plugin: ProtocolPlugin;
  readonly measurement: Measurement;
  readonly time: Millis;
  /** The name of the run, if several are being compared. */
  readonly title: string | null;
  /** Goes to the form for faults. */
  readonly scheduleFault: () => void;
}

export function Live({ plugin, measurement, time, title, scheduleFault }: Props) {
  const { items, spec, job } = measurement;
  const strings = useStrings(storePageStrings).live;
  const view = plugin.livePicture!.views[useLabState((state) => state.language)];
  const [isFolded, setFolded] = useState(false);
  const [notice, setNotice] = useState<{ readonly text: string; readonly job: number } | null>(null);
  const end = time / BUCKET_MS;
  const recent = items.slice(Math.max(0, end - RECENT_BUCKETS), end);
  const picture = view.draw(spec.scenario, recent);
  const perform = (action: LiveAction): void => {
    if (action.obstacle === undefined) act(action);
    else setNotice({ text: action.obstacle, job });
  };
  const facts = [
    ...(title === null ? [] : [strings.showing(title)]),
    ...picture.facts,
    ...describeRecent(recent, strings),
  ];
  return (
    <section className={styles.live} data-live aria-label={strings.label}>
      <div className={styles.toolbar}>
        <Player measurement={measurement} time={time} />
        {picture.actions.map((action) => (
          <button
            key={action.id}
            type="button"
            className={controls.button}
            aria-disabled={action.obstacle !== undefined}
            title={action.obstacle}
            onClick={() => perform(action)}
          >
            {action.label}
          </button>
        ))}
        <button
          type="button"
          className={`${controls.icon} ${styles.fold}`}
          aria-label={strings.picture}
          title={isFolded ? strings.unfold : strings.fold}
          aria-expanded={!isFolded}
          onClick={() => setFolded(!isFolded)}
        >
          {isFolded ? <ChevronDown size={16} aria-hidden /> : <ChevronUp size={16} aria-hidden />}
        </button>
      </div>
      {!isFolded && <Picture picture={picture} time={time} perform={perform} />}
      <p className={styles.hint}>
        <Status
          measurement={measurement}
          obstacle={notice?.job === job ? notice.text : null}
          scheduleFault={scheduleFault}
        />
        <span>{facts.join(' · ')}</span>
      </p>
    </section>
  );
}

function describeRecent(recent: readonly Bucket[], strings: (typeof storePageStrings.en)['live']): readonly string[] {
  if (recent.length === 0) return [];
  const p99 = percentile(mergeHistograms(recent.map(({ latency }) => latency)), 99);
  const errors = (recent.reduce((sum, bucket) => sum + errorsIn(bucket), 0) * 1000) / (recent.length * BUCKET_MS);
  return [strings.now(formatValue(p99, 'ms'), formatValue(errors, ''))];
}

function Player({ measurement: { items, spec }, time }: Pick<Props, 'measurement' | 'time'>) {
  const strings = useStrings(storePageStrings).live;
  const { seconds } = useStrings(chartStrings);
  const isPlaying = useStore(playhead, (state) => state.isPlaying);
  useEffect(() => {
    const timer = isPlaying ? setInterval(advance, BUCKET_MS) : undefined;
    return () => clearInterval(timer);
  }, [isPlaying]);
  const clock = seconds((time / 1000).toFixed(1));
  const [Icon, label] = isPlaying ? [Pause, strings.pause] : [Play, strings.play];
  return (
    <div className={styles.player}>
      <button
        type="button"
        className={controls.button}
        aria-label={label}
        title={label}
        onClick={() => (isPlaying ? showTime() : play())}
      >
        <Icon size={14} aria-hidden />
      </button>
      <input
        type="range"
        aria-label={strings.time}
        aria-valuetext={clock}
        max={spec.duration}
        step={BUCKET_MS}
        value={time}
        onChange={({ target }) => showTime(Math.min(target.valueAsNumber, items.length * BUCKET_MS))}
      />
      <b aria-hidden>{clock}</b>
    </div>
  );
}

/** Says what the latest action did or why it was not possible, or else how to take one. */
function Status({
  measurement,
  obstacle,
  scheduleFault,
}: Pick<Props, 'measurement' | 'scheduleFault'> & { readonly obstacle: string | null }) {
  const strings = useStrings(storePageStrings).live;
  const test = useStore(loadPage, (state) => state.test);
  const last = useStore(lastAction, (action) => (action?.after === test && obstacle === null ? action : null));
  const isBehind = useStore(
    playhead,
    ({ at }) => isRunning(measurement) && (at ?? 0) > (measurement.items.length + 1) * BUCKET_MS,
  );
  const language = useLabState((state) => state.language);
  const effects = last === null ? [] : withoutEffect(test!.plugin, measurement, language, last.at);
  const hint = Number(measurement.spec.scenario.config['zones']) > 1 ? strings.hintWithZones : strings.hint;
  const done = last === null ? hint : joinSentences([strings.added(last.label, formatSeconds(last.at)), ...effects]);
  return (
    <span data-notice={obstacle !== null || effects.length > 0}>
      <span role="status">{obstacle ?? (isBehind ? strings.restarts : done)}</span>{' '}
      <button type="button" className={controls.link} onClick={last === null ? scheduleFault : undoAction}>
        {last === null ? strings.schedule : strings.undo}
      </button>
    </span>
  );
}
