// `npm test`, the quick tier: the build, the quick unit tests and the smoke tests of the built page.
// It continues after a failure, so that one run reports everything.
import { runAll } from './memory.mjs';
import { buildIfStale, endToEndTests, setUp, unitTests } from './stages.mjs';
import { Summary } from './summary.mjs';

const summary = new Summary({ showsCosts: Boolean(process.env['CI']) });
if (await summary.stage('set-up', setUp)) {
  // The unit tests need no build, and they leave a core idle while they wait for Vite to transform their modules.
  const [built] = await runAll([
    () => summary.stage('build', () => buildIfStale({ needsTemplates: false })),
    () => summary.stage('quick unit tests', () => unitTests('quick')),
  ]);
  if (built) await summary.stage('smoke tests', () => endToEndTests('quick'));
}
summary.finish();
