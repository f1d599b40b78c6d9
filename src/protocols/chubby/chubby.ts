/** Chubby on Multi-Paxos, for the workers that run it. */
import { replicatedServer } from '#protocols/locks/node/replicated.ts';
import { lockProtocol } from '#protocols/locks/protocol.ts';
import { fileCommands } from '#protocols/locks/text/commands.ts';
import { cell } from './node/database.ts';
import { library } from './node/library.ts';
import { master } from './node/master.ts';
import { CHUBBY_SETTINGS, PROTECTIONS } from './node/settings.ts';
import type { ChubbyTypes } from './node/state.ts';

export const chubby = lockProtocol<ChubbyTypes>({
  name: 'chubby',
  settings: [...CHUBBY_SETTINGS, ...cell.settings],
  protections: PROTECTIONS,
  commands: fileCommands,
  server: replicatedServer(cell, master),
  library,
});
