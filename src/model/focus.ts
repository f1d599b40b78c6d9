/** A focus narrows the timeline and the stage of a busy run to one part of it, such as a shard or a request. */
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

export interface FocusSource {
  /** `current` is the selected message, or else the message of the event on screen. */
  options(scenario: Scenario, moments: readonly Moment[], current: unknown): readonly FocusOption[];
  /** Returns null if the run has no such shard, or no such request that has ended. */
  focusOn(id: string, scenario: Scenario, moments: readonly Moment[]): Focus | null;
}
