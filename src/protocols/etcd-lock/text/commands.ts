/** What etcd's clients understand beside the commands of all lock services. */
import { languageOf, WITH_VALUES } from '#protocols/locks/text/commands.ts';

export const etcdCommands = languageOf(WITH_VALUES, ['lock x blue']);
