import { expect, test } from 'vitest';
import { chunkFileName, findLeaks } from './chunks.ts';
import { awaitTranslations } from './plugin.ts';

test('every import() waits for translations, also after text outside ASCII', () => {
  const code = "const a = '‘import(x)’ 😀'; (await import('./a.ts')).b(() => import('./c.ts'));";
  expect(awaitTranslations(code)!.split('\n')[0]).toBe(
    "const a = '‘import(x)’ 😀'; (await import('./a.ts').then(__withTranslatedTables)).b(() => import('./c.ts').then(__withTranslatedTables));",
  );
  expect(awaitTranslations('// import() is only mentioned here.')).toBeNull();
});

test('a script that makes English readers download a translation is reported', () => {
  const german = { fileName: 'de.js', imports: ['page.js'], moduleIds: ['/lab/src/translations/de/ui/shell.ts'] };
  const page = { fileName: 'page.js', imports: [], moduleIds: ['/lab/src/translations/index.ts'] };
  expect([german, page].map(chunkFileName)).toEqual(['assets/de/[name]-[hash].js', 'assets/[name]-[hash].js']);
  expect(findLeaks([german, page])).toEqual([]);
  expect(findLeaks([german, { ...page, imports: ['de.js'] }])).toEqual(['page.js imports the translation de.js']);
});
