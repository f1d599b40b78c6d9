/**
 * The lab in a frame and the page around it: what that page may ask for, and what it is sent. Both sides name the
 * other's origin, and everything else is ignored. `docs/embedding.md` lists the messages for authors.
 */
import * as v from 'valibot';
import { withLeaderName } from '#kernel/plan.ts';
import type { PluginSource } from '#model/plugin.ts';
import { parse } from '#model/text.ts';
import { openFragment } from './address.ts';
import type { Lab } from '#app/lab.ts';
import { momentOf, type LabState } from '#app/state.ts';

const Request = v.variant('type', [
  v.object({ type: v.literal('open'), link: v.string() }),
  v.object({ type: v.literal('play') }),
  v.object({ type: v.literal('pause') }),
  v.object({ type: v.literal('seek'), event: v.pipe(v.number(), v.integer(), v.minValue(0)) }),
  v.object({ type: v.literal('choose'), line: v.string() }),
]);
type Request = v.InferOutput<typeof Request>;

/** Everything goes through the page's window, so that a test can be the page. */
type Page = Pick<Window, 'postMessage'>;

/** Returns how to stop. `origin`: of the page around the frame, as the frame's own address names it. */
export function connectPage(lab: Lab, plugins: readonly PluginSource[], page: Page, origin: string): () => void {
  if (!isOrigin(origin)) throw new Error(`origin=${origin} is no origin; write it as in https://example.org`);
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

/** Pages receive many messages that are not for them. */
function isForLab(data: unknown): boolean {
  return typeof data === 'object' && data !== null && 'to' in data && data.to === 'consensus-lab';
}

async function obey(lab: Lab, plugins: readonly PluginSource[], request: Request): Promise<void> {
  switch (request.type) {
    case 'open': {
      const opened = await openFragment(lab, plugins, request.link.replace(/^[^#]*/, ''));
      if (!opened) throw new Error(lab.store.getState().problem?.detail ?? `the link has no run: ${request.link}`);
      return;
    }
    case 'play':
      return lab.play();
    case 'pause':
      return lab.pause();
    case 'seek':
      return lab.seek(request.event);
    case 'choose': {
      const state = lab.store.getState();
      const choice = withLeaderName(state.plugin.protocol, momentOf(state).world, parse(request.line));
      if (!(await lab.choose(choice))) throw new Error(lab.store.getState().problem?.detail ?? request.line);
    }
  }
}

/** `broken`: the properties that are violated at this moment. */
function stateOf(state: LabState): object {
  const { plugin, cursor, length, status, branch } = state;
  return {
    type: 'state',
    protocol: plugin.protocol.name,
    event: cursor,
    events: length,
    milliseconds: Math.floor(momentOf(state).world.now),
    status,
    broken: branch.checkStates[cursor]!.violated.map(({ property }) => property),
  };
}
