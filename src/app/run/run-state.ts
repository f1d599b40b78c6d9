/** The part of the page's state that one run writes. */
import type { HostErrorKind } from '#hosts/nodes/host.ts';
import type { Fallback } from '#hosts/nodes/open-host.ts';
import { refusal } from '#kernel/permits.ts';
import type { Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis, NodeId, OpId } from '#model/protocol.ts';
import type { LinkId, PacketId } from '#model/ids.ts';
import type { Refusal } from '#model/refusal.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import type { Provenance } from '#app/share/provenance.ts';
import { isPlacement } from '#model/servers.ts';
import { isAttached, type Branch, type BranchId } from './branch.ts';
import type { LiveState } from './live-state.ts';

/**
 * What the inspector shows. A packet is identified by its id and the event that sent it, so that it can also be found
 * in the past.
 */
export type Selection =
  | { readonly type: 'node'; readonly node: NodeId }
  | { readonly type: 'packet'; readonly packet: PacketId; readonly seq: number }
  | { readonly type: 'link'; readonly link: LinkId }
  | { readonly type: 'operation'; readonly op: OpId }
  | null;

/** A run and a position in it, without what follows from them. */
export type RunView = Pick<
  RunState,
  'branches' | 'branch' | 'cursor' | 'time' | 'scenarioId' | 'original' | 'about' | 'provenance' | 'property'
>;

/** After an `edit` it is still the user's run. Another run can `replace` it as a step of Undo, or `open` by itself. */
export type RunChange = 'edit' | 'replace' | 'open';

/** A scenario as it was opened, before the user changed its size, rules or settings. */
export interface Original {
  readonly scenarioId: string | null;
  readonly scenario: Scenario;
  /** Set if the user typed it in the scenario dialog. Built-in and generated plans may have idle lines on purpose. */
  readonly isTyped?: true;
}

/** Where a scenario comes from: the id of its preset, the original of which it is a variant, or null for neither. */
export type ScenarioSource = string | Original | null;

/** One run: its branches and its current position. */
export interface RunState {
  readonly plugin: ProtocolPlugin;
  /** The id of the built-in scenario, or null for a custom one and for a variant. */
  readonly scenarioId: string | null;
  readonly original: Original;
  /** The plain-text description from the run's file, or ''. */
  readonly about: string;
  /** Like `about`, it lasts until another scenario is opened. */
  readonly provenance: Provenance;
  /**
   * The property that the scenario demonstrates. Playback stops only at violations of it, or at any violation if this
   * is null.
   */
  readonly property: string | null;
  /** All branches of this run, in creation order. */
  readonly branches: readonly Branch[];
  /**
   * The branch on screen. Its columns grow in place: read them only up to `length`, and select `length` to be notified.
   */
  readonly branch: Branch;
  readonly branchId: BranchId;
  /** The number of moments in the current branch, including the initial one. */
  readonly length: number;
  /** Index of the moment on screen. */
  readonly cursor: number;
  /** The virtual time on screen, between this moment and the next. It may be fractional during playback. */
  readonly time: Millis;
  /** The status while paused: at a violation, at the end of the run, or neither. */
  readonly rest: 'violated' | 'stuck' | 'paused';
  /** Incremented whenever a background check updates the columns of earlier moments. */
  readonly checkRevision: number;
  readonly selection: Selection;
  readonly host: {
    readonly kind: 'workers' | 'in-place';
    readonly reason: Fallback['why'] | null;
    readonly living: readonly NodeId[];
  };
  /** The progress of a long operation from 0 to 1, or null if there is none. */
  readonly progress: number | null;
  /** Present only if the page follows `consensus-lab attach`. */
  readonly live?: LiveState;
}

/** Notifications about a run that are not visible in its store. */
export interface RunEvents {
  /** A change follows, to which Undo or Back can return. */
  willChange(change: RunChange): void;
  /** The run has changed in another way than by the passing of time. */
  changed(change: RunChange): void;
  /** Another run has replaced this one. `before` is the previous scenario. */
  replaced(before: Scenario): void;
  /** The workers were lost, and the nodes now run on the main thread. */
  hostLost(why: HostErrorKind): void;
}

/** Whether this is a saved run of attached programs. The programs are not running, so the run is read-only. */
export function isRecording(state: Pick<RunState, 'plugin' | 'live'>): boolean {
  return isAttached(state) && state.live === undefined;
}

/** Returns why the user cannot apply this choice at the current moment, or null. */
export function refusalOf(state: Omit<RunState, 'rest'>, choice: Choice): Refusal | null {
  if (isRecording(state)) return { kind: 'recording' };
  return refusal(state.branch.scenario, momentOf(state).world, choice, state.plugin.protocol);
}

/** Like `refusalOf`, for the choices of one line. A request cannot be checked before its nodes have been added. */
export function refusalOfAll(state: Omit<RunState, 'rest'>, choices: readonly Choice[]): Refusal | null {
  const checked = isPlacement(choices[0]!) ? choices.slice(0, 1) : choices;
  return checked.map((one) => refusalOf(state, one)).find((why) => why !== null) ?? null;
}

/** The moment on screen. */
export function momentOf({ branch, cursor }: Pick<RunState, 'branch' | 'cursor'>): Moment {
  return branch.moments[cursor]!;
}

/** What is said about the run on screen also applies to a new run of the same scenario. */
export function descriptionOf(
  { branch, about, provenance }: RunState,
  scenario: Scenario,
): Pick<RunState, 'about' | 'provenance'> {
  if (scenario === branch.scenario) return { about, provenance };
  const hasRandomSettings = provenance.hasRandomSettings === true && scenario.config === branch.scenario.config;
  const keepsCode = provenance.keepsCode === true && scenario.uncorrected !== undefined;
  return {
    about: '',
    provenance: { ...(hasRandomSettings && { hasRandomSettings }), ...(keepsCode && { keepsCode }) },
  };
}
