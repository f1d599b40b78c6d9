/** The elements of a small cluster picture. */
import { memo } from 'react';
import { displayWidth } from '#base/display-width.ts';
import type { MessageView, NodeView } from '#model/view.ts';
import type { ShownValue } from '#model/stage-view.ts';
import type { LinkId } from '#model/ids.ts';
import { linkId, type NodeRecord } from '#model/world.ts';
import { Cylinder, Crown, FaultMark } from '#ui/run/stage/glyphs.tsx';
import { Padlock, Sheet } from '#ui/run/stage/storage-glyphs.tsx';
import type { Lane, Place } from '#ui/run/stage/geometry/lane.ts';
import { textWidth } from '#base/text-width.ts';
import { epochColour, paletteColour } from '#app/plugins/epoch-colours.ts';
import styles from './picture.module.css';
import { LARGE_RADIUS, type Places } from './places.ts';

/** Servers smaller than this are too close together for a label under each. */
const MIN_RADIUS_WITH_ROLE = 16;

/** A server with a longer name is drawn wider. */
const MAX_NAME_IN_CIRCLE = 5;

/** Lines join only the nodes that exchange messages in this run. */
export const Wires = memo(function Wires({
  places,
  links,
}: {
  readonly places: Places;
  readonly links: ReadonlySet<LinkId>;
}) {
  const talk = (a: Place, b: Place): boolean => links.has(linkId(a.id, b.id)) || links.has(linkId(b.id, a.id));
  const { servers, clients } = places;
  const isOnlyEntry = (a: Place) => servers.every((b) => b === a || !clients.some((client) => talk(client, b)));
  const lines = servers.flatMap((a, i) => {
    // Lines from clients would cross a large cluster, so there they go only to servers that talk to no other server.
    const showsClients =
      servers.filter(({ x }) => x !== clients[0]?.x).length <= 2 || !servers.some((b) => talk(a, b)) || isOnlyEntry(a);
    const peers = [...servers.slice(i + 1), ...(showsClients ? clients : [])];
    return peers.filter((b) => talk(a, b)).map((b) => `M${a.x} ${a.y}L${b.x} ${b.y}`);
  });
  return <path className={styles.wires} d={lines.join('')} />;
});

/** The paths of the messages in flight. */
export function Routes({ lanes }: { readonly lanes: readonly Lane[] }) {
  return (
    <path className={styles.wires} d={lanes.map(({ from, to }) => `M${from.x} ${from.y}L${to.x} ${to.y}`).join('')} />
  );
}

export const Server = memo(function Server({
  place: { id, x, y, halfWidth: radius },
  record,
  look,
  value,
}: {
  readonly place: Place;
  readonly record: NodeRecord;
  readonly look: NodeView;
  /** The server's latest value, which is shown in place of its role. */
  readonly value: ShownValue | undefined;
}) {
  const down = record.status === 'down';
  const hasRoleInside = radius >= LARGE_RADIUS && look.shape !== 'database' && /^\w{1,9}$/.test(look.role);
  return (
    <g
      className={styles.server}
      transform={`translate(${x} ${y})`}
      style={{ color: epochColour(look.epoch) }}
      data-tone={look.tone}
      data-status={record.status}
    >
      {look.store === true ? (
        <Sheet radius={radius} />
      ) : look.shape === 'database' ? (
        <Cylinder radius={radius * 1.1} />
      ) : id.length > MAX_NAME_IN_CIRCLE ? (
        <ellipse rx={(id.length * CHARACTER_PX) / 2 + 8} ry={radius} />
      ) : (
        <circle r={radius} />
      )}
      <text y={look.shape === 'database' ? 8 : hasRoleInside ? -2 : 4}>{id}</text>
      {hasRoleInside && (
        <text className={styles.inside} y={10}>
          {look.role}
        </text>
      )}
      {radius >= MIN_RADIUS_WITH_ROLE && (
        <Caption
          role={hasRoleInside ? '' : look.role}
          value={look.store === true ? undefined : value}
          radius={radius}
        />
      )}
      {look.tone === 'leading' && !down && <Crown y={-radius - 6} size={6} />}
      {down && record.boots > 0 && <FaultMark kind="crashed" x={radius * 0.75} y={-radius * 0.75} size={8} />}
      {record.status === 'paused' && <FaultMark kind="paused" x={radius * 0.75} y={-radius * 0.75} size={8} />}
    </g>
  );
});

