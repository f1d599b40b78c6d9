/** The command line as a child process of a test. */
import { join } from 'node:path';
import { isBuilt } from '#setup/build.mjs';
import { root } from '#setup/dependencies.mjs';

/** Node's arguments to run the command line from its sources, which takes seconds to start. */
export const LAB_FROM_SOURCES: readonly string[] = [join(root, 'src/setup/run.mjs'), join(root, 'src/cli/main.ts')];

/** The built command line, or null if `lib` is missing or older than the sources. */
export const BUILT_LAB: string | null = isBuilt() ? join(root, 'lib/cli/bin.js') : null;

/** Node's arguments to run the current command line in the fastest way available. */
export const LAB: readonly string[] = BUILT_LAB === null ? LAB_FROM_SOURCES : [BUILT_LAB];
