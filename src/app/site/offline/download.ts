/** Downloads in the background, which wait out a loss of the network and a host's temporary failures. */
import { isAsset } from '#hosts/offline/site.ts';
import { request } from './request.ts';

const FIRST_RETRY_MS = 2_000;
const LONGEST_RETRY_MS = 60_000;

const sleep = (ms: number): Promise<void> => new Promise((resolve) => void setTimeout(resolve, ms));

export async function download(url: string, cache?: RequestCache): Promise<Response> {
  const response = await request(url, cache);
  if (!isAsset(response)) throw new DOMException(`the server does not have ${url}`, 'NotFoundError');
  return response;
}

const isPermanent = (error: unknown): boolean =>
  error instanceof DOMException &&
  ['NotFoundError', 'QuotaExceededError', 'SecurityError', 'NotSupportedError'].includes(error.name);

/** The pauses grow and vary, so that a whole class does not return to an overloaded host at once. */
export async function retry<T>(task: () => Promise<T>, attempts = Infinity): Promise<T> {
  for (let failures = 0; ; failures++) {
    try {
      return await task();
    } catch (error) {
      if (isPermanent(error) || failures + 1 >= attempts) throw error;
      await sleep(Math.min(FIRST_RETRY_MS * 2 ** failures, LONGEST_RETRY_MS) * (0.5 + Math.random() / 2));
    }
  }
}
