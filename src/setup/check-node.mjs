// Runs ahead of `npm start` and `npm test`, whose scripts a very old Node would reject with a syntax error.
import { findNodeProblem } from './node-version.mjs';

const problem = findNodeProblem(process.versions.node);
if (problem !== null) {
  console.error(problem);
  process.exitCode = 1;
}
