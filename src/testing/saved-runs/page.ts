/** A lab with just enough of a browser around it to open links and files in Node. */
import { onTestFinished, vi } from 'vitest';
import { sharedRun } from '#app/site/address/address.ts';
import { connectWork } from '#app/site/address/connect-work.ts';
import { fileOfPair } from '#app/play/compare/address.ts';
import { comparisonOf } from '#app/play/compare/comparison-status.ts';
import { placementLesson, placementLessonLink } from '#app/learn/course/placement-status.ts';
import type { Lab } from '#app/lab.ts';
import { remarkOnScreen } from '#app/play/remarks/on-screen.ts';
import { handoutOf } from '#app/play/handout.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { timelineViewOf } from '#app/play/stepping/timeline-view.ts';
import { writeFile } from '#app/share/file.ts';
import { writeHandoutFile } from '#app/share/handout-file.ts';
import { signature } from '#app/share/signature.ts';
import type { Steps } from '#app/share/steps.ts';
import { printPlan } from '#model/text.ts';
import { attachedSource, plugins } from '#protocols/index.ts';
import { stubStorage } from '#testing/app/browser-storage.ts';
import { idleLab, settled } from '#testing/app/idle-lab.ts';

export const SOURCES = [...plugins, attachedSource];

// Loading code takes seconds on a busy machine. Here it does not count toward the time limit of the first test that needs it.
await Promise.all(SOURCES.map(({ load }) => load()));

/** Replaces the browser's globals until the test ends. `storage` backs `localStorage`. */
export async function labInFakePage(hash = '', storage = new Map<string, string>()): Promise<Lab> {
  vi.stubGlobal('window', stubStorage(storage).events);
  vi.stubGlobal('location', { hash, href: `https://lab.example/${hash}` });
  // No frame is ever drawn, so a run that plays stays at its event.
  vi.stubGlobal('requestAnimationFrame', () => 0);
  // The store exists once per page, and test files share their modules.
  placementLesson.setState(null, true);
  const first = await plugins[0]!.load();
  const lab = await idleLab(first, first.scenarios[0]!.scenario);
  connectWork(lab, SOURCES);
  onTestFinished(async () => {
    lab.pause();
    await settled(lab);
    lab.dispose();
    placementLesson.setState(null, true);
    vi.unstubAllGlobals();
  });
  return lab;
}

/** What a reader sees after opening a link or a file, in the form of `testdata/opened.json`. */
export function describeScreen(lab: Lab): object {
  const { problem, dialog } = lab.store.getState();
  const comparison = comparisonOf(lab).getState();
  return {
    problem,
    view: dialog?.type ?? null,
    runs: (comparison?.labs ?? [lab]).map(describeRun),
    locked: comparison?.store.getState().locked ?? null,
    guide: describeGuide(lab),
    open: describeOpenParts(lab),
  };
}

/** The file that the page would save now. */
export function savedFile(lab: Lab): string {
  const comparison = comparisonOf(lab).getState();
  const handout = handoutOf(lab).getState();
  if (handout !== null) return writeHandoutFile(handout);
  return comparison === null ? writeFile(lab.store.getState().plugin, sharedRun(lab)) : fileOfPair(comparison);
}

function describeRun(lab: Lab): object {
  const { branch, cursor, length, time, about, scenarioId, original } = lab.store.getState();
  return {
    protocol: branch.scenario.protocol,
    scenario: scenarioId,
    originalScenario: original.scenarioId,
    // A file's description opens as a remark.
    about: about || remarkOnScreen(lab),
    event: cursor,
    events: length - 1,
    time,
    checksum: signature(branch.moments.at(-1)!.world),
    violated: branch.checkStates[cursor]!.violated.map(({ property }) => property),
    steps: branch.steps === undefined ? null : describeSteps(branch.steps),
  };
}

/** What the user meant, and the start from which a resized run was made. */
function describeSteps({ list, start, cluster }: Steps): object {
  return {
    list: list.map(({ made, miss }) => [made.at, made.lines.join('; '), made.cluster ?? null, miss?.kind ?? null]),
    start: start === undefined ? null : { servers: start.servers, plan: printPlan(start.plan) },
    cluster: cluster ?? null,
  };
}

/** The parts of the screen that `open=` controls. */
function describeOpenParts(lab: Lab): object {
  const { timeline, tab, picture, summary } = lab.screen.drawers.getState();
  const { isConcluded, lull } = controllerOf(lab);
  const { selection } = lab.store.getState();
  return {
    timeline,
    timelineView: timeline ? timelineViewOf(lab) : null,
    tab,
    picture,
    summary,
    selection,
    showsConclusion: isConcluded,
    showsNow: lull?.ending === null,
  };
}

function describeGuide(lab: Lab): object | null {
  const placement = placementLesson.getState();
  if (placement !== null) return { address: placementLessonLink(placement), step: placement.step };
  const { activity } = controllerOf(lab);
  if (!('player' in activity)) return null;
  if (activity.kind !== 'exercise') {
    const { answer, phase } = activity.player.store.getState();
    if (activity.kind !== 'lesson') return { answer, phase };
    return { answer, phase, address: activity.player.address, rightOption: activity.player.lesson.key.right };
  }
  const guide = activity.player;
  const { title, question, options, task, goal, hint, best, key, challenge } = guide.exercise;
  const { answer, part, reached, actions, changed } = guide.store.getState();
  // The text of a challenge belongs to the lab and may be reworded. The text of an exercise is stored in its link.
  const content = challenge === null ? { title, question, options, task, hint } : { challenge: challenge.id };
  return { answer, ...content, goal, best, rightOption: key?.option ?? null, part, reached, actions, changed };
}
