/**
 * The message diagram in Mermaid's notation. Mermaid's arrows take no time, so each is drawn where its message arrives
 * or is lost. A round's name follows the messages that cause it, and so is above those that it sends.
 */
import type { NumberedRound } from '#app/play/diagram/layout/excerpt.ts';
import { describeOmissions, layOut, type Layout } from '#app/play/diagram/layout/layout.ts';
import type { DiagramSource, RoundRange } from '#app/play/diagram/source.ts';
import { joinSentences, withLabel } from '#base/prose.ts';
import type { Run } from './events.ts';
import { MAX_LENGTH, sizeOf } from './mermaid-text.ts';
import { mermaid, MermaidWriter } from './mermaid.ts';
import { exportStrings } from './strings/en.ts';

/** The names of this many rounds alone exceed Mermaid's limit. */
const MOST_ROUNDS = 2_500;
/** Added to an event's number, these place a line before or after the event's own lines. */
const [BEFORE, AFTER] = [-0.25, 0.25];

interface Line {
  readonly position: number;
  readonly text: string;
}

/** Draws as many rounds of the range as Mermaid's limit allows. `run` and `source` must have the same events. */
export function mermaidByRound(
  run: Run,
  source: DiagramSource,
  range: RoundRange = { first: 1, last: source.rounds.length },
): readonly string[] {
  const { first } = range;
  let count = Math.min(range.last - first + 1, MOST_ROUNDS);
  while (count > 0) {
    const last = first + count - 1;
    const lines = writeRounds(run, source, { first, last }, last < range.last);
    const share = MAX_LENGTH / sizeOf(lines);
    if (share >= 1) return lines;
    count = Math.min(count - 1, Math.ceil(count * share * 0.95));
  }
  // The run has no rounds, or not even one of them fits.
  return [...mermaid(excerptOfRun(run, source, range))];
}

function excerptOfRun(run: Run, { rounds }: DiagramSource, { first, last }: RoundRange): Run {
  const start = rounds[first - 2]?.to ?? 0;
  return { ...run, events: run.events.slice(start, last < rounds.length ? rounds[last - 1]!.to : undefined) };
}

function writeRounds(run: Run, source: DiagramSource, range: RoundRange, isCut: boolean): readonly string[] {
  const layout = layOut(source, range);
  const writer = new MermaidWriter(run, (id) => layout.lanes.some((lane) => lane.id === id));
  const lines = [...writeColumns(writer, run, layout), ...writeNotes(writer, excerptOfRun(run, source, range), layout)];
  const { length } = source.rounds;
  const footnote = [
    ...(isCut ? [exportStrings[run.language].mermaid.full] : []),
    ...(layout.rounds.length < length ? [layout.strings.range(range.first, range.last, length)] : []),
    describeOmissions(layout),
  ];
  return [
    ...writer.head,
    ...lines.sort((a, b) => a.position - b.position).map(({ text }) => text),
    writer.note(null, joinSentences(footnote)),
  ];
}

function* writeColumns(writer: MermaidWriter, run: Run, layout: Layout): Generator<Line> {
  const received = new Set(layout.arrows.flatMap(({ fate, ended }) => (fate === 'received' ? ended : [])));
  const lastArrivals = new Map(
    layout.places.filter(({ seq }) => received.has(seq)).map((one) => [one.column, one.seq]),
  );
  for (const [index, { seq, round, fold, title, arrows }] of layout.columns.entries()) {
    const cause = lastArrivals.get(index);
    const position = cause === undefined ? seq + BEFORE : cause + AFTER;
    // Without a heading, the messages after a silence would seem to belong to the round before it.
    const endsSilence = title !== '' && (layout.columns[index - 1]?.wait ?? 0) > 0;
    if (round !== null) yield { position, text: writer.note(null, headingOf(run, round)) };
    else if (fold !== null || endsSilence) yield { position, text: writer.note(null, title) };
    for (const { packet, fate, ended, name, text } of arrows)
      yield {
        position: fate === 'in-flight' ? run.events.length + 1 : Math.max(ended, position),
        text: writer.arrow(packet, fate, name !== '' && text !== '' ? withLabel(name, text) : name + text),
      };
  }
}

/** Only key rounds and those that the network affects get their sentence. A failed property has a note of its own. */
function headingOf({ events }: Run, { number, name, text, network, isKey, verdict, to }: NumberedRound): string {
  const { violated, excused } = events[to - 1]!;
  const hasNote = verdict !== undefined && violated.length + excused.length > 0;
  const sentences = network === undefined ? text : joinSentences([text, network]);
  return `${number} · ${(isKey || network !== undefined) && !hasNote ? withLabel(name, sentences) : name}`;
}

function* writeNotes(writer: MermaidWriter, { events }: Run, layout: Layout): Generator<Line> {
  const timers = new Set(layout.timers.map(({ seq }) => seq));
  const narrated = new Set(layout.rounds.flatMap((round) => (round.isKey ? round.events : [])));
  for (const { seq, node, text } of layout.decisions) yield { position: seq, text: writer.note(node, text) };
  for (const event of events) {
    const { seq, moment } = event;
    if (timers.has(seq) && moment.choice?.type === 'fire')
      yield { position: seq + BEFORE, text: writer.timeout(moment.choice.node, moment.choice.timer) };
    else if (moment.refused !== null && !narrated.has(seq))
      yield { position: seq + BEFORE, text: writer.action(event) };
    for (const text of writer.results(event)) yield { position: seq, text };
  }
}
