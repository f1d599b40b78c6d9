/** Search, which Pause and Stop replace while a search runs. Search and Stop are one element, so the focus stays. */
import { Pause, Play, Radar, Square } from 'lucide-react';
import { useStore } from 'zustand';
import { exploration, isOutdated } from '#app/tool-pages/explore/explore.ts';
import { isActive } from '#app/tool-pages/explore/job.ts';
import { usePhone } from '#ui/shared/tool/Panel.tsx';
import { useStrings } from '#ui/shared/use-lab.ts';
import { LargeButton } from './LargeButton.tsx';
import { exploreStrings } from './strings/en.ts';

export function SearchButtons({ start, disabled }: { readonly start: () => void; readonly disabled: boolean }) {
  const strings = useStrings(exploreStrings);
  const state = useStore(exploration.store);
  const { job } = state;
  const hasChanged = isOutdated(state);
  const search = { icon: Radar, run: start, disabled, isPrimary: hasChanged || !job?.finding };
  const pause =
    job?.status === 'paused'
      ? { icon: Play, label: strings.resume, run: () => exploration.resume() }
      : { icon: Pause, label: strings.pause, run: () => exploration.pause() };
  // A phone's bar has room for two buttons, and shrinking cannot be paused.
  const canPause = !(usePhone() && hasChanged) && job?.finding === null;
  return (
    <>
      {isActive(job) && canPause && <LargeButton {...pause} />}
      {isActive(job) ? (
        <LargeButton icon={Square} label={strings.stop} run={() => exploration.stop()} />
      ) : (
        <LargeButton {...search} label={strings.start} />
      )}
      {isActive(job) && hasChanged && <LargeButton {...search} label={strings.again} />}
    </>
  );
}
