/** How primary-backup runs are told in rounds. Notable notes that are not listed here are told by their titles. */
import { inEachLanguage } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { defineRoundTable, type Scene, type RoundTable } from '#model/story/story.ts';
import type { Message } from '#protocols/primary-backup/node/messages.ts';
import type { ServerNotes } from '#protocols/primary-backup/node/notes.ts';
import type { Durable, ServerState } from '#protocols/primary-backup/node/state.ts';
import { primaryBackupStoryStrings, type StoryStrings } from '#protocols/primary-backup/strings/en-story.ts';
import type { Observed } from '#protocols/primary-backup/verify/observer.ts';
import { failureReasonStrings } from '#protocols/shared/client/strings/en-refusals.ts';
import { everyTime, explained, explainedOnce, titled } from '#protocols/shared/kit/story/notes.ts';
import { primaryBackupOutlook } from './outlook.ts';

type ServerScene = Scene<ServerNotes, ServerState, Message, Durable>;
type Lines = RoundTable<ServerNotes, ServerState, Message, Durable>['lines'];
type Acknowledged = { readonly index: number; readonly required: number; readonly confirmedBy: readonly NodeId[] };

/** The claim that accompanies an acknowledgement names the replicas, whereas the note only counts them. */
function acknowledgement({ moment }: ServerScene, index: number): Acknowledged | undefined {
  return moment.effects
    .flatMap((one) =>
      one.type === 'fact' && one.fact.type === 'claims' && one.fact.claim === 'acknowledged'
        ? [one.fact.with as Acknowledged]
        : [],
    )
    .find((claim) => claim.index === index);
}

function replicationLines(strings: StoryStrings): Lines {
  const { names } = strings;
  return {
    'write-logged': {
      ...titled(names.write),
      say: ({ index, command, replicas, level }, { node, scenario }) =>
        strings.logs(node, command, index, scenario.off.includes('wait-for-replicas') ? 0 : replicas, level),
    },
    'write-acknowledged'({ index, level, early }, scene) {
      const { required = 0, confirmedBy = [] } = acknowledgement(scene, index) ?? {};
      // Without a wait for replicas, the round of the write has said everything.
      if (required === 0 || (early !== 'timeout' && scene.also('write-logged')?.index === index)) return null;
      return {
        name: names.acknowledge,
        weight: 'result',
        same: everyTime,
        say: () =>
          strings.acknowledges(scene.node, index, confirmedBy, level, early, scene.also('semi-sync-off') !== undefined),
        quorum: () => ({ nodes: confirmedBy, need: required, of: scene.state.policy.members.length - 1 }),
      };
    },
    received: {
      name: names.replicate,
      weight: 'detail',
      same: ({ from, last }, { state }) => [from, last, state.epoch],
      say: ({ from, last }, { nodes }) => strings.receive(nodes, from, last),
    },
    'read-served': {
      ...titled(names.read),
      skip: ({ role, hidden }) => role === 'primary' && hidden === 0,
      say: ({ client, index, hidden, role }, { node }) =>
        strings.reads(node, client, index, hidden, role === 'replica'),
    },
    'not-primary': {
      name: names.redirect,
      weight: 'step',
      retry: true,
      isTentative: true,
      say: ({ client }, { node }) => strings.notPrimary(node, client),
    },
    'read-only': explained(names.refused),
    'read-refused': explained(names.refused),
    'too-few-replicas': explained(names.refused),
    'no-lease': explainedOnce(names.refused),
    'request-postponed': explainedOnce(names.refused),
    'write-error': explained(names.write),
    'apply-fails': explained(names.stuck),
    'replica-lost': { ...titled(names.connection), weight: 'detail' },
    'sends-snapshot': titled(names.fullCopy),
    'entries-discarded': {
      ...titled(names.rollback),
      weight: 'result',
      say: ({ after, commands }, { node }) => strings.discards(node, after, commands),
    },
    'cannot-follow': {
      name: names.stuck,
      weight: 'step',
      say: ({ primary, why }, { node }) => strings.cannotFollow(node, primary, why),
    },
    'semi-sync-off': titled(names.semiSync),
    'semi-sync-on': titled(names.semiSync),
  };
}

function failoverLines(strings: StoryStrings): Lines {
  const { names } = strings;
  return {
    'suspects-primary': { name: names.suspicion, weight: 'step', retry: true },
    'starts-failover': { name: names.failover, weight: 'step', retry: true },
    'refuses-vote': { ...explainedOnce(names.failover), weight: 'detail' },
    'chooses-primary': {
      name: names.failover,
      weight: 'step',
      say: ({ chosen, epoch, last }, { node }) => strings.chooses(node, chosen, epoch, last),
    },
    promoted: {
      name: names.promotion,
      weight: 'result',
      say: ({ epoch, last, by }, { node }) => strings.promoted(node, epoch, last, by),
    },
    'steps-down': { ...titled(names.stepDown), say: ({ why }, { node }) => strings.stepsDown(node, why) },
    // It yields to whatever the command sets off in the same event.
    'command-done': { ...titled(names.operator), weight: 'detail' },
    'checks-monitor': titled(names.operator),
    'requests-epoch': titled(names.promotion),
    'grants-epoch': titled(names.promotion),
    'epoch-shared': explained(names.failover),
    'withholds-lease': explainedOnce(names.promotion),
    'switchover-aborted': explained(names.operator),
    'command-inapplicable': explained(names.operator),
    'command-invalid': explained(names.operator),
  };
}

export const primaryBackupRoundTable = inEachLanguage((language) => {
  const strings = primaryBackupStoryStrings[language];
  return defineRoundTable<ServerNotes, ServerState, Message, Durable>({
    lines: { ...replicationLines(strings), ...failoverLines(strings) },
    outlook(world, scenario, observed) {
      const { writes, reads } = observed as Observed;
      // An outlook would displace the report that this very fault has lost data.
      if (writes.fresh.length + reads.fresh.length > 0) return [];
      return primaryBackupOutlook(world, scenario, observed as Observed, language);
    },
    concluder: async () => (await import('./conclusion.ts')).primaryBackupConcluder(language),
    refusals: failureReasonStrings[language],
    role: ({ role }) => (role === 'primary' || role === 'monitor' ? strings.roles[role] : null),
  });
});
