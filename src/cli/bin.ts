#!/usr/bin/env node
/** The package's `consensus-lab` executable. It runs the command line, and serves the page if no command is given. */
// A named import would make an old Node fail before the check of its version.
import module from 'node:module';
import { findNodeProblem } from '#setup/node-version.mjs';

const problem = findNodeProblem(process.versions.node);
if (problem !== null) {
  console.error(problem);
  process.exit(2);
}
module.enableCompileCache();
const [first] = process.argv.slice(2);
if (first === undefined || /^--(?:port|open)\b/.test(first)) process.argv.splice(2, 0, 'serve');
const { runProgram } = await import('./program.ts');
await runProgram({ isCheckout: false });
