/** The Vite plugin with which the page loads a translation in parts. */
import { parseSync, Visitor, type Plugin } from 'vite';

const WAIT = '__withTranslatedTables';
const PAGE_SOURCE = /\/src\/(?!translations\/).*\.tsx?$/;

/** Makes every `import()` in this JavaScript also wait for the translations of the tables that it declares. */
export function awaitTranslations(code: string): string | null {
  const ends: number[] = [];
  new Visitor({ ImportExpression: ({ end }) => void ends.push(end) }).visit(parseSync('module.js', code).program);
  if (ends.length === 0) return null;
  const waiting = ends
    .toSorted((a, b) => b - a)
    .reduce((text, end) => `${text.slice(0, end)}.then(${WAIT})${text.slice(end)}`, code);
  return `${waiting}\nimport { withTranslatedTables as ${WAIT} } from '#app/screen/languages.ts';\n`;
}

export function translatedImports(): Plugin {
  return {
    name: 'translated-imports',
    enforce: 'post', // After `import.meta.glob` has been expanded.
    transform: {
      filter: { id: { include: PAGE_SOURCE, exclude: /\/node_modules\// }, code: 'import(' },
      handler(code) {
        const waiting = awaitTranslations(code);
        return waiting === null ? null : { code: waiting, map: null };
      },
    },
  };
}
