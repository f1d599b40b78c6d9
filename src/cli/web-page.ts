/** `--html`: saves a run as one web page. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { secondRunInFile } from '#app/play/compare/pair-file.ts';
import { joinPair } from '#app/play/compare/pair-link.ts';
import { encodeLink } from '#app/share/codec.ts';
import { repairLink } from '#app/share/link-repair.ts';
import { fitsInWebPage } from '#app/share/web-page-limit.ts';
import { TEMPLATE_FILE, writeWebPage } from '#app/share/web-page.ts';
import { buildOfPage } from '#hosts/offline/site.ts';
import { parsePublicUrl, withPublicUrl } from '#setup/public-url.mjs';
import { BadInput, type Context } from './command.ts';
import { fileProblem } from './file-text.ts';
import { requireLoaded, sourcesOfRuns, type Whole } from './input.ts';
import { SITE_FOLDER } from './site.ts';
import { cli } from './strings/strings.ts';

/** `link` has only the replayed run. The input may also have a guide's position, a question, drawers or a second run. */
export async function fragmentToSave(context: Context, opened: Whole, link: string): Promise<string> {
  if (opened.link !== undefined) return repairLink(opened.link);
  if (opened.shared.about) context.warn(cli.wrong.htmlWithoutAbout);
  const second = secondRunInFile(opened.file!);
  if (second === null) return link;
  const { plugin, shared } = requireLoaded('comparison.b', await second.open(sourcesOfRuns(context)));
  return joinPair(link, (await encodeLink(plugin, shared)).fragment, second.time, second.locked).fragment;
}

export async function saveWebPage(context: Context, path: string, fragment: string): Promise<void> {
  if (!/\.html?$/i.test(path)) throw new BadInput(cli.wrong.htmlName(path));
  if (!(await fitsInWebPage(fragment))) throw new BadInput(cli.wrong.htmlTooLarge);
  const template = withPublicUrl(await loadTemplate(context), parsePublicUrl(context.publicUrl));
  try {
    context.save(path, writeWebPage(template, fragment));
  } catch (error) {
    throw new BadInput(`--html: ${path}: ${fileProblem(error, cli.wrong.noFolder)}`);
  }
}

/** The package includes the template. A clone builds it if it is missing or out of date. */
async function loadTemplate(context: Context): Promise<string> {
  const file = join(SITE_FOLDER, TEMPLATE_FILE);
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
