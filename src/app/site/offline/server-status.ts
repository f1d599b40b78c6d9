/** Finds out why a download failed. */
import { BUILD } from '#hosts/build.ts';
import { buildOfPage } from '#hosts/offline/site.ts';

/** `unreachable` includes an answer from something other than the lab, such as a network's login page. */
export type ServerStatus = 'unreachable' | 'updated' | 'reachable';

const TIMEOUT_MS = 5_000;

export async function checkServer(page: string): Promise<ServerStatus> {
  try {
    const response = await fetch(page, { cache: 'no-store', signal: AbortSignal.timeout(TIMEOUT_MS) });
    const build = buildOfPage(await response.text());
    return build === null ? 'unreachable' : build === BUILD ? 'reachable' : 'updated';
  } catch {
    return 'unreachable';
  }
}
