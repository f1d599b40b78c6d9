/** Which form of the list is open, and where the focus goes when it closes. */
import { useLayoutEffect, useMemo, useRef, useState, type RefObject } from 'react';
import { changeSteps } from '#app/play/compare/change-run.ts';
import type { FieldError } from '#app/play/steps/edit.ts';
import type { Row } from '#app/play/steps/rows.ts';
import type { Branch } from '#app/run/branch.ts';
import type { Step } from '#app/run/steps.ts';
import { draftsOf } from '#app/screen/drafts.ts';
import { digest } from '#app/share/codec.ts';
import { canonical } from '#base/fingerprint.ts';
import type { Millis } from '#model/protocol.ts';
import { useKeptState } from '#ui/shared/use-kept-state.ts';
import { useLab, useLabState } from '#ui/shared/use-lab.ts';

const DRAFT = 'step form';

/** The index of a row, or the place for a new step. */
type Place = number | 'new';

/** The fields that the user has changed. `last` is set once the form repeats steps. */
type Typed = { readonly [field in FieldError['field']]?: string } & { readonly last?: number };

interface OpenForm {
  readonly place: Place;
  readonly steps: number;
  readonly typed: Typed;
}

export interface Editor {
  readonly typed: Typed;
  readonly type: (change: Typed) => void;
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
  const branch = useLabState((state) => state.branch);
  // A form belongs to the list for which it was opened, so any change of the steps closes it.
  const listed = useMemo(
    () => digest(canonical([branch.scenario.protocol, rows.map(({ step }) => step.choices)])),
    [branch, rows],
  );
  const [form, setForm] = useKeptState<OpenForm | null>(DRAFT, null);
  const [replacing, setReplacing] = useState<Branch | null>(null);
  const place = form?.steps === listed ? form.place : null;
  const isBusy = replacing === branch;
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
    typed: form?.typed ?? {},
    type: (change) => setForm(form && { ...form, typed: { ...form.typed, ...change } }),
    open(wanted) {
      lab.pause();
      setForm({ place: wanted, steps: listed, typed: {} });
    },
    close() {
      wantedFocus.current = place;
      setForm(null);
    },
    apply(steps, focused, time) {
      if (isBusy) return;
      const index = steps.toSorted((a, b) => a.at - b.at).findIndex((step) => step === focused);
      wantedFocus.current = index < 0 ? 'new' : index;
      setReplacing(branch);
      void changeSteps(lab, steps, time).finally(() => {
        // Undo must not bring the form back with the old run.
        setReplacing((latest) => (latest === branch ? null : latest));
        // The user may have opened another form by now.
        if (draftsOf(lab).get(DRAFT) === form) setForm(null);
      });
    },
  };
}
