// `npm start` installs missing dependencies, builds the site if it is out of date, serves it and prints the address.
// Arguments go to the server (`npm start -- --port 8080 --host`).
import { buildId } from './build-id.mjs';
import { ensureDependencies } from './dependencies.mjs';
import { describeSwallowedFlags } from './npm-flags.mjs';
import { parsePublicUrl } from './public-url.mjs';
import { readSiteStamp } from './site-stamp.mjs';
import { tool } from './tool.mjs';

/** @param {string | null} publicUrl @returns {Promise<boolean>} whether there is a current build */
async function ensureSite(publicUrl) {
  const stamp = readSiteStamp();
  if (stamp?.id === buildId() && stamp.publicUrl === publicUrl) return true;
  console.log('Building Consensus Lab …');
  // The server packs the saved page's template after it has printed its address (tools/web-page/plugin.ts).
  const { ok } = await tool('vite', ['build', '--logLevel', 'warn'], { env: { LAB_DEFER_TEMPLATE: '1' } });
  return ok;
}

try {
  const warning = describeSwallowedFlags(['port', 'host', 'open'], process.env);
  if (warning !== null) console.warn(warning);
  const publicUrl = parsePublicUrl(process.env['LAB_PUBLIC_URL']);
  ensureDependencies();
  // Without the flag, Vite would refuse a second `npm start` instead of taking the next free port.
  const preview = ['preview', '--bypass-lock', ...process.argv.slice(2)];
  const served = (await ensureSite(publicUrl)) && (await tool('vite', preview)).ok;
  process.exitCode = served ? 0 : 1;
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
