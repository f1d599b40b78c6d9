/** How the runs of the Consul lock are narrated in rounds. */
import { consulLock } from '#protocols/consul-lock/consul-lock.ts';
import { CONSUL_NOTES, type NoteParams } from '#protocols/consul-lock/node/notes.ts';
import { consulStoryStrings } from '#protocols/consul-lock/strings/en-story.ts';
import type { ConsulObserved } from '#protocols/consul-lock/verify/checker.ts';
import type { CallNotes } from '#protocols/shared/locks/node/leader-client.ts';
import { step, stepOfOperation, type LockLines } from '#protocols/shared/locks/story/scene.ts';
import { sessionEndLines, sessionLoss } from '#protocols/shared/locks/story/session-lines.ts';
import { lockRoundTable } from '#protocols/shared/locks/story/story.ts';

type Notes = NoteParams & CallNotes;

export const consulLockRoundTable = lockRoundTable<Notes>((shared, language) => {
  const strings = consulStoryStrings[language];
  const { names } = shared;
  const delayed: LockLines<Notes>['delay-refuses'] = {
    ...stepOfOperation(names.delay),
    say: ({ client, lock }, { node }) => strings.delays(node, client, lock),
    why: () => strings.whyDelay,
  };
  return {
    grantor: 'log',
    delayedLocks: ({ own }, { now }) =>
      (own as ConsulObserved).delays.filter(({ to }) => to > now).map(({ lock }) => lock),
    failsCheck: ({ effects }, client) =>
      effects.some(
        (one) =>
          one.type === 'note' &&
          one.note === 'session-invalidated' &&
          one.with['client'] === client &&
          one.with['why'] === 'failed',
      ),
    notes: CONSUL_NOTES,
    lines: {
      'key-acquired': { ...step(names.granted), say: (params, { node }) => strings.acquires(node, params) },
      'key-held': {
        ...stepOfOperation(names.busy),
        skip: ({ own }) => own,
        say: ({ client, lock }, { node }) => strings.refuses(node, client, lock),
      },
      'waits-for-change': {
        ...stepOfOperation(names.waiting),
        say: ({ lock }, { node }) => strings.waits(node, lock),
        why: () => strings.whyWaits,
      },
      'key-released': { ...step(names.released), say: (params, { node }) => strings.releases(node, params) },
      'session-ran-out': { ...step(names.expiry), say: (params, { node }) => strings.runsOut(node, params) },
      'session-invalidated': {
        ...step(strings.invalidated),
        say: (params, scene) => strings.invalidates(scene.node, params, scene.also('delay-begins')?.millis ?? null),
      },
      'delay-refuses': delayed,
      'entry-refused': delayed,
      'sessions-taken-over': {
        ...step(names.failover),
        skip: ({ sessions }) => sessions === 0,
        say: ({ sessions }, { node }) => shared.takesOver(node, sessions, 'session', true),
      },
      ...sessionEndLines(shared),
      // These matter only if they cost the client its lock, and are then told as the cause.
      'loses-connection': null,
      'sees-loss': null,
      'read-fails': null,
    },
    causeOfLoss(scene) {
      if (scene.also('sees-loss')) return strings.seesLoss(scene.node);
      return scene.also('read-fails') ? strings.readFails(scene.node) : sessionLoss(shared, scene);
    },
    leader: { title: shared.leader, protocol: consulLock },
  };
});
