/**
 * Messaging between an embedded lab and its host page. Each side specifies the other's origin, and all other messages
 * are ignored. `docs/embedding.md` lists the messages.
 */
import * as v from 'valibot';
import { withCommas } from '#model/plan-words.ts';
import type { PluginSource } from '#model/plugin.ts';
import { parse } from '#model/text.ts';
import { openFragment } from './address.ts';
import type { Lab } from '#app/lab.ts';
import { momentOf, type LabState } from '#app/state.ts';
import { shortName } from '#model/own-name.ts';

const Request = v.variant('type', [
  v.object({ type: v.literal('open'), link: v.string() }),
  v.object({ type: v.literal('play') }),
  v.object({ type: v.literal('pause') }),
  v.object({ type: v.literal('seek'), event: v.pipe(v.number(), v.integer(), v.minValue(0)) }),
  v.object({ type: v.picklist(['round', 'storyRound']), direction: v.optional(v.picklist([1, -1]), 1) }),
  v.object({ type: v.literal('choose'), line: v.string() }),
]);
type Request = v.InferOutput<typeof Request>;

/** The part of the host window that is used, so that a test can replace it. */
type Page = Pick<Window, 'postMessage'>;

/**
 * Connects to the host page and returns a function that disconnects. `origin` is the host page's origin, taken from the
 * frame's URL.
 */
export function connectPage(lab: Lab, plugins: readonly PluginSource[], page: Page, origin: string): () => void {
  if (!isOrigin(origin)) throw new Error(`origin=${origin} is not a valid origin; use the form https://example.org`);
  const post = (message: object): void => page.postMessage({ from: 'consensus-lab', ...message }, origin);
  const onMessage = ({ source, origin: sender, data }: MessageEvent<unknown>): void => {
    if (source !== page || sender !== origin || !isForLab(data)) return;
    const request = v.safeParse(Request, data);
    if (request.success) void obey(lab, plugins, request.output).catch((error: Error) => refuse(error.message));
    else refuse(v.summarize(request.issues));
  };
  const refuse = (why: string): void => post({ type: 'refused', why });
  let last = '';
  const postState = (): void => {
    const state = stateOf(lab.store.getState());
    const text = JSON.stringify(state);
    if (text !== last) post(state);
    last = text;
  };
  window.addEventListener('message', onMessage);
  const unsubscribe = lab.store.subscribe(postState);
  postState();
  return () => {
    unsubscribe();
    window.removeEventListener('message', onMessage);
  };
}

function isOrigin(text: string): boolean {
  return URL.canParse(text) && new URL(text).origin === text;
}

/** Filters out the many unrelated messages that a window receives. */
function isForLab(data: unknown): boolean {
  return typeof data === 'object' && data !== null && 'to' in data && data.to === 'consensus-lab';
}

async function obey(lab: Lab, plugins: readonly PluginSource[], request: Request): Promise<void> {
  switch (request.type) {
    case 'open': {
      const opened = await openFragment(lab, plugins, request.link);
      if (!opened) throw new Error(lab.store.getState().problem?.detail ?? `the link contains no run: ${request.link}`);
      return;
    }
    case 'play':
      return lab.play();
    case 'pause':
      return lab.pause();
    case 'seek':
      return lab.seek(request.event);
    case 'round':
    case 'storyRound':
      return lab[request.type](request.direction);
    case 'choose': {
      const state = lab.store.getState();
      const choice = parse(withCommas(request.line, state.branch.scenario));
      if (!(await lab.choose(choice))) throw new Error(lab.store.getState().problem?.detail ?? request.line);
    }
  }
}

/** The state message sent to the host page. `broken` lists the properties that are currently violated. */
function stateOf(state: LabState): object {
  const { plugin, cursor, length, status, branch } = state;
  return {
    type: 'state',
    protocol: shortName(plugin.protocol.name),
    event: cursor,
    events: length,
    milliseconds: Math.floor(momentOf(state).world.now),
    status,
    broken: branch.checkStates[cursor]!.violated.map(({ property }) => property),
  };
}
