/**
 * The placement tool. It places any keys on any servers with any scheme, shows which keys a change moves, and traces the
 * lookup of a key.
 */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { placementLesson, placementLessonLink } from '#app/learn/course/placement-status.ts';
import { placementLink, followPlacement } from '#app/tool-pages/placement/placement-address.ts';
import type { Lab } from '#app/lab.ts';
import { runOnScreen } from '#app/play/handout.ts';
import { linkTo } from '#app/site/address/address.ts';
import { placementWorkOf } from '#app/tool-pages/placement/placement-work.ts';
import { draftsOf } from '#app/screen/drafts.ts';
import { placement, startPlacementStats } from '#app/tool-pages/placement/placement-store.ts';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { ViewFrame, type PageProps } from '#ui/shared/page/ViewFrame.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { usePageLink } from '#ui/shared/copy/page-link.ts';
import { placementViewStrings } from './strings/en.ts';
import { Workbench } from './Workbench.tsx';

const PlacementLesson = lazyPart(async () => (await import('#ui/pages/lesson/PlacementLesson.tsx')).PlacementLesson);
const PlacementFigure = lazyPart(async () => (await import('#ui/pages/lesson/PlacementFigure.tsx')).PlacementFigure);

/** A placement that is part of a handout is sent with the whole handout. */
async function linkToPlacement(lab: Lab): Promise<string> {
  return runOnScreen(lab) === null ? placementLink() : `#${(await linkTo(lab)).fragment}`;
}

export function Placement({ title }: PageProps) {
  const strings = useStrings(placementViewStrings);
  const language = useLabState((state) => state.language);
  const lab = useLab();
  const lesson = useStore(placementLesson);
  const isLesson = lesson !== null;
  // The lesson's link holds the answer, so a student can hand it in.
  usePageLink(() => (lesson === null ? linkToPlacement(lab) : `#${placementLessonLink(lesson)}`));
  useEffect(() => draftsOf(lab).follow('placement', placement, ['ownKeys']), [lab]);
  useEffect(() => startPlacementStats(), []);
  useEffect(
    () => followPlacement(language, draftsOf(lab), isLesson ? undefined : placementWorkOf(lab)),
    [lab, language, isLesson],
  );
  // The lesson ends when the page closes.
  useEffect(() => () => placementLesson.setState(null, true), []);
  if (lesson === null) return <Workbench title={title} />;
  return (
    <ViewFrame title={title} text={strings.text} fill>
      <LazyPart>
        <PlacementLesson {...lesson} />
      </LazyPart>
      <LazyPart>
        <PlacementFigure />
      </LazyPart>
    </ViewFrame>
  );
}
