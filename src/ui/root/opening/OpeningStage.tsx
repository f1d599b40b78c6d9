/**
 * The stage of the introduction: three large servers with their timers, their messages and the values on their disks.
 */
import { useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { IntroPlayer } from '#app/learn/guide/intro-player.ts';
import type { Branch } from '#app/run/branch.ts';
import { momentOf, type LabState } from '#app/state.ts';
import type { LogCell, LogRow } from '#model/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import { linkId, type World } from '#model/world.ts';
import { flightsAt } from '#ui/run/stage/messages/flight.ts';
import { longestTimeout } from '#ui/run/stage/nodes/longest.ts';
import { MotionContext, useMotion } from '#ui/run/stage/motion.ts';
import { useSize } from '#ui/shared/hooks/use-size.ts';
import { useLabState, useView, useStrings } from '#ui/shared/use-lab.ts';
import type { Size } from '#ui/shared/drawing/size.ts';
import { layoutOpening, type Layout } from './layout.ts';
import { Message } from './Message.tsx';
import styles from './OpeningStage.module.css';
import { pressServer } from './press.ts';
import { Server } from './Server.tsx';
import { openingStrings } from './strings/en.ts';

type ClientPlaces = { readonly [client: NodeId]: NodeId };

/**
 * The server beside which each client is drawn. Like its requests, a client moves only when the leader changes. Places
 * the first client beside the leader. If there is a second leader, the second client is placed beside it.
 */
function clientPlacesAfter(seats: ClientPlaces, { plugin, scenario }: Branch, { nodes }: World): ClientPlaces {
  const epochs = scenario.servers.map((id) => {
    const { state, status } = nodes[id]!;
    return [id, state === null || status !== 'up' ? null : plugin.protocol.leads(state)] as const;
  });
  const leaders = epochs.filter(([, epoch]) => epoch !== null).toSorted(([, a], [, b]) => a! - b!);
  const [first, second] = scenario.clients;
  const taken = Object.values(seats);
  const free = leaders.map(([id]) => id).filter((id) => !taken.includes(id));
  if (first === undefined || free[0] === undefined) return seats;
  const stays = leaders.some(([id]) => id === seats[first]);
  if (!stays) return { ...seats, [first]: free[0] };
  return second === undefined ? seats : { ...seats, [second]: free[0] };
}

/** How many of its latest values a server shows. */
const SHOWN = 3;

export function OpeningStage({ player }: { readonly player: IntroPlayer }) {
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const motion = useMotion();
  return (
    <div ref={frame} className={styles.stage}>
      {size !== null && (
        <MotionContext value={motion}>
          <Picture size={size} player={player} />
        </MotionContext>
      )}
    </div>
  );
}

function Picture({ size, player }: { readonly size: Size; readonly player: IntroPlayer }) {
  const strings = useStrings(openingStrings);
  const { branch, cursor } = useLabState((state) => ({ branch: state.branch, cursor: state.cursor }));
  const { world } = useLabState(momentOf);
  const view = useView();
  const { servers } = branch.scenario;
  const seats = useSeats(branch, world);
  const layout = useMemo(() => layoutOpening(size, servers, seats), [size, servers, seats]);
  const flights = useMemo(() => flightsAt(branch, cursor), [branch, cursor]);
  const stored = useMemo(() => storedIn(view, branch, cursor), [view, branch, cursor]);
  const { places } = layout;
  const known = flights.filter(({ packet: { from, to } }) => places[from] !== undefined && places[to] !== undefined);
  return (
    <>
      <svg className={styles.svg} width={size.width} height={size.height} role="group" aria-label={strings.stage}>
        <Wires
          layout={layout}
          servers={servers}
          seats={seats}
          cut={(a, b) => world.links[linkId(a, b)]?.cut === true}
        />
        {known.map((flight) => {
          const look = view.message(flight.packet.message);
          const text = player.guide.plainly?.(flight.packet.message) ?? null;
          return <Message key={flight.packet.id} flight={flight} look={look} strings={text} layout={layout} />;
        })}
        {servers.map((id) => {
          const record = world.nodes[id]!;
          const look = view.node(record, id);
          const longest = look.timer === null ? 1 : longestTimeout(branch.moments, cursor, look.timer);
          return (
            <Pressable
              key={id}
              id={id}
              player={player}
              server={{ id, record, look, longest, layout, stored: stored(id) }}
            />
          );
        })}
      </svg>
      <Acts player={player} layout={layout} />
    </>
  );
}

/** A server that can be pressed to answer a question or to perform an action. */
function Pressable({
  id,
  player,
  server,
}: {
  readonly id: NodeId;
  readonly player: IntroPlayer;
  readonly server: Omit<React.ComponentProps<typeof Server>, 'chosen' | 'press' | 'covered'>;
}) {
  const { question, answer, offers } = useStore(player.store);
  const option = question?.options.indexOf(id) ?? -1;
  const offer = offers.find(({ node }) => node === id);
  const pressed = option >= 0 || offer !== undefined ? () => pressServer(player, id) : null;
  return (
    <Server {...server} chosen={answer !== null && answer === option} press={pressed} covered={offer !== undefined} />
  );
}

/** Draws each action's button on the server that it applies to. */
function Acts({ player, layout }: { readonly player: IntroPlayer; readonly layout: Layout }) {
  const { offers } = useStore(player.store);
  return offers.map((offer) => {
    const place = offer.node === null ? undefined : layout.places[offer.node];
    if (place === undefined) return null;
    return (
      <button
        key={`${offer.action} ${offer.node}`}
        type="button"
        className={styles.act}
        data-next
        style={{ left: place.x, top: place.y + layout.radius * 0.36 }}
        aria-label={`${offer.text} ${offer.node}`}
        onClick={() => void player.act(offer)}
      >
        {offer.text}
      </button>
    );
  });
}

/** Draws the links between servers, and each client with the link to its server. */
function Wires({
  layout: { places, radius },
  servers,
  seats,
  cut,
}: {
  readonly layout: Layout;
  readonly servers: readonly NodeId[];
  readonly seats: ClientPlaces;
  readonly cut: (a: NodeId, b: NodeId) => boolean;
}) {
  const strings = useStrings(openingStrings);
  const line = (a: NodeId, b: NodeId) => ({
    x1: places[a]!.x,
    y1: places[a]!.y,
    x2: places[b]!.x,
    y2: places[b]!.y,
  });
  return (
    <>
      {servers.flatMap((a, i) =>
        servers
          .slice(i + 1)
          .map((b) => <line key={a + b} className={styles.wire} data-cut={cut(a, b)} {...line(a, b)} />),
      )}
      {Object.entries(seats).map(([client, server]) => {
        const { x, y, halfWidth, halfHeight } = places[client]!;
        return (
          <g key={client} className={styles.client}>
            <line {...line(client, server)} />
            <rect x={x - halfWidth} y={y - halfHeight} width={2 * halfWidth} height={2 * halfHeight} rx={8} />
            <text x={x} y={y} fontSize={Math.max(13, radius * 0.25)}>
              {strings.client}
            </text>
          </g>
        );
      })}
    </>
  );
}

/** Clients appear when the first request is sent. */
function useSeats(branch: LabState['branch'], world: ReturnType<typeof momentOf>['world']): ClientPlaces {
  const asked = useLabState(({ branch: { histories }, cursor }) => histories[cursor]!.operations.length > 0);
  const [seats, setSeats] = useState<ClientPlaces>({});
  const next = asked ? clientPlacesAfter(seats, branch, world) : seats;
  if (next !== seats) setSeats(next);
  return next;
}

function storedIn(
  view: ReturnType<typeof useView>,
  branch: LabState['branch'],
  cursor: number,
): (id: NodeId) => readonly LogCell[] {
  const panel = view
    .panels(branch.moments[cursor]!, branch.checkStates[cursor]!.observed)
    .find(({ type }) => type === 'logs');
  const rows: readonly LogRow[] = panel?.type === 'logs' ? panel.rows : [];
  return (id) =>
    (rows.find(({ node }) => node === id)?.cells ?? []).filter(({ write }) => write !== undefined).slice(-SHOWN);
}
