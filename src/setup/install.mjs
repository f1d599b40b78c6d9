// Installs missing dependencies. With --browser it also installs a Chromium if there is none, and prints its path.
// The test runner starts this as a child process, so that a signal can interrupt the installers.
import { ensureBrowser } from './browser.mjs';
import { ensureDependencies } from './dependencies.mjs';

try {
  ensureDependencies();
  if (process.argv.includes('--browser')) console.log(ensureBrowser());
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
