/**
 * Stores a handout in the parameter `r` of an ordinary link: `[1, title, [[run, [remark, …]], …]]`, packed. A run is
 * written like `s`, or is null if it is the link's own `s`. A link that is cut short within `r` still opens that run.
 */
import * as v from 'valibot';
import { decodeLink, encodeLink, fragmentOf, packJson, sizedLink, unpackJson, type Link } from './codec.ts';
import {
  findExcess,
  handoutProblem,
  type HandoutProblem,
  type ListedHandout,
  type SavedHandout,
  type SavedRun,
} from './handout.ts';
import { parseRemark, parseWhere, plainTitle, printRemark } from './remark-lines.ts';
import { explain } from './strings/strings.ts';

const VERSION = 1;

const Packed = v.pipe(
  v.strictTuple([
    v.literal(VERSION),
    v.string(),
    v.pipe(v.array(v.strictTuple([v.nullable(v.string()), v.array(v.string())])), v.nonEmpty()),
  ]),
  v.transform(([, title, runs]) => ({ title, runs: runs.map(([run, remarks]) => ({ run, remarks })) })),
);

async function encodeStart({ plugin, shared }: SavedRun): Promise<string> {
  return (await encodeLink(plugin, { ...shared, position: 0 })).fragment;
}

/** The link for readers, which opens at the start of the first run. */
export async function linkToHandout(handout: SavedHandout): Promise<Link> {
  return withHandout(`${await encodeStart(handout.runs[0]!)}&open=none`, handout, 0);
}

/** Adds the handout to a link. `own` is the index of the link's own run, or null if that is not one of the handout's. */
export async function withHandout(fragment: string, { title, runs }: SavedHandout, own: number | null): Promise<Link> {
  const packed = runs.map(async (run, index) => [
    index === own ? null : (await encodeStart(run)).replace(/^s=|&t=0/g, ''),
    run.remarks.map(printRemark),
  ]);
  return sizedLink(`${fragment}&r=${await packJson([VERSION, title, await Promise.all(packed)])}`);
}

/** Returns null if the link has no handout. `link` is a URL, its fragment or a saved page. */
export async function handoutInLink(link: string): Promise<ListedHandout | HandoutProblem | null> {
  const packed = fragmentOf(link)?.get('r') ?? null;
  if (packed === null) return null;
  const read = await unpackJson(packed, Packed, (value) => value);
  if ('kind' in read)
    return handoutProblem((strings, language) => (read.kind === 'damaged' ? strings.damaged : explain(read, language)));
  const own = read.runs.findIndex(({ run }) => run === null);
  return (
    findExcess(read.title, read.runs) ?? {
      title: plainTitle(read.title),
      runs: read.runs.map(({ run, remarks }) => ({
        open: (plugins) => decodeLink(plugins, run === null ? link : `#s=${run}`),
        remarks: remarks.map(parseRemark),
      })),
      own: own < 0 ? null : own,
    }
  );
}

/** Whether the handout is only a note on the event at which its link opens. Such a link stays at that event. */
export function isNoteAt({ title, runs }: SavedHandout, position: number): boolean {
  const [remark, ...others] = runs.flatMap(({ remarks }) => remarks);
  if (title !== '' || runs.length > 1 || remark === undefined || others.length > 0) return false;
  const where = parseWhere(remark.where)!;
  return (where.kind === 'event' || where.kind === 'conclusion') && where.value === position;
}
