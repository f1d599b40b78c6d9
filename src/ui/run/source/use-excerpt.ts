/** The excerpt of the step that the screen explains. */
import { use, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { endOfStart } from '#app/narration/rounds/stops.ts';
import { visitOf } from '#app/play/code/consequence.ts';
import { excerptOf, type Excerpt } from '#app/play/code/excerpt.ts';
import type { RecordedCode } from '#app/play/code/recording.ts';
import { stepOfEvent, stepOfRound, type ShownStep } from '#app/play/code/steps.ts';
import { whyOf } from '#app/play/stepping/why-state.ts';
import { momentOf } from '#app/state.ts';
import { showsEvents } from '#app/play/stepping/timeline-view.ts';
import type { Round } from '#model/story/story.ts';
import type { Moment } from '#model/world.ts';
import { useNow } from '#ui/run/now.ts';
import { useCaptionEvent } from '#ui/run/use-caption.ts';
import { useControl } from '#ui/run/use-controller.ts';
import { useReading, useRound } from '#ui/run/use-round.ts';
import { awaited } from '#ui/shared/loading/lazy.tsx';
import { useLab, useLabState } from '#ui/shared/use-lab.ts';

/** `tools/code/plugin.ts` generates these. */
const modules = import.meta.glob<RecordedCode>('/src/protocols/{raft,paxos,zab,two-phase,ring}/node/server.ts', {
  query: '?recorded',
  import: 'recorded',
});
const loading = new Map<string, Promise<RecordedCode>>();

function loadCode(subject: string): Promise<RecordedCode> {
  const load = modules[`/src/protocols/${subject}/node/server.ts`]!;
  if (!loading.has(subject))
    loading.set(
      subject,
      awaited(load(), () => loading.delete(subject)),
    );
  return loading.get(subject)!;
}

interface Shown {
  readonly code: RecordedCode;
  readonly moment: Moment | undefined;
  readonly excerpt: Excerpt | null;
}

/** Suspends until the subject's code has loaded. The excerpt is null before the first round. */
export function useExcerpt(isAsWritten: boolean): Shown {
  const { branch } = useNow();
  const code = use(loadCode(branch.plugin.protocol.name));
  const { was, moment, noteIndex = -1 } = useStep() ?? {};
  const excerpt = useMemo(
    () => (was && moment ? excerptOf(code, branch, { was, moment, noteIndex }, isAsWritten) : null),
    [code, branch, was, moment, noteIndex, isAsWritten],
  );
  return { code, moment, excerpt };
}

/** Follows the headline, unless the user is stepping through events. */
function useStep(): ShownStep | null {
  const lab = useLab();
  const voice = useReading()?.voice;
  const { branch, cursor } = useNow();
  const { current, ending } = useRound();
  const isPlaying = useLabState(({ status }) => status === 'playing');
  const round = useLastHeadline(current?.round, isPlaying);
  const caption = useCaptionEvent(round);
  const followsEvents = useControl(() => showsEvents(lab));
  const explainsRound = useStore(whyOf(lab), ({ isOpen }) => isOpen) && cursor === round?.to;
  // Pausing Play stops between two events, and must not take away the code that the user wants to read.
  const isAtEvent = useLabState((state) => state.status !== 'playing' && state.time === momentOf(state).world.now);
  // One of two compared runs is usually between its rounds.
  const isCompared = useControl(({ narrated }) => narrated.kind === 'comparison');
  const visit = useStore(visitOf(lab));
  if (voice === undefined) return null;
  if (visit !== null && visit.stop === branch.moments[cursor] && !isPlaying) return visit.step;
  const hasSteppedOn = isAtEvent && !isCompared && ending === null && cursor > (round?.to ?? endOfStart(branch));
  const seq = hasSteppedOn || (followsEvents && !isPlaying && !explainsRound) ? cursor : caption;
  if (seq !== undefined) return stepOfEvent(voice, branch.moments, seq);
  return round === undefined ? null : stepOfRound(voice, branch.moments, round);
}

/** Routine rounds do not take the headline during Play, so they do not change the code either. */
function useLastHeadline(round: Round | undefined, isPlaying: boolean): Round | undefined {
  const isRoutine = useControl(({ lull }) => lull !== null) && isPlaying;
  const [headline, setHeadline] = useState(round);
  if (!isRoutine && round !== headline) setHeadline(round);
  return isRoutine ? (headline ?? round) : round;
}
