/** The document that `fuzz --json` prints and `fuzz --merge` reads. */
import * as v from 'valibot';
import type { PropertyDetail } from '#library/types.ts';
import { AUDIT_OBSTACLES } from '#model/audit.ts';

const texts = v.pipe(v.array(v.string()), v.readonly());
const choices = v.object({ events: v.number(), choices: v.number() });

/** Property states from worst to best. When shards are merged, the worst state wins. */
export const STATES = ['violated', 'failed-not-guaranteed', 'holds', 'not-checked', 'not-applicable'] as const;
const state = v.picklist(STATES);
/** A merge copies the details without reading them. */
const detail = v.custom<PropertyDetail>((value) => typeof value === 'object' && value !== null);

export const FuzzForm = v.object({
  protocol: v.string(),
  off: texts,
  /** The flags that customised the random tests, or null if there were none. */
  shape: v.nullable(v.string()),
  /** Whether --deep was given. A seed then has many runs, and `audit` counts only a sample of them. */
  deep: v.boolean(),
  /** A hash that changes when the same seeds produce different runs, or when the properties change. */
  version: v.string(),
  /** The requested seeds. `last` is null if the only limit was time. */
  seeds: v.object({ from: v.number(), last: v.nullable(v.number()) }),
  /**
   * This shard's 1-based `index` among the `count` shards of the seeds `all`. It is null if the seeds were not sharded.
   */
  shard: v.nullable(
    v.object({ index: v.number(), count: v.number(), all: v.object({ from: v.number(), last: v.number() }) }),
  ),
  runs: v.number(),
  events: v.number(),
  /** The total simulated time of all runs. */
  virtualHours: v.number(),
  /** The wall-clock time. In a merged document, it is the sum over all shards. */
  seconds: v.number(),
  /**
   * The violation of the property `law`. `link` opens the run, shrunk unless --no-shrink was given, and `found` is its
   * original size.
   */
  violation: v.nullable(
    v.object({
      law: v.string(),
      /** The node and its exception if `law` is `no-error`, or what the client saw if it is `audit`. */
      error: v.optional(v.string()),
      /** What went wrong in the linked run. */
      text: v.optional(v.string()),
      seed: v.number(),
      ...choices.entries,
      link: v.string(),
      found: choices,
    }),
  ),
  /** The state of each property over all runs, and the worst one. */
  properties: v.record(v.string(), state),
  propertyDetails: v.record(v.string(), detail),
  outcome: v.object({ state, property: v.nullable(v.string()), text: v.string() }),
  /** The runs in which a property failed without being guaranteed: in total, and by property and cause. */
  notGuaranteed: v.object({
    runs: v.number(),
    failures: v.pipe(
      v.array(v.object({ property: v.string(), cause: v.string(), runs: v.number(), reason: v.string() })),
      v.readonly(),
    ),
  }),
  /** The runs that ended with a client's audit, and the others by the reason. */
  audit: v.object({ audited: v.number(), notAudited: v.record(v.picklist(AUDIT_OBSTACLES), v.number()) }),
  /** The notes that occurred in some run, and those that never did. */
  coverage: v.object({ fired: texts, never: texts }),
  /** The error messages of threads that failed. */
  failures: texts,
  /** Which seed could not be tested and why, or null. */
  error: v.nullable(v.string()),
  /** Whether Ctrl-C ended the tests. */
  interrupted: v.boolean(),
});

export type FuzzDocument = Readonly<v.InferOutput<typeof FuzzForm>>;
export type Shard = NonNullable<FuzzDocument['shard']>;

/** What `fuzz --merge --json` prints. */
export interface MergedDocument extends FuzzDocument {
  readonly shards: {
    readonly count: number;
    /**
     * `missing` lists the shards without a document. `doubled` lists those with several, of which only one is counted.
     */
    readonly missing: readonly number[];
    readonly doubled: readonly number[];
    /** The files that were rejected, each with the reason. */
    readonly refused: readonly { readonly file: string; readonly why: string }[];
  };
}
