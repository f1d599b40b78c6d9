/**
 * A run's events as a Mermaid sequence diagram, with an arrow for each delivered message, a cross for each lost one, and
 * notes for other actions. This is the export of a run without rounds; `mermaid-rounds.ts` has that of all others.
 */
import { storyStrings } from '#app/narration/rounds/strings/en.ts';
import { timerName } from '#app/plugins/notation.ts';
import { viewOf } from '#app/plugins/plugin-view.ts';
import { escapeControls } from '#base/escape-controls.ts';
import type { NodeId } from '#model/protocol.ts';
import { explainRefusal } from '#model/strings/strings.ts';
import type { Loss, Packet } from '#model/world.ts';
import {
  clientsOfRun,
  epochText,
  excusedText,
  messageText,
  placeOf,
  violationText,
  serversOfRun,
  type Event,
  type Format,
  type Run,
} from './events.ts';
import { MAX_LENGTH, escaped, Participants, sizeOf } from './mermaid-text.ts';
import { exportStrings } from './strings/en.ts';

/** Mermaid lets a longer note run out of its box, unless it is told to wrap it. */
const LONG_NOTE_LENGTH = 40;

/** Writes the lines of one run's diagram. */
export class MermaidWriter {
  readonly head: readonly string[];
  private readonly run: Run;
  private readonly names: Participants;

  constructor(run: Run, isShown: (id: NodeId) => boolean = () => true) {
    const clients = clientsOfRun(run).filter(isShown);
    const servers = serversOfRun(run).filter(isShown);
    this.run = run;
    this.names = new Participants([...clients, ...servers]);
    this.head = [
      'sequenceDiagram',
      ...clients.map((id) => `  actor ${this.names.declared(id)}`),
      ...servers.map((id) => `  participant ${this.names.declared(id)}`),
    ];
  }

  /** A note over one node, or over all of them. */
  note(node: NodeId | null, text: string): string {
    const wrap = node === null && text.length > LONG_NOTE_LENGTH ? 'wrap:' : '';
    return escapeControls(`  ${this.names.over(node)}:${wrap} ${escaped(text)}`);
  }

  arrow(packet: Packet, fate: 'received' | 'in-flight' | Loss['why'], text = messageText(this.run, packet)): string {
    const strings = exportStrings[this.run.language];
    const line = (sign: string, label: string): string =>
      escapeControls(`  ${this.names.of(packet.from)}${sign}${this.names.of(packet.to)}: ${escaped(label)}`);
    if (fate === 'received') return line('->>', text);
    return fate === 'in-flight' ? line('--)', strings.mermaid.inFlight(text)) : line('-x', strings.lost(text, fate));
  }

  /** The event's choice, as a line of a plan. */
  action(event: Event): string {
    const { language } = this.run;
    const { refused } = event.moment;
    const remark = refused === null ? '' : ` (${exportStrings[language].refused(explainRefusal(refused, language))})`;
    return this.note(placeOf(event), event.choice + remark);
  }

  timeout(node: NodeId, timer: string): string {
    const { plugin, language } = this.run;
    return this.note(node, storyStrings[language].actions.fires(node, timerName(plugin, language, timer)));
  }

  /** The new leaders and the failed properties of an event. */
  *results({ moment, violated, excused }: Event): Generator<string> {
    const { run } = this;
    const strings = exportStrings[run.language];
    for (const { fact } of moment.effects.filter((effect) => effect.type === 'fact'))
      if (fact.type === 'leads') yield this.note(moment.node, strings.leads(epochText(run, fact.epoch)));
    for (const one of violated) yield this.note(null, strings.broken(one.property, violationText(run, one)));
    for (const one of excused) yield this.note(null, strings.unguaranteed(one.property, excusedText(run, one)));
  }
}

/** A run that exceeds Mermaid's limit omits heartbeats, and is truncated if that is not enough. */
export const mermaid: Format = function* (run) {
  const writer = new MermaidWriter(run);
  const strings = exportStrings[run.language].mermaid;
  yield* writer.head;
  const whole = run.events.flatMap((event) => [...linesOf(writer, event, () => true)]);
  const room = MAX_LENGTH - sizeOf(writer.head);
  if (sizeOf(whole) <= room) return yield* whole;
  const notice = writer.note(null, strings.noHeartbeats);
  yield notice;
  let size = sizeOf([notice]);
  for (const [at, event] of run.events.entries()) {
    const lines = [...linesOf(writer, event, (packet) => !isHeartbeat(run, packet))];
    size += sizeOf(lines);
    if (size > room) return yield writer.note(null, strings.cut(run.events.length - at));
    yield* lines;
  }
};

function* linesOf(writer: MermaidWriter, event: Event, isDrawn: (packet: Packet) => boolean): Generator<string> {
  const { packet: arrival, node, losses } = event.moment;
  const isFirstStart = node !== null && event.was.nodes[node]?.boots === 0;
  if (arrival !== null && node !== null && isDrawn(arrival)) yield writer.arrow(arrival, 'received');
  if (arrival === null && !isFirstStart) yield writer.action(event);
  for (const { packet, why } of losses) yield writer.arrow(packet, why);
  yield* writer.results(event);
}

function isHeartbeat({ plugin, language }: Run, { message }: Packet): boolean {
  return ['heartbeat', 'heartbeatReply'].includes(viewOf(plugin, language).message(message).kind);
}
