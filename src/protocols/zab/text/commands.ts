/** The command language of a ZAB cluster, which is that of the key-value store. */
import type { CommandLanguage } from '#model/spec.ts';
import { keyValueLanguage } from '#protocols/shared/client/text/key-value.ts';
import { withTraffic, withWorkload } from '#protocols/shared/client/text/workload.ts';
import { ZAB_READ_MODES } from '#protocols/zab/node/settings.ts';

export const zabCommands: CommandLanguage = withTraffic(withWorkload(keyValueLanguage(ZAB_READ_MODES)));
