/**
 * Tests the access checks and the stream. Each test starts its own server, with in-process programs and a stopped run.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { request, type IncomingMessage, type OutgoingHttpHeaders } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { LONGEST_COMMAND, type Update } from '#app/tool-pages/attach/live/wire.ts';
import { Session } from '#cli/commands/attach/session.ts';
import type { Context } from '#cli/command.ts';
import { inPlaceSetup } from '#testing/attach/in-place.ts';
import { greeting } from '#testing/attach/session.ts';
import { servePage } from './server.ts';

const folder = mkdtempSync(join(tmpdir(), 'lab-page-'));
const site = join(folder, 'site');
mkdirSync(join(site, 'assets'), { recursive: true });
writeFileSync(join(site, 'assets/part.js'), '');
writeFileSync(join(site, 'index.html'), 'the page');
writeFileSync(join(folder, 'beside.txt'), 'not of the page');
afterAll(() => rmSync(folder, { recursive: true }));

interface Asked {
  readonly method?: string;
  readonly headers?: OutgoingHttpHeaders;
  readonly body?: string;
}

async function served(flags: { readonly port?: string } = {}) {
  const session = new Session(
    await inPlaceSetup(
      greeting(() => () => undefined),
      [],
    ),
  );
  onTestFinished(() => session.close());
  await session.start(() => undefined);
  session.live.stop();
  let printed = '';
  const context = { write: (line: string) => void (printed += line) } as Context;
  const page = await servePage(session, flags, context, site);
  onTestFinished(() => page.close());
  const { port, pathname: secret, origin } = new URL(printed);
  const open = (path: string, { method = 'GET', headers = {}, body }: Asked = {}) =>
    new Promise<IncomingMessage>((resolve, reject) =>
      request({ host: '127.0.0.1', port, path, method, headers, agent: false }, resolve).on('error', reject).end(body),
    );
  const ask = async (path: string, asked?: Asked) => {
    const response = await open(path, asked);
    return { status: response.statusCode, headers: response.headers, text: await text(response) };
  };
  const act = (body: string, headers = {}) => ask(`${secret}act`, { method: 'POST', body, headers });
  const stream = async (from: number) => {
    const lines = createInterface({ input: await open(`${secret}stream?from=${from}`) })[Symbol.asyncIterator]();
    return async () => JSON.parse((await lines.next()).value as string) as Update;
  };
  return { session, page, printed, port, secret, origin, ask, act, stream };
}

test('the address is on the loopback interface and contains a 128-bit secret', async () => {
  const [one, other] = [await served(), await served()];
  expect(one.printed).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/[0-9a-f]{32}\/\?live\n$/);
  expect(one.secret).not.toBe(other.secret);
});

test('the page is served without cookies or CORS, cannot be framed, and sends no referrer', async () => {
  const { ask, secret } = await served();
  const { status, text: content, headers } = await ask(`${secret}?live`);
  expect([status, content]).toEqual([200, 'the page']);
  expect(headers).toMatchObject({
    'referrer-policy': 'no-referrer',
    'content-security-policy': "frame-ancestors 'none'",
  });
  expect(Object.keys(headers).filter((name) => /cookie|access-control/.test(name))).toEqual([]);
});

test('a request without the secret, or with a foreign Host or Origin, gets 404 and changes nothing', async () => {
  const { ask, secret, session, port } = await served();
  const { seq } = session.live.world;
  const other = secret.replace(/.\/$/, (last) => (last === '0/' ? '1/' : '0/'));
  const refused: readonly (readonly [string, OutgoingHttpHeaders])[] = [
    ['/', {}],
    [other, {}],
    [secret.slice(0, -1), {}],
    [secret, { host: `lab.example:${port}` }],
    [secret, { origin: 'https://lab.example' }],
    [secret, { origin: 'http://127.0.0.1' }],
    [secret, { origin: 'null' }],
  ];
  for (const [path, headers] of refused) {
    const answers = await Promise.all([
      ask(path, { headers }),
      ask(`${path}stream?from=0`, { headers }),
      ask(`${path}act`, { method: 'POST', body: 'crash n0', headers }),
    ]);
    for (const answer of answers)
      expect([answer.status, answer.text], `${path} ${JSON.stringify(headers)}`).toEqual([404, 'Not Found\n']);
  }
  expect([session.live.world.seq, session.clients]).toEqual([seq, 'idle']);
});

test('the server lists the page’s assets and lets the browser cache them', async () => {
  const { ask, secret } = await served();
  expect((await ask(`${secret}parts`)).text).toBe('["assets/part.js"]');
  expect((await ask(`${secret}assets/part.js`)).headers['cache-control']).toContain('immutable');
});

test('no path escapes from the site, and each path accepts only its own method', async () => {
  const { ask, secret } = await served();
  expect((await ask(`${secret}../beside.txt`)).status).toBe(404);
  expect((await ask(`${secret}act`)).status).toBe(405);
  expect((await ask(`${secret}stream`, { method: 'POST' })).status).toBe(405);
  for (const from of ['-1', 'x', '1.5', '9999']) expect((await ask(`${secret}stream?from=${from}`)).status).toBe(400);
});

test('`say`, invalid commands and oversized commands are refused and change nothing', async () => {
  const { act, session } = await served();
  const { seq } = session.live.world;
  expect((await act('say n0 # forged')).text).toBe('"say" cannot be triggered manually');
  for (const nonsense of ['', 'crash', 'crash n9', '\u0000{'])
    expect(await act(nonsense)).toMatchObject({ status: 200, text: expect.stringMatching(/\w/) });
  expect((await act('crash n0'.padEnd(LONGEST_COMMAND + 1))).status).toBe(413);
  expect(session.live.world.seq).toBe(seq);
});

test('a command from the page’s own origin is executed, and a stream resumes at the requested position', async () => {
  const { act, stream, origin, session } = await served();
  const { entries, scenario } = await (await stream(0))();
  expect(scenario).toEqual(session.live.branch.scenario);
  expect(entries).toHaveLength(session.live.world.seq);
  expect((await act('crash n1', { origin })).text).toBe('');
  const later = await (await stream(entries.length))();
  expect(later.entries).toEqual([[session.live.now(), 'crash n1', 1]]);
});

test('the clients start when the first page connects, and not again for the second', async () => {
  const { act, stream, session } = await served();
  expect(session.clients).toBe('idle');
  await stream(0);
  expect(session.clients).toBe('running');
  await act('clients off');
  await stream(0);
  expect(session.clients).toBe('idle');
});

test('pages are notified when the lab exits', async () => {
  const { stream, page } = await served();
  const next = await stream(0);
  page.close();
  let update = await next();
  while (update.status?.end === null) update = await next();
  expect(update.status?.end).toBe('closed');
});

test('a port that is in use is reported in one sentence', async () => {
  const { port } = await served();
  await expect(served({ port })).rejects.toThrow(`--port: port ${port} is already in use`);
});
