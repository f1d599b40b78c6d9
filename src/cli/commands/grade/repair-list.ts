import { undoMarkup, undoRedirects } from '#app/share/link-repair.ts';
import { joinLink } from '#app/share/link-wrapping.ts';

/** A line that opens or closes a Markdown code block. */
const FENCE = /^[^\S\n]*(?:`{3,}|~{3,}) ?[\w-]*[^\S\n]*$/gm;

/** Undoes escaping and quoting, and joins each wrapped link on its first line. The other rows keep their line numbers. */
export function repairList(list: string): string {
  const text = undoRedirects(undoMarkup(list))
    .replace(/%(?:23|26|3D)/gi, decodeURIComponent)
    .replace(/^>[> ]*/gm, '')
    .replace(FENCE, '');
  let [repaired, position, removedBreaks] = ['', 0, ''];
  const copyUpTo = (end: number): void => {
    const between = text.slice(position, end);
    repaired += between.replace('\n', `\n${removedBreaks}`);
    if (between.includes('\n')) removedBreaks = '';
  };
  for (const { index } of text.matchAll(/(?:#|(?<!\S))(?:s|exercise|challenge|lesson)=/g)) {
    if (index < position) continue;
    copyUpTo(index);
    const { link, end } = joinLink(text, index, 'list');
    repaired += undoMarkup(link);
    removedBreaks += text.slice(index, end).replace(/[^\n]/g, '');
    position = end;
  }
  copyUpTo(text.length);
  return repaired;
}
