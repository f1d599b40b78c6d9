// `npm run check`: the static checks and the quick unit tests. It needs neither a build nor a browser.
import { setUp, staticChecks, unitTests } from './stages.mjs';
import { Summary } from './summary.mjs';

const summary = new Summary();
if (await summary.stage('set-up', setUp)) {
  await staticChecks(summary);
  await summary.stage('quick unit tests', () => unitTests('quick'));
}
summary.finish();
