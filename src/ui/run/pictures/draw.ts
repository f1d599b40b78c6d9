/**
 * Assembles a picture: one column per run with its heading, stage and timeline, and a footer below. The stage is
 * mounted off screen and copied with its computed styles, and the timeline's painters run on a context that records
 * SVG. PNG and GIF are rendered from that SVG.
 */
import { describeRulesOff, rulesOff } from '#app/narration/rules/rules-off.ts';
import { LETTERS } from '#app/play/compare/pair.ts';
import { latestAt } from '#app/run/branch.ts';
import type { LabState } from '#app/state.ts';
import type { Size } from '#base/geometry.ts';
import type { Millis } from '#model/protocol.ts';
import type { StageView } from '#model/stage-view.ts';
import type { Round } from '#model/story/story.ts';
import { cutToWidth, textWidth } from '#base/text-width.ts';
import { measureStrings } from '#ui/shared/format/strings/en.ts';
import { drawDiagrams, type DiagramOptions } from './diagram-picture.ts';
import { drawFooter, MARGIN } from './footer.ts';
import { drawLogs, logsHeight, logsOf } from './logs-picture.ts';
import { pictureStrings } from './strings/en.ts';
import { OffscreenStage } from './offscreen-stage.tsx';
import { withPaper, type Paper, type Theme } from './paper.ts';
import { drawShards, shardsHeight, shardsOf } from './shards-picture.ts';
import { element, moved, type Picture } from './svg.ts';
import type { TimeRange } from './time-range.ts';
import { drawTimeline, timelineHeight, type TimelineFilter } from './timeline-picture.ts';
import { drawValues, valuesHeight } from './values-picture.ts';

export interface PicturedRun {
  readonly title: string;
  readonly state: LabState;
  /** The round on screen, whose quorum stays visible. */
  readonly round: Round | null;
  /** If it is given, the values that neither the cluster nor the logs would show are listed below the cluster. */
  readonly stage?: StageView;
}

export interface PictureOptions {
  /** The runs to draw side by side. */
  readonly runs: readonly PicturedRun[];
  readonly parts: 'stage' | 'timeline' | 'both';
  /** The size of each stage. A timeline has the same width. */
  readonly size: Size;
  readonly theme: Theme;
  readonly range: TimeRange;
  readonly filter: TimelineFilter;
  /** Adds the servers' logs below the cluster, if the subject has logs. */
  readonly logs?: boolean;
  /** Beside a question, a picture does not say which side has a majority, or which entries can still be lost. */
  readonly isAsking: boolean;
  readonly caption: string;
  readonly link: string | null;
}

/** Draws the runs at the given time, or at their current positions if there is none. */
type Draw = (time?: Millis) => Promise<Picture>;

/** The height of the heading in px. The stage leaves this much room above its nodes. */
const HEADING_PX = 36;
const HEADING_FONT_PX = 14;
/** The title leaves room for the longest time, so that it is the same in every frame of an animation. */
const TIME_PX = textWidth(' · 000.000 s', HEADING_FONT_PX);

export function drawPicture(options: PictureOptions | DiagramOptions): Promise<Picture> {
  return options.parts === 'diagram' ? drawDiagrams(options) : withDrawing(options, (draw) => draw());
}

/** Sets up drawing once, for rendering many pictures of the same runs. */
export function withDrawing<T>(options: PictureOptions, work: (draw: Draw) => Promise<T>): Promise<T> {
  return withPaper(options.theme, async (paper) => {
    const stages = options.runs.map(({ state }) => new OffscreenStage(paper.host, state.branch, options.size));
    try {
      return await work(drawing(options, paper, stages));
    } finally {
      for (const stage of stages) stage.dispose();
    }
  });
}

function drawing(options: PictureOptions, paper: Paper, stages: readonly OffscreenStage[]): Draw {
  const { runs, parts, size, caption, isAsking } = options;
  const { palette } = paper;
  const common = { ...options, ...paper };
  const width = size.width * runs.length;
  const logsTop = parts === 'timeline' ? HEADING_PX : size.height;
  const listsValues = runs.map(
    ({ state, stage }) => parts !== 'timeline' && stage?.hasValuesInPicture === true && logsOf(state) === null,
  );
  const grids = runs.map(({ state, stage }) => (parts !== 'timeline' && stage ? shardsOf(state) : undefined));
  const tableHeights = runs.map(({ state }, index) => {
    if (grids[index]) return shardsHeight(grids[index]);
    if (listsValues[index]) return valuesHeight(state);
    return options.logs === true ? logsHeight(state) : 0;
  });
  const upper = logsTop + Math.max(...tableHeights);
  const lower =
    parts === 'stage' ? 0 : Math.max(size.height - logsTop, ...runs.map(({ state }) => timelineHeight(state)));
  const footer = drawFooter({
    ...common,
    width,
    notes: notesOf(runs),
    linkText: pictureStrings[runs[0]!.state.language].openRun,
  });
  const whole = { width, height: upper + lower + footer.height };
  return async (time) => {
    const columns: SVGElement[] = [];
    for (const [index, run] of runs.entries()) {
      const state = stateAt(run.state, time);
      const column = moved(index * size.width, 0);
      const isStill = time === undefined;
      const look = { isAsking, round: isStill ? run.round : null, showsIdleClients: isAsking || !isStill };
      if (parts !== 'timeline') column.append(await stages[index]!.draw(state, look));
      const table = { width: size.width, height: tableHeights[index]! };
      if (grids[index]) column.append(moved(0, logsTop, drawShards(shardsOf(state)!, table, palette)));
      else if (listsValues[index])
        column.append(moved(0, logsTop, ...drawValues(state, run.stage!, size.width, palette)));
      else if (options.logs === true)
        column.append(moved(0, logsTop, await drawLogs(state, isAsking, size.width, palette)));
      if (parts !== 'stage') column.append(moved(0, upper, drawTimeline(state, { ...common, ...size, height: lower })));
      if (index > 0) column.append(element('rect', { width: 1, height: upper + lower, fill: palette('var(--line)') }));
      const title = cutToWidth(run.title, HEADING_FONT_PX, size.width - 2 * MARGIN - TIME_PX);
      const heading = `${title} · ${measureStrings[state.language].clock(Math.floor(isStill && parts === 'stage' ? timeOf(run) : state.time))}`;
      const style = { 'font-size': HEADING_FONT_PX, fill: palette('var(--ink-soft)') };
      column.append(element('text', { x: MARGIN, y: 24, ...style }, heading));
      columns.push(column);
    }
    return paper.finish(whole, caption || runs[0]!.title, [...columns, moved(0, upper + lower, footer.image)]);
  };
}

/** A run rests a little after its round, with the next messages in flight. The screen gives the time of the round. */
export function timeOf({ state, round }: Pick<PicturedRun, 'state' | 'round'>): Millis {
  return round?.to === state.cursor ? round.at : state.time;
}

function notesOf(runs: PictureOptions['runs']): readonly string[] {
  return runs.flatMap(({ state: { branch, cursor, language } }, index) => {
    const text = describeRulesOff(rulesOff(branch, language, branch.checkStates[cursor]), language);
    return text === '' ? [] : [runs.length > 1 ? `${LETTERS[index]} · ${text}` : text];
  });
}

function stateAt(state: LabState, time: Millis | undefined): LabState {
  return { ...state, selection: null, ...(time !== undefined && { time, cursor: latestAt(state.branch, time) }) };
}
