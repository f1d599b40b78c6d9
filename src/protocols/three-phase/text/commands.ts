/** The commands of a cluster that commits transactions, and of a steady load. */
import type { CommandLanguage } from '#model/spec.ts';
import { withWorkload } from '#protocols/client/text/workload.ts';
import { transactionCommands } from '#protocols/transactions/text/commands.ts';

export const threePhaseCommands: CommandLanguage = withWorkload(transactionCommands);
