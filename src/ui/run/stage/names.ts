/** What a screen reader says of what stands on the stage: role, state and term, always in this order. */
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
): string {
  return strings.node(
    id,
    record.status === 'down' ? null : look.role,
    stateName(strings, record),
    epochName(protocolStrings, look),
  );
}

/** 'term 3'; null: it has none. */
export function epochName(protocolStrings: ProtocolStrings, { epoch }: NodeView): string | null {
  return epoch === null ? null : `${protocolStrings.epoch} ${protocolStrings.epochText(epoch)}`;
}

/** The same where there is little room: '3', or 'r3' where the word is too long to stand there ever. */
export function shortEpoch(protocolStrings: ProtocolStrings, { epoch }: NodeView): string {
  if (epoch === null) return '';
  const initial = protocolStrings.epoch.includes(' ') ? protocolStrings.epoch.slice(0, 1) : '';
  return `${initial}${protocolStrings.epochText(epoch)}`;
}

/** null: simply up. */
export function stateName({ state }: StageStrings, record: NodeRecord): string | null {
  return record.status === 'up' ? null : hasNotStarted(record) ? state.unborn : state[record.status];
}

/** It has not started yet, and will by itself. */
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

/** What is not as it should be with a link, in words. */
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

/** How a link differs from the network's manners: its latency and loss. */
export function linkDeviations({ conditions }: StageStrings, link: Link | undefined): readonly string[] {
  return [
    ...(link?.latency == null ? [] : [conditions.slow(...link.latency)]),
    ...(link?.loss == null ? [] : [conditions.lossy(Math.round(link.loss * 100))]),
  ];
}
