/** `--html`: saves a run as one web page. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { replayToBranch, tellBranch } from '#app/narration/rounds/tell-run.ts';
import { isAttached } from '#app/run/branch.ts';
import { isNoteAt, linkToHandout, withHandout } from '#app/share/handout-link.ts';
import { findExcess, noteAsRemark, type SavedHandout } from '#app/share/handout.ts';
import { repairLink } from '#app/share/link-repair.ts';
import { TEMPLATE_FILES, writeWebPage, type PageContent, type TemplateKind } from '#app/share/web-page-html.ts';
import { chooseTemplate } from '#app/site/web-page/choose-template.ts';
import { summariseHandout } from '#app/site/web-page/handout-summary.ts';
import { placeOfResult, summarise } from '#app/site/web-page/summary.ts';
import { buildOfPage } from '#hosts/offline/site.ts';
import { parsePublicUrl } from '#setup/public-url.mjs';
import { BadInput, type Context } from './command.ts';
import type { FlagValues } from './flags.ts';
import type { PAGE_FLAGS } from './web-page-flags.ts';
import { sourcesOfRuns, type Whole } from './input.ts';
import { saveOutput } from './outputs.ts';
import { SITE_FOLDER } from './site.ts';
import { cli, LANGUAGE } from './strings/strings.ts';

interface PageOfRun {
  readonly fragment: string;
  /** One run, or the two of a comparison. */
  readonly runs: readonly Pick<Whole, 'plugin' | 'shared'>[];
  /** The input's own note, which --note replaces. */
  readonly about: string | undefined;
  /** If it is set, the page has it instead of `fragment`. It already includes the input's own note. */
  readonly handout: SavedHandout | null;
  readonly opensAtResult?: boolean;
}

/** `link` has only the replayed runs. The input may also have a guide's position, a question or drawers. */
export function pageOfInput(opened: Whole, runB: Whole | null, link: string, handout: SavedHandout | null): PageOfRun {
  const { about, position } = opened.shared;
  const own = opened.link === undefined ? undefined : repairLink(opened.link);
  if (own !== undefined && handout !== null && isNoteAt(handout, position)) {
    const note = handout.runs[0]!.remarks[0]!.text;
    return { fragment: own.replace(/&r=[^&]*/, ''), runs: [opened], about: note, handout: null };
  }
  return { fragment: own ?? link, runs: runB === null ? [opened] : [opened, runB], about, handout };
}

export async function saveWebPage(
  context: Context,
  flags: FlagValues<typeof PAGE_FLAGS>,
  page: PageOfRun,
): Promise<void> {
  const { fragment, ...told } = await composePage(context, page, flags.note);
  const kind = await chooseTemplate(fragment);
  if (kind === null) throw new BadInput(cli.wrong.htmlTooLarge);
  const template = await loadTemplate(context, flags['all-subjects'] === true ? 'full' : kind);
  const html = writeWebPage(template, { fragment, site: parsePublicUrl(context.publicUrl), ...told });
  saveOutput(context, 'html', flags.html!, html);
}

/** A link with one of these parameters opens an exercise, a lesson, a question or a second of a load test. */
const TAKES_NO_REMARKS = /[#&](?:exercise|challenge|lesson|ask|from)=/;

/** `note` is the value of `--note`. */
export function composePage(context: Context, page: PageOfRun, note: string | undefined): Promise<PageContent> {
  const { fragment, handout, about = '' } = page;
  return handout === null ? tellRun(context, page, note ?? about) : tellHandout(fragment, handout, note ?? '');
}

async function tellHandout(input: string, { title, runs }: SavedHandout, note: string): Promise<PageContent> {
  if (TAKES_NO_REMARKS.test(input)) throw new BadInput(cli.handout.takesNone);
  if (runs.some(({ placement }) => placement)) throw new BadInput(cli.handout.placementInPage);
  const first = runs[0]!;
  const remarks = note.trim() === '' ? first.remarks : [noteAsRemark(note, 0), ...first.remarks];
  const handout = { title, runs: runs.with(0, { ...first, remarks }) };
  const excess = findExcess(title, handout.runs);
  if (excess !== null) throw new BadInput(excess.problem[LANGUAGE]);
  return { fragment: `#${(await linkToHandout(handout)).fragment}`, ...(await summariseHandout(handout, LANGUAGE)) };
}

async function tellRun(context: Context, page: PageOfRun, note: string): Promise<PageContent> {
  const { fragment, runs, opensAtResult = false } = page;
  const branches = runs.map(({ plugin, shared }) => replayToBranch(plugin, shared.trace));
  const branch = branches[0]!;
  const options = { plugins: sourcesOfRuns(context), fragment, language: LANGUAGE, note };
  // A guide's captions and questions would compete with a remark.
  if (note.trim() === '' || TAKES_NO_REMARKS.test(fragment) || /&[gb]=/.test(fragment) || isAttached(branch))
    return { fragment, ...(await summarise(branches, { ...options, opensAtResult })) };
  const result = opensAtResult ? placeOfResult(branch, await tellBranch(branch, LANGUAGE)) : null;
  const opening = result === null ? fragment : fragment.replace(/&t=\d+/, `&${result}`);
  return {
    fragment: await withNote(opening, runs[0]!, note),
    ...(await summarise(branches, { ...options, isRemark: true })),
  };
}

/** Adds the note to the link, as a remark on what the link shows. */
async function withNote(link: string, run: Pick<Whole, 'plugin' | 'shared'>, note: string): Promise<string> {
  const parameters = new URLSearchParams(link.slice(1));
  const position = Number(parameters.get('t') ?? run.shared.position);
  const remark = noteAsRemark(note, position);
  const where = parameters.get('open')?.split('.').includes('conclusion') ? `conclusion ${position}` : remark.where;
  return (await withHandout(link, { title: '', runs: [{ ...run, remarks: [{ ...remark, where }] }] }, 0)).fragment;
}

/** The package includes the template. A clone builds it if it is missing or out of date. */
async function loadTemplate(context: Context, kind: TemplateKind): Promise<string> {
  const file = join(SITE_FOLDER, TEMPLATE_FILES[kind]);
  if (import.meta.url.endsWith('.ts')) {
    const { buildId } = await import('#setup/build-id.mjs');
    if (!existsSync(file) || buildOfPage(readFileSync(file, 'utf8')) !== buildId()) {
      context.warn(cli.wrong.buildingTemplate);
      const command = ['src/setup/run-tool.mjs', 'vite', 'build', '--logLevel', 'error'];
      const built = spawnSync(process.execPath, command, { cwd: join(SITE_FOLDER, '..'), stdio: ['ignore', 2, 2] });
      if (built.status !== 0) throw new BadInput(cli.wrong.noTemplate);
    }
  }
  if (!existsSync(file)) throw new BadInput(cli.wrong.noTemplate);
  return readFileSync(file, 'utf8');
}
