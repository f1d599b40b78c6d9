/** Takes an nginx or HAProxy file that was dropped or opened anywhere on the site to the load test page. */
import type { Lab } from '#app/lab.ts';
import { MAX_CONFIG_BYTES } from '#balancing/limits.ts';
import { configDraftOf, setConfigText } from './config-draft.ts';
import { lenientTextOfFile } from './file-text.ts';
import { isConfigFile } from './files.ts';

const START_BYTES = 40_000;

const textOf = async (blob: Blob): Promise<string> => lenientTextOfFile(new Uint8Array(await blob.arrayBuffer()));

/** Returns false for any other kind of file. Only the start is read of such a file, and of one that is too large. */
export async function openIfConfig(lab: Lab, file: File): Promise<boolean> {
  if (lab.store.getState().embedded || !isConfigFile(await textOf(file.slice(0, START_BYTES)))) return false;
  if (file.size > MAX_CONFIG_BYTES) configDraftOf(lab).setState({ problem: 'tooLarge' });
  else setConfigText(lab, await textOf(file), file.name);
  configDraftOf(lab).setState({ isOpen: true });
  if (lab.store.getState().page?.type !== 'load') lab.openDialog({ type: 'load' });
  return true;
}
