import { expect, test } from 'vitest';
import raft from '#protocols/raft/index.ts';
import { scenarioBranch } from '#testing/runs/scenario-branch.ts';
import { tellChoice } from './action-text.ts';
import { loadVoice } from './voice.ts';

test('a client’s messages are described as a request and a response, and not by their types', async () => {
  const { scenario, moments } = scenarioBranch(raft, 'election-and-write', 50);
  const voice = await loadVoice(raft, scenario, 'en');
  const texts = moments
    .filter(({ packet }) => packet?.from === 'c1' || packet?.to === 'c1')
    .map((moment) => tellChoice(voice, moment, moments[moment.world.seq - 1]!.world).text);
  expect(texts).toEqual(['n3 receives a request from c1.', 'c1 receives a response from n3.']);
});
