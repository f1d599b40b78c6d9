/** The English sentences of rounds about the balancer's servers. Most others are shared with the store. */
import { formatNumber } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { requestName, type NamedRequest } from '#protocols/shared/load/strings/en-story.ts';

export const balancerStoryStrings = defineStrings('balancerStory', {
  names: { work: 'Work', fault: 'Server fault' },
  works: (node: NodeId, request: NamedRequest, takes: number) =>
    `${node} starts work on ${requestName(request)}, which takes ${formatNumber(Math.round(takes))} ms.`,
  setsFault: (node: NodeId, percent: number) =>
    percent === 0 ? `${node} serves all requests normally again.` : `${node} now fails ${percent}% of its requests.`,
});
