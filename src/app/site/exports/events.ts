/**
 * The view of a run that exporters use: each event with the previous world, its packets and the properties that it
 * violated.
 */
import { violationText as propertyViolation } from '#app/plugins/property-strings.ts';
import { checkMoment, initialCheckState, type CheckState, type Excused, type Verdict } from '#checks/properties.ts';
import { notGuaranteedText } from '#app/narration/verdicts/outcome.ts';
import { viewOf } from '#app/plugins/plugin-view.ts';
import { joinSentences } from '#base/prose.ts';
import { nodeOf } from '#model/choice-nodes.ts';
import { clientsIn } from '#model/clients.ts';
import { pluginFor, type ProtocolPlugin } from '#model/plugin.ts';
import type { Language } from '#model/language.ts';
import type { Effect, NodeId, Plain } from '#model/protocol.ts';
import { serversIn } from '#model/servers.ts';
import { print } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { wasPlanned, type Loss, type Moment, type Packet, type World } from '#model/world.ts';
import { exportStrings } from './strings/en.ts';

export interface Run {
  readonly plugin: ProtocolPlugin;
  readonly scenario: Scenario;
  /** The language of human-readable text. */
  readonly language: Language;
  /** All events, excluding the initial state. */
  readonly events: readonly Event[];
}

/** A plugin, and the language of its texts. */
type Spoken = Pick<Run, 'plugin' | 'language'>;

/** An export format. It yields lines of text without line endings. */
export type Format = (run: Run) => Generator<string>;

export interface Event {
  readonly moment: Moment;
  readonly was: World;
  readonly seq: number;
  /** The choice, formatted as a plan line. */
  readonly choice: string;
  /** True if the choice came from the plan. */
  readonly planned: boolean;
  /** For each `send` effect in order, its packet and any duplicate that the network created. */
  readonly sent: readonly (readonly Packet[])[];
  /** Properties that were first violated at this event. */
  readonly violated: readonly Verdict[];
  /** Properties that first failed here without being guaranteed. */
  readonly excused: readonly Excused[];
}

/** `moments` must start with the initial state, or with the checkpoint whose results are in `checked`. */
export function runOf(
  general: ProtocolPlugin,
  scenario: Scenario,
  moments: Iterable<Moment>,
  language: Language,
  checked?: CheckState,
): Run {
  const plugin = pluginFor(general, scenario);
  return {
    plugin,
    scenario,
    language,
    events: [...eventsOf(plugin, checked ?? initialCheckState(plugin, scenario), moments)],
  };
}

/** All clients of the run, including those that were added during it. */
export function clientsOfRun({ scenario, events }: Run): readonly NodeId[] {
  const last = events.at(-1);
  return last === undefined ? scenario.clients : clientsIn(last.moment.world, scenario);
}

/** All servers of the run, including those that were added during it. */
export function serversOfRun({ scenario, events }: Run): readonly NodeId[] {
  const last = events.at(-1);
  return last === undefined ? scenario.servers : serversIn(last.moment.world, scenario);
}

function* eventsOf(plugin: ProtocolPlugin, initial: CheckState, moments: Iterable<Moment>): Generator<Event> {
  let was: World | null = null;
  let checkState = initial;
  for (const moment of moments) {
    if (was !== null && moment.choice !== null) {
      const before = checkState;
      checkState = checkMoment(plugin, checkState, moment, was);
      yield {
        moment,
        was,
        seq: moment.world.seq,
        choice: print(moment.choice),
        planned: wasPlanned(moment.world, was),
        sent: packetsOf(moment),
        violated: checkState.violated.slice(before.violated.length),
        excused: checkState.excused.slice(before.excused.length),
      };
    }
    was = moment.world;
  }
}

/** Matches each send with the packets that it created, including those that were lost immediately. */
function packetsOf({ effects, losses, world }: Moment): readonly (readonly Packet[])[] {
  const sends = effects.filter((effect) => effect.type === 'send');
  if (sends.length === 0) return [];
  const made = [...world.packets, ...losses.map(({ packet }) => packet)]
    .filter(({ seq, sent, reset }) => seq === world.seq && sent === world.now && reset !== true) // No node sends resets.
    .sort((a, b) => numberOf(a) - numberOf(b));
  let next = 0;
  return sends.map((send, index) => {
    const packet = made[next++];
    const twin = made[next];
    const isTwin =
      twin !== undefined &&
      twin.message === send.message &&
      twin.to === send.to &&
      made.length - next > sends.length - index - 1;
    if (isTwin) next += 1;
    return packet === undefined ? [] : isTwin ? [packet, twin] : [packet];
  });
}

function numberOf({ id }: Packet): number {
  return Number(id.slice(id.indexOf('#') + 1));
}

/** Returns the node whose lane shows the event, or null for a network event. */
export function placeOf({ moment: { node, choice, refused } }: Event): NodeId | null {
  // A rejected choice affected no node, and may name one that does not exist.
  return node ?? (choice === null || refused !== null ? null : nodeOf(choice));
}

/** Describes a message briefly, for example `AppendEntries append 4..6`. */
export function messageText({ plugin, language }: Run, { message, reset }: Packet): string {
  // Exports keep values as they are stored.
  const { type, label } = (reset ? viewOf(plugin, language) : plugin.views[language]).message(message);
  return label === '' || label === type ? type : label.startsWith(type) ? label : `${type} ${label}`;
}

/** A packet that never arrived, and why. */
export function lossText(run: Run, { packet, why }: Loss): string {
  return exportStrings[run.language].lost(`${packet.id} ${messageText(run, packet)}`, why);
}

/** Formats an epoch, for example `term 3`. */
export function epochText({ plugin, language }: Spoken, epoch: number): string {
  const said = plugin.strings[language];
  return exportStrings[language].epoch(said.epoch, said.epochText(epoch));
}

/** Formats a command or a result in the plugin's notation. */
export function valueText(plugin: ProtocolPlugin, value: Plain): string {
  if (typeof value === 'string') return value;
  return value !== null && typeof value === 'object' && !Array.isArray(value)
    ? plugin.commands.print(value)
    : JSON.stringify(value);
}

export function violationText({ plugin, language }: Spoken, { property, params }: Verdict): string {
  return propertyViolation(plugin, language, property, params);
}

/** What went wrong, and why the protocol allows it. */
export function excusedText(spoken: Spoken, { property, failure, exemption }: Excused): string {
  const reason = notGuaranteedText(spoken.plugin, spoken.language, property, exemption);
  return joinSentences([violationText(spoken, failure), reason]);
}

/** Returns a note's title, explanation and source. */
export function noteText(
  { plugin, language, scenario }: Run,
  effect: Effect<unknown, unknown> & { readonly type: 'note' },
  node: NodeId,
): { readonly title: string; readonly text: string; readonly source: string } {
  const { notes } = plugin.strings[language];
  const said = Object.hasOwn(notes, effect.note)
    ? notes[effect.note]!(effect.with, node, scenario.off)
    : { title: effect.note, text: JSON.stringify(effect.with) };
  return { title: said.title, text: said.text, source: plugin.notes[effect.note]?.source ?? '' };
}
