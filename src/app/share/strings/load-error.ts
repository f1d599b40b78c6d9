/**
 * The possible errors in a link, a file, a plan or a setting. They are expected, so they are values rather than
 * exceptions, with parameters for the messages in `en.ts`. `detail` comes from the choice parser or from a protocol.
 */
import type { PluginError } from '#app/plugins/plugins.ts';
import type { Plain, Setting, Substitute } from '#model/protocol.ts';
import type { Refusal } from '#model/refusal.ts';
import type { Sentence } from '#model/sentence.ts';

export type LoadError =
  /** The input is not a lab link or file, or it was corrupted. */
  | { readonly kind: 'damaged'; readonly detail: Sentence }
  | { readonly kind: 'no-new-servers' }
  | { readonly kind: 'too-large'; readonly limit: number }
  | { readonly kind: 'newer-version'; readonly version: number; readonly newest: number }
  | PluginError
  /** The name is not one of the valid names listed in `known`. */
  | Each<'unknown-rule' | 'unknown-setting', { readonly name: string; readonly known: readonly string[] }>
  /** A protocol that imitates a product has no such setting. `known` are the settings of that product. */
  | { readonly kind: 'unknown-option'; readonly name: string; readonly known: readonly string[] }
  /** The real product has this option, but the lab does not. */
  | {
      readonly kind: 'unmodelled-option';
      readonly name: string;
      readonly nearest: Substitute;
      readonly others: readonly string[];
    }
  | { readonly kind: 'bad-setting'; readonly setting: Setting; readonly value: Plain }
  | {
      readonly kind: 'bad-number';
      readonly field: NumberField;
      readonly value: Plain;
      readonly min: number;
      readonly max: number;
    }
  | { readonly kind: 'taken-name'; readonly name: string }
  | Each<'bad-name' | 'bad-latency' | 'bad-sites' | 'bad-fault', { readonly detail: Sentence }>
  /** None of the clusters that random tests use can work with these settings. */
  | { readonly kind: 'unfit-settings'; readonly detail: Sentence }
  /** Each setting is valid, but a server cannot start with all of them in this cluster. */
  | { readonly kind: 'impossible-settings'; readonly detail: Sentence }
  | { readonly kind: 'bad-disk'; readonly node: string; readonly detail: Sentence }
  /** `line` starts at 1. */
  | Each<'bad-plan' | 'bad-choice', { readonly line: number; readonly detail: Sentence }>
  /** Found during replay: a script line is not possible in the state that it reaches. */
  | Each<
      'unknown-node' | 'unknown-packet' | 'impossible-choice',
      { readonly line: number; readonly seq: number; readonly choice: string; readonly why: Refusal }
    >
  /** The run had no more events before it reached its recorded length. */
  | { readonly kind: 'ended-early'; readonly seq: number; readonly length: number }
  | { readonly kind: 'stores-too-much'; readonly seq: number; readonly megabytes: number }
  /** The replay diverged from the run that was shared. */
  | { readonly kind: 'differs'; readonly expected: string; readonly actual: string };

export type NumberField = 'servers' | 'clients' | 'seed' | 'loss' | 'duplicate' | 'length' | 'position';

export type LoadErrorKind = LoadError['kind'];

/** Produces one union member per kind, so that each kind can have its own message. */
type Each<K extends string, T> = K extends string ? { readonly kind: K } & T : never;
