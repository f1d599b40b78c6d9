import { expect, test } from 'vitest';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { runInShell } from '#testing/saved-runs/shell.ts';
import { sweep } from '#testing/vitest/sweep.ts';

const scenario = (fields: object) => JSON.stringify({ consensusLab: 14, protocol: 'raft', ...fields });

const FILES = {
  'plan.txt': '1s crash n1\n',
  'plan.html': '1s crash n1\n',
  'store.txt': '5s crash leader:s1\n',
  'table.txt': 'S1: 1 1 2\nS2: 1 1\nS3: 1\n',
  'planned.json': scenario({ plan: ['1s crash n1'] }),
  'commented.json': scenario({ plan: ['# the leader', '1s crash n1'] }),
  'recorded.json': scenario({ script: ['0 0ms crash n1'], length: 3 }),
  'fenced.md': `My run:\n\`\`\`json\n${scenario({})}\n\`\`\`\n`,
  'node.js': '',
};

sweep([
  'run raft --plan plan.txt --save plan.txt',
  'run raft --plan plan.html --html plan.html',
  'run table.txt --save table.txt',
  'run planned.json --plan "2s crash n2" --save planned.json',
  'run commented.json --save commented.json',
  'run recorded.json --seed 2 --save recorded.json',
  'run fenced.md --save fenced.md',
  'store --plan store.txt --save store.txt',
  'attach -w echo --test --save node.js node node.js',
  'test -w echo --bin node.js --save node.js',
])('%s is refused, because it would destroy its input', async (line) => {
  const files = { ...FILES };
  const { code, out, err } = await commandLine(line, { plugins, files });
  expect({ code, out, files }).toEqual({ code: 2, out: '', files: FILES });
  expect(err).toContain('is also an input of this command');
});

test('the source of a protocol is not replaced', { tags: 'slow' }, async () => {
  const files: { [path: string]: string } = {};
  await commandLine('new mine.ts', { files });
  const before = { ...files };
  expect((await commandLine('run mine.ts --save mine.ts', { plugins, files })).code).toBe(2);
  expect(files).toEqual(before);
});

test('two outputs cannot share a file', async () => {
  expect(await commandLine('run raft --save a.html --html a.html', { plugins })).toMatchObject({
    code: 2,
    err: 'consensus-lab run: --save and --html both name a.html; give them different names',
  });
});

test('a scenario can be updated in place, and a file that is no input is replaced', async () => {
  const files = { ...FILES };
  for (const path of ['planned.json', 'plan.txt'] as const) {
    await commandLine(`run planned.json ${path === 'plan.txt' ? '' : '--seed 2 --events 5'} --save ${path}`, {
      plugins,
      files,
    });
    expect(JSON.parse(files[path])).toMatchObject({ seed: 2, plan: ['1000ms crash n1'] });
  }
});

test('each failed test is saved under a name of its own', { tags: 'slow' }, async () => {
  const files: { [path: string]: string } = { 'failed-seed-1.lab.json': 'earlier' };
  for (const number of [2, 3]) {
    const { out } = await runInShell('lab attach -w echo --test --nemesis none --time-limit 1s faulty-echo', files);
    expect(out).toContain(`Saved the run to failed-seed-1-${number}.lab.json.`);
  }
  expect(Object.keys(files)).toHaveLength(3);
  expect(files['failed-seed-1.lab.json']).toBe('earlier');
});
