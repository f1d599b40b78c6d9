/** Narrates a protocol that declares no story, from its notes if it has any and otherwise from its messages. */
import { viewOf } from '#app/plugins/plugin-view.ts';
import type { Fact, NodeId, Params } from '#model/protocol.ts';
import { resultText } from '#model/result.ts';
import { serversIn } from '#model/servers.ts';
import type { Line, Scene, Weight } from '#model/story/story.ts';
import type { MessageView } from '#model/view.ts';
import { CLIENT_SENDS, nameOfCause, requestLine } from './common-lines.ts';
import type { Traffic } from './strings/en.ts';
import type { Voice } from './voice.ts';

/** The line that was chosen for an event, with the note that it narrates. */
export interface ChosenLine {
  readonly note: string;
  readonly params: Params;
  readonly line: Line;
}

/** The messages and facts of an event, without heartbeats. */
interface Activity {
  readonly received: MessageView | null;
  readonly sent: readonly (MessageView & { readonly to: NodeId })[];
  readonly facts: readonly Fact[];
  readonly isRoutine: boolean;
}

const isHeartbeat = ({ kind }: MessageView): boolean => kind === 'heartbeat' || kind === 'heartbeatReply';

function activityOf({ plugin, language }: Voice, { moment: { packet, effects } }: Scene): Activity {
  const view = viewOf(plugin, language);
  const received = packet === null || packet.reset === true ? null : view.message(packet.message);
  const all = effects.flatMap((one) => (one.type === 'send' ? [{ ...view.message(one.message), to: one.to }] : []));
  const sent = all.filter((message) => !isHeartbeat(message));
  const facts = effects.flatMap((one) => (one.type === 'fact' && one.fact.type !== 'claims' ? [one.fact] : []));
  const isBeat = received === null ? all.length > 0 : isHeartbeat(received);
  return { received, sent, facts, isRoutine: isBeat && sent.length === 0 && facts.length === 0 };
}

function weightOf({ plugin, language }: Voice, { received, sent, facts }: Activity, isStep: boolean): Weight {
  if (facts.some(({ type }) => type === 'leads')) return 'result';
  if (facts.length > 0 && received?.kind === 'reply' && !viewOf(plugin, language).decisionsAreRoutine) return 'result';
  const begins = received === null ? sent.length > 0 : received.kind === 'client';
  return isStep || begins || sent.some(({ kind }) => kind === 'request') ? 'step' : 'detail';
}

export function fallbackLine(voice: Voice, scene: Scene): ChosenLine | null {
  const { plugin, scenario } = voice;
  const { moment, node } = scene;
  const notes = moment.effects.flatMap((one) => (one.type === 'note' && !plugin.notes[one.note]?.minor ? [one] : []));
  const notable = notes.findLast(({ note }) => plugin.notes[note]?.notable);
  const activity = activityOf(voice, scene);
  const { received, sent, facts } = activity;
  if (notable === undefined && activity.isRoutine) return null;
  const request = notable === undefined ? notes.find(({ note }) => note === CLIENT_SENDS) : undefined;
  if (request !== undefined) {
    const line = requestLine(voice, request.with, scene);
    return line === null ? null : { note: CLIENT_SENDS, params: request.with, line };
  }
  const isClient = !serversIn(moment.world, scenario).includes(node);
  const isRetry = moment.choice!.type === 'fire' && sent.some(({ kind }) => kind === 'request' || isClient);
  const line: Line = {
    name: nameOfCause(voice, scene),
    weight: weightOf(voice, activity, notable !== undefined || isClient),
    ...(isRetry ? { retry: true } : {}),
  };
  // A new leader matters more than whatever it does next.
  if (facts.some(({ type }) => type === 'leads')) return trafficLine(voice, scene, activity, line);
  if (notable !== undefined) return { note: notable.note, params: notable.with, line };
  // A response that changes nothing and a timer that only writes to disk are not narrated.
  const isQuiet = sent.length === 0 && facts.length === 0;
  if (isQuiet && (received === null || received.kind === 'reply')) return null;
  const last = notes.findLast(({ note }) => !note.startsWith('client-'));
  if (last !== undefined) return { note: last.note, params: last.with, line };
  return isQuiet && received?.kind !== 'request' ? null : trafficLine(voice, scene, activity, line);
}

function trafficLine(
  { strings }: Voice,
  { moment }: Scene,
  { received, sent, facts }: Activity,
  line: Line,
): ChosenLine {
  const { packet, choice } = moment;
  const decision = facts.findLast((fact) => fact.type === 'decides');
  const types = [...new Set(sent.map(({ type }) => type))];
  const traffic: Traffic = {
    received: received === null ? null : { type: received.type, from: packet!.from },
    hasTimedOut: choice!.type === 'fire',
    becomesLeader: facts.some(({ type }) => type === 'leads'),
    decided: decision === undefined ? null : resultText(decision.value) || String(decision.slot),
    sent: types.map((type) => ({ type, to: sent.filter((one) => one.type === type).map(({ to }) => to) })),
  };
  // The labels tell a new request from a repeated one.
  const labels = [received?.label ?? null, ...sent.map(({ label }) => label)];
  return {
    note: `${received?.type ?? choice!.type}>${types.join()}`,
    params: {},
    line: {
      ...line,
      same: () => JSON.stringify([traffic, labels]),
      say: (_, { nodes }) => strings.traffic(nodes, traffic),
    },
  };
}
