/** Removes what editors, terminals and web pages put around a configuration. Every line keeps its number. */
import { splitLines } from '#base/lines.ts';

type Lines = readonly string[];

const FENCE = /^(?:```|~~~)/;
/** An ellipsis, the label of a code box, a shell prompt, the frame of a here-document, or a message of `nginx -T`. */
const NOISE =
  /^(?:\.{3,}|…|\[\.{3}\]|nginx|haproxy|copy(?: code)?|EOF|---|nginx: .*|[\d/]{10} [\d:]{8} \[\w+\] \d+#.*|(?:[^\s@]+@\S+[$#]|\$) .*|(?:sudo )?(?:cat|tee) .*<<.*)$/i;

const indentOf = (line: string): number => line.length - line.trimStart().length;

/** Keeps the Markdown code blocks that hold a configuration. */
function keepFenced(lines: Lines, isConfig: (lines: Lines) => boolean): Lines {
  const fences = [...lines.keys()].filter((at) => FENCE.test(lines[at]!.trimStart()));
  if (fences.length === 0) return lines;
  const kept = lines.map(() => '');
  for (let at = 0; at < fences.length; at += 2) {
    const start = fences[at]! + 1;
    const block = lines.slice(start, fences[at + 1]);
    if (isConfig(block)) for (const [offset, line] of block.entries()) kept[start + offset] = line;
  }
  // A selection can also begin inside a block and end with its closing fence.
  return kept.some(Boolean) ? kept : lines.map((line) => (FENCE.test(line.trimStart()) ? '' : line));
}

/** Keeps the literal blocks of a YAML file, such as a Kubernetes ConfigMap, that hold a configuration. */
function keepYamlBlocks(lines: Lines, isConfig: (lines: Lines) => boolean): Lines {
  const kept = lines.map(() => '');
  for (let at = 0; at < lines.length; at += 1) {
    if (!/^[\w.-]+: *\|[-+]?$/.test(lines[at]!.trim())) continue;
    let end = at + 1;
    while (end < lines.length && (lines[end]!.trim() === '' || indentOf(lines[end]!) > indentOf(lines[at]!))) end += 1;
    if (isConfig(lines.slice(at + 1, end))) for (let line = at + 1; line < end; line += 1) kept[line] = lines[line]!;
    at = end - 1;
  }
  return kept.some(Boolean) ? kept : lines;
}

/** Removes a prefix that every line has. */
function stripPrefix(lines: Lines, prefix: RegExp): Lines {
  const isEverywhere = lines.every((line) => line.trim() === '' || prefix.test(line));
  return isEverywhere ? lines.map((line) => line.replace(prefix, '')) : lines;
}

/** The lines without invisible characters and without the quote marks of an email. */
export function plainLines(text: string): Lines {
  const plain = text
    .replace(/[\ufeff\u200b-\u200f\u2060\u00ad]/g, '')
    .replaceAll('\x1a', '')
    .replace(/[\u2028\u2029]/g, '\n')
    .replace(/[^\S\r\n]/g, ' ');
  return stripPrefix(splitLines(plain), /^ *>[> ]*/);
}

export function cleanLines(text: string, isConfig: (lines: Lines) => boolean): Lines {
  const inner = keepYamlBlocks(keepFenced(plainLines(text), isConfig), isConfig);
  const withoutNoise = inner.map((line) => (NOISE.test(line.trim()) ? '' : line));
  return stripPrefix(withoutNoise, /^ *\d+[.:|]?(?: |$)/);
}

const ENTITIES = new Map(Object.entries({ nbsp: ' ', quot: '"', apos: "'", '#39': "'", amp: '&', lt: '<', gt: '>' }));

/** Undoes the substitutions of word processors and web pages. */
export function undoTypography(line: string): string {
  return line
    .replace(/[“”„]/g, '"')
    .replace(/[‘’]/g, "'")
    .replace(/[‐‑–—−]/g, '-')
    .replace(/&(#?\w{2,4});/g, (entity, name: string) => ENTITIES.get(name) ?? entity);
}
