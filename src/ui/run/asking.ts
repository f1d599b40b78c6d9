/** The state of the card that answers "Can this still happen?", and the arguments that pictures draw with. */
import { useEffect, useMemo, useState } from 'react';
import { createStore, useStore } from 'zustand';
import type { Inquiry } from '#app/play/ask/inquiry.ts';
import { hasQuestions, loadInquire, type Inquire } from '#app/play/ask/load-inquiry.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { waitUntil } from '#app/screen/wait-until.ts';
import type { Lab } from '#app/lab.ts';
import { cachedPerObject } from '#base/maps.ts';
import type { NodeId } from '#model/protocol.ts';
import { useLab } from '#ui/shared/use-lab.ts';
import { useNow } from './now.ts';
import { useControl, useOpenQuestion } from './use-controller.ts';

export interface Asked {
  /** The second word of the questions: an entry, a value, a transaction or a server. */
  readonly subject: string;
  readonly isServer?: boolean;
  /** The cell that was clicked. */
  readonly mark?: Element;
}

interface Asking {
  readonly asked: Asked | null;
  /** The servers that a "No" on the card rests on. */
  readonly servers: readonly NodeId[];
}

export const askingOf = cachedPerObject((_lab: Lab) => createStore<Asking>(() => ({ asked: null, servers: [] })));

export function askAbout(lab: Lab, asked: Asked): void {
  const resume = controllerOf(lab).suspend();
  if (lab.screen.drawers.getState().tab !== 'state') lab.select(null);
  askingOf(lab).setState({ asked });
  void waitUntil(askingOf(lab), (state) => state.asked === null).then(resume);
}

/** The value of a server's `data-argued` attribute: the card's answer or a guide's caption rests on it. */
export function useArgued(node: NodeId): true | undefined {
  const isMarked = useControl(({ guide, toldEvent }) => guide?.captionAt(toldEvent)?.marked === node);
  return useStore(askingOf(useLab()), ({ servers }) => servers.includes(node)) || isMarked || undefined;
}

/** Null unless it is wanted and has loaded, and while it could give away the answer to a guide's question. */
export function useInquiry(isWanted: boolean): Inquiry | null {
  const { branch, cursor } = useNow();
  const isShown = !useOpenQuestion() && isWanted && hasQuestions(branch);
  const { plugin } = branch;
  const [loaded, setLoaded] = useState<{ plugin: unknown; inquire: Inquire }>();
  const inquire = isShown && loaded?.plugin === plugin ? loaded.inquire : undefined;
  useEffect(() => {
    if (!isShown || inquire !== undefined) return;
    // Without the arguments, the picture claims less. A click on a cell reports the failure.
    loadInquire(plugin).then(
      (one) => setLoaded({ plugin, inquire: one }),
      () => {},
    );
  }, [isShown, plugin, inquire]);
  return useMemo(() => inquire?.(branch, cursor) ?? null, [inquire, branch, cursor]);
}
