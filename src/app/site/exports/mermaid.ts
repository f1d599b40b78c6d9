/**
 * Exports a run as a Mermaid sequence diagram, with an arrow for each delivered message, a cross for each lost one, and
 * notes for other actions. Mermaid's limit is 50,000 characters, so a longer run omits heartbeats and is truncated if
 * necessary.
 */
import { viewOf } from '#app/plugins/plugin-view.ts';
import { explainRefusal } from '#model/strings/strings.ts';
import type { Packet } from '#model/world.ts';
import {
  clientsOfRun,
  epochText,
  excusedText,
  messageText,
  placeOf,
  violationText,
  type Event,
  type Format,
  type Run,
} from './events.ts';
import { MAX_LENGTH, escaped, Participants, sizeOf } from './mermaid-text.ts';
import { exportStrings } from './strings/en.ts';

export const mermaid: Format = function* (run) {
  const [{ servers }, clients] = [run.scenario, clientsOfRun(run)];
  const names = new Participants([...clients, ...servers]);
  const strings = exportStrings[run.language].mermaid;
  const head = [
    'sequenceDiagram',
    ...clients.map((id) => `  actor ${names.declared(id)}`),
    ...servers.map((id) => `  participant ${names.declared(id)}`),
  ];
  yield* head;
  const whole = linesOf(run, names, run.events, false);
  const room = MAX_LENGTH - sizeOf(head);
  if (sizeOf(whole) <= room) return yield* whole;
  yield `  ${names.over(null)}: ${escaped(strings.noHeartbeats)}`;
  let size = 0;
  for (const [at, event] of run.events.entries()) {
    const lines = linesOf(run, names, [event], true);
    size += sizeOf(lines);
    if (size > room) return yield `  ${names.over(null)}: ${escaped(strings.cut(run.events.length - at))}`;
    yield* lines;
  }
};

function linesOf(
  run: Run,
  names: Participants,
  events: readonly Event[],
  withoutHeartbeats: boolean,
): readonly string[] {
  return events.flatMap((event) => [...lines(run, names, event, withoutHeartbeats)].map((line) => `  ${line}`));
}

function* lines(run: Run, names: Participants, event: Event, withoutHeartbeats: boolean): Generator<string> {
  const { moment, choice } = event;
  const strings = exportStrings[run.language];
  const arrival = moment.packet;
  const arrow = ({ from, to }: Packet, sign: string): string => `${names.of(from)}${sign}${names.of(to)}`;
  if (arrival !== null && moment.node !== null && !(withoutHeartbeats && isHeartbeat(run, arrival)))
    yield `${arrow(arrival, '->>')}: ${escaped(messageText(run, arrival))}`;
  if (arrival === null)
    yield `${names.over(placeOf(event))}: ${escaped(`${choice}${moment.refused === null ? '' : ` (${strings.refused(explainRefusal(moment.refused, run.language))})`}`)}`;
  for (const { packet, why } of moment.losses)
    yield `${arrow(packet, '-x')}: ${escaped(strings.lost(messageText(run, packet), why))}`;
  for (const { fact } of moment.effects.filter((effect) => effect.type === 'fact')) {
    if (fact.type === 'leads')
      yield `${names.over(moment.node)}: ${escaped(strings.leads(epochText(run, fact.epoch)))}`;
  }
  for (const verdict of event.violated)
    yield `${names.over(null)}: ${escaped(strings.broken(verdict.property, violationText(run, verdict)))}`;
  for (const one of event.excused)
    yield `${names.over(null)}: ${escaped(strings.unguaranteed(one.property, excusedText(run, one)))}`;
}

function isHeartbeat({ plugin, language }: Run, { message }: Packet): boolean {
  return ['heartbeat', 'heartbeatReply'].includes(viewOf(plugin, language).message(message).kind);
}
