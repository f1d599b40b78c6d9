/** A focus narrows the timeline and the stage of a busy run to one part of it, such as a shard or a request. */
import type { WrongAnswer } from './load/load.ts';
import type { Millis, NodeId, OpId } from './protocol.ts';
import type { Scenario } from './trace.ts';
import type { Moment, Packet } from './world.ts';

export interface Focus {
  /** The lanes of the timeline, in order. They include both ends of every packet in the focus. */
  readonly nodes: readonly NodeId[];
  /** Present if the focus is one request. The time covers its life, and a crash that delayed it. */
  readonly request?: { readonly id: OpId; readonly from: Millis; readonly to: Millis };
  hasPacket(packet: Packet): boolean;
  hasEvent(moment: Moment): boolean;
}

export interface FocusOption {
  readonly id: string;
  /** `current` is a request of the selected message or of the event on screen. The slowest request comes first. */
  readonly kind: 'shard' | 'slowest' | 'current';
  readonly label: string;
}

/** The request that explains something in a run. */
export interface Lead {
  readonly request: OpId;
  /** The id for `focusOn`. If the request is not in the run, it is that of a part that is. */
  readonly focus: string;
  /** The event at which the request ended or went wrong. */
  readonly event: number;
  /** The request was already open at this time, which can be before the first moment. */
  readonly since: Millis;
}

export interface FocusSource {
  /** The slowest of the requests that ended at `from` or later, or null if none did. */
  findSlowest(moments: readonly Moment[], from: Millis): Lead | null;
  /** `event` is the wrong answer's event among these moments, and `observed` is the observer's state after it. */
  findWrong(wrong: WrongAnswer, event: number, moments: readonly Moment[], observed: unknown): Lead;
  /** `current` is the selected message, or else the message of the event on screen. */
  options(scenario: Scenario, moments: readonly Moment[], current: unknown): readonly FocusOption[];
  /** Returns null if the run has no such shard, or no such request that has ended. */
  focusOn(id: string, scenario: Scenario, moments: readonly Moment[]): Focus | null;
}
