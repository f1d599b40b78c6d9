/** `--html`: saves a run as one web page. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { replayToBranch } from '#app/narration/rounds/tell-run.ts';
import { secondRunInFile } from '#app/play/compare/pair-file.ts';
import { joinPair, secondRunIn } from '#app/play/compare/pair-link.ts';
import { encodeLink } from '#app/share/codec.ts';
import { repairLink } from '#app/share/link-repair.ts';
import { TEMPLATE_FILES, writeWebPage, type TemplateKind } from '#app/share/web-page-html.ts';
import { chooseTemplate } from '#app/site/web-page/choose-template.ts';
import { summarise } from '#app/site/web-page/summary.ts';
import { buildOfPage } from '#hosts/offline/site.ts';
import { parsePublicUrl } from '#setup/public-url.mjs';
import { BadInput, type Context } from './command.ts';
import type { FlagValues } from './flags.ts';
import type { PAGE_FLAGS } from './web-page-flags.ts';
import { requireLoaded, sourcesOfRuns, type Whole } from './input.ts';
import { saveOutput } from './outputs.ts';
import { SITE_FOLDER } from './site.ts';
import { cli, LANGUAGE } from './strings/strings.ts';

interface PageOfRun {
  readonly fragment: string;
  /** One run, or the two of a comparison. */
  readonly runs: readonly Pick<Whole, 'plugin' | 'shared'>[];
  /** The input's own note, which --note replaces. */
  readonly about: string | undefined;
  readonly opensAtResult?: boolean;
}

/** `link` has only the replayed run. The input may also have a guide's position, a question, drawers or a second run. */
export async function pageOfInput(context: Context, opened: Whole, link: string): Promise<PageOfRun> {
  const about = opened.shared.about;
  const own = opened.link === undefined ? undefined : repairLink(opened.link);
  const second = own === undefined ? secondRunInFile(opened.file ?? '{}') : secondRunIn(own);
  if (second === null) return { fragment: own ?? link, runs: [opened], about };
  const b = requireLoaded('comparison.b', await second.open(sourcesOfRuns(context)));
  const fragment =
    own ?? joinPair(link, (await encodeLink(b.plugin, b.shared)).fragment, second.time, second.locked).fragment;
  return { fragment, runs: [opened, b], about };
}

export async function saveWebPage(
  context: Context,
  flags: FlagValues<typeof PAGE_FLAGS>,
  { fragment, runs, about = '', opensAtResult = false }: PageOfRun,
): Promise<void> {
  const { html: path = '', note = about } = flags;
  const kind = await chooseTemplate(fragment);
  if (kind === null) throw new BadInput(cli.wrong.htmlTooLarge);
  const template = await loadTemplate(context, flags['all-subjects'] === true ? 'full' : kind);
  const branches = runs.map(({ plugin, shared }) => replayToBranch(plugin, shared.trace));
  const told = await summarise(branches, {
    plugins: sourcesOfRuns(context),
    fragment,
    language: LANGUAGE,
    note,
    opensAtResult,
  });
  const page = writeWebPage(template, { fragment, site: parsePublicUrl(context.publicUrl), ...told });
  saveOutput(context, 'html', path, page);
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
