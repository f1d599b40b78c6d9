/** Chubby on Multi-Paxos. This is the node code that the workers run. */
import { replicatedServer } from '#protocols/shared/locks/node/replicated.ts';
import { lockProtocol } from '#protocols/shared/locks/protocol.ts';
import { MULTI_PAXOS_CORRECTIONS } from '#protocols/multi-paxos/node/group.ts';
import { withBoundedSteps } from '#protocols/shared/locks/node/step-limits.ts';
import { CHUBBY_CORRECTIONS } from './node/corrections.ts';
import { cell } from './node/database.ts';
import { library } from './node/library.ts';
import { master } from './node/master.ts';
import { stepCheckingResource } from './node/resource.ts';
import { CHUBBY_SETTINGS, PROTECTIONS, booleanSetting } from './node/settings.ts';
import type { ChubbyTypes } from './node/state.ts';
import { chubbyCommands } from './text/commands.ts';

const service = lockProtocol<ChubbyTypes>({
  name: 'chubby',
  corrections: { ...MULTI_PAXOS_CORRECTIONS, ...CHUBBY_CORRECTIONS },
  settings: [...CHUBBY_SETTINGS, ...cell.settings],
  protections: PROTECTIONS,
  commands: chubbyCommands,
  server: replicatedServer(cell, master),
  library,
});

export const chubby: typeof service = withBoundedSteps({
  ...service,
  step: (state, input) =>
    state.kind === 'resource' && booleanSetting(state.env, 'checkSequencers')
      ? stepCheckingResource(state, input)
      : service.step(state, input),
});
