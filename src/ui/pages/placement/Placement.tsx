/**
 * The placement tool. It places any keys on any nodes with any scheme, shows which keys a change moves, and traces the
 * lookup of a key.
 */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { placementLesson, placementLessonLink } from '#app/learn/course/placement-status.ts';
import { placementLink, followPlacement } from '#app/tool-pages/placement/placement-address.ts';
import { startPlacementStats, openPlan, placement } from '#app/tool-pages/placement/placement-store.ts';
import { EXAMPLES } from '#app/tool-pages/placement/examples.ts';
import { spaceAfter } from '#base/prose.ts';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { ViewFrame, type PageProps } from '#ui/shared/page/ViewFrame.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import page from '#ui/shared/page/page.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { usePageLink } from '#ui/shared/copy/page-link.ts';
import { SelectedNode } from './SelectedNode.tsx';
import { KeyLookup } from './KeyLookup.tsx';
import { Members } from './Members.tsx';
import { paneTitle } from './pane-title.ts';
import { PaneView } from './PaneView.tsx';
import styles from './placement.module.css';
import { PlanForm } from './PlanForm.tsx';
import { ChangeHistory } from './ChangeHistory.tsx';
import { placementViewStrings } from './strings/en.ts';

const PlacementLesson = lazyPart(async () => (await import('#ui/pages/lesson/PlacementLesson.tsx')).PlacementLesson);
const PlacementFigure = lazyPart(async () => (await import('#ui/pages/lesson/PlacementFigure.tsx')).PlacementFigure);

export function Placement({ title }: PageProps) {
  const strings = useStrings(placementViewStrings);
  const language = useLabState((state) => state.language);
  const lesson = useStore(placementLesson);
  // The lesson's link holds the answer, so a student can hand it in.
  usePageLink(() => (lesson === null ? placementLink() : `#${placementLessonLink(lesson)}`));
  useEffect(() => startPlacementStats(), []);
  useEffect(() => followPlacement(language), [language]);
  return (
    <ViewFrame title={title} text={strings.text} fill>
      <Lesson />
      {lesson !== null ? (
        <LazyPart>
          <PlacementFigure />
        </LazyPart>
      ) : (
        <Workbench />
      )}
    </ViewFrame>
  );
}

function Workbench() {
  return (
    <div className={styles.body}>
      <div className={styles.left}>
        <PlanForm />
        <Members />
      </div>
      <div className={styles.middle}>
        <div className={styles.top}>
          <Examples />
          <Watch />
        </div>
        <ChangeHistory />
        <SelectedNode />
        <Panes />
      </div>
      <div className={styles.right}>
        <KeyLookup />
      </div>
    </div>
  );
}

/** The course lesson that uses this page. It ends when the page closes. */
function Lesson() {
  const state = useStore(placementLesson);
  useEffect(() => () => placementLesson.setState(null, true), []);
  return <LazyPart>{state !== null && <PlacementLesson {...state} />}</LazyPart>;
}

/** Shows the hint for the current example until the user changes the example. */
function Watch() {
  const strings = useStrings(placementViewStrings);
  const { plan: wanted, answer, failed, problem } = useStore(placement);
  const plan = answer?.question.plan ?? wanted;
  const example = EXAMPLES.find((one) => one.plan.panes === plan.panes && one.plan.members === plan.members);
  if (failed !== null)
    return (
      <p className={page.problem} role="alert">
        {strings.failed(failed)}
      </p>
    );
  if (problem !== null)
    return (
      <p className={page.problem} role="alert">
        {strings.badLink(problem)}
      </p>
    );
  if (example === undefined) return null;
  const title = strings.exampleTitle(strings.example[example.id].title);
  return (
    <p className={styles.watch}>
      <strong>{title}</strong>
      {spaceAfter(title)}
      {strings.example[example.id].watch}
    </p>
  );
}

function Examples() {
  const strings = useStrings(placementViewStrings);
  return (
    <select
      className={`${controls.field} ${styles.stories}`}
      aria-label={strings.examples}
      value=""
      onChange={({ target }) => {
        const example = EXAMPLES.find(({ id }) => id === target.value);
        if (example !== undefined) openPlan(example.plan);
      }}
    >
      <option value="" disabled>
        {strings.examples}
      </option>
      {EXAMPLES.map(({ id }) => (
        <option key={id} value={id}>
          {strings.example[id].title}
        </option>
      ))}
    </select>
  );
}

/** While a new plan is being computed, the previous names, charts and figures all stay on screen. */
function Panes() {
  const { plan, answer, working } = useStore(placement);
  const { panes } = answer?.question.plan ?? plan;
  const language = useLabState((state) => state.language);
  return (
    <div className={styles.panes} data-two={panes[1] !== undefined || undefined} aria-busy={working}>
      {panes.map((pane, index) => (
        <PaneView key={index} name={paneTitle(panes, index, language)} pane={pane!} index={index} answer={answer} />
      ))}
    </div>
  );
}
