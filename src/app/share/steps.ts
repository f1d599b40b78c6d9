/** What the user did in a run, as they meant it. It is plain JSON, and a change replaces the value. */
import type { Millis } from '#model/protocol.ts';

export interface Steps {
  readonly list: readonly { readonly at: Millis }[];
}
