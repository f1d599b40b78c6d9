/**
 * The message diagram shows a run as one lane per node and one column per round. It is made in three steps:
 *
 * 1. `layout` chooses the messages, puts them into columns and words their labels. It knows no pixels.
 * 2. `geometry` sizes the columns, routes the arrows and finds room for the labels.
 * 3. `drawing` turns that into SVG, for a saved figure (`figure.ts`) or for the drawer (`strip.ts`).
 */
import type { DiagramSource, RoundRange } from '#app/play/diagram/source.ts';
import type { DiagramStrings } from '#app/play/diagram/strings/en.ts';
import { countWhile } from '#base/binary-search.ts';
import { chooseMessages, isBackground, type Emphasis } from './choose-messages.ts';
import { findLongStretches, findStragglers, makeColumns, type Place, type Stretch } from './columns.ts';
import { excerptOf, type Excerpt, type NumberedRound } from './excerpt.ts';
import { labelColumn, type LabelledColumn } from './labels.ts';
import { listLanes, type Lane } from './lanes.ts';
import {
  listCuts,
  listDecisions,
  listTimers,
  mergeFoldedDecisions,
  type Cut,
  type Decision,
  type Mark,
} from './marks.ts';
import { listMessages, type Message } from './messages.ts';
import { findCountedArrivals } from './quorums.ts';

const OMISSIONS = ['background', 'repeated', 'folded', 'earlier', 'later'] as const;
type Omission = (typeof OMISSIONS)[number];

export interface Layout {
  readonly strings: DiagramStrings;
  readonly rounds: readonly NumberedRound[];
  readonly lanes: readonly Lane[];
  readonly columns: readonly LabelledColumn[];
  /** In the order of their events. */
  readonly places: readonly Place[];
  /** In the order in which they were sent. */
  readonly arrows: readonly Message[];
  /** The arrows that are repeats or stragglers, or have no label. */
  readonly pale: ReadonlySet<Message>;
  readonly decisions: readonly Decision[];
  readonly timers: readonly Mark[];
  readonly cuts: readonly Cut[];
  /** How many messages have no arrow, by reason. */
  readonly omitted: Readonly<Record<Omission, number>>;
}

interface Contents {
  readonly lanes: readonly Lane[];
  readonly messages: readonly Message[];
  readonly decisions: readonly Decision[];
  readonly cuts: readonly Cut[];
}

/** The work is proportional to the range, however long the run is. */
export function layOut(source: DiagramSource, range: RoundRange): Layout {
  const excerpt = excerptOf(source, range);
  const messages = listMessages(excerpt, range.last < source.rounds.length ? excerpt.end : source.reached);
  // The lanes reach back to the sending of the messages that arrive in the range.
  const firstSent = messages.find((message) => !isEarlier(message, excerpt))?.sent ?? Infinity;
  const extended = { ...excerpt, start: Math.min(excerpt.start, firstSent) };
  const contents = {
    messages,
    lanes: listLanes(extended, messages),
    cuts: listCuts(extended),
    decisions: listDecisions(excerpt),
  };
  const whole = arrange(excerpt, contents, []);
  const skipped = findLongStretches(whole.columns);
  return skipped.length === 0 ? whole : arrange(excerpt, contents, skipped);
}

/** Whether a message is in flight from before the excerpt until after it. */
const isEarlier = ({ sent, fate }: Message, { start }: Excerpt): boolean => sent < start && fate === 'in-flight';

function arrange(excerpt: Excerpt, contents: Contents, skipped: readonly Stretch[]): Layout {
  const { rounds, end, strings } = excerpt;
  const lanes = new Map(contents.lanes.map((lane) => [lane.id, lane]));
  const folded = rounds.flatMap(({ from, to, isFolded }) => (isFolded ? [{ from, to: to + 1 }] : []));
  const isFolded = (seq: number): boolean => contains(folded, seq) || contains(skipped, seq);
  const onLanes = contents.decisions.filter(({ node }) => lanes.has(node));
  const unfolded = onLanes.filter(({ seq }) => !isFolded(seq));
  const merged = mergeFoldedDecisions(
    excerpt,
    onLanes.filter(({ seq }) => isFolded(seq)),
  );
  const decisions = [...unfolded, ...merged].sort((a, b) => a.seq - b.seq);
  const emphasis = emphasisOf(excerpt, { ...contents, decisions: unfolded }, isFolded);
  const hasLanes = ({ from, to }: Message): boolean => lanes.has(from) && lanes.has(to);
  const isSkipped = ({ sent, ended }: Message): boolean => contains(skipped, sent) && !emphasis.counted.has(ended);
  const drawable = contents.messages.filter(
    (one) => hasLanes(one) && one.sent <= end && !isEarlier(one, excerpt) && !isSkipped(one),
  );

  const { arrows, repeats } = chooseMessages(drawable, emphasis);
  const { columns: bare, places } = makeColumns(excerpt, arrows, emphasis, {
    skipped,
    marks: new Map(merged.map(({ seq, text }) => [seq, text])),
  });
  const columns = bare.map((column) => labelColumn(column, { lanes, narrated: emphasis.narrated, strings }));

  const labelled = new Set(columns.flatMap(({ labels }) => labels).flatMap((label) => label.arrows));
  const stragglers = findStragglers(columns, emphasis);
  const drawn = new Set(arrows);
  const omitted = { background: 0, repeated: 0, folded: 0, earlier: 0, later: 0 };
  for (const message of contents.messages) {
    if (drawn.has(message) || message.packet.reset) continue;
    if (isBackground(message, emphasis) || !hasLanes(message)) omitted.background++;
    else if (isEarlier(message, excerpt)) omitted.earlier++;
    else if (message.sent > end) omitted.later++;
    else omitted[isFolded(message.sent) ? 'folded' : 'repeated']++;
  }
  return {
    strings,
    rounds,
    lanes: contents.lanes,
    columns,
    places,
    arrows,
    pale: new Set(arrows.filter((arrow) => repeats.has(arrow) || stragglers.has(arrow) || !labelled.has(arrow))),
    decisions,
    timers: listTimers(excerpt, columns).filter(({ seq }) => !decisions.some((decision) => decision.seq === seq)),
    cuts: contents.cuts,
    omitted,
  };
}

function emphasisOf(
  excerpt: Excerpt,
  { lanes, messages, decisions }: Contents,
  isFolded: Emphasis['isFolded'],
): Emphasis {
  const decided = decisions.map(({ seq }) => seq);
  const changes = lanes.flatMap(({ states }) => states.map(({ seq }) => seq)).filter((seq) => !isFolded(seq));
  return {
    narrated: new Set([...excerpt.rounds.flatMap((round) => (round.isFolded ? [] : round.events)), ...decided]),
    changes: new Set([...changes, ...decided]),
    counted: findCountedArrivals(excerpt, messages, decisions),
    isFolded,
  };
}

function contains(sorted: readonly Stretch[], seq: number): boolean {
  const stretch = sorted[countWhile(sorted.length, (index) => sorted[index]!.to <= seq)];
  return stretch !== undefined && stretch.from <= seq;
}

/** The sentence that declares which messages the diagram leaves out. */
export function describeOmissions({ omitted, strings }: Layout): string {
  const counts = OMISSIONS.filter((why) => omitted[why] > 0).map((why) => strings.omitted[why](omitted[why]));
  return counts.length === 0 ? strings.allDrawn : strings.notDrawn(counts);
}
