/**
 * The data that both timelines draw: lanes, arrows, bars, bands and flags, each in time order. It is built incrementally
 * from a branch's moments, and adding a moment takes constant time however long the run is.
 */
import { clientsOf, isAttached, type Branch } from '#app/run/branch.ts';
import { bySide } from '#app/run/sides.ts';
import { clusterOf } from '#app/plugins/plugin-view.ts';
import type { Focus } from '#model/focus.ts';
import { sitesIn } from '#model/sites.ts';
import type { CommandLanguage } from '#model/spec.ts';
import type { Millis, NodeId, OpId, Outcome, Plain } from '#model/protocol.ts';
import type { Tone } from '#model/panels/panels.ts';
import type { MessageView, View } from '#model/view.ts';
import type { PacketId } from '#model/ids.ts';
import type { Loss, Moment, NodeRecord, Packet, World } from '#model/world.ts';
import { labelInPageNotation } from '#app/plugins/page-notation.ts';
import { Density } from './density.ts';
import { bandOf, flagOf, type Band, type Flag } from './faults.ts';
import { lastAt, Spans } from './spans.ts';
import { updateServerFaults, type ServerFault } from './server-faults.ts';

export interface Point {
  readonly seq: number;
  readonly at: Millis;
}

/** A node's appearance from this point until the next segment of its lane. */
export interface Segment extends Point {
  readonly status: NodeRecord['status'] | 'unborn';
  readonly tone: Tone;
  readonly epoch: number | null;
  readonly role: string;
}

export interface Lane {
  readonly id: NodeId;
  readonly label: string;
  readonly client: boolean;
  /** Clients have none, because they can move. */
  readonly site?: string | undefined;
  readonly segments: Segment[];
}

/** A message, from its sending to its delivery or loss. `from` and `to` are lane indices. */
export interface Arrow extends Pick<MessageView, 'type' | 'label' | 'kind' | 'answer' | 'epoch'> {
  readonly from: number;
  readonly to: number;
  readonly index: number;
  /** The event at which it appeared. For a duplicate, that is later than its sending. */
  readonly began: number;
  /** The packet's latest state. It may still be delayed. */
  packet: Packet;
  end: (Point & { readonly why: 'received' | Loss['why'] }) | null;
  /** Where it was held, if it ever was. */
  held: Point | null;
}

export interface Bar {
  readonly op: OpId;
  readonly lane: number;
  readonly command: string;
  readonly invoked: Point;
  readonly index: number;
  /** The bar's index among the client's concurrent operations, starting at 0. */
  readonly level: number;
  returned: (Point & { readonly outcome: Outcome; readonly result: Plain }) | null;
}

/** An election or a decision that is labelled on the diagram. */
export interface LabelledPoint extends Point {
  readonly lane: number;
  readonly kind: 'leads' | 'decides';
  /** The leader's epoch, or the slot that was decided. */
  readonly number: number;
  readonly epoch: number;
}

/** `property` is null if the clients' consistency guarantee was violated. */
export interface Violation extends Point {
  readonly property: string | null;
}

export interface Tracks {
  readonly view: View;
  /** If set, everything else is left out. */
  readonly focus: Focus | null;
  readonly commands: CommandLanguage;
  readonly lanes: readonly Lane[];
  readonly laneOf: ReadonlyMap<NodeId, number>;
  readonly arrows: Spans<Arrow>;
  readonly bars: Spans<Bar>;
  readonly bands: Spans<Band>;
  readonly troubles: Spans<ServerFault>;
  readonly flags: Flag[];
  readonly leads: LabelledPoint[];
  readonly decisions: LabelledPoint[];
  readonly violations: Violation[];
  readonly density: Density;
  readonly open: {
    readonly arrows: Map<PacketId, Arrow>;
    readonly bars: Map<OpId, Bar>;
    band: Band | null;
    readonly troubles: Map<NodeId, ServerFault>;
    readonly slots: Set<number>;
  };
  /** The number of moments processed so far. */
  length: number;
}

export function emptyTracks(branch: Branch, view: View, focus: Focus | null = null): Tracks {
  const [{ servers }, clients] = [clusterOf(branch), clientsOf(branch)];
  const { nodes } = branch.moments[0]!.world;
  const sites = sitesIn(branch.moments.at(-1)!.world.network);
  const bySite = bySide(
    servers.map((node) => ({ node })),
    {},
    sites,
  ).map(({ row }) => row.node);
  const lanes = (focus?.nodes ?? [...bySite, ...clients]).map((id): Lane => ({
    id,
    label: (nodes[id] && view.node(nodes[id], id).label) ?? id,
    client: clients.includes(id),
    site: clients.includes(id) ? undefined : sites?.of[id],
    segments: [],
  }));
  return {
    view,
    focus,
    commands: branch.plugin.commands,
    lanes,
    laneOf: new Map(lanes.map(({ id }, index) => [id, index])),
    arrows: new Spans(),
    bars: new Spans(),
    bands: new Spans(),
    troubles: new Spans(),
    flags: [],
    leads: [],
    decisions: [],
    violations: [],
    density: new Density(lanes.length),
    open: { arrows: new Map(), bars: new Map(), band: null, troubles: new Map(), slots: new Set() },
    length: 0,
  };
}

