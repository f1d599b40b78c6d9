/** Fixes to the file store that older saved runs replay without. */
import { correctionChecker, type Corrections } from '#model/corrections.ts';

export const FILE_STORE_CORRECTIONS = {
  'acks-name-upload': {
    since: 8,
    text: 'A client counts a chunk server’s acknowledgement only for the upload that it belongs to.',
  },
  'copies-keep-their-identity': {
    since: 9,
    text: 'Copy numbers do not repeat after the metadata is restored or erased, unless the leader’s clock is behind. A client checks each chunk against its hash.',
    protects: ['ReadsReturnWrittenBytes'],
  },
} as const satisfies Corrections;

export const lacks = correctionChecker<keyof typeof FILE_STORE_CORRECTIONS>();
