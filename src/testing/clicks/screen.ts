/** What the page shows at one stop, from the functions that its components call. Checks compare it with the `Evidence`. */
import { fateOf, type CellFate } from '#app/play/ask/fate.ts';
import { Inquiry } from '#app/play/ask/inquiry.ts';
import { narratedIn, topicsAt } from '#app/play/stepping/topics.ts';
import { panelsOf, viewOf } from '#app/plugins/plugin-view.ts';
import { predictionsIn } from '#app/narration/rounds/outlook.ts';
import { outcomeAt } from '#app/narration/verdicts/outcome-at.ts';
import type { RunOutcome } from '#app/narration/verdicts/outcome.ts';
import type { Conclusion } from '#model/story/conclusion.ts';
import { mainPanelOf } from '#model/panels/main-panel.ts';
import type { Panel } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import type { NodeSummary } from '#model/stage-view.ts';
import type { Prediction } from '#model/story/story.ts';
import type { NodeView } from '#model/view.ts';
import { denialsOf, type Denial } from '#testing/ask/denials.ts';
import type { Leg } from './visit.ts';

export interface Badge extends Omit<NodeSummary, 'epoch'>, Pick<NodeView, 'tone' | 'epoch'> {
  readonly node: NodeId;
}

/** What the picture says about a cell whose own server does not know its outcome. */
export interface ShownFate {
  readonly subject: string;
  readonly fate: CellFate;
}

export interface Screen {
  readonly outlook: readonly Prediction[];
  readonly verdict: RunOutcome;
  readonly picture: Panel;
  /** The charts below the first one in the main picture. */
  readonly companions: readonly Panel[];
  /** The questions to which the answer is "No". */
  readonly denials: readonly Denial[];
  readonly fates: readonly ShownFate[];
  readonly badges: readonly Badge[];
  /** What the next press shows, if no round follows. */
  readonly conclusion: Conclusion | null;
}

function conclusionAfter({ story: { conclusions }, branch }: Leg, stop: number): Conclusion {
  const event = Math.min(conclusions.settle(branch, stop), branch.moments.length - 1);
  return conclusions.at(branch, event, { name: '', text: '' }).conclusion;
}

function fatesIn(picture: Panel, inquiry: Inquiry | null): readonly ShownFate[] {
  const entries = picture.type === 'logs' ? picture.rows.flatMap(({ cells }) => cells) : [];
  const tiles = picture.type === 'table' ? picture.rows.flatMap(({ cells }) => cells) : [];
  return [...entries, ...tiles.flatMap((cell) => (typeof cell === 'string' ? [] : (cell.tile ?? [])))].flatMap(
    (cell) => {
      const fate = fateOf(inquiry, cell);
      return fate === undefined ? [] : [{ subject: cell.subject!, fate }];
    },
  );
}

export function screenAt(leg: Leg, stop: number): Screen {
  const { story, branch, stops } = leg;
  const view = viewOf(branch.plugin, 'en');
  const [moment, checkState] = [branch.moments[stop]!, branch.checkStates[stop]!];
  const round = view.topics && story.reading.latest(branch, stop)?.round;
  const topics = round && topicsAt(branch, stop, narratedIn(story.voice, branch, round));
  const panels = panelsOf(branch, stop, 'en', { topics });
  const picture = mainPanelOf(view, panels)!;
  const inquiry = story.questioner === undefined ? null : new Inquiry(story.questioner, branch, stop);
  return {
    outlook: predictionsIn(story.voice, moment.world, checkState),
    conclusion: stop === stops.at(-1) ? conclusionAfter(leg, stop) : null,
    denials: inquiry === null ? [] : denialsOf(inquiry),
    verdict: outcomeAt(branch, stop, 'en'),
    picture,
    companions: panels.filter((panel) => panel.type === 'lanes' && panel.isCompanion),
    fates: fatesIn(picture, inquiry),
    badges: branch.scenario.servers.map((node) => {
      const record = moment.world.nodes[node]!;
      const { tone, epoch } = view.node(record, node);
      return { ...story.stageView.server(record, node, checkState.observed, topics), node, tone, epoch };
    }),
  };
}