const known = new WeakMap<readonly Moment[] | Focus, Tracks>();

/** Returns the tracks that have been built for a branch so far. The cache is keyed by its focus or its array of moments. */
export function tracksOf(branch: Branch, view: View, focus: Focus | null = null): Tracks {
  const found = known.get(focus ?? branch.moments);
  const lanes = focus?.nodes.length ?? clusterOf(branch).servers.length + clientsOf(branch).length;
  if (found?.view === view && found.lanes.length === lanes) return found;
  const fresh = emptyTracks(branch, view, focus);
  known.set(focus ?? branch.moments, fresh);
  return fresh;
}

/** Processes the moments of a branch up to `length`. */
export function extendTracks(tracks: Tracks, branch: Branch, length: number): void {
  for (; tracks.length < length; tracks.length++) {
    const moment = branch.moments[tracks.length]!;
    const before = branch.moments[tracks.length - 1];
    takeIn(tracks, moment, before?.world ?? null);
    const flag = before === undefined ? null : flagOf(moment, before.world);
    // A workload's requests would bury the faults; their bars show them.
    if (flag !== null && !(isAttached(branch) && moment.choice?.type === 'request')) tracks.flags.push(flag);
    violations(tracks, branch, tracks.length);
  }
  violatedGuarantee(tracks, branch);
}

function takeIn(tracks: Tracks, moment: Moment, was: World | null): void {
  const { world, node } = moment;
  for (const lane of tracks.lanes) {
    if (was !== null && world.nodes[lane.id] === was.nodes[lane.id]) continue;
    relook(tracks, lane, world);
    const record = world.nodes[lane.id];
    if (!lane.client && record !== undefined)
      updateServerFaults(tracks.troubles, tracks.open.troubles, lane.id, record, world.now);
  }
  endArrows(tracks, moment);
  if (was === null || world.packets !== was.packets) beginArrows(tracks, world);
  if (moment.choice !== null && 'packet' in moment.choice) alterArrow(tracks, moment.choice.packet, world);
  if (was !== null && world.links !== was.links) changeBand(tracks, moment);
  const lane = tracks.laneOf.get(node ?? '');
  if (lane === undefined || tracks.focus?.hasEvent(moment) === false) return;
  tracks.density.add(lane, world.now);
  claims(tracks, moment, lane);
}

function relook(tracks: Tracks, lane: Lane, world: World): void {
  const record = world.nodes[lane.id];
  const look = record === undefined || record.status === 'down' ? null : tracks.view.node(record, lane.id);
  const status = record === undefined || (record.status === 'down' && record.boots === 0) ? 'unborn' : record.status;
  const { role, tone, epoch } = look ?? { role: '', tone: 'idle' as const, epoch: null };
  const last = lane.segments.at(-1);
  if (last?.status === status && last.tone === tone && last.epoch === epoch && last.role === role) return;
  lane.segments.push({ seq: world.seq, at: world.now, status, tone, epoch, role });
}

function endArrows(tracks: Tracks, { packet, losses, world }: Moment): void {
  for (const loss of losses) {
    if (tracks.focus?.hasPacket(loss.packet) === false) continue;
    const arrow = tracks.open.arrows.get(loss.packet.id) ?? beginArrow(tracks, loss.packet, world.now);
    endArrow(tracks, arrow, { seq: world.seq, at: world.now, why: loss.why });
  }
  const arrived = packet === null ? undefined : tracks.open.arrows.get(packet.id);
  if (arrived !== undefined) endArrow(tracks, arrived, { seq: world.seq, at: world.now, why: 'received' });
}

/** New packets come after all known ones in the list. */
function beginArrows(tracks: Tracks, world: World): void {
  const { focus } = tracks;
  const packets = focus === null ? world.packets : world.packets.filter((packet) => focus.hasPacket(packet));
  let first = packets.length;
  while (first > 0 && !tracks.open.arrows.has(packets[first - 1]!.id)) first--;
  for (const packet of packets.slice(first)) beginArrow(tracks, packet, world.now);
}

