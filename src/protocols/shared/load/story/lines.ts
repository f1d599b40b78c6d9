/** The lines about load generators and work queues. Of the requests that are not followed, only first failures are told. */
import type { Line, Scene, RoundTable } from '#model/story/story.ts';
import { reaches } from '#model/reach.ts';
import { everyTime, titled } from '#protocols/shared/kit/story/notes.ts';
import { notesOf } from '#protocols/shared/kit/story/find-notes.ts';
import type { GeneratorNoteParams } from '#protocols/shared/load/node/generator-state.ts';
import type { WorkNoteParams } from '#protocols/shared/load/node/work-state.ts';
import type { Drop, LoadStoryStrings } from '#protocols/shared/load/strings/en-story.ts';
import { ifFollowed } from './followed.ts';

export type LoadNotes = GeneratorNoteParams & WorkNoteParams;
type LoadScene = Scene<LoadNotes>;
type LoadLines = RoundTable<LoadNotes>['lines'];

/** The lengths at which a growing queue is mentioned. */
const LONG_QUEUES = [10, 100, 1_000];

export function generatorLines(strings: LoadStoryStrings): LoadLines {
  const { names } = strings;
  const sample = { weight: 'step', once: true, why: () => strings.whyOnce } as const;
  const endsToo = ({ id }: { readonly id: string }, scene: LoadScene) =>
    notesOf(scene, 'load-ends').some((end) => end.id === id);
  return {
    // A request that arrives is narrated by the node that handles it.
    'load-sends': ifFollowed((request, { to }, { world, node }) =>
      reaches(world, node, to)
        ? null
        : { name: names.request, weight: 'step', say: () => strings.sendsInVain(request, to) },
    ),
    'load-times-out': ifFollowed<LoadNotes['load-times-out'], LoadScene>(
      (request) => ({ name: names.timeout, weight: 'step', say: ({ to }) => strings.timesOut(request, to) }),
      {
        ...sample,
        name: names.timeout,
        skip: endsToo,
        same: () => null,
        say: (_, { nodes }) => strings.someRetry(nodes),
      },
    ),
    'load-ends': ifFollowed(
      (request, { outcome }) => ({
        name: outcome === 'ok' ? names.response : names.failure,
        weight: 'result',
        say: ({ latency, server }) => strings.ends(request, outcome, latency, server),
      }),
      {
        ...sample,
        name: names.failure,
        skip: ({ outcome }) => outcome === 'ok',
        same: ({ outcome }, { node }) => [node, outcome],
        say: ({ outcome }, { node }) => strings.oneEnds(node, outcome),
      },
    ),
    'load-changes': { ...titled(names.load), say: (params, { node }) => strings.changesLoad(node, params) },
    'load-bursts': { ...titled(names.load), say: ({ rate, length }, { node }) => strings.bursts(node, rate, length) },
    'load-breaker-opens': titled(names.breaker),
    'load-breaker-closes': titled(names.breaker),
    'load-not-understood': titled(names.command),
  };
}

export function workLines(strings: LoadStoryStrings): LoadLines {
  const { names } = strings;
  const drops = <P extends { readonly id: string }>(why: Drop) => {
    const line = { name: names.overload, weight: 'step' } as const;
    const sample: Line<P, LoadScene> = {
      ...line,
      once: true,
      same: (_, { node }) => node,
      say: (_, { node }) => strings.drops(node, null, why),
      why: () => strings.whyOnce,
    };
    return ifFollowed<P, LoadScene>(
      (request) => ({ ...line, say: (_, { node }) => strings.drops(node, request, why) }),
      sample,
    );
  };
  return {
    'work-queued': ifFollowed(
      (request) => ({ name: names.queue, weight: 'step', say: (_, { node }) => strings.queues(node, request) }),
      {
        name: names.queue,
        weight: 'step',
        once: true,
        skip: ({ waiting }) => !LONG_QUEUES.includes(waiting),
        same: ({ waiting }) => waiting,
        say: ({ waiting }, { nodes }) => strings.queueGrows(nodes, waiting),
      },
    ),
    'work-queue-full': drops('full'),
    'work-expired': drops('expired'),
    'work-waited-too-long': drops('waited'),
    'work-wasted': drops('wasted'),
    'work-slowdown': {
      name: names.speed,
      weight: 'step',
      same: everyTime,
      say: ({ factor }, { node }) => strings.changesSpeed(node, factor),
    },
    'work-not-understood': titled(names.command),
  };
}
