/** Finds the one thing that is worth telling about an event. */
import { viewOf } from '#app/plugins/plugin-view.ts';
import type { History } from '#checks/history.ts';
import type { CheckState } from '#checks/properties.ts';
import type { NodeId, OpId, Params } from '#model/protocol.ts';
import type { Line, Reply, Scene, RoundTable, Weight } from '#model/story/story.ts';
import type { Moment, World } from '#model/world.ts';
import { CLIENT_SENDS, nameOfCause, replyLine, requestLine, withStaleness } from './common-lines.ts';
import { fallbackLine, type ChosenLine } from './fallback.ts';
import type { Voice } from './voice.ts';

/** What is narrated about one event. */
export interface Beat extends ChosenLine {
  readonly seq: number;
  readonly node: NodeId;
  /** The node whose attempt this belongs to: the sender of the request that gets a response, or else the node itself. */
  readonly owner: NodeId;
  /** Beats of one round with the same key share a sentence. */
  readonly key: string;
  readonly scene: Scene;
  /** It is a main event or fails a check, so its sentence is never left out. */
  readonly isDecisive?: true;
  /** It is about one of the traffic's reads, so it is never news, and is shown only if its round has nothing else. */
  readonly isProbe?: true;
  /** A sentence that precedes its own, and says that its message is a copy. */
  readonly opening?: string;
  /** What the server did in another of its roles in the same event. */
  readonly otherRole?: Beat;
}

/** The clients' operations in progress. It is replaced instead of changed, because scenes refer to it. */
export type Pending = readonly {
  readonly op: OpId;
  readonly client: NodeId;
  readonly command: string;
  readonly began: number;
}[];

/** What the checkers have recorded up to and including an event. */
export interface Recorded {
  readonly history: History;
  readonly checkState: CheckState;
}

/** How the user's actions bear on an event. */
export type Attention = Pick<Scene, 'isAwaited' | 'missed'>;

export const RANK: { readonly [weight in Weight]: number } = { detail: 1, step: 2, result: 3 };

/** Takes the place of a note's name for the end of a client's operation. */
const REPLY = '(reply)';

export const isReply = ({ note }: Beat): boolean => note === REPLY;

/** True for what a node does of its own accord, as opposed to a response or the end of a client's operation. */
export const isStep = (beat: Beat): boolean => beat.line.weight !== 'detail' && !isReply(beat);

export function beatOf(
  voice: Voice,
  moment: Moment,
  was: World,
  pending: Pending,
  { history, checkState }: Recorded,
  attention: Attention,
): Beat | null {
  const { roundTable } = voice;
  const { effects, world } = moment;
  if (roundTable !== null && !effects.some(({ type }) => type === 'note' || type === 'reply')) return null;
  const node = moment.node!;
  const scene: Scene = {
    scenario: voice.scenario,
    moment,
    was,
    world,
    node,
    state: world.nodes[node]!.state ?? was.nodes[node]!.state,
    observed: checkState.observed,
    ...attention,
    also: (note) => effects.flatMap((one) => (one.type === 'note' && one.note === note ? [one.with] : []))[0],
    commandOf: (id) => pending.findLast(({ op, client }) => op === id || client === id)?.command ?? null,
  };
  const only = replyIn(voice, scene, history) ?? (roundTable === null ? fallbackLine(voice, scene) : null);
  if (only !== null || roundTable === null) return only && toBeat(voice, only, scene);
  const [main, ...others] = listedLines(voice, roundTable, scene);
  if (main === undefined) return null;
  const other = others.find(({ line }) => line.isSeparateRole);
  return { ...toBeat(voice, main, scene), ...(other && { otherRole: toBeat(voice, other, scene) }) };
}

function toBeat({ plugin, language }: Voice, { note, params, line }: ChosenLine, scene: Scene): Beat {
  const { node, world } = scene;
  const { packet } = scene.moment;
  const kind = packet === null || packet.reset === true ? null : viewOf(plugin, language).message(packet.message).kind;
  const isResponse = line.weight === 'detail' && (kind === 'request' || kind === 'heartbeat' || kind === 'snapshot');
  const key = `${note} ${JSON.stringify(line.same === undefined ? params : line.same(params, scene))}`;
  return { note, params, line, seq: world.seq, node, owner: isResponse ? packet!.from : node, key, scene };
}

function replyIn(voice: Voice, scene: Scene, history: History): ChosenLine | null {
  for (const effect of scene.moment.effects) {
    if (effect.type !== 'reply') continue;
    const { op, outcome, result } = effect;
    const command = scene.commandOf(op);
    // A run that begins at a checkpoint does not know the operations that began before it.
    if (command === null) continue;
    const reply: Reply = { op, command, outcome, result };
    const own = voice.roundTable?.reply?.(reply, scene);
    const line = own === undefined ? replyLine(voice, reply, history) : own;
    if (line !== null && line.skip?.(reply, scene) !== true)
      return { note: REPLY, params: reply, line: withStaleness(voice, line, reply, history) as Line };
  }
  return null;
}

/** The lines for an event's notes, with the heaviest first. */
function listedLines(voice: Voice, roundTable: RoundTable, scene: Scene): readonly ChosenLine[] {
  const lines: ChosenLine[] = [];
  for (const effect of scene.moment.effects) {
    if (effect.type !== 'note') continue;
    const { note, with: params } = effect;
    const line = lineOf(voice, roundTable, note, params, scene);
    if (line !== null && line.skip?.(params, scene) !== true) lines.push({ note, params, line });
  }
  return lines.toSorted((a, b) => RANK[b.line.weight] - RANK[a.line.weight]);
}

function lineOf(voice: Voice, roundTable: RoundTable, note: string, params: Params, scene: Scene): Line | null {
  const entry = Object.hasOwn(roundTable.lines, note) ? roundTable.lines[note] : undefined;
  if (entry !== undefined) return typeof entry === 'function' ? entry(params, scene) : entry;
  if (roundTable.ignores?.(note) === true) return null;
  if (note === CLIENT_SENDS) return requestLine(voice, params, scene);
  if (voice.plugin.notes[note]?.notable !== true) return null;
  const name = nameOfCause(voice, scene);
  return scene.moment.choice!.type === 'fire' ? { name, weight: 'step', retry: true } : { name, weight: 'step' };
}
