/** The English texts of the guides. Their logic is in `scenarios/guides.ts`. */
import type { GuideTextTable } from '#model/story/guide-script.ts';
import { defineStrings } from '#model/language.ts';
import { SWITCH_RULE_ON } from '#protocols/shared/kit/strings/en-guides.ts';

const en = {
  'upload-and-read': {
    stops: {
      splits: 'c1 splits the file v1 into five chunks, and sends their hashes to the metadata leader, m1.',
      planned: 'All five hashes are new. m1 chooses three servers for each chunk, one in every rack.',
      sends: 'c1 sends the chunks directly to those servers. Each chunk is named by the start of its hash.',
      stored: 'Every copy is on disk. Only now does c1 ask m1 to commit the file.',
      committed: 'm1 has committed v1 as a list of chunks. With three copies, its 2,000 bytes take 6,000 on disk.',
      located: 'To read v1, c1 has asked m1 where the chunks are. It fetches one copy of each.',
      read: 'c1 joins the chunks and has the file back, byte for byte.',
    },
    tasks: {
      destroyTwo: {
        ask: 's1 and s3 hold the same three chunks. Destroy both, and read the file again.',
        button: 'Destroy them and read',
        stops: {
          timedOut: 's1 does not respond, so c1 tries the other copies.',
          read: 's5 still had those chunks, and c1 has the whole file.',
        },
      },
    },
    saw: ['The metadata servers know where the chunks are, but the bytes never pass through them.'],
    next: { insertedByte: 'One inserted byte', erasureCoding: 'Erasure coding', pipeline: 'Try your own files' },
  },
  'inserted-byte': {
    question: {
      ask: 'v2 is v1 with one byte inserted at offset 100. How many of its chunks must c1 send?',
      options: { one: 'One', half: 'About half', all: 'All eight' },
      rightWith: {
        one: 'With content-defined chunks, only the chunk that contains the new byte changes.',
        half: 'If the byte is inserted in the middle, the four chunks before it stay the same.',
      },
    },
    stops: {
      firstVersion: 'v1 was cut every 256 bytes, into eight chunks. The store never asks for a chunk that it has.',
      planned: 'The new byte shifts everything after it, so every chunk has different contents and a new hash.',
      stored: 'One byte has cost 6,003 bytes of traffic and disk space. The two versions share nothing.',
    },
    tasks: {
      contentDefined: {
        ask: 'Run again, and cut wherever the data has a certain pattern instead of at fixed offsets.',
        button: 'Use content-defined chunks',
        stops: {
          firstVersion: 'Now v1 has five chunks of different sizes.',
          planned: 'The boundaries have moved with the data. Only the first chunk of v2 is new.',
          stored: 'c1 has sent 771 bytes instead of 6,003. The versions share the other four chunks.',
        },
      },
    },
    saw: ['An insertion changes every later fixed-size chunk, but usually only one content-defined chunk.'],
    next: { pipeline: 'Edit a file yourself', collision: 'When hashes collide' },
  },
  'md5-collision': {
    question: {
      ask: 'The text b differs from a in one letter, but has the same MD5. Will c1 send its bytes?',
      options: { own: 'Yes', other: 'No' },
      rightWith: { own: 'With SHA-256 the two hashes differ, so the store asks for b.' },
    },
    stops: {
      firstText: 'This store identifies chunks by their MD5. It has stored a short text, a, as one chunk.',
      deduplicated: 'm1 already has that hash, so it tells c1 to send nothing. It never compares the bytes.',
      acknowledged: 'The upload is acknowledged, although no disk has the text of b.',
      wrongRead: 'c1 reads b and gets the text of a. The checksums match, so nothing reports an error.',
    },
    tasks: {
      strongHash: {
        ask: 'Run again with a hash for which no collision is known.',
        button: 'Use SHA-256',
        stops: {
          sent: 'The two texts have different hashes, so c1 sends b too.',
          read: 'c1 reads the text that it uploaded.',
        },
      },
    },
    saw: ['Deduplication trusts the hash. Anyone who can construct a collision can make a file read as another.'],
    next: { pipeline: 'See the two texts', garbage: 'Garbage collection' },
  },
  'garbage-collection': {
    stops: {
      stored: 'c1 has stored v1. In this run, garbage collection ignores uploads that are in progress.',
      nothingToSend: 'c2 uploads the same bytes as v2. The store has every chunk, so c2 need not send any.',
      paused: 'c2 stalls before it can commit v2. So far, only v1 refers to the chunks.',
      deleted: 'c1 deletes v1. The reference count of every chunk drops to zero.',
      collected: 'The garbage collector has removed the chunks, and the servers have deleted their copies.',
      acknowledged: 'c2 resumes and commits v2. The upload is acknowledged, but it lists chunks that no longer exist.',
      unreadable: 'v2 cannot be read. It is lost, although no server has failed.',
    },
    tasks: {
      protect: {
        ...SWITCH_RULE_ON,
        ask: 'Run again, and let an upload reserve its chunks until it ends.',
        stops: {
          deleted: 'v1 is deleted again, but c2’s upload has reserved the chunks.',
          read: 'The garbage collector has left them alone, and v2 is read back intact.',
        },
      },
    },
    saw: ['If the store lets a client skip a chunk, it must keep that chunk until the upload ends.'],
    next: { leaderCrash: 'The leader fails during an upload' },
  },
  'rack-failure': {
    stops: {
      stored: 'Each chunk of v1 has three copies, and each copy is in a different rack.',
      rackFails: 'Rack 1 loses power. Three servers fail at once, but each chunk loses only one copy.',
      read: 'c1 got no response from rack 1, so it has read v1 from the other racks.',
      dead: 'The three servers have missed three heartbeats. m1 declares them dead and chooses places for new copies.',
      repairing: 'The chosen servers fetch the chunks from the surviving copies. The client is not involved.',
      repaired: 'Every chunk has three copies on running servers again.',
    },
    tasks: {
      ignoreRacks: {
        ask: 'Run again, and place the copies without regard to racks.',
        button: 'Ignore racks',
        stops: {
          stored: 'Each chunk is still on three servers, but now all three are in the same rack.',
          unreadable: 'Two chunks were only in rack 1, so v1 cannot be read until that rack returns.',
        },
      },
    },
    saw: ['Copies protect you only if they do not fail together.'],
    next: { erasureCoding: 'Erasure coding', repairTraffic: 'The cost of a repair' },
  },
  'erasure-coding': {
    question: {
      ask: 's1, s5 and s8 hold half of the data parts. If they are destroyed, what does a read return?',
      options: { whole: 'The whole file', gaps: 'Half of the file', error: 'An error' },
      rightWith: { error: 'If a fourth server is destroyed with them, five parts are left, and the read fails.' },
    },
    stops: {
      encoded: 'c1 cuts each chunk into six data parts and computes three parity parts. Each server gets one.',
      stored: 'The file’s 2,000 bytes take 3,006 on disk, half as much as three copies.',
      threeDestroyed: 'Parts 1, 5 and 6 of every chunk are gone for good. c1 tries to read the file.',
      decoded: 'c1 has computed the missing parts from the other six, and has the whole file.',
      fourth: 'There was no spare server for a repair, and now a fourth one is destroyed.',
      unreadable: 'Five parts are not enough to decode a chunk. The file is lost.',
    },
    tasks: {
      replace: {
        ask: 'Run again, and replace the three servers before the fourth is destroyed.',
        button: 'Replace them in time',
        stops: {
          rebuilt: 'The replacements start with empty disks, and rebuild their parts from the other six.',
          read: 'This time the fourth failure leaves eight parts, and the file is read back intact.',
        },
      },
    },
    saw: [
      'With 6+3, any six of the nine parts restore a chunk.',
      'That survives one more failure than three copies, in half the space.',
    ],
    next: { repairTraffic: 'The cost of a repair', pipeline: 'Try it on your own files' },
  },
  'repair-traffic': {
    stops: {
      destroyed: 'v1 is stored with 6+3 erasure coding. s1 is destroyed with its four parts, 241 bytes in all.',
      dead: 'm1 declares s1 dead, and assigns its parts to other servers in the same rack.',
      reading: 'A lost part has no copy. To compute it, a server has to read six other parts.',
      repaired: 'Rebuilding 241 bytes took 1,446 bytes of traffic, six times as much.',
    },
    tasks: {
      copies: {
        ask: 'Run again with three copies instead of erasure coding.',
        button: 'Use three copies',
        stops: { repaired: 'Each lost byte was read only once. In return, the file takes twice as much disk space.' },
      },
    },
    saw: ['Erasure coding saves disk space, but each lost byte costs more network traffic to repair.'],
    next: { corruption: 'A corrupt copy spreads' },
  },
  'silent-corruption': {
    question: {
      ask: 'Next, s3 is destroyed and its copy is replaced. What will c1 read after that?',
      options: { right: '“100 euros”', wrong: '“200 euros”', error: 'An error' },
      rightWith: { right: 'With checksums, s1 notices the damage, and the good copy on s5 repairs both.' },
    },
    stops: {
      stored: 'A note that says “100 euros” has copies on s1, s3 and s5. This store does not verify checksums.',
      corrupted: 'One byte silently changes on s1, whose copy now says “200 euros”.',
      destroyed: 's3 is destroyed. Two copies are left, and nothing tells the store which one is right.',
      spread: 's4 has made the new copy from the one on s1. Two of the three copies are now wrong.',
      wrongRead: 'c1 reads “200 euros”. Even a vote among the three copies would give that answer.',
    },
    tasks: {
      checksums: {
        ...SWITCH_RULE_ON,
        ask: 'Run again, and let the servers verify a checksum whenever they read a copy.',
        stops: {
          detected:
            'During its regular scrub, s1 finds that its copy does not match the checksum. It stops serving it.',
          read: 'Both copies were rebuilt from the good one on s5, and c1 reads “100 euros”.',
        },
      },
    },
    saw: ['Copies protect against losing data. To know which copy is right, you need checksums.'],
    next: { rackFailure: 'A rack fails' },
  },
  'leader-crash': {
    question: {
      ask: 'The chunks are on disk, but the file is not committed. What happens to the upload?',
      options: { completes: 'It continues where it was', startsOver: 'It starts again', fails: 'It fails' },
    },
    stops: {
      planned: 'm1 has put the plan for this upload in the Raft log, and c1 sends the chunks.',
      crashed: 'm1 has crashed. c1 does not know that, and asks it to commit the file.',
      elected: 'm2 is elected. It has the same log, so it knows about the upload and its chunks.',
      committed: 'c1 timed out and sent its commit to m2. It did not have to send any chunk again.',
    },
    tasks: {
      secondCrash: {
        ask: 'Crash m2 as well, and read the file.',
        button: 'Crash m2 and read',
        stops: { stuck: 'Every chunk is intact, but without a majority of metadata servers, c1 cannot find them.' },
      },
    },
    saw: ['The metadata is small, but every operation depends on it. That is why it is replicated with consensus.'],
    next: { raft: 'How Raft replaces a leader', rackFailure: 'A rack fails' },
  },
} satisfies GuideTextTable;

export const fileStoreGuideStrings = defineStrings('fileStoreGuide', en);
