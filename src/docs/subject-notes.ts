/** The sections of a subject's reference page that cannot be generated from its plugin. They are in `notes/SUBJECT.md`. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '#setup/dependencies.mjs';
import type { Section } from './markdown.ts';

export function readSubjectNotes(subject: string): readonly Section[] {
  const path = join(root, 'src/docs/notes', `${subject}.md`);
  if (!existsSync(path)) return [];
  const [, ...sections] = readFileSync(path, 'utf8').split(/^## /m);
  return sections.map((section) => {
    const [title, ...lines] = section.split(/\r?\n/);
    return { title: title!, text: lines.join('\n').trim() };
  });
}
