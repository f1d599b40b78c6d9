/** The words of the strip at the bottom: properties, the clients' history, what waits, what it cost. */
import type { NodeId } from '#model/protocol.ts';
import type { Refusal } from '#model/refusal.ts';

export interface StripStrings {
  readonly strip: string;
  readonly holding: (count: number) => string;
  readonly broken: (count: number) => string;
  readonly open: string;
  readonly properties: string;
  readonly holds: string;
  readonly excused: string;
  readonly isBroken: string;
  readonly toViolation: (seq: number) => string;
  readonly history: string;
  readonly operations: (count: number) => string;
  /** The verdict on them. `promised`: a wrong one is a violation. */
  readonly linearizable: string;
  readonly asking: string;
  readonly unknown: string;
  readonly notLinearizable: string;
  readonly notSequential: string;
  readonly notPromised: string;
  readonly toWrong: (seq: number) => string;
  readonly outcomes: (counts: { readonly ok: number; readonly fail: number; readonly unknown: number }) => string;
  readonly waiting: (count: number, first: string, why: string) => string;
  readonly waitingShort: (count: number) => string;
  readonly waits: (command: string, client: NodeId, why: string) => string;
  readonly reasons: WaitingStrings;
  readonly stuck: string;
  readonly held: (count: number) => string;
  readonly paused: (nodes: readonly NodeId[]) => string;
  readonly crashed: (nodes: readonly NodeId[]) => string;
  /** Lines of the plan that did nothing. */
  readonly idle: (lines: number) => string;
  readonly idleLines: string;
  readonly idleLine: (line: string, why: Refusal) => string;
  readonly cost: string;
  readonly costs: CostStrings;
}

/** Why an operation waits: where the client's last word got to. */
export interface WaitingStrings {
  readonly onItsWay: (to: NodeId) => string;
  readonly held: (to: NodeId) => string;
  readonly lost: (to: NodeId) => string;
  readonly down: (to: NodeId) => string;
  readonly paused: (to: NodeId) => string;
  readonly alone: (to: NodeId, reached: number, of: number) => string;
  readonly asked: (to: NodeId) => string;
  readonly answering: (to: NodeId) => string;
  readonly answered: (to: NodeId) => string;
  readonly clientDown: string;
  readonly unsent: string;
}

export interface CostStrings {
  readonly sent: (count: number) => string;
  readonly lost: (count: number) => string;
  readonly bytes: (text: string) => string;
  readonly forcedWrites: (count: number) => string;
  readonly perCommand: (messages: string, writes: string) => string;
}
