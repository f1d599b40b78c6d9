/** The live picture with its controls: the time that it shows, and what an operator can do at that time. */
import { Pause, Play } from 'lucide-react';
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { Measurement } from '#app/load/measurements.ts';
import { act, advance, play, playhead, showTime } from '#app/load/playhead.ts';
import type { LiveAction } from '#model/live-picture.ts';
import { BUCKET_MS } from '#model/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { storePageStrings } from '#ui/pages/store/strings/strings.ts';
import { chartStrings } from '#ui/shared/charts/strings/strings.ts';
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
}

export function Live({ plugin, measurement: { items, spec, job }, time }: Props) {
  const strings = useStrings(storePageStrings).live;
  const { seconds } = useStrings(chartStrings);
  const view = plugin.livePicture!.views[useLabState((state) => state.language)];
  const isPlaying = useStore(playhead, (state) => state.isPlaying);
  const [notice, setNotice] = useState<{ readonly text: string; readonly job: number } | null>(null);
  useEffect(() => {
    const timer = isPlaying ? setInterval(advance, BUCKET_MS) : undefined;
    return () => clearInterval(timer);
  }, [isPlaying]);
  const end = time / BUCKET_MS;
  const picture = view.draw(spec.scenario, items.slice(Math.max(0, end - RECENT_BUCKETS), end));
  const perform = (action: LiveAction): void => {
    if (action.obstacle === undefined) act(action);
    else setNotice({ text: action.obstacle, job });
  };
  const isCatchingUp = useStore(playhead, ({ at }) => at !== null && at > time + BUCKET_MS && at <= spec.duration);
  const clock = seconds((time / 1000).toFixed(1));
  const [Icon, label] = isPlaying ? [Pause, strings.pause] : [Play, strings.play];
  return (
    <section className={styles.live} data-live aria-label={strings.label}>
      <div className={styles.toolbar}>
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
      </div>
      <Picture picture={picture} time={time} />
      <p className={styles.hint}>
        <span role="status" data-notice={notice?.job === job}>
          {notice?.job === job ? notice.text : isCatchingUp ? strings.restarts : strings.hint}
        </span>
        <span>{picture.facts.join(' · ')}</span>
      </p>
    </section>
  );
}