function beginArrow(tracks: Tracks, packet: Packet, now: Millis): Arrow {
  const { type, label, kind, answer, epoch } = tracks.view.message(packet.message);
  const arrow: Arrow = {
    type,
    label: labelInPageNotation(label, packet.message),
    kind,
    answer,
    epoch,
    from: tracks.laneOf.get(packet.from)!,
    to: tracks.laneOf.get(packet.to)!,
    index: tracks.arrows.items.length,
    began: tracks.length,
    packet,
    end: null,
    held: null,
  };
  tracks.arrows.push(arrow, now, Infinity);
  tracks.open.arrows.set(packet.id, arrow);
  return arrow;
}

function endArrow(tracks: Tracks, arrow: Arrow, end: Arrow['end'] & object): void {
  arrow.end = end;
  tracks.open.arrows.delete(arrow.packet.id);
  tracks.arrows.close(arrow.index, Math.max(end.at, arrow.packet.due));
}

function alterArrow(tracks: Tracks, id: PacketId, world: World): void {
  const arrow = tracks.open.arrows.get(id);
  const packet = world.packets.find((candidate) => candidate.id === id);
  if (arrow === undefined || packet === undefined) return;
  if (packet.held && !arrow.packet.held) arrow.held = { seq: world.seq, at: world.now };
  arrow.packet = packet;
}

function changeBand(tracks: Tracks, moment: Moment): void {
  const { open, bands } = tracks;
  const { now } = moment.world;
  if (open.band !== null) {
    open.band.end = now;
    bands.close(open.band.index, now);
  }
  open.band = bandOf(moment, bands.items.length, open.band);
  if (open.band !== null) bands.push(open.band, now, Infinity);
}

function claims(tracks: Tracks, { effects, world }: Moment, lane: number): void {
  const point = { seq: world.seq, at: world.now };
  for (const effect of effects) {
    if (effect.type === 'invoke') invoke(tracks, point, lane, effect.op, effect.command);
    else if (effect.type === 'reply') answer(tracks, point, effect.op, effect.outcome, effect.result);
    else if (effect.type === 'fact' && effect.fact.type === 'leads') {
      tracks.leads.push({ ...point, lane, kind: 'leads', number: effect.fact.epoch, epoch: effect.fact.epoch });
    } else if (
      effect.type === 'fact' &&
      effect.fact.type === 'decides' &&
      effect.fact.slot > 0 &&
      tracks.view.decisionsAreRoutine !== true &&
      !tracks.open.slots.has(effect.fact.slot)
    ) {
      tracks.open.slots.add(effect.fact.slot);
      tracks.decisions.push({ ...point, lane, kind: 'decides', number: effect.fact.slot, epoch: effect.fact.epoch });
    }
  }
}

/** A busy run has hundreds of open requests. The focus shows any one of them. */
const MOST_LEVELS = 3;

function invoke(tracks: Tracks, invoked: Point, lane: number, op: OpId, command: Plain): void {
  if (tracks.focus !== null && tracks.focus.request?.id !== op) return;
  const taken = new Set([...tracks.open.bars.values()].filter((bar) => bar.lane === lane).map(({ level }) => level));
  let level = 0;
  while (taken.has(level)) level++;
  if (tracks.view.focus !== undefined && level >= MOST_LEVELS) return;
  const bar: Bar = {
    op,
    lane,
    command: tracks.commands.print(command),
    invoked,
    index: tracks.bars.items.length,
    level,
    returned: null,
  };
  tracks.bars.push(bar, invoked.at, Infinity);
  tracks.open.bars.set(op, bar);
}

function answer(tracks: Tracks, point: Point, op: OpId, outcome: Outcome, result: Plain): void {
  const bar = tracks.open.bars.get(op);
  if (bar === undefined) return;
  bar.returned = { ...point, outcome, result };
  tracks.open.bars.delete(op);
  // An operation with an unknown outcome may take effect at any later time, so its bar has no end.
  if (outcome !== 'unknown') tracks.bars.close(bar.index, point.at);
}

function violations(tracks: Tracks, branch: Branch, seq: number): void {
  const before = branch.checkStates[seq - 1]?.violated.length ?? 0;
  const { violated } = branch.checkStates[seq]!;
  for (const { property } of violated.slice(before))
    tracks.violations.push({ seq, at: branch.moments[seq]!.world.now, property });
}

/** Records a violation of the clients' guarantee, which may be detected long after it happened. */
function violatedGuarantee(tracks: Tracks, { promises, moments }: Branch): void {
  const seq = promises[tracks.length - 1] ?? null;
  if (seq === null || tracks.violations.some(({ property }) => property === null)) return;
  tracks.violations.push({ seq, at: moments[seq]!.world.now, property: null });
  tracks.violations.sort((a, b) => a.seq - b.seq);
}

/** Returns a lane's segment at a time, ignoring moments after `seq`. */
export function segmentAt({ segments }: Lane, time: Millis, seq = Infinity): Segment | null {
  let index = lastAt(segments, time);
  while (index >= 0 && segments[index]!.seq > seq) index--;
  return segments[index] ?? null;
}
