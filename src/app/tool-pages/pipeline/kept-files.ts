/** Keeps the user's files as a draft of the tab. If they are too large for that, the browser asks before a reload. */
import { MAX_DRAFT_LENGTH, type Drafts } from '#app/screen/drafts.ts';
import { warnBeforeLeaving } from '#app/screen/unsaved.ts';
import { fromBase64url, toBase64url } from '#app/share/base64url.ts';
import { chooseSource, pipeline } from './pipeline-store.ts';

const NAME = 'pipeline files';

interface KeptFiles {
  readonly files: readonly (readonly [name: string, content: string])[];
  readonly areShown: boolean;
}

/** Restores the files after a reload, and saves them when they change. Returns a function that stops saving. */
export function keepFiles(drafts: Drafts): () => void {
  const kept = drafts.get<KeptFiles>(NAME);
  if (kept !== null && pipeline.getState().files.length === 0) {
    pipeline.setState({ files: kept.files.map(([name, content]) => new File([fromBase64url(content)!], name)) });
    if (kept.areShown) chooseSource('files');
  }
  return pipeline.subscribe(({ files, source }, before) => {
    if (files !== before.files || source !== before.source) void save(drafts, files);
  });
}

async function save(drafts: Drafts, files: readonly File[]): Promise<void> {
  warnBeforeLeaving(NAME, files.length > 0);
  if (files.reduce((sum, { size }) => sum + size, 0) > MAX_DRAFT_LENGTH) return drafts.set(NAME, null);
  const contents = await Promise.all(
    files.map(async (file) => [file.name, toBase64url(new Uint8Array(await file.arrayBuffer()))] as const),
  );
  const now = pipeline.getState();
  if (now.files === files) drafts.setPasted(NAME, { files: contents, areShown: now.source === 'files' });
}
