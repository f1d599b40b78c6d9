/** A browser without pages, for tests of the code editor: its storage, its tabs, and workers that run in this process. */
import { vi } from 'vitest';
import { editorOf } from '#app/own/editor/editor.ts';
import { ownSourceOfPage } from '#app/own/editor/page-source.ts';
import { runCode } from '#app/own/editor/run-code.ts';
import { deleteFile, savedFiles } from '#app/own/editor/saved-files.ts';
import type { Lab } from '#app/lab.ts';
import { placementLesson } from '#app/learn/course/placement-status.ts';
import type { CodeAnswer } from '#app/state.ts';
import { handleRequest } from '#hosts/own/verify-loop.ts';
import type { ToVerifier } from '#hosts/own/wire.ts';
import type { PluginSource } from '#model/plugin.ts';
import skeleton from '#protocols/skeleton/index.ts';
import { stubStorage } from './browser-storage.ts';
import { idleLab } from './idle-lab.ts';

/** The requests that workers have received. */
export const workerRequests: ToVerifier[] = [];

class LocalWorker {
  onmessage: ((event: { readonly data: unknown }) => void) | null = null;
  postMessage(request: ToVerifier): void {
    workerRequests.push(request);
    void handleRequest(request, (data) => this.onmessage?.({ data }));
  }
  terminate(): void {
    this.onmessage = null;
  }
}

/** Replaces the browser's globals until `closeBrowser`. `events` is the window of all tabs. */
export function stubBrowser() {
  // This store and the unsaved files exist once per page, and test files share their modules.
  placementLesson.setState(null, true);
  workerRequests.length = 0;
  vi.stubGlobal('Worker', LocalWorker);
  const browser = stubStorage();
  for (const { id } of savedFiles()) deleteFile(id);
  return browser;
}

/** Lets the tabs finish their timers first. */
export async function closeBrowser(): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve));
  vi.unstubAllGlobals();
}

/** Opens a tab that shows a built-in protocol. */
export async function openTab(): Promise<{ readonly lab: Lab; readonly plugins: readonly PluginSource[] }> {
  const lab = await idleLab(skeleton, skeleton.scenarios[0]!.scenario);
  return { lab, plugins: [{ name: skeleton.protocol.name, load: async () => skeleton }, ownSourceOfPage(lab)] };
}

/** Replaces the editor's text and presses Run. */
export function typeAndRun(lab: Lab, source: string): Promise<boolean> {
  editorOf(lab).edit(source);
  return runCode(editorOf(lab));
}

/** Answers every question about code from now on, and returns the list that collects them. */
export function answerQuestions(lab: Lab, answer: CodeAnswer) {
  const asked: { readonly source: string; readonly wasInterrupted: boolean }[] = [];
  lab.screen.store.subscribe(({ dialog }, before) => {
    if (dialog === before.dialog || dialog?.type !== 'code') return;
    asked.push({ source: dialog.source, wasInterrupted: dialog.wasInterrupted });
    setTimeout(() => dialog.answer(answer));
  });
  return asked;
}
