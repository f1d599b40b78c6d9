#!/usr/bin/env node
/** The package's `consensus-lab` executable. It runs the command line, and serves the page if no command is given. */
import { enableCompileCache } from 'node:module';

enableCompileCache();
const [first] = process.argv.slice(2);
if (first === undefined || /^--(?:port|open)\b/.test(first)) process.argv.splice(2, 0, 'serve');
const { runProgram } = await import('./program.ts');
await runProgram({ isCheckout: false });
