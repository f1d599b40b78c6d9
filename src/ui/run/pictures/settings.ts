/** The settings of the picture dialog, their defaults, and the picture options that result from them. */
import { defaultRange } from '#app/play/diagram/default-range.ts';
import { checkRange } from '#app/play/diagram/figure.ts';
import { nameProtocol, subtitleOf } from '#app/play/diagram/heading.ts';
import type { RoundRange } from '#app/play/diagram/source.ts';
import { viewOf } from '#app/plugins/plugin-view.ts';
import { shortName } from '#model/own-name.ts';
import type { Millis } from '#model/protocol.ts';
import type { DiagramOptions } from './diagram-picture.ts';
import { timeOf, type PictureOptions } from './draw.ts';
import { flightsWithin, frameTimes, pacingOf, SECONDS, spanOfRounds, suggestedSeconds } from './frames.ts';
import { whyNoCode } from './qr-code.ts';
import type { Snapshot } from './snapshot.ts';
import { LONGEST_CAPTION } from './svg.ts';
import { activityOf, isWithin, suggestedRange, type TimeRange } from './time-range.ts';

export type Options = PictureOptions | DiagramOptions;

export interface Settings extends Pick<Options, 'parts' | 'theme'> {
  readonly format: 'svg' | 'png' | 'gif';
  /** The defaults differ, because a timeline to scale has room for few rounds. Typing a time sets both. */
  readonly times: { readonly still: TimeRange; readonly animated: TimeRange };
  /** One range per run. */
  readonly rounds: readonly RoundRange[];
  /** Null until the user types one. */
  readonly caption: string | null;
  readonly seconds: number;
  readonly linked: boolean;
  readonly logs: boolean;
}

export function suggestedSettings({ runs, timeline, end }: Snapshot, parts: Settings['parts']): Settings {
  const sources = runs.flatMap(({ source }) => source ?? []);
  const situation = {
    markers: timeline.markers,
    viewport: parts === 'timeline' || !timeline.follow ? timeline.viewport : null,
    isFollowing: timeline.follow,
    activity: runs.flatMap(({ state }) => activityOf(state)),
    time: runs[0]!.state.time,
    end,
  };
  const animated = suggestedRange({ ...situation, rounds: spanOfRounds(sources, situation.time) });
  return {
    times: { still: suggestedRange(situation), animated },
    parts,
    rounds: runs.map(({ source }) => (source === null ? { first: 1, last: 0 } : defaultRange(source))),
    theme: 'light',
    caption: null,
    format: 'png',
    seconds: suggestedSeconds(animated, pacingOf(sources)),
    linked: parts !== 'diagram',
    logs: parts !== 'timeline',
  };
}

/** The headline describes one moment, so a picture of many moments gets the title. */
export function captionOf({ headline, title, runs }: Snapshot, { caption, parts, format }: Settings): string {
  const showsMoment = format !== 'gif' && (parts === 'stage' || parts === 'both');
  // Every other picture names the protocol above each run.
  const { branch, language } = runs[0]!.state;
  const heading = parts === 'diagram' && runs.length === 1 ? nameProtocol(branch, language, title) : title;
  return caption ?? ((showsMoment && headline) || heading.slice(0, LONGEST_CAPTION));
}

export function timesOf({ times, format }: Settings): TimeRange {
  return format === 'gif' ? times.animated : times.still;
}

/** Rounds are known only up to the event on screen, so a range that goes beyond it runs at a constant speed. */
export function framesOf({ runs }: Snapshot, { times: { animated }, seconds }: Settings): readonly Millis[] {
  const sources = animated.to > Math.ceil(runs[0]!.state.time) ? [] : runs.flatMap(({ source }) => source ?? []);
  return frameTimes(animated, seconds, pacingOf(sources), flightsWithin(sources, animated));
}

export function usesTimes({ parts, format }: Settings): boolean {
  return parts === 'timeline' || parts === 'both' || format === 'gif';
}

export function mistakeIn(settings: Settings, end: number): 'range' | 'seconds' | null {
  const { format, seconds } = settings;
  if (usesTimes(settings) && !isWithin(timesOf(settings), end)) return 'range';
  return format === 'gif' && !(seconds >= SECONDS.least && seconds <= SECONDS.most) ? 'seconds' : null;
}

/** Returns null if the settings contain a mistake. */
export function optionsOf(snapshot: Snapshot, settings: Settings): Options | null {
  const { runs, address, isAsking, timeline, end } = snapshot;
  const { parts, theme, linked, logs, rounds } = settings;
  const caption = captionOf(snapshot, settings);
  const link = linked && whyNoCode(address) === null ? address : null;
  if (parts !== 'diagram') {
    if (mistakeIn(settings, end) !== null) return null;
    // A ring needs room for the messages inside it.
    const hasRing = runs.some(({ state }) => viewOf(state.plugin, state.language).coloursMeanServers === true);
    const size = { width: runs.length > 1 ? 720 : 960, height: hasRing ? 620 : 460 };
    return { runs, parts, logs, isAsking, size, theme, caption, range: timesOf(settings), filter: timeline, link };
  }
  const figures = runs.flatMap(({ source, title, conclusion }, side) => {
    const range = rounds[side]!;
    if (source === null || checkRange(range, source.rounds.length) !== null) return [];
    const subtitle = range.last === source.rounds.length && conclusion !== null ? subtitleOf(conclusion) : '';
    return [{ source, range, title: runs.length > 1 ? title : caption, subtitle }];
  });
  if (figures.length < runs.length) return null;
  return { parts, figures, theme, caption: runs.length > 1 ? caption : '', link };
}

export function fileNameOf({ runs }: Snapshot, { parts, format, times: { animated }, rounds }: Settings): string {
  const { branch, time } = runs[0]!.state;
  const { first, last } = rounds[0]!;
  const times =
    format === 'gif'
      ? `${animated.from}-${animated.to}ms`
      : `${Math.floor(parts === 'stage' ? timeOf(runs[0]!) : time)}ms`;
  return `${shortName(branch.scenario.protocol)}-${parts === 'diagram' ? `rounds-${first}-${last}` : times}.${format}`;
}
