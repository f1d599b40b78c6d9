/** One lane per node, with the roles and terms that it passes through. */
import { epochInk, paletteColour } from '#app/plugins/epoch-colours.ts';
import { rosterOf } from '#app/plugins/plugin-view.ts';
import { clientsOf } from '#app/run/branch.ts';
import { isCut } from '#app/run/sides.ts';
import { cachedPerObject } from '#base/maps.ts';
import type { NodeId } from '#model/protocol.ts';
import { serversIn } from '#model/servers.ts';
import { isBlockedByDisk } from '#model/slow-disk.ts';
import type { Moment, NodeRecord } from '#model/world.ts';
import { between, type Excerpt } from './excerpt.ts';
import type { Message } from './messages.ts';

interface LaneLook {
  readonly shape: 'line' | 'leading' | 'seeking' | 'blocked' | 'paused' | 'down';
  readonly colour: string;
  readonly role: string;
  /** For example "term 2", or ''. */
  readonly epoch: string;
}

/** How a lane looks from this event on. */
export interface LaneState extends LaneLook {
  readonly seq: number;
}

export interface Lane {
  readonly id: NodeId;
  readonly name: string;
  readonly isClient: boolean;
  readonly site?: string;
  readonly states: readonly LaneState[];
}

const PLAIN: LaneLook = { shape: 'line', colour: epochInk(null), role: '', epoch: '' };

export const isBar = ({ shape }: LaneState): boolean => shape !== 'line' && shape !== 'down';

/** The servers and then the clients. A spare server has a lane only if something happens to it. */
export function listLanes(excerpt: Excerpt, messages: readonly Message[]): readonly Lane[] {
  const { branch, tracks, rounds, start, end, horizon } = excerpt;
  const cluster = tracks.view.cluster?.(branch.checkStates[horizon]!.observed);
  const servers = cluster?.servers ?? serversIn(branch.moments[end]!.world, branch.scenario);
  const narrated = rounds.flatMap(({ events }) => events);
  const members = [start - 1, end].flatMap((seq) => rosterOf(branch, branch.moments[seq]!.world).members);
  const talking = new Set(messages.flatMap(({ from, to, isQuiet }) => (isQuiet ? [] : [from, to])));
  const isAffected = (id: NodeId, { node, world }: Moment): boolean =>
    node === id || world.nodes[id]?.status === 'paused' || members.every((member) => isCut(world.links, id, member));
  const takesPart = (id: NodeId): boolean =>
    members.includes(id) || talking.has(id) || narrated.some((seq) => isAffected(id, branch.moments[seq]!));
  const nodes = [...servers.filter(takesPart), ...clientsOf(branch, horizon)];
  return tracks.lanes
    .filter(({ id }) => nodes.includes(id))
    .map(({ id, label, client, site, segments }) => {
      // The stage's word for a role can change without a new segment.
      const steps = narrated.filter((seq) => branch.moments[seq]!.node === id);
      const events = new Set([
        start - 1,
        ...between(segments, start, end).map(({ seq }) => seq),
        ...steps,
        ...diskEventsOf(excerpt, id),
      ]);
      const states = [...events]
        .sort((a, b) => a - b)
        .map((seq) => ({ seq, ...lookAt(excerpt, id, client, seq) }))
        .filter((state, index, all) => index === 0 || !looksAlike(state, all[index - 1]!));
      return { id, name: label, isClient: client, ...(site && { site }), states };
    });
}

/** The events at which a server begins or ceases to wait for its disk. Most of them are not narrated. */
function diskEventsOf({ branch: { moments }, start, end }: Excerpt, id: NodeId): readonly number[] {
  const events: number[] = [];
  for (let seq = start; seq <= end; seq++)
    if (isBlockedByDisk(moments[seq]!.world.nodes[id]) !== isBlockedByDisk(moments[seq - 1]!.world.nodes[id]))
      events.push(seq);
  return events;
}

function looksAlike(a: LaneLook, b: LaneLook): boolean {
  return a.shape === b.shape && a.colour === b.colour && a.role === b.role && a.epoch === b.epoch;
}

function lookAt(excerpt: Excerpt, id: NodeId, isClient: boolean, seq: number): LaneLook {
  const { branch, strings } = excerpt;
  const record = branch.moments[seq]!.world.nodes[id];
  if (record === undefined || record.boots === 0) return PLAIN;
  const { status } = record;
  if (status !== 'up') return { shape: status, colour: 'var(--warn)', role: strings.statuses[status], epoch: '' };
  if (isClient) return PLAIN;
  if (isBlockedByDisk(record))
    return { shape: 'paused', colour: 'var(--warn)', role: strings.statuses.waitsForDisk, epoch: '' };
  const known = knownLooks(excerpt.tracks);
  const key = `${seq} ${id}`;
  if (!known.has(key)) known.set(key, lookOfServer(excerpt, record, id, seq));
  return known.get(key)!;
}

/** The page makes a new layout after every round, and a server's summary can take as long as reading its log. */
const knownLooks = cachedPerObject(() => new Map<string, LaneLook>());

function lookOfServer(excerpt: Excerpt, record: NodeRecord, id: NodeId, seq: number): LaneLook {
  const { branch, tracks, stage, language, strings } = excerpt;
  const words = branch.plugin.strings[language];
  const look = tracks.view.node(record, id);
  if (look.isProspective) return { ...PLAIN, shape: 'seeking', role: strings.prospectiveLeader };
  const { tone } = look;
  const { role = look.role, outcome, colour } = stage.server(record, id, branch.checkStates[seq]!.observed);
  const epoch = tracks.view.coloursMeanServers === true ? 0 : (look.epoch ?? 0);
  const shape = tone === 'leading' || tone === 'seeking' || (tone === 'blocked' && role !== '') ? tone : 'line';

  return {
    shape,
    colour: tracks.view.coloursMeanServers === true ? paletteColour(colour ?? undefined) : epochInk(epoch),
    role: shape === 'line' && outcome != null ? strings.outcomes[outcome] : role,
    epoch: epoch > 0 && tracks.view.epochsRise === true ? `${words.epoch} ${words.epochText(epoch)}` : '',
  };
}
