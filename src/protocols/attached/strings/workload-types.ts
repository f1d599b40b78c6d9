/** What must be said of workloads: their requests, their properties and their panels. */
import type { FieldKind } from '#protocols/attached/node/requests.ts';

export interface WorkloadStrings {
  /** What is wrong with a command. */
  readonly requests: {
    readonly unknown: (type: string, workload: string, examples: readonly string[]) => string;
    readonly misused: (type: string, fields: readonly (readonly [string, FieldKind])[], example: string) => string;
    readonly notJson: (word: string) => string;
    readonly notABody: (example: string) => string;
  };
  /** The title of the property Isolation in a run with that model. */
  readonly isolation: (model: string) => string;
  readonly figures: {
    readonly title: string;
    readonly empty: string;
    readonly columns: readonly [name: string, value: string];
    readonly names: { readonly [name in 'operations' | 'messages' | 'latency' | 'stableLatency']: string };
    readonly operations: (begun: number, ok: number, fail: number, unknown: number) => string;
    readonly messages: (count: number, perOperation: number) => string;
    readonly spread: (median: number, max: number) => string;
  };
  readonly lacking: {
    readonly server: string;
    readonly title: string;
    readonly empty: string;
    readonly columns: readonly [lastRead: string, lacks: string];
    readonly pollColumns: readonly [lacks: string];
    readonly notRead: string;
    readonly read: (op: string, at: number) => string;
    readonly nothing: string;
    readonly values: (shown: readonly string[], more: number) => string;
    readonly record: (key: string, offset: number) => string;
    readonly counter: (value: number, sum: number) => string;
  };
}
