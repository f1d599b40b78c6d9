/** Checks that the generated pages are up to date. `npm run docs` regenerates them. */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { isCoreSubject } from '#app/site/subjects/strings/core.ts';
import { plugins } from '#protocols/index.ts';
import { root } from '#setup/dependencies.mjs';
import { commandsPage } from './commands.ts';
import { correctionsPage } from './corrections.ts';
import { drawFirstStory } from './figures.ts';
import { keysPage } from './keys.ts';
import { limitsPage } from './limits.ts';
import { lockServicesPage, replicationPage } from './experiments.ts';
import { plansPage } from './plans.ts';
import { protocolPage } from './protocols.ts';
import { referencesPage } from './references.ts';
import { sharedByLocksPage } from './shared-by-locks.ts';

const pageOf = (name: string): string => join(root, 'docs/reference', `${name}.md`);

/** Key names differ on a Mac, so the platform is fixed. */
beforeAll(() => void vi.stubGlobal('navigator', { platform: 'Linux' }));
afterAll(() => void vi.unstubAllGlobals());

test.each([
  ['commands', commandsPage],
  ['plans-and-files', plansPage],
  ['keys', keysPage],
  ['limits', limitsPage],
  ['references', referencesPage],
])('%s', async (name, written) => {
  await expect(await written()).toMatchFileSnapshot(pageOf(name));
});

// These pages play every experiment on every system.
test.each([
  ['lock-services', lockServicesPage],
  ['replication-compared', replicationPage],
])('%s', { tags: 'slow' }, async (name, written) => {
  await expect(await written()).toMatchFileSnapshot(pageOf(name));
});

test.each(plugins)('$name', async ({ name, load, describe }) => {
  const subject = await describe?.();
  await expect(await protocolPage(await load(), subject?.comparedWith)).toMatchFileSnapshot(pageOf(name));
});

// These pages need many subjects, which the tests above have loaded.
test.each([
  ['corrections', correctionsPage],
  ['locks', sharedByLocksPage],
])('%s', async (name, written) => {
  await expect(await written()).toMatchFileSnapshot(pageOf(name));
});

test.each(plugins.filter(({ name }) => isCoreSubject(name)))(
  'the figure of $name',
  { tags: 'slow' },
  async ({ name, load }) => {
    await expect(await drawFirstStory(await load())).toMatchFileSnapshot(join(root, 'docs/reference', `${name}.svg`));
  },
);
