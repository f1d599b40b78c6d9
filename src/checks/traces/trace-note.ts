/** What a reader assumed or left out. Notes are data, so that they can be shown in any language. */
export type TraceNote =
  | { readonly kind: 'hosts-from-paths'; readonly hosts: readonly (readonly [host: string, path: string])[] }
  | { readonly kind: 'same-names'; readonly name: string }
  /** `parts` are the names that the logs of `host` would have had on their own. */
  | { readonly kind: 'same-member'; readonly host: string; readonly id: string; readonly parts: readonly string[] }
  | { readonly kind: 'host-field'; readonly field: string }
  | { readonly kind: 'host-column'; readonly hosts: readonly string[] }
  /** `rest` is the lane of the lines whose server is unknown, if there are any. */
  | { readonly kind: 'joined-logs'; readonly hosts: readonly string[]; readonly rest: string | null }
  /** All lines were given to one server, but `expression` would take `names` for the servers. */
  | { readonly kind: 'possible-hosts'; readonly names: readonly string[]; readonly expression: string }
  /** The log also fits `expression`, which has each event's text above its vector clock. */
  | { readonly kind: 'clock-first'; readonly expression: string }
  | { readonly kind: 'by-time' }
  /** No line has a timestamp. */
  | { readonly kind: 'no-time' }
  | { readonly kind: 'hosts-without-time'; readonly hosts: readonly string[] }
  /** `offsetMinutes` is the zone that was assumed, or null if no timestamp has a zone. */
  | { readonly kind: 'no-zone'; readonly offsetMinutes: number | null }
  /** The zones whose offset is unknown. They are treated like timestamps without a zone. */
  | { readonly kind: 'unread-zones'; readonly names: readonly string[]; readonly offsetMinutes: number | null }
  /** A line whose timestamp has no fraction shares its second with a line of another server. */
  | { readonly kind: 'whole-seconds' }
  | { readonly kind: 'no-year' }
  | { readonly kind: 'no-date' }
  | { readonly kind: 'clock-back'; readonly host: string; readonly line: number }
  | { readonly kind: 'continued'; readonly count: number }
  /** `line` is the first of them. `path` is empty if only one file was read. */
  | { readonly kind: 'unmatched'; readonly count: number; readonly line: number; readonly path: string }
  | { readonly kind: 'not-utf8' }
  | { readonly kind: 'packed-files'; readonly paths: readonly string[] }
  | { readonly kind: 'skipped-files'; readonly paths: readonly string[] };
