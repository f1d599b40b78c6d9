/** How the balancer's runs are told in rounds: a few requests from beginning to end, and what goes wrong under load. */
import { inEachLanguage } from '#model/language.ts';
import { defineRoundTable } from '#model/story/story.ts';
import { watchBalancer } from '#protocols/balancer/measured/outages.ts';
import type { ServerNoteParams } from '#protocols/balancer/node/state.ts';
import { balancerStoryStrings } from '#protocols/balancer/strings/en-story.ts';
import { gaugesOf } from '#protocols/balancer/verify/measurable.ts';
import { titled } from '#protocols/shared/kit/story/notes.ts';
import { ifFollowed } from '#protocols/shared/load/story/followed.ts';
import { generatorLines, workLines, type LoadNotes } from '#protocols/shared/load/story/lines.ts';
import { loadStoryStrings } from '#protocols/shared/load/strings/en-story.ts';
import type { ProxyNoteParams } from '#protocols/shared/proxy/node/notes.ts';
import { proxyLines } from '#protocols/shared/proxy/story/lines.ts';
import { proxyStoryStrings } from '#protocols/shared/proxy/strings/en-story.ts';

const PROBES = { gauges: gaugesOf, watchOutages: watchBalancer };

export const balancerRoundTable = inEachLanguage((language) => {
  const strings = balancerStoryStrings[language];
  return defineRoundTable<LoadNotes & ProxyNoteParams & ServerNoteParams, unknown, unknown, unknown>({
    concluder: async () => (await import('#protocols/shared/load/story/conclusion.ts')).loadConcluder(PROBES, language),
    lines: {
      ...generatorLines(loadStoryStrings[language]),
      ...workLines(loadStoryStrings[language]),
      ...proxyLines(proxyStoryStrings[language]),
      'work-starts': ifFollowed((request) => ({
        name: strings.names.work,
        weight: 'step',
        say: ({ takes }, { node }) => strings.works(node, request, takes),
      })),
      'sets-fault': {
        ...titled(strings.names.fault),
        say: ({ percent }, { node }) => strings.setsFault(node, percent),
      },
    },
    ignores: () => true,
  });
});
