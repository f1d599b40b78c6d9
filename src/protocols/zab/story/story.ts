/** How ZAB's runs are narrated in rounds. */
import { inEachLanguage } from '#model/language.ts';
import { defineRoundTable } from '#model/story/story.ts';
import type { NoteParams } from '#protocols/zab/node/notes.ts';
import type { Durable, Message, ServerState } from '#protocols/zab/node/state.ts';
import { zabStoryStrings } from '#protocols/zab/strings/en-story.ts';
import { zab } from '#protocols/zab/zab.ts';
import { restartStrings } from '#protocols/shared/kit/strings/en-restart.ts';
import { broadcastLines, brokenBroadcastLines, readLines } from './broadcast.ts';
import { zabChapters } from './chapters.ts';
import { electionLines, givingUpLines } from './election.ts';
import { ZAB_MAIN_EVENTS } from './main-events.ts';
import { zabOutlook } from './outlook.ts';
import { zabReasons } from './reasons.ts';
import { discoveryLines, unsafeAckLines, synchronisationLines } from './recovery.ts';
import { snapshotLines } from './snapshots.ts';
import { describeRestart } from './restart.ts';

export const zabRoundTable = inEachLanguage((language) => {
  const strings = zabStoryStrings[language];
  return defineRoundTable<NoteParams, ServerState, Message, Durable>({
    reasons: zabReasons(language),
    electsLeaders: true,
    heartbeats: strings.heartbeats,
    timeouts: ['read', 'tick', 'notify', 'init'],
    lines: {
      ...electionLines(strings),
      ...givingUpLines(strings),
      ...discoveryLines(strings),
      ...synchronisationLines(strings),
      ...unsafeAckLines(strings),
      ...broadcastLines(strings),
      ...brokenBroadcastLines(strings),
      ...snapshotLines(strings),
      ...readLines(strings),
    },
    reply({ op, command }, scene) {
      const lost = scene.also('client-disconnected');
      if (lost?.outcome !== 'unknown') return undefined;
      return {
        name: strings.names.disconnected,
        weight: 'result',
        same: () => op,
        say: () => strings.disconnected(scene.node, lost.peer, command),
      };
    },
    role: (state) => (state.kind === 'server' && zab.leads(state) !== null ? strings.leader : null),
    recovery: (restart) => describeRestart(restart, restartStrings[language], strings),
    concluder: async () => (await import('./conclusion.ts')).zabConcluder(language),
    outlook: (world, scenario) => zabOutlook(world, scenario, language),
    chapters: zabChapters(strings),
    routine: [
      'connects-again',
      'newer-round',
      'request-forwarded',
      'commit-learned',
      'learner-up-to-date',
      'read-local',
    ],
    mainEvents: ZAB_MAIN_EVENTS,
  });
});
