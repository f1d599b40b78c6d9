/** The texts that a protocol provides in each language. */
import type { Env, NodeId, Params, RuleId } from './protocol.ts';
import type { Why } from './view.ts';

/** A term of the field, explained for newcomers. */
export interface GlossaryEntry {
  /** The spellings that appear in headings and labels, matched regardless of case. The first is the title. */
  readonly forms: readonly string[];
  /** Forms that are also everyday words, such as 'next' or 'state', and so are not explained inside sentences. */
  readonly labelsOnly?: readonly string[];
  readonly text: string;
}

/**
 * Explains a note from its parameters and its node. `off` lists the rules that are switched off, because the text must
 * not claim what they would guarantee. It is a method so that a plugin can narrow the types of the parameters and
 * rules.
 */
export interface Explanation<T = Params, R extends RuleId = RuleId> {
  say(params: T, node: NodeId, off?: readonly R[]): Why;
}

/** A plugin's texts in one language. */
export interface ProtocolStrings {
  /** For example, 'Raft'. */
  readonly name: string;
  /** The protocol's word for an epoch, such as 'term'. */
  readonly epoch: string;
  /** What the model checker's bound on epochs limits, if the pictures colour by something else. */
  readonly searchEpoch?: string;
  /** Formats an epoch, for example as '3' or as the ballot '3:n2'. */
  epochText(epoch: number): string;
  /** Formats a decision's slot if it is not a plain number, such as the zxid '2.5'. */
  slotText?(slot: number): string;
  /** Replaces 'n2 elected' on the timeline and the guide's slider, where a server takes over without an election. */
  readonly leaderLabel?: (node: NodeId) => string;
  readonly promise: string;
  /** The faults that the protocol tolerates and those that it does not, one line each, for its subject page. */
  readonly survives: readonly string[];
  readonly fails: readonly string[];
  /** How the model differs from the real systems that it imitates, in Markdown, for the reference page. */
  readonly differences?: readonly string[];
  readonly rules: { readonly [rule: RuleId]: { readonly title: string; readonly text: string } };
  readonly properties: {
    readonly [property: string]: { readonly title: string; readonly text: string; violation(params: Params): string };
  };
  /** How the servers are used, if they are not all alike: '4 masters; n5 is the protected resource'. */
  cluster?(scenario: Pick<Env, 'servers' | 'config'>): string;
  /** The subject of "… does not guarantee", if it differs from `name`: 'Redis'. */
  readonly system?: string;
  /**
   * For properties that may fail without being guaranteed: a headline ('A recovery failed.'), what is not guaranteed ('a
   * successful recovery'), and optionally a shorter form of that for use directly after the headline ('success').
   */
  readonly failures?: {
    readonly [property: string]: {
      readonly what: string | ((params: Params) => string);
      readonly guarantee: string;
      readonly short?: string;
    };
  };
  /** Each `Exemption.kind` as the end of a sentence: 'after a failover'. */
  readonly conditions?: { readonly [kind: string]: (node: NodeId | null) => string };
  readonly notes: { readonly [note: string]: Explanation['say'] };
  readonly scenarios: { readonly [scenarioId: string]: { readonly title: string; readonly watch: string } };
  readonly settings: { readonly [key: string]: { readonly title: string; readonly text: string } };
  /** For each of the plugin's `presets`: which behaviour was measured on the real product, and which follows its documentation. */
  readonly presets?: { readonly [preset: string]: { readonly measured: string; readonly documented: string } };
  /** The texts of setting values and units. Symbols are the same in every language and need no entry. */
  readonly values: { readonly [value: string]: string };
  /** The names of timers, such as 'election timeout'. */
  readonly timers: { readonly [timer: string]: string };
}

/**
 * The display name of a timer. For a name such as `votes:c1.3`, the string table has an entry for the part before the
 * colon.
 */
export function timerText({ timers }: Pick<ProtocolStrings, 'timers'>, timer: string): string {
  const colon = timer.indexOf(':');
  const kind = colon < 0 ? undefined : timers[timer.slice(0, colon)];
  return timers[timer] ?? (kind === undefined ? timer : `${kind} ${timer.slice(colon + 1)}`);
}
