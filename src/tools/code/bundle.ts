/** Bundles a subject's server with changed `node/` files. The result shares no module with the real code. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { build, type Plugin } from 'esbuild';
import type { RecordedCode } from '#app/play/code/recording.ts';
import { VIOLATIONS } from '#app/tool-pages/rule-lab/violations.ts';
import { getMaxSmallKeys } from '#base/key-table.ts';
import { analyse } from './analyse.ts';
import { pack } from './pack.ts';
import { parse } from './syntax.ts';

type Change = (file: string, text: string) => string;

/** Returns a script that defines the variable `code`, which has `boot`, `step` and whatever `extra` exports. */
export async function bundleServer(subject: string, change: Change, extra = ''): Promise<string> {
  const paths = listFiles(subject);
  const changeFiles: Plugin = {
    name: 'change-files',
    setup: (bundler) =>
      bundler.onLoad({ filter: /[\\/]node[\\/]/ }, ({ path }) =>
        paths.includes(path) ? { loader: 'ts', contents: change(basename(path), readText(path)) } : undefined,
      ),
  };
  // A copy must give its tables the same form as the real code, whose threshold is lower in tests.
  const threshold = `import { setMaxSmallKeys } from '#base/key-table.ts'; setMaxSmallKeys(${getMaxSmallKeys()});`;
  const { outputFiles } = await build({
    stdin: {
      contents: `${threshold} export { bootServer as boot, stepServer as step } from './server.ts'; ${extra}`,
      resolveDir: nodeFolder(subject),
    },
    bundle: true,
    write: false,
    globalName: 'code',
    logLevel: 'silent',
    plugins: [changeFiles],
  });
  return outputFiles[0]!.text;
}

const nodeFolder = (subject: string): string => join(import.meta.dirname, '../../protocols', subject, 'node');
const readText = (path: string): string => readFileSync(path, 'utf8').replaceAll('\r\n', '\n');

/** A subject's node code, and the shared turn through which its messages and its disk are connected. */
export function listFiles(subject: string): readonly string[] {
  const files = readdirSync(nodeFolder(subject)).filter((file) => /^[\w-]+\.ts$/.test(file));
  return [...files.sort().map((file) => join(nodeFolder(subject), file)), join(nodeFolder('shared/kit'), 'turn.ts')];
}

/** Returns an expression whose value is a `RecordedCode`. A test may replace the files' text. */
export async function bundleRecordedCode(subject: string, replace: Change = (_, text) => text): Promise<string> {
  const sources = listFiles(subject).map((path) => parse(basename(path), replace(basename(path), readText(path))));
  const analyses = new Map(sources.map((source) => [source.file, analyse(source, sources)]));
  const extra = `export { record } from '#tools/code/recorder.ts';
    export { unpack } from '#tools/code/pack.ts';
    export { numberPrinter } from '#tools/code/numbers.ts';`;
  const script = await bundleServer(subject, (file) => analyses.get(file)!.copy, extra);
  const violations = VIOLATIONS.filter(({ protocol, fragment }) => protocol === subject && fragment);
  const data: Pick<RecordedCode, 'listings' | 'violations'> = {
    listings: Object.fromEntries([...analyses].map(([file, { listing }]) => [file, listing])),
    violations: Object.fromEntries(violations.map(({ rule, fragment }) => [rule, fragment])),
  };
  // One string costs the bundler and the browser much less than the same data as a literal.
  return `(() => {
    const createCopy = () => { ${script}; return code; };
    const { unpack, numberPrinter } = createCopy();
    return {
      ...unpack(${JSON.stringify(pack(data))}),
      printNumber: numberPrinter('${subject}'),
      record(run) {
        const copy = createCopy();
        return copy.record(() => run(copy));
      },
    };
  })()`;
}
