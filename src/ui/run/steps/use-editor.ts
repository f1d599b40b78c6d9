/** Which form of the list is open, and where the focus goes when it closes. */
import { useLayoutEffect, useRef, useState, type RefObject } from 'react';
import { changeSteps } from '#app/play/compare/change-run.ts';
import type { Row } from '#app/play/steps/rows.ts';
import type { Branch } from '#app/run/branch.ts';
import type { Step } from '#app/run/steps.ts';
import type { Millis } from '#model/protocol.ts';
import { useLab, useLabState } from '#ui/shared/use-lab.ts';

/** The index of a row, or the place for a new step. */
type Place = number | 'new';

export interface Editor {
  readonly place: Place | null;
  readonly isBusy: boolean;
  readonly open: (place: Place) => void;
  readonly close: () => void;
  /** Replays the run with these steps, at least up to `time`, and moves the focus to the row of `focused`. */
  readonly apply: (steps: readonly Step[], focused: Step | undefined, time?: Millis) => void;
}

/** `list` contains a button with `data-edit` for each place. */
export function useEditor(list: RefObject<HTMLElement | null>, rows: readonly Row[]): Editor {
  const lab = useLab();
  const run = useLabState(({ branch }) => ({ branch, actions: branch.script.length }));
  const [form, setForm] = useState<{ readonly place: Place; readonly branch: Branch; readonly actions: number }>();
  const [replacing, setReplacing] = useState<Branch | null>(null);
  // A form belongs to the list for which it was opened, so any change of the run closes it.
  const place = form?.branch === run.branch && form.actions === run.actions ? form.place : null;
  const isBusy = replacing === run.branch;
  const wantedFocus = useRef<Place | null>(null);
  useLayoutEffect(() => {
    if (place !== null || isBusy || wantedFocus.current === null) return;
    const buttonAt = (one: Place) => list.current!.querySelector<HTMLElement>(`[data-edit='${one}']`);
    // The user may have moved on during a long replay.
    if (document.activeElement === document.body) (buttonAt(wantedFocus.current) ?? buttonAt('new'))?.focus();
    wantedFocus.current = null;
  }, [list, place, isBusy, rows]);
  return {
    place,
    isBusy,
    open(wanted) {
      lab.pause();
      setForm({ place: wanted, ...run });
    },
    close() {
      wantedFocus.current = place;
      setForm(undefined);
    },
    apply(steps, focused, time) {
      if (isBusy) return;
      const index = steps.toSorted((a, b) => a.at - b.at).findIndex((step) => step === focused);
      wantedFocus.current = index < 0 ? 'new' : index;
      setReplacing(run.branch);
      void changeSteps(lab, steps, time).finally(() => {
        // Undo must not bring the form back with the old run.
        setReplacing((latest) => (latest === run.branch ? null : latest));
        setForm((latest) => (latest?.branch === run.branch ? undefined : latest));
      });
    },
  };
}
