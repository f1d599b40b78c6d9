/** The English texts of the guides. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { defineStrings } from '#model/language.ts';
import { SWITCH_RULE_ON } from '#protocols/shared/kit/strings/en-guides.ts';

const en = {
  'point-in-time': {
    question: {
      ask: 'The backup has only a. How many rows will n1 have when it opens?',
      options: { one: 'One: a', three: 'Three: a, b and c', four: 'Four: a, b, c and d' },
    },
    stops: {
      backup: 'n1 has one row, and copies it to the archive, n3. That is the base backup.',
      mistake: 'c1 adds b and c. Then it deletes all rows by mistake.',
      archived: 'c1 writes d before anyone notices. The operator closes the log segment, and n3 archives it.',
      restore: 'The operator restores n1 from the backup, with a target of 700 ms: just before the delete.',
      replayed: 'n1 replays b and c from the archived log, and stops before the delete.',
      opened: {
        say: 'n1 opens on a new timeline with a, b and c.',
        more: 'The write of d came after the target, so it is lost.',
      },
    },
    saw: [
      'A backup and the archived log can restore any moment after the backup.',
      'Going back also undoes the good writes that followed the mistake.',
    ],
    next: { replica: 'Why not use the replica?', gap: 'A gap in the archive' },
  },
  'replica-is-not-a-backup': {
    question: {
      ask: '200 ms later, c1 counts the rows on the replica, n2. How many does it find?',
      options: { three: 'All three', none: 'Not a single one' },
      rightWith: { three: 'A replica that applies each write 400 ms late still has them, but only for a moment.' },
    },
    stops: {
      copies: 'The primary, n1, and its replica, n2, both have three rows. The archive, n3, has a backup.',
      mistake: 'c1 deletes all rows on n1 by mistake.',
      replicaRead: 'The replica is empty too. It applied the delete 10 ms after the primary.',
      failover: 'The operator stops n1 and promotes n2. The failover works, but the rows are still gone.',
    },
    tasks: {
      restore: {
        ask: 'Get the rows back from the archive.',
        button: 'Restore to before the delete',
        stops: { restored: 'n2 restores the backup and stops before the delete. All three rows are back.' },
      },
    },
    saw: ['A replica protects against the loss of a server. Only a copy from the past protects against a mistake.'],
    next: { delayed: 'A delayed replica' },
  },
  'inclusive-target': {
    question: {
      ask: 'n4 will pause at that target. How many rows will it have?',
      options: { two: 'Both a and b', none: 'Not a single one' },
    },
    stops: {
      mistake: 'c1 has written a and b. Transaction 3 deletes them by mistake.',
      restore: 'The operator restores the spare server, n4, with xid=3 as the target.',
      paused: 'n4 is empty. A target is inclusive by default, so the delete was replayed.',
    },
    tasks: {
      exclusive: {
        ask: 'n4 has only paused, so no harm is done. Restore it again, and stop before transaction 3.',
        button: 'Restore with inclusive=off',
        stops: { rowsBack: 'n4 stops after transaction 2, with a and b.' },
      },
      promote: {
        ask: 'The data looks right. Stop the old primary and switch to n4.',
        button: 'Stop n1 and promote n4',
        stops: { opened: 'n4 accepts writes on timeline 2.' },
      },
    },
    saw: ['Restore on another server, and check the data before you promote it.'],
    next: { timelines: 'Why timelines exist' },
  },
  'unarchived-log': {
    question: {
      ask: 'The operator restores n4 from the archive. How many of the 15 writes come back?',
      options: { one: 'Only the first', nine: 'The first nine', all: 'Every write' },
    },
    stops: {
      archived: 'c1 writes every 100 ms. A segment holds eight writes here, and is archived when it is full.',
      disaster: 'After 15 acknowledged writes, a fire destroys the primary and the replica.',
      opened: 'n4 has the first nine writes. The other six were in a segment that was still open.',
    },
    tasks: {
      timeout: {
        ask: 'Run again, and close the open segment every 200 ms.',
        button: 'Set archive_timeout',
        stops: { lessLost: 'Now only two writes are lost. Recovery has more segments to fetch, so it takes longer.' },
      },
    },
    saw: [
      'How often the log is archived limits the data loss (RPO).',
      'Noticing, copying and replaying add up to the downtime (RTO).',
    ],
    next: { gap: 'A gap in the archive' },
  },
  'archive-gap': {
    question: {
      ask: 'What will the recovery do?',
      options: { three: 'Open with a, b and d', two: 'Open with a and b', error: 'Fail with an error' },
    },
    stops: {
      archived: 'The backup has a. The rows b, c and d are in three archived segments.',
      removed: 'A cleanup job removes segment 3, which has c. Nothing reports a problem.',
      restore: 'Both database servers are lost. The operator restores n4 to the end of the log.',
      opened: {
        say: 'n4 opens with a and b, and gives no warning. A missing segment looks like the end of the log.',
        more: 'The row d is lost too, although its segment is in the archive.',
      },
    },
    tasks: {
      strict: {
        ask: 'Run again with a check for later segments, which PostgreSQL itself does not have.',
        button: 'Use strict recovery',
        stops: { refused: 'n4 refuses to open, so the operator learns about the gap.' },
      },
    },
    saw: [
      'One missing segment makes the later log useless, up to the next backup.',
      'Test your restores, and check how far they get.',
    ],
    next: { chain: 'A missing backup' },
  },
  'broken-chain': {
    question: {
      ask: 'Both database servers are about to fail. Can n4 be restored from the latest backup, b3?',
      options: { yes: 'Yes', no: 'No' },
    },
    stops: {
      full: 'The full backup b1 copies all four rows: 4 MB.',
      incremental: 'The incremental backups b2 and b3 each copy only the row that changed: 1 MB.',
      removed: 'Someone removes b2, because b3 is newer.',
      refused: 'The restore fails. b3 has only the changes since b2, and b2 had the new value of a.',
    },
    tasks: {
      fromFull: {
        ask: 'The archived log is still complete. Start from the full backup instead.',
        button: 'Restore from b1',
        stops: { opened: 'n4 restores b1 and replays both changes from the log. Nothing is lost.' },
      },
    },
    saw: ['An incremental backup needs every backup in its chain, back to a full one.'],
    next: { fuzzy: 'A backup without its log' },
  },
  'delayed-replica': {
    question: {
      ask: 'The operator quickly stops n1 and promotes n2. What will n2 have then?',
      options: { three: 'All three', none: 'Not a single row' },
    },
    stops: {
      mistake: 'The replica, n2, applies each write one second late. c1 deletes all rows by mistake.',
      stillThere: 'n2 has received the delete but not applied it. It still has all three rows.',
      promoted: 'n2 is empty. A promotion applies everything that the replica has received, and ignores the delay.',
    },
    tasks: {
      withTarget: {
        ask: 'Run again, and give the replica a recovery target before the delete.',
        button: 'Promote before the delete',
        stops: { saved: 'n2 opens with all three rows, and no backup had to be copied.' },
      },
    },
    saw: ['A delayed replica helps only if you notice the mistake in time and set a recovery target.'],
    next: { restore: 'Restoring from a backup' },
  },
  'snapshot-loop': {
    stops: {
      snapshot: 'c1 writes every 100 ms. A job takes a snapshot of n1 every second, and then restores it.',
      erased: 'n1 is back at the snapshot. The four writes that it acknowledged since then are gone.',
      again: 'After three rounds, twelve acknowledged writes are lost, although no server has failed.',
    },
    tasks: {
      withLog: {
        ask: 'Run again, and replay the server’s own log on top of each snapshot.',
        button: 'Replay the log too',
        stops: { nothingLost: 'No write is lost now. Each restore still causes downtime.' },
      },
    },
    saw: ['A snapshot alone restores one instant, and erases everything after it.', 'Test restores on a spare server.'],
    next: { unarchived: 'Measuring RPO and RTO' },
  },
  'fuzzy-backup': {
    stops: {
      copiedA: 'A slow backup copies a = 1. Writes continue while it runs.',
      copiedB: 'c1 sets a to 2, and then b to 2. Now the backup copies b.',
      mixture: 'n4 uses the copy without its log: a = 1 and b = 2. That state never existed.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { consistent: 'n4 replays the log from during the backup. Both rows are 2.' },
      },
    },
    saw: ['A copy of a running database is consistent only with the log that was written meanwhile.'],
    next: { rules: 'See the rules' },
  },
  'reused-timeline': {
    stops: {
      tooFar: 'n1 had a, b and c. The operator restored it too far back, so c is missing.',
      overwritten: 'n1 stays on timeline 1 and writes d. Its segment 2 replaces the one that had c.',
      gone: 'The operator restores timeline 1 again to get c back. It is no longer in the archive.',
    },
    tasks: {
      ruleOn: {
        ...SWITCH_RULE_ON,
        stops: { back: 'This time d went to timeline 2. Timeline 1 is intact, so c is back.' },
      },
    },
    saw: ['Timelines keep every history in the archive, so you can try another target.'],
    next: { rules: 'See the rules' },
  },
} satisfies GuideTextTable;

export const recoveryGuideStrings = defineStrings('recoveryGuide', en);
