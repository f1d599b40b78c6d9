/** Simplified Chinese. Each table has a file of its own. Files that begin with `zh-` hold parts of tables and phrases. */
import type { TranslatedTable } from '#model/translation.ts';
import { defineTranslation } from '#translations/define.ts';
import outdated from './outdated.json' with { type: 'json' };

export const translation = defineTranslation(
  import.meta.glob<TranslatedTable>(['./*/**/*.ts', '!**/zh-*.ts'], { import: 'table' }),
  outdated,
);
