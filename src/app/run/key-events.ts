/**
 * Finds key events. Every action on the run, every decision and every violation is one. So is anything that happens for
 * the first time since the last action or since a new leader's first decision: a new role, a blocked or failed node, a
 * rejection, a reply to a client, an important note, or the first message of a type. Key events are computed on demand
 * and only near the current position, so they add no cost to playback or to long runs.
 */
import { CATEGORY } from '#model/choice.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import type { View } from '#model/view.ts';
import { wasPlanned, type Moment, type NodeRecord } from '#model/world.ts';
import { firstViolation, type Branch, type Stops } from './branch.ts';
import { viewOf } from '#app/plugins/plugin-view.ts';
import { serversIn } from '#model/servers.ts';

/** After at most this many events, everything counts as new again. */
const STRETCH = 2_048;

/** The contiguous range of a branch that has been scanned. It starts at a point where everything counts as new. */
interface Scan {
  readonly from: number;
  /** The first moment that has not been scanned. */
  next: number;
  readonly keyEvents: number[];
  readonly news: Set<string>;
}

const LEADS = 'leads';

const scans = new WeakMap<Branch, Scan>();

export const keyEvents: Stops = { after, before };

function after(branch: Branch, seq: number): number | null {
  const scan = scanAround(branch, seq);
  while ((scan.keyEvents.at(-1) ?? 0) <= seq && scan.next < branch.moments.length) scanNext(branch, scan);
  return scan.keyEvents.find((keyEvent) => keyEvent > seq) ?? null;
}

function before(branch: Branch, seq: number): number | null {
  for (let end = seq; end > 0;) {
    const scan = scanAround(branch, end - 1);
    while (scan.next < end) scanNext(branch, scan);
    const last = scan.keyEvents.findLast((keyEvent) => keyEvent < end);
    if (last !== undefined) return last;
    end = scan.from;
  }
  return null;
}

/** Returns a scan that starts at the last point, at or before `seq`, where everything counts as new. */
function scanAround(branch: Branch, seq: number): Scan {
  const recent = scans.get(branch);
  if (recent !== undefined && recent.from <= seq && seq <= recent.next) return recent;
  let from = seq;
  while (from > 0 && !isNewStretch(branch, from)) from--;
  const scan = { from, next: Math.max(1, from), keyEvents: [], news: new Set<string>() };
  scans.set(branch, scan);
  return scan;
}

function isNewStretch(branch: Branch, seq: number): boolean {
  return seq % STRETCH === 0 || isAct(branch, seq);
}

function scanNext(branch: Branch, scan: Scan): void {
  const seq = scan.next++;
  if (isNewStretch(branch, seq)) scan.news.clear();
  const news = newsOf(branch, seq).filter((what) => !scan.news.has(what));
  for (const what of news) scan.news.add(what);
  const decided = decides(branch, seq);
  const violates = firstViolation(branch, seq - 1, seq) !== null;
  if (news.length > 0 || decided || violates || isAct(branch, seq)) scan.keyEvents.push(seq);
  if (decided && scan.news.has(LEADS)) scan.news.clear();
}

/** Whether the event is a manual or planned action. */
function isAct({ moments }: Branch, seq: number): boolean {
  const [{ world: was }, { choice, world }] = [moments[seq - 1]!, moments[seq]!];
  const acts = wasPlanned(world, was) || (choice !== null && CATEGORY[choice.type] !== 'step');
  return acts && !isFirstStart(was, choice);
}

function isFirstStart({ nodes }: Moment['world'], choice: Moment['choice']): boolean {
  return choice?.type === 'restart' && nodes[choice.node]?.boots === 0;
}

/** Whether the event decides a new slot. */
function decides({ costs, plugin }: Branch, seq: number): boolean {
  return !viewOf(plugin, FIXED_LANGUAGE).decisionsAreRoutine && costs[seq]!.decided > costs[seq - 1]!.decided;
}

function newsOf({ moments, scenario, plugin }: Branch, seq: number): readonly string[] {
  const { choice, node, effects, world } = moments[seq]!;
  const was = moments[seq - 1]!.world;
  if (node === null || isFirstStart(was, choice)) return [];
  const view = viewOf(plugin, FIXED_LANGUAGE);
  const news: string[] = [];
  if (serversIn(was, scenario).includes(node)) {
    const [before, after] = [was.nodes[node]!, world.nodes[node]!].map((record) => roleOf(view, record, node));
    if (before !== after) news.push(before === `${node} leading` ? `${node} led` : after!);
  }
  for (const effect of effects) {
    if (effect.type === 'note' && plugin.notes[effect.note]?.notable === true) news.push(effect.note);
    if (effect.type === 'fact' && effect.fact.type === 'leads') news.push(LEADS, `${node} leads`);
    if (effect.type === 'reply') news.push(`${node} ${effect.outcome}`);
    if (effect.type !== 'send') continue;
    const { type, answer, kind } = view.message(effect.message);
    if (answer === 'no' && kind !== 'client') news.push(`no ${type}`);
    if (firstUses(moments, seq).get(typeOf(effect.message)) === seq) news.push(type);
  }
  return news;
}

const roles = new WeakMap<NodeRecord, string>();

/** Each new leader and each failed node counts as new. Other roles count only for the first server that takes them. */
function roleOf(view: View, record: NodeRecord, node: NodeId): string {
  const role = roles.get(record) ?? (record.status === 'down' ? 'down' : view.node(record, node).tone);
  roles.set(record, role);
  return role === 'leading' || role === 'down' ? `${node} ${role}` : role;
}

interface Uses {
  read: number;
  readonly first: Map<string, number>;
}

const uses = new WeakMap<readonly Moment[], Uses>();

/** Finds when each message type was first sent in a step that has a note. Heartbeats often have none. */
function firstUses(moments: readonly Moment[], upTo: number): Uses['first'] {
  const known = uses.get(moments) ?? { read: 0, first: new Map<string, number>() };
  uses.set(moments, known);
  for (; known.read <= upTo; known.read++) {
    const { effects } = moments[known.read]!;
    if (!effects.some(({ type }) => type === 'note')) continue;
    for (const effect of effects)
      if (effect.type === 'send' && !known.first.has(typeOf(effect.message)))
        known.first.set(typeOf(effect.message), known.read);
  }
  return known.first;
}

function typeOf(message: unknown): string {
  return (message as { readonly type: string }).type;
}
