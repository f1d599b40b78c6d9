/** The menus of the main picture. Each item is made of ordinary choices, so it is recorded and can be undone. */
import type { Choice } from '#model/choice.ts';
import type { PanelAction } from '#model/panels/chunks-panel.ts';
import type { NodeId } from '#model/protocol.ts';
import { shortHash } from '#protocols/file-store/node/content.ts';
import type { FileStoreViewStrings } from '#protocols/file-store/strings/view.ts';
import type { FileWorld } from '#protocols/file-store/verify/health.ts';
import type { CopyOnServer } from './contents.ts';

type Strings = FileStoreViewStrings['actions'];

export const SAMPLES = {
  v1: 'sample 1',
  v2: 'sample 1 insert 100',
  other: 'sample 2',
  a: 'md5-a',
  b: 'md5-b',
} as const;

const request = (node: NodeId, command: string): Choice => ({ type: 'request', node, command });

/** Prefers a client that is idle. If there is no client, the menu shows why the request is not possible. */
function clientRequest({ nodes }: FileWorld, label: string, command: string): PanelAction {
  const clients = Object.entries(nodes).flatMap(([id, { state, status }]) =>
    state?.kind === 'client' && status === 'up' ? [{ id, isIdle: state.current === null }] : [],
  );
  const client = clients.find(({ isIdle }) => isIdle) ?? clients[0];
  return { label, choices: [request(client?.id ?? 'c1', command)] };
}

export function uploadActions(world: FileWorld, { uploads }: Strings): readonly PanelAction[] {
  return Object.entries(SAMPLES).map(([file, content]) =>
    clientRequest(world, uploads[file as keyof typeof SAMPLES], `upload ${file} ${content}`),
  );
}

export function fileActions(world: FileWorld, file: string, strings: Strings): readonly PanelAction[] {
  return (['read', 'delete'] as const).map((op) => clientRequest(world, strings[op](file), `${op} ${file}`));
}

export function serverActions(
  { nodes }: FileWorld,
  node: NodeId,
  copies: readonly CopyOnServer[],
  strings: Strings,
): readonly PanelAction[] {
  if (nodes[node]!.status === 'down') return [{ label: strings.restart(node), choices: [{ type: 'restart', node }] }];
  const intact = new Set(copies.filter(({ state }) => state === 'stored').map(({ hash }) => shortHash(hash)));
  return [
    { label: strings.crash(node), choices: [{ type: 'crash', node }] },
    { label: strings.destroy(node), choices: [request(node, 'destroy')] },
    { label: strings.scrub, choices: [request(node, 'scrub')] },
    ...[...intact].map((hash) => ({ label: strings.corrupt(hash), choices: [request(node, `corrupt ${hash}`)] })),
  ];
}

export function rackActions({ nodes }: FileWorld, rack: readonly NodeId[], strings: Strings): readonly PanelAction[] {
  const down = rack.filter((node) => nodes[node]!.status === 'down');
  const running = rack.filter((node) => !down.includes(node));
  const actions: readonly PanelAction[] = [
    { label: strings.failRack, choices: running.map((node) => ({ type: 'crash', node })) },
    { label: strings.destroyRack, choices: running.map((node) => request(node, 'destroy')) },
    { label: strings.restartRack, choices: down.map((node) => ({ type: 'restart', node })) },
  ];
  return actions.filter(({ choices }) => choices.length > 0);
}
