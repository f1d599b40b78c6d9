import { expect, test } from 'vitest';
import { paxosCommands } from '#protocols/paxos/text/commands.ts';
import { raftCommands } from '#protocols/raft/text/commands.ts';
import { ringCommands } from '#protocols/ring/text/commands.ts';
import { twoPhaseCommands } from '#protocols/two-phase/text/commands.ts';
import { zabCommands } from '#protocols/zab/text/commands.ts';
import { dialogStrings } from './strings/en.ts';

test('the request dialog explains every example of the core subjects', () => {
  const languages = [raftCommands, paxosCommands, zabCommands, twoPhaseCommands, ringCommands];
  expect(new Set(Object.keys(dialogStrings.en.request.meanings))).toEqual(
    new Set(languages.flatMap(({ examples }) => examples)),
  );
});
