/** A worksheet as one Markdown file. Pictures are embedded at its end, so that the text can be read and edited. */
import { joinSentences } from '#base/prose.ts';
import type { LogRows } from '#ui/run/panels/logs/log-table.ts';
import type { Picture } from '#ui/run/pictures/svg.ts';
import type { Block, Page } from './pages.ts';
import type { WorksheetStrings } from './strings/en.ts';

const PAGE_BREAK = '<div style="break-after: page"></div>';
const LINE = '\\_'.repeat(60);

export async function markdownOf(
  pages: readonly Page[],
  strings: WorksheetStrings,
  urlOf: (picture: Picture) => Promise<string>,
): Promise<string> {
  const pictures: Picture[] = [];
  const image = (text: string, picture: Picture): string => `![${escaped(text)}][picture-${pictures.push(picture)}]`;
  const paragraphs = pages.flatMap(({ title, blocks }, index) => [
    ...(index > 0 ? [PAGE_BREAK] : []),
    `# ${escaped(title)}`,
    ...blocks.flatMap((block) => paragraphsOf(block, strings, image)),
  ]);
  for (const [index, picture] of pictures.entries()) paragraphs.push(`[picture-${index + 1}]: ${await urlOf(picture)}`);
  return `${paragraphs.join('\n\n')}\n`;
}

function paragraphsOf(
  block: Block,
  strings: WorksheetStrings,
  image: (text: string, picture: Picture) => string,
): readonly string[] {
  if (block.type === 'options') return [block.options.map((option) => `- [ ] ${escaped(option)}`).join('\n')];
  const text = escaped(block.text);
  switch (block.type) {
    case 'text':
      return [text];
    case 'strong':
      return [`**${text}**`];
    case 'name':
      return [`${text} ${LINE}`];
    case 'room':
      return [text, LINE, LINE, LINE];
    case 'picture':
      return [image(block.text, block.picture)];
    case 'logs':
      return [table(block.logs), joinSentences([text, strings.marks])];
    case 'address':
      return [`${text} <${block.address}>`, ...(block.code === null ? [] : [image(strings.code, block.code)])];
  }
}

const MARKS = { committed: ' ✓', local: '', unsynced: ' ◌' } as const;

function table({ indices, rows }: LogRows): string {
  const body = rows.map(({ node, entries }) => [
    escaped(node),
    ...entries.map((entry) => {
      if (entry === null) return '';
      return entry === 'snapshot'
        ? '…'
        : `**${escaped(entry.epochText)}** ${escaped(entry.label)}${MARKS[entry.state]}`;
    }),
  ]);
  const head = ['', ...indices];
  return [head, head.map(() => '---'), ...body].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

/** Puts the text on one line and escapes anything that could start markup, HTML, a formula or a list. */
export function escaped(text: string): string {
  return text
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim()
    .replace(/[\\`*_{}[\]<>&#|~$^@]|^[-+=:]|:(?=\/\/)/g, '\\$&')
    .replace(/^(\d+)([.)])(?= |$)/, '$1\\$2');
}
