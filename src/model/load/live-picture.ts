/** A picture of a whole system under load. It is drawn from the buckets of a measured run, so it changes every 100 ms. */
import type { NodeStatus } from '#model/ids.ts';
import type { Localized } from '#model/language.ts';
import type { Bucket, Frame } from './load.ts';
import type { NodeId } from '#model/protocol.ts';
import type { SystemView } from '#model/system-view.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';

export interface LivePicture {
  /** Called at the end of every bucket. The result must be small, plain data. */
  frame(world: World, observed: unknown): Frame;
  readonly views: Localized<LiveView>;
  /** Roughly the most requests per second that the design can serve. The page's sweep goes up to it. */
  capacity(scenario: Scenario): number;
  /** Whether an operator's command changes the design, as adding a shard does. */
  changesDesign(command: string): boolean;
}

export interface LiveView {
  /** Draws the end of the last of these buckets. Rates are averages over all of them. There are none at time zero. */
  draw(scenario: Scenario, recent: readonly Bucket[]): SystemPicture;
  /** Clauses such as 'the backup was completed', for what changed between two frames and has no `Mark`. */
  changes(before: Frame, after: Frame): readonly string[];
  /** The name of each property's wrong answers, such as 'Stale reads'. The first two are shown even if there are none. */
  readonly wrongAnswers: { readonly [property: string]: string };
}

export interface SystemPicture {
  /** It is drawn in the same way as a run of the system. */
  readonly system: SystemView;
  /** The details and the menu of every node. */
  readonly nodes: readonly PictureNode[];
  /** What a click on each zone does. */
  readonly zoneActions: { readonly [zone: string]: LiveAction };
  /** Short facts about the services, such as 'Last backup at 10 s'. */
  readonly facts: readonly string[];
  /** What an operator can do to the system as a whole. */
  readonly actions: readonly LiveAction[];
}

export interface PictureNode {
  readonly id: NodeId;
  readonly status: NodeStatus | 'cut-off';
  readonly isLeader: boolean;
  /** For screen readers, such as 's1a, the leader'. */
  readonly description: string;
  /** Such as its state, and the same according to the monitor. */
  readonly details: readonly (readonly [name: string, value: string])[];
  readonly actions: readonly LiveAction[];
}

export interface LiveAction {
  readonly id: string;
  readonly label: string;
  /** Plan lines without their time. */
  readonly lines: readonly string[];
  /** Why it cannot be done now, as a sentence. */
  readonly obstacle?: string;
}
