// The supported versions of Node. This file avoids recent syntax, so that Node 12 can still parse it.
import { readFileSync } from 'node:fs';

/**
 * Compares major and minor numbers only. The `semver` package is not available before the installation.
 * @param {string} version
 * @param {string} range alternatives such as `^24.3.0` and `>=26`, separated by `||`
 */
export function satisfies(version, range) {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  return range.split('||').some((alternative) => {
    const [firstMajor = 0, firstMinor = 0] = alternative
      .replace(/[^\d.]/g, '')
      .split('.')
      .map(Number);
    return major === firstMajor ? minor >= firstMinor : major > firstMajor && alternative.includes('>=');
  });
}

/** Explains why a version is refused, or returns null if it is supported. @param {string} version */
export function findNodeProblem(version) {
  const { engines } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'));
  if (satisfies(version, engines.node)) return null;
  return `Consensus Lab needs Node ${engines.node}, but this is Node ${version}. Install the current LTS release from https://nodejs.org and run the command again.`;
}
