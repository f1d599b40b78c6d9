/** How the load test page presents a measurable plugin's settings, and which faults it offers. */
import type { TimeMark } from '#model/panels/charts.ts';
import type { Choice } from '#model/choice.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';

export interface LoadForm {
  /** The keys of the few settings that are shown beside the results. */
  main(settings: Scenario['config']): readonly string[];
  /** Settings that are in no group are listed last. Those that `ProtocolPlugin.presets` leaves out are hidden. */
  readonly groups: readonly SettingGroup[];
  /** False for a setting that has no effect with these other settings. The form then hides it. */
  applies?(key: string, settings: Scenario['config']): boolean;
  readonly faults: readonly FaultTemplate[];
  /** The nodes that the faults can be applied to, each with its name in the user's file if it has one. */
  targets(scenario: Scenario): readonly FaultTarget[];
  /** A label for a plan line that no fault describes, such as 'Add 3 shards'. Returns null to keep the line's text. */
  describe?(choice: Choice): LineLabel | null;
  /** An nginx or HAProxy file can supply the settings. */
  readonly acceptsConfigFile?: true;
}

/** Without a `kind`, the type of the line decides it. */
export type LineLabel = Pick<TimeMark, 'label'> & Partial<Pick<TimeMark, 'kind'>>;

export interface FaultTarget {
  /** A node, or any other name that a plan accepts, such as 'leader:s1'. */
  readonly node: NodeId;
  readonly name: string | null;
  /** Replaces `node` in the list, such as 'the leader of s1'. */
  readonly label?: string;
}

/** A list from which several settings are chosen at once. */
export interface SettingPresets {
  readonly title: string;
  readonly text: string;
  readonly options: readonly { readonly title: string; readonly settings: Scenario['config'] }[];
}

export interface SettingGroup {
  readonly title: string;
  /** The keys of the settings that are always shown, and of those that are folded away. */
  readonly common: readonly string[];
  readonly rare: readonly string[];
  readonly presets?: SettingPresets;
  /** These settings describe the users, so designs that are compared share them. */
  readonly isLoad?: true;
}

export interface FaultTemplate {
  readonly start: FaultStep;
  /** Absent for an action that has no length. */
  readonly end?: FaultStep;
  /** The default is every target. */
  accepts?(node: NodeId): boolean;
}

export interface FaultStep {
  /** A phrase such as 'Slow down s2'. Without a node, it names the kind of fault. */
  label(node: NodeId): string;
  /** Plan lines without their time, such as 'crash s2'. */
  lines(node: NodeId, scenario: Scenario): readonly string[];
}
