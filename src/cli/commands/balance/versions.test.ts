/** @module-tag slow */
import { expect, test } from 'vitest';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

const files = {
  'queue.cfg': `defaults
  mode http
  timeout connect 1s
  timeout client 30s
  timeout server 30s
  timeout queue 30s
backend web
  balance roundrobin
  server a 10.0.0.1:80 maxconn 2
  server b 10.0.0.2:80 maxconn 2
`,
  'pause.plan': '5s pause s1\n5s pause s2\n20s resume s1\n20s resume s2\n',
};

test('a pool that collapses without abortonclose gets a warning, and recovers with the setting that it names', async () => {
  const measure = async (more: string) =>
    JSON.parse(
      (await commandLine(`balance queue.cfg --plan pause.plan --for 40s --json ${more}`, { plugins, files })).out,
    );
  const old = await measure('');
  expect(old.warnings).toContainEqual(expect.stringMatching(/version 3\.3.*set abortOnClose=true/));
  const current = await measure('--set abortOnClose=true');
  expect(current.warnings.join()).not.toContain('abortOnClose');
  expect([old.ok, current.ok]).toEqual([332, 2_127]);
});
