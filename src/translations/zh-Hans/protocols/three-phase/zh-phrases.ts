import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import type { Rank, StateLetter } from '#protocols/three-phase/node/state.ts';

export const STATES = { q: '执行中', w: '不确定', p: '可提交', pa: '可中止', c: '已提交', a: '已中止' };

/** A state as the object of a verb. */
export const theState = (letter: StateLetter): string => `${STATES[letter]}状态`;

export const rank = (number: Rank): string => (number === 0 ? '无' : ballotLabel(number));
