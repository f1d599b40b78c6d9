import { defineStrings } from '#model/language.ts';
import { namesNode } from '#ui/run/panels/kinds/parts/about.ts';
import type {
  Field,
  GridCell,
  Lane,
  LaneMark,
  LanesPanel,
  MatrixCell,
  Rung,
  Severity,
  Span,
  Tone,
} from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';

export type RungMark = Rung['marks'][number]['kind'];

/** Prefixes the node's name, as in 'n1: promised 2:n1', unless the text already starts with it. */
const named = (node: string, text: string) => (namesNode(text, node) ? text : `${node}: ${text}`);
const said = (node: string, what: string, text: string) =>
  namesNode(text, node) ? text : `${node} ${what}${text === '' ? '' : `: ${text}`}`;

const en = {
  legend: 'Legend',
  /** Screen readers announce this in place of the icon. It may be empty. */
  moods: { plain: '', good: '', warn: 'Attention:', bad: 'Problem:', muted: '' } satisfies Record<Severity, string>,
  tones: {
    idle: 'idle',
    following: 'follower',
    seeking: 'candidate',
    leading: 'leader',
    learning: 'learner',
    blocked: 'blocked',
    down: 'down',
  } satisfies Record<Tone | 'down', string>,
  on: { disk: 'on disk', memory: 'in memory' } satisfies Record<Field['on'], string>,
  waited: (duration: string) => `waited ${duration}`,
  tokenSign: '# marks a fencing token',
  matrix: {
    key: 'A cell is a vote. A ballot such as 1:n1 is a number and its proposer.',
    /** `columns` is a noun such as 'slot'. */
    grid: (title: string, columns: string) => `${title}: one row per node, one column per ${columns}`,
    help: 'Arrow keys move from cell to cell.',
    nodes: 'Node',
    chosenIn: (corner: string, label: string, text: string) => `${corner} ${label}, chosen: ${text}`,
    nothingChosen: (corner: string, label: string) => `${corner} ${label}, nothing chosen yet`,
    chosen: 'chosen',
    cell: (node: NodeId, text: string, state: string) => `${named(node, text)}, ${state}`,
    nothing: (node: NodeId, corner: string, label: string) => `${node} has accepted nothing in ${corner} ${label}`,
    states: {
      accepted: 'accepted, not yet chosen',
      chosen: 'chosen, but not yet learned by this node',
      learned: 'chosen and learned',
      applied: 'chosen, learned and applied',
      doomed: 'accepted, but another value is chosen',
    } satisfies Record<MatrixCell['state'], string>,
    promised: (node: NodeId, text: string) => named(node, text),
    /** Shown with the node's name when the plugin provides only the epoch. */
    promisedLabel: (epoch: string) => `promised ${epoch}`,
    snapshot: (node: NodeId, text: string) => named(node, text),
    snapshotLabel: (upTo: number) => `snapshot to ${upTo}`,
    endsAt: (corner: string, end: number) => `ends at ${corner} ${end}`,
    arrows: 'Votes that force a value',
  },
  ladder: {
    rung: (ballot: string, owner: NodeId, value: string, state: string) => `${ballot} by ${owner}, ${value}, ${state}`,
    open: 'no value yet',
    by: (owner: NodeId) => `by ${owner}`,
    states: {
      preparing: 'collecting promises',
      accepting: 'requesting votes',
      chosen: 'chosen',
      abandoned: 'abandoned',
    } satisfies Record<Rung['state'], string>,
    marks: {
      promised: 'promised',
      accepted: 'accepted',
      refused: 'rejected',
      silent: 'has not replied',
    } satisfies Record<RungMark, string>,
    mark: said,
    safe: (values: string) => `safe values: ${values}`,
  },
  phases: {
    phases: 'Phase',
    inNone: 'not in any phase',
    /** For example 'n2: SYNCHRONIZATION, waits for n1'. */
    row: (node: NodeId, phase: string, ...more: readonly string[]) =>
      `${node}: ${[phase, ...more.filter((part) => part !== '')].join(', ')}`,
    figure: (label: string, text: string, on: string) => `${label} ${text} ${on}`,
  },
  lanes: {
    help: 'Arrow keys move along a lane and from lane to lane.',
    lane: (node: NodeId, role: string) => (role === '' ? node : `${node}, ${role}`),
    spans: {
      working: 'working',
      inDoubt: 'in doubt',
      committable: 'may commit',
      abortable: 'may abort',
      committed: 'committed',
      aborted: 'aborted',
      down: 'down',
    } satisfies Record<Span['kind'], string>,
    marks: {
      forced: 'forced write',
      unforced: 'unforced write',
      lost: 'lost write',
      yes: 'votes yes',
      no: 'votes no',
      readOnly: 'votes read-only',
      heuristic: 'heuristic decision',
      damage: 'heuristic damage',
    } satisfies Record<LaneMark['kind'], string>,
    locks: { held: 'holds lock', waiting: 'waiting for lock' } satisfies Record<Lane['locks'][number]['state'], string>,
    lockLabels: { held: (keys: string) => `${keys} locked`, waiting: (keys: string) => `waits for ${keys}` },
    headlines: {
      split: 'The servers disagree on the outcome.',
      blocked: 'Blocked.',
      open: 'Not decided yet.',
      commit: 'The outcome is commit.',
      abort: 'The outcome is abort.',
    },
    /** For example 'n2, in doubt, from 80 ms on, 1.2 s so far: …'. */
    stretch: (node: NodeId, what: string, from: string, took: string, over: boolean, text: string) =>
      `${node}, ${what}, from ${from} ${over ? `for ${took}` : `on, ${took} so far`}${text === '' ? '' : `: ${text}`}`,
    point: (node: NodeId, what: string, at: string, text: string) =>
      `${node}, ${what} at ${at}${text === '' ? '' : `: ${text}`}`,
    decision: { commit: 'commit', abort: 'abort' } satisfies Record<
      NonNullable<LanesPanel['decision']>['outcome'],
      string
    >,
    decided: (outcome: string, at: string, text: string) => `decision ${outcome} at ${at}: ${text}`,
  },
  grid: {
    cell: said,
    states: { promised: 'promised', accepted: 'accepted', refused: 'rejected', silent: 'no reply' } satisfies Record<
      GridCell['state'],
      string
    >,
    quorums: 'Quorums',
    quorum: (phase: 1 | 2, nodes: readonly NodeId[]) => `phase ${phase}: ${nodes.join(' ')}`,
    reached: 'reached',
    open: 'not reached',
  },
  ring: {
    boxesKey: 'Each box is a shard, with its group inside and its keys above.',
    help: 'Left and right arrow keys move along the ranges or the keys. Up and down arrow keys switch between the two.',
    arcs: 'Ranges',
    keys: 'Keys',
    owners: 'Owners',
    share: 'share',
    load: 'its shards’ past requests',
    /** A share from 0 to 1. */
    percent: (share: number) => `${Math.round(share * 100)}%`,
    /** Shown when there is nothing to count. */
    unknown: '–',
  },
};

export const kindStrings = defineStrings('kind', en);
