/** The settings of the picture dialog, their defaults, and the picture options that result from them. */
import { activeLab, comparisonOf } from '#app/play/compare/comparison-status.ts';
import { mapPair } from '#app/play/compare/pair.ts';
import { runTitles } from '#app/play/compare/titles.ts';
import type { Lab } from '#app/lab.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { endTime } from '#ui/run/timeline/commands.ts';
import type { PictureOptions } from './draw.ts';
import { isWithin, markedRange, SECONDS, suggestedSeconds, type TimeRange } from './time-range.ts';

export interface Settings extends TimeRange, Pick<PictureOptions, 'parts' | 'theme' | 'caption'> {
  readonly format: 'svg' | 'png' | 'gif';
  readonly seconds: number;
  readonly linked: boolean;
  readonly logs: boolean;
}

export const LONGEST_CAPTION = 400;

/** Returns the end of the run in virtual milliseconds. It is at least 1, even if the run has not started. */
export function endOfRun(lab: Lab): number {
  return Math.max(1, ...(comparisonOf(lab).getState()?.labs ?? [lab]).map((each) => Math.ceil(endTime(each))));
}

export function suggestedSettings(lab: Lab): Settings {
  const { plugin, language, scenarioId, about, time } = lab.store.getState();
  const range = markedRange(activeLab(lab).timeline.getState(), time, endOfRun(lab));
  const caption = (about || (plugin.strings[language].scenarios[scenarioId ?? '']?.title ?? '')).slice(
    0,
    LONGEST_CAPTION,
  );
  return {
    ...range,
    parts: 'both',
    theme: 'light',
    caption,
    format: 'png',
    seconds: suggestedSeconds(range),
    linked: true,
    logs: false,
  };
}

export function usesRange({ parts, format }: Settings): boolean {
  return parts !== 'stage' || format === 'gif';
}

export function mistakeIn(settings: Settings, end: number): 'range' | 'seconds' | null {
  const { format, seconds } = settings;
  if (usesRange(settings) && !isWithin(settings, end)) return 'range';
  return format === 'gif' && !(seconds >= SECONDS.least && seconds <= SECONDS.most) ? 'seconds' : null;
}

function runsOn(lab: Lab): PictureOptions['runs'] {
  const state = lab.store.getState();
  const labs = comparisonOf(lab).getState()?.labs;
  if (labs === undefined) return [{ title: state.plugin.strings[state.language].name, state }];
  const titles = runTitles(
    mapPair(labs, ({ store }) => store.getState().branch),
    state.language,
  );
  return mapPair(labs, ({ store }, side) => ({ title: titles[side], state: store.getState() }));
}

export function optionsOf(
  lab: Lab,
  { parts, theme, caption, from, to, linked, logs }: Settings,
  link: string | null,
): PictureOptions {
  const runs = runsOn(lab);
  const size = { width: runs.length > 1 ? 720 : 960, height: 460 };
  return {
    runs,
    parts,
    logs,
    isAsking: controllerOf(lab).isAsking,
    size,
    theme,
    caption,
    range: { from, to },
    filter: activeLab(lab).timeline.getState(),
    link: linked ? link : null,
  };
}
