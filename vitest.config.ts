// Two projects: `unit` runs in Node, and `browser` (*.browser.test.ts) runs tests that need real workers or a real DOM
// in Chromium.
import { setFlagsFromString } from 'node:v8';
import { playwright } from '@vitest/browser-playwright';
import { type Plugin } from 'vite';
import { defineConfig } from 'vitest/config';
import { manual } from './src/docs/site/plugin.ts';
import { browserArguments, findBrowser } from './src/setup/browser.mjs';
import { isMemoryShort } from './src/setup/memory.mjs';
import { filesOutsideTier } from './src/setup/tiers.mjs';
import { recordedCode } from './src/tools/code/plugin.ts';

// Simulations allocate many short-lived objects, so the test threads get a larger young generation.
if (!isMemoryShort()) setFlagsFromString('--max-semi-space-size=64');
// With both cores busy, the optimising compiler competes with the tests, and deep inlining costs more than it saves.
setFlagsFromString('--max-inlined-bytecode-size-cumulative=200');

/** The test runner sets LAB_TIER. Without it, Vitest runs the tests of both tiers. */
const tier = process.env['LAB_TIER'];
const skippedFiles = tier === 'quick' || tier === 'slow' ? filesOutsideTier(tier) : [];

/** A tier's unit tests run in Node, so a wrong CHROMIUM_PATH must not stop them. */
const executablePath = tier === undefined ? findBrowser() : null;

/** Property tests try the same cases in every run, so that a rare case cannot fail an unrelated commit. */
const seedText = process.env['LAB_PROPERTY_SEED'] ?? '1';
if (!/^-?\d{1,10}$/.test(seedText))
  throw new Error(`LAB_PROPERTY_SEED must be a whole number, but it is '${seedText}'`);

/** The time limits allow for two busy cores. Tests should still take well under a second. */
const sharedOptions = {
  maxWorkers: isMemoryShort() ? 1 : 2, // By default Vitest would leave one of two cores unused.
  testTimeout: 30_000,
  hookTimeout: 30_000,
  expect: { poll: { timeout: 30_000 } },
  setupFiles: ['src/testing/vitest/property-seed.ts'],
  provide: { propertySeed: Number(seedText) },
};

/** Vitest applies `define` only to the tests, so this plugin applies it to workers as well. */
const buildId: Plugin = {
  name: 'build-id',
  transform: (code) => (code.includes('__BUILD_ID__') ? code.replaceAll('__BUILD_ID__', "'test'") : null),
};

/** Vite expands a glob or a computed import into the files that exist, so a cached copy would miss new ones. */
const uncachedGlobs: Plugin = {
  name: 'uncached-globs',
  configureVitest({ defineCacheKeyGenerator }) {
    defineCacheKeyGenerator(({ sourceCode }) => (/import\.meta\.glob|import\(`/.test(sourceCode) ? false : undefined));
  },
};

/**
 * Vitest calls a getter at every use of an import. The simulation has no import cycles and no `export let`, so it can
 * read each import once. `vi.spyOn` on a module does not see the calls from these folders.
 */
const constantImports: Plugin = {
  name: 'constant-imports',
  enforce: 'post',
  transform(code, id) {
    if (!/\/src\/(base|checks|kernel|model|placement|protocols)\/[^?]*(?<!\.test)\.ts$/.test(id)) return null;
    let count = 0;
    const bind = (_: string, names: string, source: string): string =>
      `import * as $${++count} from ${source}; const {${names.replaceAll(' as ', ': ')}} = $${count};`;
    return { code: code.replace(/^import \{(.+)\} from ("[#.].*\.ts");$/gm, bind), map: null };
  },
};

export default defineConfig({
  test: {
    projects: [
      {
        plugins: [buildId, constantImports, uncachedGlobs, manual()],
        cacheDir: 'node_modules/.cache/vitest-unit',
        test: {
          ...sharedOptions,
          name: 'unit',
          // Not in the browser, where the page and its workers must agree on the form of a table.
          setupFiles: [
            ...sharedOptions.setupFiles,
            'src/testing/vitest/large-tables.ts',
            'src/testing/vitest/settle-imports.ts',
          ],
          include: ['src/**/*.test.{ts,tsx}'],
          exclude: ['src/**/*.browser.test.ts', ...skippedFiles],
          tags: [{ name: 'slow', description: 'Runs in `npm run test:slow` instead of `npm test`.' }],
          // The slow tier and later runs reuse the modules that the quick tier has transformed.
          fsModuleCache: true,
          fsModuleCachePath: 'node_modules/.cache/vitest-modules',
          environment: 'node',
          // Node's own `sessionStorage` would carry drafts from one test to the next.
          execArgv: ['--no-experimental-webstorage'],
          // Tests keep no state between files, so they can share a thread, which is about a third cheaper than separate
          // processes.
          pool: 'threads',
          isolate: false,
          sequence: { groupOrder: 1 }, // A project with its own worker count needs its own group.
        },
      },
      {
        plugins: [buildId, manual(), recordedCode()],
        cacheDir: 'node_modules/.cache/vitest-browser',
        worker: { format: 'es' },
        // Otherwise each test file and each worker revalidates hundreds of modules. In watch mode they may change.
        server: { headers: process.argv.includes('run') ? { 'Cache-Control': 'max-age=3600' } : {} },
        // Use React's production build, because the development build records a stack for every element.
        oxc: { jsx: { development: false } },
        optimizeDeps: {
          include: [
            'fast-check',
            'react/jsx-runtime',
            '@noble/hashes/legacy.js',
            '@noble/hashes/sha2.js',
            '@noble/hashes/utils.js',
            'ipaddr.js',
            'quickjs-emscripten-core',
            'sucrase',
            '@jridgewell/sourcemap-codec',
            'valibot',
            'fflate/browser',
          ],
          exclude: ['@jitl/quickjs-wasmfile-release-sync'],
          rolldownOptions: { transform: { define: { 'process.env.NODE_ENV': '"production"' } } },
        },
        test: {
          ...sharedOptions,
          name: 'browser',
          setupFiles: [...sharedOptions.setupFiles, 'src/testing/vitest/empty-storage.ts'],
          env: { LAB_CASES: process.env['LAB_CASES'] ?? '' },
          include: ['src/**/*.browser.test.ts'],
          browser: {
            enabled: true,
            headless: true,
            screenshotFailures: false,
            locators: { exact: false }, // As in the end-to-end tests.
            provider: playwright({
              contextOptions: { locale: 'en-US' },
              launchOptions: { args: browserArguments, ...(executablePath === null ? {} : { executablePath }) },
            }),
            instances: [{ browser: 'chromium' }],
          },
        },
      },
    ],
  },
});
