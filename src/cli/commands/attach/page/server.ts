/**
 * Serves the page of a live run. Anyone who can reach it can control the user's programs, so all URLs start with a
 * secret. Requests without the secret, or from another site, get a plain 404.
 */
import { randomBytes, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import { ANSWERED_HEADER, LONGEST_COMMAND } from '#app/tool-pages/attach/live/wire.ts';
import type { Flags } from '#cli/commands/attach/flags.ts';
import type { Session } from '#cli/commands/attach/session.ts';
import type { Context } from '#cli/command.ts';
import { announce, builtSite, listenAt } from '#cli/commands/serve.ts';
import { addressOf, answerText, assetsIn, filesIn, isOwnHost } from '#cli/site.ts';
import { Feed } from './feed.ts';

const HEADERS = new Map([
  ['referrer-policy', 'no-referrer'],
  ['content-security-policy', "frame-ancestors 'none'"],
  ['x-frame-options', 'DENY'],
  ['cross-origin-resource-policy', 'same-origin'],
  ['x-content-type-options', 'nosniff'],
  ['cache-control', 'no-store'],
]);

/** Serves the built page from the folder `site` and prints its address. Throws BadInput. */
export async function servePage(
  session: Session,
  flags: Pick<Flags, 'port' | 'open'>,
  context: Context,
  site = builtSite(),
): Promise<{ close(): void }> {
  const folder = `/${randomBytes(16).toString('hex')}/`;
  const files = filesIn(site);
  const parts = JSON.stringify(assetsIn(site));
  const feed = new Feed(session);
  // After a rerun, the clients must not start automatically, because the run should stay at the requested event.
  let awaitsPage = session.generation === 1;

  function stream(from: string, response: ServerResponse): void {
    if (!/^\d{1,15}$/.test(from) || Number(from) > feed.length) return answerText(response, 400);
    feed.add(response.writeHead(200, { 'content-type': 'application/x-ndjson; charset=utf-8' }), Number(from));
    if (awaitsPage && session.generation === 1) void feed.command('clients on');
    awaitsPage = false;
  }

  async function act(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const text = await commandIn(request);
    if (text === null) return answerText(response, 413);
    const { refusal, answered } = await feed.command(text);
    response.writeHead(200, { 'content-type': 'text/plain; charset=utf-8', [ANSWERED_HEADER]: answered }).end(refusal);
  }

  const answer: RequestListener = (request, response) => {
    response.setHeaders(HEADERS);
    if (!isAdmitted(request, folder)) return answerText(response, 404);
    const [path = '', query] = request.url!.slice(folder.length - 1).split('?');
    if (path === '/parts') return void response.writeHead(200, { 'content-type': 'application/json' }).end(parts);
    if (path !== '/stream' && path !== '/act') return files(request, response, path);
    if (request.method !== (path === '/act' ? 'POST' : 'GET')) return answerText(response, 405);
    if (path === '/stream') return stream(new URLSearchParams(query).get('from') ?? '0', response);
    act(request, response).catch((error: unknown) => {
      if (request.complete) context.warn(String(error));
      answerText(response, 500);
    });
  };

  const server = await listenAt(answer, flags.port ?? '0').catch((error: unknown) => {
    feed.close();
    throw error;
  });
  announce(`${addressOf(server)}${folder.slice(1)}?live`, flags.open === true, context);
  return {
    close() {
      feed.close();
      server.close();
      // The last update has been sent by then. A page that is not reading must not keep the process alive.
      setImmediate(() => server.closeAllConnections());
    },
  };
}

function isAdmitted({ url = '', headers }: IncomingMessage, folder: string): boolean {
  const [asked, secret] = [Buffer.from(url.slice(0, folder.length)), Buffer.from(folder)];
  return (
    asked.length === secret.length &&
    timingSafeEqual(asked, secret) &&
    isOwnHost(headers.host) &&
    (headers.origin === undefined || headers.origin === `http://${headers.host}`)
  );
}

/** Reads the request body. Returns null if it is too long. */
async function commandIn(request: IncomingMessage): Promise<string | null> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of request as AsyncIterable<Buffer>)
    if ((size += chunk.length) <= LONGEST_COMMAND) chunks.push(chunk);
  return size > LONGEST_COMMAND ? null : Buffer.concat(chunks).toString();
}
