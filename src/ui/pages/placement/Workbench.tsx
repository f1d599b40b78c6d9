/** Puts the parts of the placement tool on the shared layout, and defines its toolbar. */
import { ArrowLeft, ArrowRight, ChartLine, Flag, Highlighter, Minus, Plus, Search, Server, Zap } from 'lucide-react';
import { useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { appStrings } from '#app/strings/en.ts';
import {
  addServers,
  askForServer,
  currentDraft,
  goToChange,
  highlightMoved,
  openPanel,
  placement,
  restartWith,
} from '#app/tool-pages/placement/placement-store.ts';
import { readJoiningServers } from '#app/tool-pages/placement/typed-servers.ts';
import { givenRingOf } from '#placement/lab/keys.ts';
import { membersAfter, PLAN_LIMITS } from '#placement/lab/plan.ts';
import { errorText } from '#placement/strings/strings.ts';
import { RefusedInputs, type Refused } from '#ui/shared/dialog/refused-input.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { Headline } from '#ui/shared/tool/Headline.tsx';
import type { ToolAction } from '#ui/shared/tool/Toolbar.tsx';
import { ToolPage } from '#ui/shared/tool/ToolPage.tsx';
import { useKeptState } from '#ui/shared/use-kept-state.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { JoinForm } from './ExerciseForm.tsx';
import { KeyLookup } from './KeyLookup.tsx';
import { LoadCharts } from './LoadCharts.tsx';
import { Members } from './Members.tsx';
import styles from './placement.module.css';
import { PlanForm } from './PlanForm.tsx';
import { ResultHeadline } from './ResultHeadline.tsx';
import { listResults } from './results.ts';
import { SchemeFigures } from './SchemeFigures.tsx';
import { Shares } from './Shares.tsx';
import { Stage } from './Stage.tsx';
import { StartOverForm } from './StartOverForm.tsx';
import { placementViewStrings } from './strings/en.ts';
import { usePresenterKeys } from './use-presenter-keys.ts';
import { useWorkActions } from './use-work-actions.ts';

export function Workbench({ title }: { readonly title: string }) {
  const [refused, setRefused] = useState<readonly Refused[]>([]);
  const refusal = useRefusal(refused[0]);
  return (
    <RefusedInputs value={setRefused}>
      <Parts title={title} refusal={refusal} />
    </RefusedInputs>
  );
}

/** Says why there is no answer for what the user has typed, or returns null if there is one. */
function useRefusal(refused: Refused | undefined): string | null {
  const { noAnswer } = useStrings(placementViewStrings);
  const { sentence } = useStrings(appStrings);
  const language = useLabState((state) => state.language);
  const problem = useStore(placement, currentDraft)?.problem;
  if (problem) return sentence(errorText(problem.error, language));
  if (refused === undefined) return null;
  return refused === 'empty' ? noAnswer.noKeys : noAnswer.range(refused.min, refused.max, refused.isWhole);
}

function Parts({ title, refusal }: { readonly title: string; readonly refusal: string | null }) {
  const isRefused = refusal !== null;
  const strings = useStrings(placementViewStrings);
  const language = useLabState((state) => state.language);
  const { plan, at, answer, panel, failed, problem, asking, standInKeys } = useStore(placement);
  const results = useMemo(() => (answer === null ? [] : listResults(answer, language)), [answer, language]);
  const presenting = useLabState((state) => state.presenting);
  usePresenterKeys(presenting);
  const isFull = at >= PLAN_LIMITS.changes;
  const error = failed === null ? problem && strings.badLink(problem) : strings.failed(failed);
  const notice = plan.keys === standInKeys ? strings.keys.missing : isFull ? strings.history.full : null;
  const [name, setName] = useKeptState('server name', '');
  const add = (): void => {
    const typed = readJoiningServers(name, plan, at);
    // The drawer says what is wrong.
    if (typed.problem !== null) openPanel('servers');
    else if (addServers(typed.servers)) setName('');
  };
  const allSettings = (
    <>
      <PlanForm showsAll />
      {!givenRingOf(plan.keys) && <StartOverForm />}
    </>
  );
  return (
    <ToolPage
      title={title}
      isPresented={presenting}
      problem={error ?? notice}
      stage={<Stage results={results} isStale={isRefused} />}
      headline={
        isRefused ? <Headline name={strings.noAnswer.title} text={refusal} /> : <ResultHeadline results={results} />
      }
      moment={panel === null && !isRefused && <Shares results={results} />}
      settings={{ label: strings.form, title: strings.form, main: <PlanForm />, all: allSettings }}
      primary={
        <button
          type="button"
          className={controls.primary}
          disabled={isRefused}
          aria-disabled={isFull || membersAfter(plan, at).length >= PLAN_LIMITS.members}
          onClick={() => (givenRingOf(plan.keys) ? askForServer('add') : add())}
        >
          <Plus size={16} aria-hidden />
          {strings.members.add}
        </button>
      }
      actions={[
        ...useActions().map((action) => (isRefused ? { ...action, disabled: true } : action)),
        ...useWorkActions(),
      ]}
      drawers={[
        { id: 'follow', label: strings.follow.title, icon: Search, content: <KeyLookup results={results} /> },
        {
          id: 'servers',
          label: strings.members.many,
          icon: Server,
          content: asking === 'add' ? <JoinForm /> : <Members name={name} onName={setName} onAdd={add} />,
        },
        { id: 'figures', label: strings.numbers.title, icon: ChartLine, content: <SchemeFigures results={results} /> },
      ].map((drawer) => (isRefused ? { ...drawer, content: <p>{refusal}</p> } : drawer))}
      open={panel}
      onOpen={openPanel}
    >
      <div className={styles.evidence} inert={isRefused}>
        <LoadCharts key={plan.keys.kind} results={results} />
      </div>
    </ToolPage>
  );
}

function useActions(): readonly ToolAction[] {
  const { history, members: strings, selected, lit: highlight, unlit } = useStrings(placementViewStrings);
  const { plan, at, lit, asking } = useStore(placement);
  const members = membersAfter(plan, at);
  const ask = (change: 'fail' | 'remove') => ({
    label: strings[change],
    pressed: asking === change,
    run: () => (asking === change ? openPanel(null) : askForServer(change)),
  });
  return [
    { label: history.back, icon: ArrowLeft, place: 'bar', disabled: at === 0, run: () => goToChange(at - 1) },
    {
      label: history.on,
      icon: ArrowRight,
      place: 'bar',
      disabled: at >= plan.changes.length,
      run: () => goToChange(at + 1),
    },
    { ...ask('fail'), icon: Zap, short: selected.fail, disabled: !members.some(({ up }) => up) },
    { ...ask('remove'), icon: Minus, disabled: members.length <= 1 },
    { label: lit ? unlit : highlight, icon: Highlighter, place: 'menu', run: () => highlightMoved(!lit) },
    { label: history.restart, icon: Flag, place: 'menu', disabled: at === 0, run: () => restartWith(members) },
  ];
}
