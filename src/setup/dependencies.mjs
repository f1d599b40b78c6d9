// Synchronises node_modules with package-lock.json. It is plain JavaScript because it runs before anything is
// installed. It reads npm's own record of installed packages, so a manual `npm ci` counts and an interrupted one does
// not.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { findDamagedFile } from './inventory.mjs';
import { findNodeProblem } from './node-version.mjs';

export const root = fileURLToPath(new URL('../..', import.meta.url));

const INSTALL_FLAGS = [
  // Our install script would start an unwanted build, and no dependency needs one.
  '--ignore-scripts',
  // These override NODE_ENV=production, the user's configuration and the flags of an enclosing npm command.
  ...['--include=dev', '--include=optional', '--include=peer', '--no-dry-run', '--no-global'],
  ...['--no-audit', '--no-fund', '--loglevel=error'],
];

/**
 * @typedef {object} LockedPackage
 * @property {string} [version]
 * @property {string} [integrity]
 * @property {boolean} [optional]
 * @property {string[]} [os]
 * @property {string[]} [cpu]
 * @property {string[]} [libc]
 */

/** Installs missing, stale or damaged packages, or throws a clear error. Writes only to stderr. */
export function ensureDependencies() {
  const nodeProblem = findNodeProblem(process.versions.node);
  if (nodeProblem !== null) throw new Error(nodeProblem);
  const wanted = lockedPackages('package-lock.json');
  if (wanted === null) throw new Error('package-lock.json is missing or damaged: unpack the checkout again');
  const why = findInstallationProblem(wanted);
  if (why === null) return;
  console.error(`Installing dependencies (${why}) …`);
  const { status, error } = npm(['ci', ...INSTALL_FLAGS]);
  // npm reports success even if it could not download an optional package.
  const failure = status === 0 ? findInstallationProblem(wanted) : (error?.message ?? 'see above');
  if (failure !== null)
    throw new Error(
      `npm ci failed (${failure}). Check that the npm registry is reachable and that you can write to ${root}`,
    );
}

/** @param {Record<string, LockedPackage>} wanted */
function findInstallationProblem(wanted) {
  const recorded = lockedPackages('node_modules/.package-lock.json');
  const present = Object.entries(recorded ?? {}).filter(([path]) => existsSync(`${root}/${path}/package.json`));
  const why = difference(wanted, recorded && Object.fromEntries(present));
  if (why !== null) return why;
  const damaged = findDamagedFile(`${root}/node_modules`);
  return damaged === null ? null : `node_modules/${damaged} is missing or damaged`;
}

/** Runs npm with its output on stderr, using the npm that started this process if there is one. */
function npm(/** @type {string[]} */ parameters) {
  const script = process.env['npm_execpath'];
  const [command, first] = script?.endsWith('.js') ? [process.execPath, [script]] : ['npm', []];
  return spawnSync(command, [...first, ...parameters], {
    cwd: root,
    stdio: ['ignore', 2, 2],
    shell: process.platform === 'win32' && command === 'npm',
  });
}

function currentPlatform() {
  const report = /** @type {{ header: { glibcVersionRuntime?: string } } | null} */ (
    process.platform === 'linux' ? process.report.getReport() : null
  );
  const libc = report === null ? 'none' : report.header.glibcVersionRuntime === undefined ? 'musl' : 'glibc';
  return { os: process.platform, cpu: process.arch, libc };
}

/** @returns {Record<string, LockedPackage> | null} */
function lockedPackages(/** @type {string} */ file) {
  try {
    return JSON.parse(readFileSync(`${root}/${file}`, 'utf8')).packages;
  } catch {
    return null;
  }
}

/**
 * Describes how the installed packages differ from the lock file, or returns null. Packages for other platforms may be
 * absent. If one is present, the folder was copied from another machine. This platform's native packages are required,
 * although the lock file calls them optional.
 * @param {Record<string, LockedPackage>} wanted
 * @param {Record<string, LockedPackage> | null} installed
 * @param {{ os: string, cpu: string, libc: string }} platform
 */
export function difference(wanted, installed, platform = currentPlatform()) {
  if (installed === null) return 'none are installed';
  for (const [path, { version, integrity, optional, os, cpu, libc }] of Object.entries(wanted)) {
    if (path === '') continue;
    const found = installed[path];
    const ours = (os?.includes(platform.os) ?? true) && (cpu?.includes(platform.cpu) ?? true);
    // Older versions of npm install the packages for both C libraries, so the other one may be present.
    const native = ours && cpu !== undefined && (libc?.includes(platform.libc) ?? true);
    if (found === undefined && (!optional || native)) return `${path} is missing`;
    if (found === undefined) continue;
    if (!ours) return `${path} is for another platform`;
    if (found.version !== version || found.integrity !== integrity) return `${path} is stale`;
  }
  return null;
}
