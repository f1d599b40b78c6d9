/** Stores a handout as the file of its first run, plus `title`, `remarks` and `next`, which has the files of the other runs. */
import * as v from 'valibot';
import type { PluginSource } from '#model/plugin.ts';
import { parseChecked } from './checked.ts';
import { runsIn } from './fence.ts';
import { readFile, writeFile } from './file.ts';
import { NEWEST_FORMAT } from './format.ts';
import {
  findExcess,
  handoutProblem,
  openHandout,
  type HandoutProblem,
  type ListedHandout,
  type ListedRun,
  type SavedHandout,
  type SavedRun,
} from './handout.ts';
import { handoutInLink } from './handout-link.ts';
import { splitRemarks } from './plan-remarks.ts';
import { parseRemark, plainTitle, printRemark } from './remark-lines.ts';
import { explain } from './strings/strings.ts';
import { hasSeveralWebPages, linkInWebPage } from './web-page.ts';

const Lines = v.optional(v.array(v.string()));
const RunForm = v.looseObject({
  remarks: Lines,
  plan: Lines,
  comparison: v.optional(v.looseObject({ unlocked: v.optional(v.boolean()), b: v.looseObject({}) })),
  placement: v.optional(v.strictObject({ plan: v.unknown(), follow: v.optional(v.nullable(v.string())) })),
});
const HandoutForm = v.looseObject({
  ...RunForm.entries,
  title: v.optional(v.string()),
  next: v.optional(v.array(RunForm)),
});

export function writeHandoutFile({ title, runs }: SavedHandout): string {
  const formOf = ({ plugin, shared }: Pick<SavedRun, 'plugin' | 'shared'>): object => {
    // A run that still has a description got it from the lab, not from the author.
    const { about: _, ...form } = JSON.parse(writeFile(plugin, { ...shared, position: 0 }));
    return form;
  };
  const [first, ...next] = runs.map((run) => {
    const common = { consensusLab: NEWEST_FORMAT, remarks: run.remarks.map(printRemark) };
    if (run.placement) return { ...common, placement: { plan: run.placement.plan, follow: run.placement.follow } };
    const comparison = run.second && { comparison: { unlocked: run.second.isUnlocked, b: formOf(run.second) } };
    return { ...common, ...formOf(run), ...comparison };
  });
  const form = { consensusLab: NEWEST_FORMAT, title, ...first, ...(next.length > 0 && { next }) };
  return `${JSON.stringify(form, null, 2)}\n`;
}

/** Returns null if the file has no title, remarks or further runs. Its `about` alone does not make it a handout. */
export function handoutInFile(text: string): ListedHandout | HandoutProblem | null {
  const read = parseChecked(HandoutForm, runsIn(text)[0] ?? text, (form) => ({ form }));
  if ('kind' in read) return handoutProblem((_, language) => explain(read, language));
  const { title, next = [], ...first } = read.form;
  // A further run has the format of its file, unless it names its own.
  const forms = [first, ...next.map((form) => ({ consensusLab: first['consensusLab'], ...form }))];
  const runs = forms.map((form): ListedRun => {
    const { placement, comparison } = form;
    const remarks = [...(form.remarks ?? []).map(parseRemark), ...splitRemarks(form.plan ?? []).remarks];
    if (placement !== undefined) return { plan: placement.plan, follow: placement.follow ?? null, remarks };
    const opener = (run: object) => (plugins: readonly PluginSource[]) =>
      readFile(plugins, JSON.stringify({ consensusLab: first['consensusLab'], ...run }));
    const second = comparison && { open: opener(comparison.b), isUnlocked: comparison.unlocked === true };
    return { open: opener(form), second, remarks };
  });
  if (title === undefined && runs.length === 1 && runs[0]!.remarks.length === 0 && !first.placement) return null;
  const own = runs.findIndex((run) => 'open' in run);
  const handout = { title: plainTitle(title ?? ''), runs, own: own < 0 ? null : own };
  return findExcess(title ?? '', runs) ?? findMisplacedField(forms) ?? handout;
}

/** Like `handoutInFile`, for any text that `readFile` opens, which includes a saved page. */
export async function handoutIn(text: string): Promise<ListedHandout | HandoutProblem | null> {
  if (hasSeveralWebPages(text)) return null;
  return linkInWebPage(text) === null ? handoutInFile(text) : handoutInLink(text);
}

function findMisplacedField(forms: readonly object[]): HandoutProblem | null {
  for (const [index, form] of forms.entries()) {
    const nested = ['title', 'next'].find((field) => field in form);
    if (nested !== undefined) return handoutProblem((strings) => strings.onlyInFirst(index + 1, nested));
    if ('measure' in form) return handoutProblem((strings) => strings.takesNone('measure'));
    const unused =
      'placement' in form && Object.keys(form).find((key) => !/^(consensusLab|remarks|placement)$/.test(key));
    if (unused) return handoutProblem((strings) => strings.besidePlacement(index + 1, unused));
  }
  return null;
}

/** Opens every run of the file. Returns null if it is not a handout. */
export async function readHandoutFile(
  plugins: readonly PluginSource[],
  text: string,
): Promise<SavedHandout | HandoutProblem | null> {
  const listed = handoutInFile(text);
  return listed === null || 'problem' in listed ? listed : openHandout(plugins, listed);
}

/** In characters. Even in Chinese, the name stays below the 255 bytes that file systems allow. */
const MAX_NAME_LENGTH = 60;

/** The name of a handout's file, without its extension. Returns null if the title has no letters or digits. */
export function fileNameOf({ title }: SavedHandout): string | null {
  const words = title.replace(/['’]/g, '').match(/[\p{L}\p{N}][\p{L}\p{N}\p{M}]*/gu);
  return words && Array.from(words.join('-')).slice(0, MAX_NAME_LENGTH).join('').replace(/-$/, '');
}
