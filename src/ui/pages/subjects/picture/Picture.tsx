/**
 * A small running cluster that shows nodes coloured by state and epoch, and messages in flight. React renders at each
 * event, and messages are animated outside React. The picture pauses when it is off screen or should not move.
 */
import { memo, useEffect, useLayoutEffect, useMemo, useRef, useState, type RefObject } from 'react';
import { surveyScenario, Thumbnail } from '#app/play/scenarios/thumbnail.ts';
import type { StageView } from '#model/stage-view.ts';
import type { Localized } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import type { Millis } from '#model/protocol.ts';
import { linkId, type Packet } from '#model/world.ts';
import { along } from '#ui/run/stage/geometry/lane.ts';
import { lookOfMessage, lookOfNode } from '#ui/run/looks.ts';
import { useReducedMotion } from '#ui/run/stage/motion.ts';
import { useLabState } from '#ui/shared/use-lab.ts';
import { columnsOf, placesFor, SIZE, type Places } from './places.ts';
import styles from './picture.module.css';
import { Client, Message, Routes, Server, Wires } from './marks.tsx';
import { shareFrames } from './turns.ts';

/** The maximum number of messages that fit in a small picture. */
const SEEN = 40;
/** With more messages than this, their labels would cover each other. */
const MAX_LABELS = 4;

function layoutOf(plugin: ProtocolPlugin, preset: ScenarioPreset, view: ProtocolPlugin['views']['en']) {
  const { servers, clients } = preset.scenario;
  const { links, last } = surveyScenario(plugin, preset);
  const store = servers.findLast((id) => lookOfNode(view, last.nodes[id]!, id).store === true);
  const independent = !servers.some((a) => servers.some((b) => links.has(linkId(a, b))));
  const system = view.system?.(preset.scenario, last, last);
  const cluster = view.cluster?.(plugin.observer.initial(preset.scenario));
  const columns = system ? columnsOf(system) : cluster?.areReplicaGroups ? undefined : cluster?.columns;
  // As on the stage, only layers have wires.
  // A monitor pings every node, and those lines would hide the path of a request.
  const wires = new Set(columns === undefined ? [] : links);
  for (const id of system ? servers : []) {
    wires.delete(linkId(id, system!.monitor.id));
    wires.delete(linkId(system!.monitor.id, id));
  }
  return { places: placesFor(servers, clients, { store, independent, columns }), links: wires };
}

export const Picture = memo(function Picture({
  plugin,
  preset,
  paused,
  label,
}: {
  readonly plugin: ProtocolPlugin;
  readonly preset: ScenarioPreset;
  readonly paused: boolean;
  readonly label: string;
}) {
  const view = useLabState(({ language }) => plugin.views[language]);
  const { servers } = preset.scenario;
  const [thumbnail] = useState(() => new Thumbnail(plugin, preset));
  const [{ places, links }] = useState(() => layoutOf(plugin, preset, view));
  const stageView = useStageView(plugin);
  const frame = useRef<SVGSVGElement>(null);
  const [marks] = useState(() => new Map<string, SVGGElement>());
  const { world, observed, packets, runs } = useCluster(thumbnail, { paused, frame, places, marks });
  const spoken = packets.filter((packet) => !lookOfMessage(view, packet).kind.startsWith('heartbeat'));
  const labelled = links.size === 0 && spoken.length <= MAX_LABELS ? spoken : [];
  return (
    <svg
      ref={frame}
      className={styles.picture}
      viewBox={`0 0 ${SIZE.width} ${SIZE.height}`}
      role="img"
      aria-label={label}
      data-runs={runs}
    >
      <Wires places={places} links={links} />
      {links.size === 0 && <Routes lanes={spoken.map(({ from, to }) => places.lane(from, to))} />}
      {packets.map((packet) => (
        <Message
          key={packet.id}
          id={packet.id}
          look={lookOfMessage(view, packet)}
          text={labelled.includes(packet) ? stageView?.message(packet.message)?.text : undefined}
          fromServer={servers.includes(packet.from)}
          marks={marks}
        />
      ))}
      {places.servers.map((place) => (
        <Server
          key={place.id}
          place={place}
          record={world.nodes[place.id]!}
          look={lookOfNode(view, world.nodes[place.id]!, place.id)}
          value={stageView?.server(world.nodes[place.id]!, place.id, observed).values.at(-1)}
        />
      ))}
      {places.clients.map((place) => (
        <Client
          key={place.id}
          place={place}
          record={world.nodes[place.id]!}
          holds={lookOfNode(view, world.nodes[place.id]!, place.id).holds}
        />
      ))}
    </svg>
  );
});

/** Null until it has loaded. The picture shows the servers' roles in the meantime. */
function useStageView(plugin: ProtocolPlugin): StageView | null {
  const language = useLabState((state) => state.language);
  const [views, setViews] = useState<Localized<StageView> | null>(null);
  useEffect(() => {
    plugin.stageView?.().then(setViews, () => undefined);
  }, [plugin]);
  return views?.[language] ?? null;
}

const momentOf = ({ world, observed }: Thumbnail) => ({ world, observed });

interface Drawn {
  readonly paused: boolean;
  readonly frame: RefObject<Element | null>;
  readonly places: Places;
  readonly marks: ReadonlyMap<string, SVGGElement>;
}

/**
 * Returns the cluster's current state. The cluster runs while it is visible. With reduced motion, it stays at a
 * representative event.
 */
function useCluster(thumbnail: Thumbnail, { paused, frame, places, marks }: Drawn) {
  const [{ world, observed }, setMoment] = useState(() => momentOf(thumbnail));
  const seen = useSeen(frame);
  const still = useReducedMotion();
  const runs = seen && !paused && !still;
  const packets = useMemo(
    () => world.packets.filter(({ from, to, reset }) => from !== to && !reset).slice(0, SEEN),
    [world],
  );
  useLayoutEffect(() => put(packets, places, thumbnail.time, marks), [packets, places, thumbnail, marks]);
  useEffect(() => {
    if (!runs) return undefined;
    return shareFrames((elapsed) => {
      const was = thumbnail.world;
      thumbnail.pass(elapsed);
      if (thumbnail.world === was) put(was.packets, places, thumbnail.time, marks);
      else setMoment(momentOf(thumbnail));
    });
  }, [runs, places, thumbnail, marks]);
  useEffect(() => {
    if (!seen || !still) return undefined;
    const end = shareFrames(() => {
      end();
      thumbnail.pose();
      setMoment(momentOf(thumbnail));
    });
    return end;
  }, [seen, still, thumbnail]);
  return { world, observed, packets, runs };
}

/** Moves the message markers to their positions at a given virtual time. */
function put(packets: readonly Packet[], places: Places, time: Millis, marks: ReadonlyMap<string, SVGGElement>): void {
  for (const { id, from, to, sent, due } of packets) {
    const mark = marks.get(id);
    if (mark === undefined) continue;
    const progress = due <= sent ? 1 : Math.max(0, Math.min(1, (time - sent) / (due - sent)));
    // A label keeps to the middle of its lane, clear of the nodes.
    const { x, y } = along(places.lane(from, to), 'labelled' in mark.dataset ? 0.3 + 0.4 * progress : progress);
    mark.setAttribute('transform', `translate(${x.toFixed(1)} ${y.toFixed(1)})`);
  }
}

/** Returns true if any part of the element is on screen. */
function useSeen(element: RefObject<Element | null>): boolean {
  const [seen, setSeen] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => setSeen(entries.at(-1)!.isIntersecting));
    observer.observe(element.current!);
    return () => observer.disconnect();
  }, [element]);
  return seen;
}
