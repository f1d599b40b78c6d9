/** Opens a file in the part of the page that it belongs to. */
import { hidingRunIf } from '#app/play/handout.ts';
import type { PluginSource } from '#model/plugin.ts';
import type { Lab } from '#app/lab.ts';
import { hasSeveralWebPages, linkInWebPage } from '#app/share/web-page.ts';
import { markReceived } from './received-run.ts';

import { openFragment } from './address.ts';
import { openWhatCanBe } from './open-saved-run.ts';

const remarks = () => import('./remarks-link.ts');

/**
 * Opens a dropped or selected file, which is either a run or another program's file. Every problem is reported. If
 * nothing can be recovered, the current run stays as it is.
 */
export async function openFileText(
  lab: Lab,
  plugins: readonly PluginSource[],
  text: string,
  name: string,
): Promise<void> {
  const link = linkInWebPage(text);
  if (link?.startsWith('#s=') === true && !hasSeveralWebPages(text)) {
    const { noteInWebPage } = await import('#app/share/web-page-html.ts');
    const about = noteInWebPage(text);
    if (!(await openFragment(lab, plugins, link)) || about === '') return;
    lab.run.describe({ about });
    return (await remarks()).showNote(lab);
  }
  const { explainUnopenable, fileKindOf } = await import('#app/site/files/files.ts');
  const kind = fileKindOf(text);
  const refusal = kind === null ? explainUnopenable(text) : null;
  if (refusal !== null) throw refusal;
  switch (kind) {
    case 'run':
    case null:
      return hidingRunIf(lab, /remark|"next"/.test(text), () => openRun(lab, plugins, text));
    case 'plan': {
      const { withoutFences } = await import('#app/share/fence.ts');
      return lab.openDialog({ type: 'scenario', plan: withoutFences(text).replace(/\r\n?/g, '\n').trim() });
    }
    case 'history':
      return (await import('#app/tool-pages/histories/history-store.ts')).showHistory(lab, text, name);
    case 'trace':
    case 'log':
      return (await import('#app/tool-pages/traces/trace-store.ts')).showTrace(lab, [{ path: name, text }]);
  }
}

async function openRun(lab: Lab, plugins: readonly PluginSource[], text: string): Promise<void> {
  const { readFile } = await import('#app/share/file.ts');
  const opened = await lab.fetched('', readFile(plugins, text));
  if (opened?.plugin === null && (await (await remarks()).openPlacements(lab, 'file', text))) return;
  if (opened?.plugin && opened.draft !== undefined) {
    const { plan, file } = opened.draft;
    return lab.openDialog({ type: 'scenario', plan, file: { ...file, about: opened.shared.about, text } });
  }
  if (opened?.plugin && opened.loadError === null && opened.shared.measure !== undefined) {
    const { showSavedTest } = await import('#app/tool-pages/load/show-load-test.ts');
    return showSavedTest(lab, opened.plugin, { scenario: opened.shared.trace.scenario, ...opened.shared.measure });
  }
  if (opened === null || !(await openWhatCanBe(lab, opened, 'file'))) return;
  if (text.includes('"comparison"'))
    await (await import('#app/play/compare/address.ts')).openSecondRun(lab, plugins, 'file', text);
  markReceived(lab);
  if (opened.plugin !== null && opened.formerCode !== undefined)
    await (await import('./corrected-run.ts')).noteCorrectedRun(lab, opened.formerCode);
  await (await remarks()).openRemarksOfFile(lab, plugins, text);
}
