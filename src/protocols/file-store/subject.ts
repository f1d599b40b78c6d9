import type { SubjectDescription } from '#model/subject.ts';
import { fileStoreSubjectStrings } from './strings/subject.ts';

export const subject: SubjectDescription = {
  strings: fileStoreSubjectStrings,
  featured: ['inserted-byte', 'md5-collision', 'rack-failure', 'erasure-coding', 'silent-corruption'],
  tool: '#/tools/pipeline',
  groups: { failures: ['erasure-coding', 'repair-traffic'], bugs: ['md5-collision'] },
  guarantees: ['erasure-coding', 'rack-failure', 'silent-corruption', 'leader-crash'],
  limits: ['erasure-coding', 'md5-collision', null, null],
};
