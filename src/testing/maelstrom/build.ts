/** Bundles the command line into one file, so that a test can start a dozen processes quickly. */
import { join } from 'node:path';
import { build } from 'vite';
import { BUILT_LAB } from '#testing/command-line/lab-program.ts';

/** Returns the script for Node to run: the one in `lib` if that is up to date, or else a new build in the folder. */
export async function builtLab(folder: string): Promise<string> {
  if (BUILT_LAB !== null) return BUILT_LAB;
  await build({
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    define: { __BUILD_ID__: "'test'" },
    ssr: { noExternal: true },
    build: {
      ssr: 'src/cli/main.ts',
      outDir: folder,
      emptyOutDir: false,
      target: 'node26',
      rollupOptions: { output: { codeSplitting: false } },
    },
  });
  return join(folder, 'main.js');
}
