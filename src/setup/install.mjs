// Installs missing dependencies. With --browser it finds or installs a Chromium instead, and prints its path, if any.
// The test runner starts this as a child process, so that a signal can interrupt the installers.
import { findOrInstallBrowser } from './browser.mjs';
import { ensureDependencies } from './dependencies.mjs';

try {
  if (process.argv.includes('--browser')) console.log(findOrInstallBrowser() ?? '');
  else ensureDependencies();
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
