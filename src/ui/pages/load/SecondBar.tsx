/** The bar above a run that is one second of a load test. */
import { ArrowLeft, ChevronLeft, ChevronRight } from 'lucide-react';
import { useStore } from 'zustand';
import { violationText } from '#app/plugins/property-strings.ts';
import { showLoadTest } from '#app/tool-pages/load/show-load-test.ts';
import { followed, followRequest, showLead, type Followed } from '#app/tool-pages/load/follow-request.ts';
import { openSecond } from '#app/tool-pages/load/open-second.ts';
import type { Origin } from '#app/share/origin.ts';
import type { LabState } from '#app/state.ts';
import { CHECKPOINT_MS } from '#model/load/load.ts';
import { FollowSlowest } from '#ui/run/timeline/FocusPicker.tsx';
import page from '#ui/shared/page/page.module.css';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings, useTimeline } from '#ui/shared/use-lab.ts';
import { isSavedPage } from '#ui/shared/saved-page.ts';
import styles from './load.module.css';
import { loadPageStrings } from './strings/en.ts';

/** Explains the first wrong answer of the event at which the run is paused, if it has one. */
function wrongAnswerText({ plugin, branch: { checkStates }, cursor, status, language }: LabState): string | null {
  const listedAt = (index: number) => plugin.measurable?.wrongAnswers?.(checkStates[index]!.observed).listed ?? [];
  const wrong = status === 'playing' || cursor === 0 ? undefined : listedAt(cursor)[listedAt(cursor - 1).length];
  return wrong === undefined ? null : violationText(plugin, language, wrong.property, wrong.params);
}

export function SecondBar({ origin }: { readonly origin: Origin }) {
  const lab = useLab();
  const strings = useStrings(loadPageStrings).second;
  const { plugin, scenario, isChanged, hasLoadPage } = useLabState(
    ({ plugin, branch, branches: [first], embedded }) => ({
      plugin,
      scenario: first!.scenario,
      isChanged: branch.script.length > 0 || branch.scenario !== first!.scenario,
      hasLoadPage: !embedded && !isSavedPage,
    }),
  );
  const lead = useStore(followed, (one) => (one?.origin === origin && !isChanged ? one : null));
  const isFollowing = useTimeline(({ focus }) => focus === lead?.focus);
  const {
    duration,
    world: { now: start },
  } = origin;
  const end = useLabState(({ branch, time }) => {
    const latest = Math.max(start + 1, time, lead === null ? 0 : branch.moments[lead.event]!.world.now + 1);
    return Math.ceil(latest / CHECKPOINT_MS) * CHECKPOINT_MS;
  });
  const neighbour = (label: string, time: number, Icon: typeof ChevronLeft) => {
    const exists = time >= 0 && time < duration;
    return (
      <button
        type="button"
        className={controls.button}
        aria-label={label}
        title={label}
        aria-disabled={!exists}
        onClick={() => exists && void followRequest(lab, plugin, { scenario, duration }, time)}
      >
        <Icon size={14} aria-hidden />
      </button>
    );
  };
  return (
    <section className={styles.bar} aria-label={strings.label}>
      {hasLoadPage && (
        <button
          type="button"
          className={controls.button}
          aria-label={strings.back}
          onClick={() => void showLoadTest(lab, { withActions: false })}
        >
          <ArrowLeft size={14} aria-hidden />
          <span className={page.wideOnly}>{strings.back}</span>
        </button>
      )}
      <p aria-live="polite">
        <strong>{(plugin.livePicture ? strings.ofStore : strings.which)(start / 1000, end / 1000)}</strong>{' '}
        <Subject origin={origin} lead={isFollowing ? lead : null} isLong={end - start > CHECKPOINT_MS} />
      </p>
      {lead === null ? <FollowSlowest /> : <LeadButtons lead={lead} isFollowing={isFollowing} />}
      {isChanged && hasLoadPage && (
        <button
          type="button"
          className={controls.primary}
          onClick={() => void showLoadTest(lab, { withActions: true })}
        >
          {strings.withActions}
        </button>
      )}
      {neighbour(strings.previous, start - CHECKPOINT_MS, ChevronLeft)}
      {neighbour(strings.next, end, ChevronRight)}
    </section>
  );
}

/** Says which request is being followed, or else what the run is. */
function Subject({
  origin,
  lead,
  isLong,
}: {
  readonly origin: Origin;
  readonly lead: Followed | null;
  readonly isLong: boolean;
}) {
  const strings = useStrings(loadPageStrings).second;
  const wrong = useLabState((state) =>
    lead?.wrong
      ? violationText(state.plugin, state.language, lead.wrong.property, lead.wrong.params)
      : lead === null
        ? wrongAnswerText(state)
        : null,
  );
  const { violated, excused } = origin.checkState;
  if (wrong !== null) return <em>{strings.wrongAnswer(wrong)}</em>;
  if (lead !== null) return <>{strings.slowest(lead.request, isLong)}</>;
  return <span>{violated.length + excused.length > 0 ? strings.failedBefore : strings.text}</span>;
}

function LeadButtons({ lead, isFollowing }: { readonly lead: Followed; readonly isFollowing: boolean }) {
  const lab = useLab();
  const strings = useStrings(loadPageStrings).second;
  const { request, since, origin } = lead;
  const openStart = async (): Promise<void> => {
    const { plugin, branch } = lab.store.getState();
    await openSecond(lab, plugin, { scenario: branch.scenario, duration: origin.duration }, since);
    lab.timeline.setState({ focus: request });
  };
  return (
    <>
      {since < origin.world.now && (
        <button type="button" className={controls.button} onClick={() => void openStart()}>
          {strings.openEarlier(request, since / 1000)}
        </button>
      )}
      <button
        type="button"
        className={controls.button}
        onClick={() => (isFollowing ? lab.timeline.setState({ focus: null }) : showLead(lab, lead))}
      >
        {isFollowing ? strings.showAll : strings.follow(request)}
      </button>
    </>
  );
}
