/**
 * A panel for a file store: each file as a row of chunks, and the copies of those chunks on servers in racks. Its menus
 * are lists of ordinary choices, so they are recorded and can be undone.
 */
import type { Choice } from '#model/choice.ts';
import type { PanelBase, Severity, Statement, Tone } from './panel-base.ts';
import type { NodeId } from '#model/protocol.ts';

export interface ChunksPanel extends PanelBase {
  readonly type: 'chunks';
  /** What matters most at this moment, in one sentence. */
  readonly summary: Statement;
  /** The servers that store the list of files. */
  readonly metadata: readonly { readonly node: NodeId; readonly tone: Tone | 'down'; readonly epoch: number | null }[];
  readonly uploads: readonly PanelAction[];
  readonly files: readonly FileRow[];
  readonly racks: readonly Rack[];
  readonly figures: readonly { readonly name: string; readonly value: string }[];
}

/** An item of a menu. Its choices are applied in order. */
export interface PanelAction {
  readonly label: string;
  readonly choices: readonly Choice[];
}

export interface FileRow {
  readonly name: string;
  /** Its size, and the bytes that its upload sent. */
  readonly detail: string;
  /** How many more failures it survives, or why it cannot be read. */
  readonly status: { readonly text: string; readonly mood: Severity };
  readonly chunks: readonly (ShownChunk & { readonly bytes: number })[];
  readonly actions: readonly PanelAction[];
}

export interface Rack {
  readonly title: string;
  readonly servers: readonly RackServer[];
  readonly actions: readonly PanelAction[];
}

export interface RackServer {
  readonly node: NodeId;
  readonly isDown: boolean;
  /** A word about an unusual state, such as 'crashed'. */
  readonly remark: string | null;
  readonly copies: readonly ShownChunk[];
  readonly actions: readonly PanelAction[];
}

export interface ShownChunk {
  /** The chunk's hash in hexadecimal, which determines its colour. */
  readonly digest: string;
  readonly label: string;
  /** The number of an erasure-coded part. */
  readonly part?: string;
  /**
   * `shared`: it was already stored for another file. `pending`: it is on its way. `missing`: it should be
   * here, but is not. `garbage`: nothing refers to it.
   */
  readonly state: 'stored' | 'shared' | 'pending' | 'corrupt' | 'missing' | 'garbage';
  /** The full description, for tooltips and screen readers. */
  readonly text: string;
}
