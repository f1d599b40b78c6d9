/** The guides for the file store. Their texts are in `strings/en-guides.ts`. */
import { defineGuides } from '#model/story/guide-script.ts';
import { fileStoreGuideStrings } from '#protocols/file-store/strings/en-guides.ts';

/** Heartbeats fill the time between the stops, and are not worth watching. */
const quickly = (when: string, within = 2) => ({ when, within });

const CONTENT_DEFINED = 'set chunker cdc';
const STRONG_HASH = 'set hash sha256';
const CHECKSUMS = 'rule verify-checksums on';
const NO_RACK_AWARENESS = 'rule rack-awareness off';
const REPAIRED = 'note redundancy-restored';

export const fileStoreGuides = defineGuides(fileStoreGuideStrings, {
  'upload-and-read': {
    stops: {
      splits: 'note splits-file',
      planned: 'note upload-planned',
      sends: 'note sends-chunks',
      stored: 'note requests-commit',
      committed: 'reply c1.1 ok',
      located: quickly('note fetches-chunks'),
      read: 'reply c1.2 ok',
    },
    tasks: {
      destroyTwo: {
        does: 'request s1 destroy; request s3 destroy; request c1 read v1',
        stops: { timedOut: quickly('note transfer-times-out', 4), read: 'note assembles-file' },
      },
    },
    next: {
      insertedByte: 'file-store/inserted-byte',
      erasureCoding: 'file-store/erasure-coding',
      pipeline: '#pipeline',
    },
  },
  'inserted-byte': {
    question: {
      before: 'planned',
      options: {
        one: 'note upload-planned file=v2 missing=1',
        half: 'note upload-planned file=v2 missing=4',
        all: 'note upload-planned file=v2 missing=8',
      },
      rightWith: {
        one: CONTENT_DEFINED,
        half: 'without request c1 upload v2; at 320 request c1 upload v2 sample 1 insert 1100',
      },
    },
    stops: {
      firstVersion: 'reply c1.1 ok',
      planned: quickly('note upload-planned file=v2', 4),
      stored: 'reply c1.2 ok',
    },
    tasks: {
      contentDefined: {
        does: CONTENT_DEFINED,
        stops: {
          firstVersion: quickly('reply c1.1 ok'),
          planned: quickly('note upload-planned file=v2 missing=1'),
          stored: 'reply c1.2 ok',
        },
      },
    },
    next: { pipeline: '#pipeline?experiment=fixed&sample=inserted-byte', collision: 'file-store/md5-collision' },
  },
  'md5-collision': {
    question: {
      before: 'deduplicated',
      options: { own: 'note sends-chunks file=b missing=1', other: 'note sends-chunks file=b missing=0' },
      rightWith: { own: STRONG_HASH },
    },
    stops: {
      firstText: 'reply c1.1 ok',
      deduplicated: quickly('note sends-chunks file=b', 4),
      acknowledged: 'reply c1.2 ok',
      wrongRead: quickly('reply c1.3 ok'),
    },
    tasks: {
      strongHash: {
        does: STRONG_HASH,
        stops: { sent: quickly('note sends-chunks file=b missing=1', 4), read: quickly('reply c1.3 ok') },
      },
    },
    next: { pipeline: '#pipeline?experiment=collision', garbage: 'file-store/garbage-collection' },
  },
  'garbage-collection': {
    stops: {
      stored: 'reply c1.1 ok',
      nothingToSend: quickly('note upload-planned file=v2'),
      paused: 'does pause c2',
      deleted: 'note file-deleted',
      collected: quickly('note copies-deleted s6'),
      acknowledged: quickly('reply c2.1 ok'),
      unreadable: quickly('reply c1.3 fail'),
    },
    tasks: {
      protect: {
        does: 'rule protect-uploads on',
        stops: { deleted: quickly('note file-deleted', 4), read: quickly('reply c1.3 ok', 5) },
      },
    },
    next: { leaderCrash: 'file-store/leader-crash' },
  },
  'rack-failure': {
    stops: {
      stored: 'reply c1.1 ok',
      rackFails: quickly('down s3'),
      read: quickly('reply c1.2 ok', 5),
      dead: quickly('note server-declared-dead'),
      repairing: quickly('note repair-started s9'),
      repaired: quickly(REPAIRED),
    },
    tasks: {
      ignoreRacks: {
        does: NO_RACK_AWARENESS,
        stops: { stored: quickly('reply c1.1 ok'), unreadable: quickly('reply c1.2 fail', 5) },
      },
    },
    next: { erasureCoding: 'file-store/erasure-coding', repairTraffic: 'file-store/repair-traffic' },
  },
  'erasure-coding': {
    question: {
      before: 'threeDestroyed',
      options: { whole: 'note assembles-file size=2000', gaps: 'else', error: 'reply c1.2 fail' },
      rightWith: { error: 'without request s3; at 320 request s3 destroy' },
    },
    stops: {
      encoded: 'note sends-chunks',
      stored: 'reply c1.1 ok',
      threeDestroyed: quickly('down s8'),
      decoded: quickly('reply c1.2 ok', 5),
      fourth: quickly('down s3'),
      unreadable: quickly('reply c1.3 fail'),
    },
    tasks: {
      replace: {
        does: 'at 800 restart s1; at 800 restart s5; at 800 restart s8',
        stops: { rebuilt: quickly('note copies-rebuilt s8', 5), read: quickly('reply c1.3 ok', 4) },
      },
    },
    next: { repairTraffic: 'file-store/repair-traffic', pipeline: '#pipeline?experiment=failures' },
  },
  'repair-traffic': {
    stops: {
      destroyed: 'down s1',
      dead: quickly('note server-declared-dead'),
      reading: quickly('note repair-started s4'),
      repaired: quickly(REPAIRED, 4),
    },
    tasks: { copies: { does: 'set redundancy copies', stops: { repaired: quickly(REPAIRED, 6) } } },
    next: { corruption: 'file-store/silent-corruption' },
  },
  'silent-corruption': {
    question: {
      before: 'destroyed',
      options: { right: 'reply c1.2 ok 100 euros', wrong: 'reply c1.2 ok 200 euros', error: 'reply c1.2 fail' },
      rightWith: { right: CHECKSUMS },
    },
    stops: {
      stored: 'reply c1.1 ok',
      corrupted: quickly('note copy-corrupted'),
      destroyed: 'down s3',
      spread: quickly('note copies-rebuilt', 3),
      wrongRead: quickly('reply c1.2 ok'),
    },
    tasks: {
      checksums: {
        does: CHECKSUMS,
        stops: { detected: quickly('note checksum-mismatch', 4), read: quickly('reply c1.2 ok 100 euros', 5) },
      },
    },
    next: { rackFailure: 'file-store/rack-failure' },
  },
  'leader-crash': {
    question: {
      before: 'elected',
      options: { completes: 'reply c1.1 ok', startsOver: 'note upload-planned m2', fails: 'reply c1.1 fail' },
    },
    stops: {
      planned: 'note sends-chunks',
      crashed: 'note requests-commit',
      elected: quickly('leads m2', 4),
      committed: quickly('reply c1.1 ok', 4),
    },
    tasks: {
      secondCrash: {
        does: 'crash m2; request c1 read v1',
        stops: { stuck: quickly('note client-no-answer from=m2', 4) },
      },
    },
    next: { raft: 'raft/leader-crash', rackFailure: 'file-store/rack-failure' },
  },
});
