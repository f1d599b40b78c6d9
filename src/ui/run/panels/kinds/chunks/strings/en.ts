import type { ShownChunk } from '#model/panels/chunks-panel.ts';
import { defineStrings } from '#model/language.ts';

const en = {
  files: 'Files',
  noFiles: 'There are no files yet.',
  metadata: 'Metadata',
  upload: 'Upload',
  chunksOf: (name: string) => `Chunks of ${name}`,
  legend: 'Legend',
  states: {
    stored: 'stored',
    shared: 'already stored',
    pending: 'on its way',
    corrupt: 'corrupt',
    missing: 'missing',
    garbage: 'garbage',
  } satisfies Record<ShownChunk['state'], string>,
};

export const chunksStrings = defineStrings('chunks', en);
