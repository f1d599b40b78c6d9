/**
 * Marks the scripts of the first load for eager compilation. Chromium then compiles them on other threads while they
 * download, instead of one function at a time on the main thread. Other browsers ignore the comment.
 */
import type { Plugin } from 'vite';

const HINT = '//# allFunctionsCalledOnLoad';

/** The names come from the groups in `vite.config.ts` and `setup/screens.mjs`. */
const isOfFirstLoad = (name: string): boolean => ['index', 'react', 'frame-run-drawers', 'run-drawers'].includes(name);

export function compileHints(): Plugin {
  return {
    name: 'compile-hints',
    generateBundle: {
      // The comment must be on the first line, and Vite puts its list of preloads there.
      order: 'post',
      handler(_, bundle) {
        for (const file of Object.values(bundle))
          if (file.type === 'chunk' && isOfFirstLoad(file.name)) file.code = `${HINT}\n${file.code}`;
      },
    },
  };
}
