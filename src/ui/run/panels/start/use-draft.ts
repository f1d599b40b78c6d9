/** The rows being edited. Applying them restarts the run, and leaving the start closes the editor. */
import { useEffect, useMemo, useRef, useState } from 'react';
import { startNodes } from '#app/play/scenarios/open-scenario.ts';
import { readRows, rowsOf, type Row, type StartContext } from '#app/play/start/draft.ts';
import { endOfStart } from '#app/narration/rounds/stops.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { draftsOf } from '#app/screen/drafts.ts';
import type { Scenario } from '#model/trace.ts';
import { useLab } from '#ui/shared/use-lab.ts';

/** Rows that could not be applied are still there when the editor opens again on the same start. */
const nameOfDraft = (context: StartContext): string =>
  `start ${JSON.stringify([context.scenario.protocol, rowsOf(context).map(({ text }) => text)])}`;

/** A half-typed cell is not an error yet. */
const TYPING_PAUSE_MS = 600;

const keyOf = (scenario: Scenario): string =>
  JSON.stringify({ ...scenario, leftOutFacts: scenario.leftOutFacts?.flat() ?? [] });

/** The value as it was at the last pause in typing. */
function useSettled(value: string | undefined): string | undefined {
  const [settled, setSettled] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [value]);
  return settled;
}

export function useDraft(context: StartContext) {
  const lab = useLab();
  const [applied, setApplied] = useState(() => rowsOf(context));
  const [rows, setRows] = useState(() => draftsOf(lab).get<readonly Row[]>(nameOfDraft(context)) ?? applied);
  const opened = useRef([context.scenario]);
  const typed = JSON.stringify(rows.map((row) => ({ ...row, text: row.text.trim() })));
  const isTyping = useSettled(typed) !== typed;
  const result = useMemo(() => readRows({ ...context, isTyping }, rows), [context, isTyping, rows]);
  const complaint = result.problem?.text.en;
  const settled = useSettled(complaint);
  const isInvalid = complaint !== undefined;
  useEffect(() => controllerOf(lab).setStartValid(!isInvalid), [lab, isInvalid]);
  const close = (): void => controllerOf(lab).editStart(null);
  useEffect(() => {
    lab.pause();
    lab.seek(endOfStart(lab.store.getState().branch));
    return lab.store.subscribe(({ branch, cursor }, was) => {
      const [place, before] = [branch, was.branch].map(({ scenario }) => opened.current.indexOf(scenario));
      const hasLeft = branch === was.branch && cursor > was.cursor && cursor > endOfStart(branch);
      if (place! < before! || hasLeft) controllerOf(lab).editStart(null);
    });
  }, [lab]);
  const keep = (draft: readonly Row[] | null): void =>
    draftsOf(lab).set(nameOfDraft({ ...context, scenario: opened.current.at(-1)! }), draft);
  const edit = (next: readonly Row[]): void => {
    setRows(next);
    keep(next);
  };
  /** Returns false if the rows have a problem. */
  const apply = (next: readonly Row[]): boolean => {
    setRows(next);
    const { scenario, problem } = readRows(context, next);
    keep(problem === null ? null : next);
    if (problem !== null) return false;
    if (keyOf(scenario) !== keyOf(readRows(context, applied).scenario)) {
      opened.current.push(scenario);
      setApplied(next);
      void lab.screen.act(lab.run, () => lab.run.restartFrom(scenario), undefined);
      void startNodes(lab);
    }
    return true;
  };
  return {
    scenario: result.scenario,
    problem: settled === complaint ? result.problem : null,
    assumed: result.assumed,
    rows,
    applied,
    setRows: edit,
    apply,
    close,
  };
}
