/** How the runs of the database lock are narrated in rounds. */
import { ROW_NOTES, type NoteParams } from '#protocols/row-lock/node/notes.ts';
import { hasLease } from '#protocols/row-lock/node/settings.ts';
import { databaseOf, grantOf, type RowTypes } from '#protocols/row-lock/node/state.ts';
import { rowLock } from '#protocols/row-lock/row-lock.ts';
import { rowStoryStrings } from '#protocols/row-lock/strings/en-story.ts';
import { oncePerOperation, step, stepOfOperation } from '#protocols/shared/locks/story/scene.ts';
import { lockRoundTable } from '#protocols/shared/locks/story/story.ts';
import { serverOf, type LockWorld } from '#protocols/shared/locks/verify/records.ts';

export const rowLockRoundTable = lockRoundTable<NoteParams>(({ names }, language) => {
  const strings = rowStoryStrings[language];
  return {
    grantor: 'server',
    hasLease,
    storedGrant(world, cluster, lock) {
      const owner = serverOf((world as LockWorld<RowTypes>).nodes[databaseOf(cluster)])?.rows[lock]?.owner;
      return owner ? grantOf(owner) : null;
    },
    notes: ROW_NOTES,
    lines: {
      'row-taken': { ...step(names.granted), say: strings.takes },
      'row-busy': { ...stepOfOperation(names.busy), say: strings.busy, why: () => strings.whyPolls },
      'take-outdated': { ...step(strings.names.late), say: strings.ignores },
      'row-selected': { ...stepOfOperation(strings.names.select), say: strings.selects },
      'row-renewed': { ...step(names.renewal), skip: ({ own }) => own, say: strings.revives },
      // The client's sentence tells of the refusal.
      'renewal-refused': null,
      'row-released': { ...step(names.released), say: strings.releases },
      'release-refused': { ...stepOfOperation(names.unlock), say: strings.keeps },
      'row-freed': { ...step(names.released), say: strings.frees },
      'row-unchanged': {
        ...stepOfOperation(strings.names.takeover),
        say: (params, { node }) => strings.unchanged(node, params),
      },
      'stamp-passed': {
        ...step(strings.names.takeover),
        same: ({ lock, until }, scene) => oncePerOperation({ lock, until }, scene),
        say: ({ lock }, { node }) => strings.stampPassed(node, lock),
      },
    },
    causeOfLoss({ node, moment: { packet, choice } }) {
      if (choice!.type === 'fire') return choice!.timer.startsWith('lease') ? strings.leaseOver(node) : null;
      if (packet === null) return null;
      return packet.reset === true ? strings.disconnected(node) : strings.renewalRefused(node);
    },
    leader: { title: strings.database, protocol: rowLock },
  };
});
