/** After a failed download, watches the server and loads the missing parts of the page when it is back. */
import { createStore } from 'zustand/vanilla';
import type { Lab } from '#app/lab.ts';
import { checkServer, type ServerStatus } from '#app/site/offline/server-status.ts';
import { retryStyleSheets } from '#app/site/offline/start.ts';
import { retryFailedParts } from '#ui/shared/loading/lazy.tsx';
import { isSavedPage } from '#ui/shared/saved-page.ts';

const CHECK_EVERY_MS = 2_000;
/** A part that fails again within this time of a retry is not retried, because the network is not the cause. */
const RETRY_PAUSE_MS = 10_000;

/** Null until the first check after a failure has finished. `restored` means that an earlier check found no server. */
export const serverStatus = createStore<ServerStatus | 'restored' | null>(() => null);

/** Returns a function that stops watching. */
export function recoverFromFailedDownloads(lab: Lab): () => void {
  let isChecking = false;
  let retriedAt = -Infinity;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const check = async (): Promise<void> => {
    const status = await checkServer(location.pathname);
    serverStatus.setState((before) => (before === 'unreachable' && status === 'reachable' ? 'restored' : status), true);
    isChecking = status === 'unreachable';
    if (isChecking) {
      retriedAt = -Infinity;
      timer = setTimeout(() => void check(), CHECK_EVERY_MS);
    } else if (status === 'reachable' && performance.now() - retriedAt > RETRY_PAUSE_MS) {
      retriedAt = performance.now();
      retryStyleSheets();
      const { problem } = lab.store.getState();
      if (retryFailedParts() && problem?.isDownloadError && problem.kind === 'code') lab.showProblem(null);
    }
  };
  const onFailure = (): void => {
    if (isChecking || isSavedPage) return;
    isChecking = true;
    serverStatus.setState(null, true);
    void check();
  };
  if (lab.store.getState().problem?.isDownloadError) onFailure();
  const stop = lab.store.subscribe(({ problem }, before) => {
    if (problem !== before.problem && problem?.isDownloadError) onFailure();
  });
  return () => {
    stop();
    clearTimeout(timer);
  };
}
