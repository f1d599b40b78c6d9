/** Writes Markdown in which names and remarks stay text. */

/** `#`, `-` and the like are only markup at the start of a line, where no user's text is put. */
export function escapeMarkdown(text: string): string {
  return text.replaceAll(/\s*\n\s*/g, ' ').replaceAll(/[\\`*_[\]<>|~&$@]/g, '\\$&');
}

export function bold(text: string): string {
  return `**${escapeMarkdown(text)}**`;
}

/** The cells must be escaped already. */
export function markdownTable(headings: readonly string[], rows: readonly (readonly string[])[]): string {
  return [headings, headings.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}
