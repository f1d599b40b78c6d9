/** The accessible names of the elements on the stage, which follow the text that is drawn in them. */
import type { ProtocolStrings } from '#model/protocol-strings.ts';
import type { NodeView } from '#model/view.ts';
import type { Link, NodeRecord } from '#model/world.ts';
import type { StageStrings } from './strings/en.ts';

export function serverName(
  strings: StageStrings,
  protocolStrings: ProtocolStrings,
  id: string,
  record: NodeRecord,
  look: NodeView,
): readonly string[] {
  const role = record.status === 'down' ? null : look.role;
  const states = [stateName(strings, record), diskName(strings, record)];
  return [id, role, ...states, epochName(protocolStrings, look)].filter((part) => part !== null);
}

/** Returns a text such as 'term 3', or null if the node or message has no epoch. */
export function epochName(protocolStrings: ProtocolStrings, { epoch }: Pick<NodeView, 'epoch'>): string | null {
  return epoch === null ? null : `${protocolStrings.epoch} ${protocolStrings.epochText(epoch)}`;
}

/** Returns null if the node is up. */
export function stateName({ state }: StageStrings, record: NodeRecord): string | null {
  return record.status === 'up' ? null : hasNotStarted(record) ? state.unborn : state[record.status];
}

/** Returns null if the disk is healthy. */
export function diskName({ disk: strings }: StageStrings, { disk }: NodeRecord): string | null {
  if (disk === undefined) return null;
  if (disk.sync !== undefined) return strings.waiting;
  return disk.latency === 'stuck' ? strings.stuck : strings.slow(disk.latency);
}

/** Returns true for a node that is still waiting for its automatic first start. */
export function hasNotStarted({ status, boots }: NodeRecord): boolean {
  return status === 'down' && boots === 0;
}

export function linkName(
  strings: StageStrings,
  a: string,
  b: string,
  there: Link | undefined,
  back: Link | undefined,
): string {
  return strings.link(a, b, linkConditions(strings, a, b, there, back));
}

/** Describes the faults on a link. */
export function linkConditions(
  strings: StageStrings,
  a: string,
  b: string,
  there: Link | undefined,
  back: Link | undefined,
): readonly string[] {
  const { conditions } = strings;
  const cuts =
    there?.cut === true && back?.cut === true
      ? [conditions.cut]
      : [
          ...(there?.cut === true ? [conditions.cutOneWay(a, b)] : []),
          ...(back?.cut === true ? [conditions.cutOneWay(b, a)] : []),
        ];
  const held = there?.held === true || back?.held === true ? [conditions.held] : [];
  return [...cuts, ...held, ...linkDeviations(strings, there ?? back)];
}

/** Describes how a link's latency and loss differ from the network's defaults. */
export function linkDeviations({ conditions }: StageStrings, link: Link | undefined): readonly string[] {
  return [
    ...(link?.latency == null ? [] : [conditions.slow(...link.latency)]),
    ...(link?.loss == null ? [] : [conditions.lossy(Math.round(link.loss * 100))]),
  ];
}
