/**
 * Stores a handout in the parameter `r` of an ordinary link: `[version, title, [[run, [remark, …]], …]]`, packed. A run is
 * written like `s`, or is null if it is the link's own `s`. A link that is cut short within `r` still opens that run. In
 * version 2, a comparison or a key placement can take the place of a run.
 */
import * as v from 'valibot';
import type { PluginSource } from '#model/plugin.ts';
import { decodeLink, encodeLink, packJson, sizedLink, unpackJson, type Link } from './codec.ts';
import {
  findExcess,
  handoutProblem,
  type HandoutProblem,
  type ListedHandout,
  type ListedRun,
  type SavedHandout,
  type SavedPlacement,
  type SavedRun,
} from './handout.ts';
import { repairLink } from './link-repair.ts';
import { parseRemark, parseWhere, plainTitle, printRemark, type SavedRemark } from './remark-lines.ts';
import { explain } from './strings/strings.ts';

const Run = v.nullable(v.string());
const Comparison = v.strictObject({ kind: v.literal('comparison'), a: Run, b: v.string(), unlocked: v.boolean() });
const Placement = v.strictObject({ kind: v.literal('placement'), plan: v.unknown(), follow: v.nullable(v.string()) });
const Content = v.union([Run, Comparison, Placement]);

type Content = v.InferOutput<typeof Content>;

const Packed = v.pipe(
  v.strictTuple([
    v.picklist([1, 2]),
    v.string(),
    v.pipe(v.array(v.strictTuple([Content, v.array(v.string())])), v.nonEmpty()),
  ]),
  v.transform(([, title, runs]) => ({ title, runs: runs.map(([run, remarks]) => ({ run, remarks })) })),
);

async function encodeStart({ plugin, shared }: Pick<SavedRun, 'plugin' | 'shared'>): Promise<string> {
  return (await encodeLink(plugin, { ...shared, position: 0 })).fragment;
}

/** The link for readers, which opens at the start of the handout. Its own run is the first simulated one, if there is any. */
export async function linkToHandout(handout: SavedHandout): Promise<Link> {
  const own = handout.runs.find((run) => run.placement === undefined);
  if (own === undefined) return withHandout('', handout, null);
  return withHandout(`${await encodeStart(own)}&open=none`, handout, handout.runs.indexOf(own));
}

/** Adds the handout to a link. `own` is the index of the link's own run, or null if that is not one of the handout's. */
export async function withHandout(fragment: string, { title, runs }: SavedHandout, own: number | null): Promise<Link> {
  const packed = runs.map(async (run, index) => [await contentOf(run, index === own), run.remarks.map(printRemark)]);
  const version = runs.some(({ second, placement }) => second ?? placement) ? 2 : 1;
  return sizedLink(`${fragment && `${fragment}&`}r=${await packJson([version, title, await Promise.all(packed)])}`);
}

async function contentOf(run: SavedRun | SavedPlacement, isOwn: boolean): Promise<Content> {
  if (run.placement !== undefined) return { kind: 'placement', plan: run.placement.plan, follow: run.placement.follow };
  const encode = async (one: Pick<SavedRun, 'plugin' | 'shared'>): Promise<string> =>
    (await encodeStart(one)).replace(/^s=|&t=0/g, '');
  const a = isOwn ? null : await encode(run);
  return run.second ? { kind: 'comparison', a, b: await encode(run.second), unlocked: run.second.isUnlocked } : a;
}

function listRun(link: string, content: Content, remarks: readonly SavedRemark[]): ListedRun {
  const opener = (run: string | null) => (plugins: readonly PluginSource[]) =>
    decodeLink(plugins, run === null ? link : `#s=${run}`);
  if (content === null || typeof content === 'string') return { open: opener(content), remarks };
  if (content.kind === 'placement') return { plan: content.plan, follow: content.follow, remarks };
  return { open: opener(content.a), second: { open: opener(content.b), isUnlocked: content.unlocked }, remarks };
}

/** Returns null if the link has no handout. `link` is a URL, its fragment or a saved page. */
export async function handoutInLink(link: string): Promise<ListedHandout | HandoutProblem | null> {
  const packed = new URLSearchParams(repairLink(link).slice(1)).get('r');
  if (packed === null) return null;
  const read = await unpackJson(packed, Packed, (value) => value);
  if ('kind' in read)
    return handoutProblem((strings, language) => (read.kind === 'damaged' ? strings.damaged : explain(read, language)));
  const own = read.runs.findIndex(
    ({ run }) => run === null || (typeof run === 'object' && 'a' in run && run.a === null),
  );
  return (
    findExcess(read.title, read.runs) ?? {
      title: plainTitle(read.title),
      runs: read.runs.map(({ run, remarks }) => listRun(link, run, remarks.map(parseRemark))),
      own: own < 0 ? null : own,
    }
  );
}

/** Whether the handout is only a note on the event at which its link opens. Such a link stays at that event. */
export function isNoteAt({ title, runs }: SavedHandout, position: number): boolean {
  const [remark, ...others] = runs.flatMap(({ remarks }) => remarks);
  if (runs.some(({ second, placement }) => second ?? placement)) return false;
  if (title !== '' || runs.length > 1 || remark === undefined || others.length > 0) return false;
  const where = parseWhere(remark.where)!;
  return (where.kind === 'event' || where.kind === 'conclusion') && where.value === position;
}
