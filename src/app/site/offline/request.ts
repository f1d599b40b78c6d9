import { isInconclusive } from '#hosts/offline/site.ts';

const TIMEOUT_MS = 120_000;

/** Rejects unless the server has either sent the file or said that it has none. */
export async function request(url: string, cache: RequestCache = 'default'): Promise<Response> {
  const response = await fetch(url, { cache, priority: 'low', signal: AbortSignal.timeout(TIMEOUT_MS) });
  if (isInconclusive(response)) throw new Error(`${url} is unavailable for now (${response.status})`);
  return response;
}
