// Runs a tool (`node src/setup/run-tool.mjs oxlint --fix`), after installing any missing dependencies.
import { ensureDependencies } from './dependencies.mjs';
import { tool } from './tool.mjs';

const [name, ...args] = /** @type {[Parameters<typeof tool>[0], ...string[]]} */ (process.argv.slice(2));
try {
  ensureDependencies();
  process.exitCode = (await tool(name, args)).ok ? 0 : 1;
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
