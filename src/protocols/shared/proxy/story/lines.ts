/** The lines about a load balancer: its choices for followed requests, and the changes in its servers' health. */
import type { OpId } from '#model/protocol.ts';
import type { Scene, RoundTable } from '#model/story/story.ts';
import { everyTime, titled } from '#protocols/shared/kit/story/notes.ts';
import { notesOf } from '#protocols/shared/kit/story/find-notes.ts';
import { followed, ifFollowed } from '#protocols/shared/load/story/followed.ts';
import type { ProxyNoteParams } from '#protocols/shared/proxy/node/notes.ts';
import type { ProxyStoryStrings } from '#protocols/shared/proxy/strings/en-story.ts';

type ProxyScene = Scene<ProxyNoteParams>;
type ProxyLines = RoundTable<ProxyNoteParams>['lines'];

/** What the balancer does in the same event about a request whose try has failed. */
function sequelOf(id: OpId, scene: ProxyScene) {
  const isOwn = (params: { readonly id: OpId }): boolean => params.id === id;
  const next = notesOf(scene, 'picks-server').findLast(isOwn)?.server ?? null;
  const hasEnded = notesOf(scene, 'gives-up').some(isOwn) || notesOf(scene, 'rejects-request').some(isOwn);
  return { next, hasEnded, retries: notesOf(scene, 'retries-request').some(isOwn) };
}

export function proxyLines(strings: ProxyStoryStrings): ProxyLines {
  const { names } = strings;
  return {
    'picks-server': ifFollowed((request) => ({
      name: names.pick,
      weight: 'step',
      say: ({ server, reason }, { node }) => strings.picks(node, server, request, reason),
    })),
    'queues-request': ifFollowed((request) => ({
      name: names.queue,
      weight: 'step',
      say: ({ server }, { node }) => strings.queues(node, request, server),
    })),
    'try-fails'({ id, server, failure }, scene) {
      const request = followed(id, scene);
      return {
        name: names.tryFails,
        weight: 'step',
        ...(request === null ? { once: true, same: () => [scene.node, server, failure] } : { same: everyTime }),
        // The change in the server's health matters more.
        skip: () => request === null && scene.also('ejects-server') !== undefined,
        say: () => strings.tryFails(scene.node, request, server, failure, sequelOf(id, scene)),
      };
    },
    'rejects-request'({ id, reason }, scene) {
      const request = followed(id, scene);
      return {
        name: names.rejected,
        weight: 'step',
        ...(request === null ? { once: true, same: () => [scene.node, reason] } : { same: everyTime }),
        say: () => strings.rejects(scene.node, request, reason),
      };
    },
    ...healthLines(strings),
  };
}

function healthLines(strings: ProxyStoryStrings): ProxyLines {
  const { names } = strings;
  const health = titled(names.health);
  const command = titled(names.operator);
  return {
    'ejects-server': {
      ...health,
      say: ({ server, fails, pause }, { node }) => strings.ejects(node, server, fails, pause),
    },
    'restores-server': health,
    'marks-down': { ...health, say: ({ server }, { node }) => strings.marksDown(node, server) },
    'marks-up': { ...health, say: ({ server, rise }, { node }) => strings.marksUp(node, server, rise) },
    'drains-server': command,
    'server-drained': command,
    'disables-server': command,
    'enables-server': command,
    'sets-weight': command,
    'command-rejected': command,
  };
}