/** The estimated width of one column of a value. */
const CHARACTER_PX = 5.6;
/** Chinese characters become illegible sooner than letters, so they are drawn larger. */
const HAS_CHINESE = /\p{Script=Han}/u;

function Caption({
  role,
  value,
  radius,
}: {
  readonly role: string;
  readonly value: ShownValue | undefined;
  readonly radius: number;
}) {
  const width = displayWidth(value?.text ?? '') * CHARACTER_PX + 12;
  const room = radius > MIN_RADIUS_WITH_ROLE ? 110 : 60;
  if (value === undefined || value.state === 'none' || width > room)
    return (
      <text className={styles.role} data-dense={HAS_CHINESE.test(role)} y={radius + 15}>
        {role}
      </text>
    );
  return (
    <g
      className={styles.value}
      style={{ color: paletteColour(value.colour) }}
      data-state={value.state}
      data-dense={HAS_CHINESE.test(value.text)}
    >
      <rect x={-width / 2} y={radius + 4} width={width} height={15} rx={4} />
      <text y={radius + 15}>{value.text}</text>
    </g>
  );
}

export const Client = memo(function Client({
  place: { id, x, y, halfWidth, halfHeight },
  record,
  holds,
}: {
  readonly place: Place;
  readonly record: NodeRecord;
  readonly holds: NodeView['holds'];
}) {
  return (
    <g className={styles.client} transform={`translate(${x} ${y})`} data-status={record.status}>
      <rect x={-halfWidth} y={-halfHeight} width={2 * halfWidth} height={2 * halfHeight} rx={6} />
      <text y={4}>{id}</text>
      {holds !== undefined && <Padlock x={-halfWidth} y={-halfHeight} size={9} closed={holds.sure} />}
    </g>
  );
});

export const Message = memo(function Message({
  id,
  look,
  text,
  fromServer,
  marks,
}: {
  readonly id: string;
  readonly look: MessageView;
  /** Without it, the message is a dot. */
  readonly text: string | undefined;
  readonly fromServer: boolean;
  readonly marks: Map<string, SVGGElement>;
}) {
  const client = look.kind === 'client';
  const thin = look.kind === 'heartbeat' || look.kind === 'heartbeatReply';
  const hollow = look.kind === 'reply' || look.kind === 'heartbeatReply' || (client && fromServer);
  const size = thin ? 3 : 5;
  const set = (element: SVGGElement): (() => void) => {
    marks.set(id, element);
    return () => void marks.delete(id);
  };
  return (
    <g
      ref={set}
      className={styles.message}
      style={{ color: client ? 'var(--ink-soft)' : epochColour(look.epoch) }}
      data-hollow={hollow}
      data-labelled={text === undefined ? undefined : true}
    >
      {text !== undefined ? (
        <Pill text={text} />
      ) : client || look.kind === 'snapshot' ? (
        <rect x={-size} y={-size} width={2 * size} height={2 * size} rx={2} />
      ) : (
        <circle r={size} />
      )}
    </g>
  );
});

function Pill({ text }: { readonly text: string }) {
  const fontSize = HAS_CHINESE.test(text) ? 14 : 10.5;
  const width = textWidth(text, fontSize) + 12;
  return (
    <>
      <rect x={-width / 2} y={-10} width={width} height={20} rx={10} />
      <text fontSize={fontSize}>{text}</text>
    </>
  );
}
