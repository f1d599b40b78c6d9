// `npm test`, the quick tier: static checks, the build, the quick unit tests and the smoke tests of the built page.
// It continues after a failure, so that one run reports everything.
import { build } from './build.mjs';
import { endToEndTests, setUp, staticChecks, unitTests } from './stages.mjs';
import { Summary } from './summary.mjs';

const summary = new Summary();
if (await summary.stage('set-up', setUp)) {
  const [built] = await Promise.all([summary.stage('build', build), staticChecks(summary)]);
  await summary.stage('quick unit tests', () => unitTests('quick'));
  if (built) await summary.stage('smoke tests', () => endToEndTests('quick'));
}
summary.finish();
