/** The stage: the system at the selected time, and what an operator can do at that time. */
import { Menu } from '@base-ui/react/menu';
import { Pause, Play } from 'lucide-react';
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { addressOfSubject, STORE } from '#app/tool-pages/load/load-address.ts';
import { isRunning } from '#app/tool-pages/load/measurements.ts';
import { act, advance, lastAction, play, playhead, shownTime, showTime } from '#app/tool-pages/load/playhead.ts';
import { joinSentences } from '#base/prose.ts';
import type { LiveAction } from '#model/load/live-picture.ts';
import { BUCKET_MS } from '#model/load/load.ts';
import { ExperimentMenu } from '#ui/pages/load/form/Form.tsx';
import { withoutEffect } from '#ui/pages/load/results/marks.ts';
import { useShownRun } from '#ui/pages/load/use-shown-run.ts';
import { storePageStrings } from '#ui/pages/store/strings/en.ts';
import { formatSeconds } from '#ui/shared/charts/read-out.ts';
import { LanguageSwitch } from '#ui/shared/page/LanguageSwitch.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { usePhone } from '#ui/shared/tool/Panel.tsx';
import tool from '#ui/shared/tool/tool.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './live.module.css';
import { Picture } from './Picture.tsx';

/** Rates are averaged over this many buckets, so that they do not flicker. */
const RECENT_BUCKETS = 5;

export function useLivePicture() {
  const { plugin, measurement, language } = useShownRun();
  const { items, spec, job } = measurement;
  const time = shownTime(useStore(playhead), measurement);
  const [notice, setNotice] = useState<{ readonly text: string; readonly job: number } | null>(null);
  const end = time / BUCKET_MS;
  const recent = items.slice(Math.max(0, end - RECENT_BUCKETS), end);
  const picture = plugin.livePicture!.views[language].draw(spec.scenario, recent);
  const perform = (action: LiveAction): void => {
    if (action.obstacle === undefined) act(action);
    else setNotice({ text: action.obstacle, job });
  };
  return { picture, time, perform, obstacle: notice?.job === job ? notice.text : null };
}

interface Props extends ReturnType<typeof useLivePicture> {
  /** The name of the tool, which a phone's header leaves out. */
  readonly name: string;
  readonly title: string | undefined;
}

export function Live({ name, title, obstacle, ...shown }: Props) {
  const { live: strings, scenarios } = useStrings(storePageStrings);
  const isPhone = usePhone();
  const [isFolded, setFolded] = useState(false);
  return (
    <section className={styles.live} data-folded={isFolded} aria-label={strings.label}>
      <div className={tool.row}>
        {isPhone && <span>{name}</span>}
        <ExperimentMenu title={title}>
          <Menu.Item className={controls.item} onClick={() => location.assign(addressOfSubject(STORE))}>
            {scenarios}
          </Menu.Item>
          <Menu.Item className={controls.item} onClick={() => setFolded(!isFolded)}>
            {isFolded ? strings.unfold : strings.fold}
          </Menu.Item>
          <Menu.Separator className={controls.separator} />
        </ExperimentMenu>
        <span className={tool.end}>{isPhone ? <LanguageSwitch /> : strings.time((shown.time / 1000).toFixed(1))}</span>
      </div>
      {!isFolded && <Picture {...shown} />}
      <p className={styles.hint}>
        <Status obstacle={obstacle} hasHint={!isPhone && !isFolded} />
        <span>{shown.picture.facts.join(' · ')}</span>
      </p>
    </section>
  );
}

export function PlayButton() {
  const strings = useStrings(storePageStrings).live;
  const isPlaying = useStore(playhead, (state) => state.isPlaying);
  useEffect(() => {
    const timer = isPlaying ? setInterval(advance, BUCKET_MS) : undefined;
    return () => clearInterval(timer);
  }, [isPlaying]);
  const Icon = isPlaying ? Pause : Play;
  return (
    <button type="button" className={controls.primary} onClick={() => (isPlaying ? showTime() : play())}>
      <Icon size={16} aria-hidden />
      {isPlaying ? strings.pause : strings.play}
    </button>
  );
}

/** Says what the latest action did or why it was not possible, or else how to take one. */
function Status({ obstacle, hasHint }: { readonly obstacle: string | null; readonly hasHint: boolean }) {
  const strings = useStrings(storePageStrings).live;
  const { test, measurement, language } = useShownRun();
  const { label, at: addedAt } = useStore(lastAction, (action) => (action?.after === test ? action : null)) ?? {};
  const isBehind = useStore(
    playhead,
    ({ at }) => isRunning(measurement) && (at ?? 0) > (measurement.items.length + 1) * BUCKET_MS,
  );
  const effects = label === undefined ? [] : withoutEffect(test.plugin, measurement, language, addedAt);
  const hint = Number(measurement.spec.scenario.config['zones']) > 1 ? strings.hintWithZones : strings.hint;
  const done =
    label === undefined ? hasHint && hint : joinSentences([strings.added(label, formatSeconds(addedAt!)), ...effects]);
  return (
    <span role="status" className={obstacle !== null || effects.length > 0 ? tool.warn : undefined}>
      {obstacle ?? (isBehind ? strings.restarts : done)}
    </span>
  );
}
