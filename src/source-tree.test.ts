/** Checks the rules for the source tree that the linter's patterns cannot express. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { root } from './setup/dependencies.mjs';

const foldersIn = (path: string) =>
  readdirSync(join(root, path), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name);

const sources = (path: string) =>
  readdirSync(join(root, path), { recursive: true, encoding: 'utf8' }).map(
    (file) => `${path}/${file.replaceAll('\\', '/')}`,
  );

/** Any protocol may embed a replicated log, through one entry file per subfolder. */
const ENTRY_POINT = /#protocols\/(raft|multi-paxos|zab|primary-backup)\/(node|verify|view|strings)\/group\.ts/g;

/** The other protocols that a source file imports, excluding shared code and the entry points of logs. */
const siblings = (own: string, text: string) =>
  [...text.replaceAll(ENTRY_POINT, '').matchAll(/#protocols\/([\w-]+)\//g)].flatMap(([, name = '']) =>
    name === own || name === 'shared' ? [] : [name],
  );

describe('the sources', () => {
  test('every folder of src/protocols except across-subjects, own and shared is a plugin', () => {
    const others = foldersIn('src/protocols').filter(
      (folder) => !existsSync(join(root, 'src/protocols', folder, 'index.ts')),
    );
    expect(others).toEqual(['across-subjects', 'own', 'shared']);
  });

  test.each(foldersIn('src/protocols'))('%s imports no sibling', (folder) => {
    const files = sources(`src/protocols/${folder}`).filter((file) => /(?<!\.test)\.tsx?$/.test(file));
    expect(files.flatMap((file) => siblings(folder, readFileSync(join(root, file), 'utf8')))).toEqual([]);
  });

  test('other protocols are distinguished from a protocol’s own folder and from shared folders', () => {
    const text =
      "import '#protocols/x/a.ts';\nimport { b } from '#protocols/shared/client/b.ts';\nimport \"#protocols/xy/c.ts\";";
    expect(siblings('x', text)).toEqual(['xy']);
    expect(siblings('shared', text)).toEqual(['x', 'xy']);
    expect(
      siblings('sharded', "import '#protocols/raft/node/group.ts';\nimport '#protocols/zab/view/group.ts';"),
    ).toEqual([]);
    expect(siblings('sharded', "import '#protocols/raft/node/log.ts';")).toEqual(['raft']);
    expect(siblings('sharded', "import '#protocols/paxos/node/group.ts';")).toEqual(['paxos']);
  });

  test('contain no stray JavaScript, whose tests Vitest would run twice', () => {
    expect(sources('src').filter((file) => /\.(jsx?|cjs|mjs)$/.test(file) && !file.startsWith('src/setup/'))).toEqual(
      [],
    );
  });
});
