/** The ended requests and the main events of a run, collected once per moment as the run grows. */
import type { TimeMark } from '#model/panels/charts.ts';
import type { LoadClaims } from '#model/load/load.ts';
import type { Millis, NodeId, OpId, Plain } from '#model/protocol.ts';
import { print } from '#model/text.ts';
import type { Moment } from '#model/world.ts';

export type EndedRequest = Pick<LoadClaims['request-ended'], 'id' | 'outcome' | 'latency'> & {
  readonly client: NodeId;
  readonly seq: number;
  readonly at: Millis;
};

export interface RunLog {
  readonly begun: { readonly id: OpId; readonly command: Plain; readonly seq: number; readonly at: Millis }[];
  /** In the order in which they ended. */
  readonly requests: EndedRequest[];
  readonly byId: Map<OpId, EndedRequest>;
  /** The slowest first. */
  slowest: readonly EndedRequest[];
  readonly marks: (TimeMark & { readonly seq: number })[];
  length: number;
}

const SLOWEST = 5;
const known = new WeakMap<readonly Moment[], RunLog>();

export function runLogOf(moments: readonly Moment[]): RunLog {
  const log = known.get(moments) ?? { begun: [], requests: [], byId: new Map(), slowest: [], marks: [], length: 0 };
  known.set(moments, log);
  for (; log.length < moments.length; log.length++) record(log, moments[log.length]!);
  return log;
}

function record(log: RunLog, moment: Moment): void {
  const { node, effects, world } = moment;
  const { seq, now: at } = world;
  const mark = markOf(moment);
  if (mark !== null) log.marks.push({ ...mark, seq, at });
  for (const effect of effects) {
    if (effect.type === 'invoke') log.begun.push({ id: effect.op, command: effect.command, seq, at });
    if (effect.type !== 'fact' || effect.fact.type !== 'claims' || effect.fact.claim !== 'request-ended') continue;
    const { id, outcome, latency } = effect.fact.with as LoadClaims['request-ended'];
    const request = { id, outcome, latency, client: node!, seq, at };
    log.requests.push(request);
    log.byId.set(id, request);
    log.slowest = [...log.slowest, request].toSorted((a, b) => b.latency - a.latency).slice(0, SLOWEST);
  }
}

function markOf({ choice, refused, world }: Moment): Omit<TimeMark, 'at'> | null {
  if (choice === null || refused !== null) return null;
  switch (choice.type) {
    case 'crash':
    case 'pause':
      return { kind: 'fault', label: `${choice.type} ${choice.node}` };
    case 'partition':
      return { kind: 'fault', label: choice.type };
    case 'restart':
      return world.nodes[choice.node]!.boots > 1 ? { kind: 'repair', label: `${choice.type} ${choice.node}` } : null;
    case 'resume':
    case 'heal':
      return { kind: 'repair', label: print(choice) };
    case 'request':
      return /^(?:get|post) /.test(choice.command) ? null : { kind: 'change', label: choice.command };
    default:
      return null;
  }
}
