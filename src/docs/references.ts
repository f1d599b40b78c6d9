/** Generates the bibliography page, and the links from citations to it. */
import { partsOf, REFERENCES, type Reference } from '#app/site/references/references.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import { referenceStrings } from '#ui/shared/references/strings/en.ts';
import { anchorOf, page } from './markdown.ts';

/** Links each work in a citation to its entry in the bibliography. */
export function cited(citation: string): string {
  return partsOf(citation)
    .map(({ text, reference }) => (reference === null ? text : `[${text}](references.md#${anchorOf(reference.name)})`))
    .join('');
}

export function referencesPage(): string {
  const strings = referenceStrings[FIXED_LANGUAGE];
  return page(
    strings.title,
    strings.text,
    (['works', 'reports'] as const).map((kind) => ({
      title: strings[kind],
      text: REFERENCES[kind].map((reference) => entry(reference)).join('\n\n'),
    })),
  );
}

function entry({ name, by, title, where, url }: Reference): string {
  if (title === '') return `### ${name}\n\n<${url}>`;
  return `### ${name}\n\n${by}: [${title}](${url})${where === '' ? '' : `. ${where}`}`;
}
