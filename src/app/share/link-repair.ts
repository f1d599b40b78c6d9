/**
 * Undoes what chat, mail and Markdown do to a link: escaping, wrapping, quoting and the punctuation around it. An intact
 * link is never changed. Other damage is left in place, so that the digest or `findUnreadParts` reports it.
 */
import { LINK_PARTS } from './link-parts.ts';
import { joinLink, lastPartOf } from './link-wrapping.ts';
import { linkInWebPage } from './web-page.ts';

const TEXT_NAMES = [...LINK_PARTS].flatMap(([name, kind]) => (kind === 'text' ? [name] : [])).join('|');
/** Matches a value whose escapes are data, or else the escapes that a browser or a mail service has added. */
const ESCAPES = new RegExp(`((?:[?&](?:${TEXT_NAMES})=|[=.]picture-)[^&]*)|(?:%[\\da-f]{2})+`, 'gi');
const ESCAPED_NAME = new RegExp(`(?:[#?]|%26)(?:${[...LINK_PARTS.keys()].join('|')})%3D`, 'gi');
const ENTITIES: { readonly [name: string]: string } = { amp: '&', lt: '<', gt: '>', quot: '"', nbsp: ' ' };
/** The escapes are those of `"`, `>`, a backtick, a space, and typographic and Chinese punctuation. */
const FINAL_MARK = /(?:[^\p{L}\p{N}/=#-]|%(?:22|3E|60|20|E[23]%80%..|EF%BC%[89].))$/u;
/** A link can be escaped several times, for example when a mail is forwarded. */
const MAX_LAYERS = 4;
const MAX_FINAL_MARKS = 20;

/** Returns the fragment, with its `#`, of the link in `text`, which may be a URL, a fragment or a message that has one. */
export function repairLink(text: string): string {
  const saved = linkInWebPage(text);
  if (saved !== null) return saved;
  const plain = undoRedirects(undoMarkup(text)).trim();
  // The label of a Markdown link may be a shortened copy of its target.
  const target = /\]\(([^\s#]{0,2000}#.*)/s.exec(plain)?.[1] ?? plain;
  const likely = target.search(/#(?:\/|\w+[=%?])/);
  const start = likely < 0 ? target.indexOf('#') : likely;
  const around = /[\p{L}:] /u.test(target.slice(0, Math.max(0, start))) ? 'prose' : 'nothing';
  let fragment = `#${target.slice(start + 1)}`;
  for (let layer = 0; layer < MAX_LAYERS; layer++) fragment = undoMarkup(undoEscapes(fragment));
  // A line break may have split an entity.
  return trimPunctuation(undoMarkup(joinLink(fragment, 0, around).link));
}

/** Like `repairLink`, for text that may be anything. Returns null unless it has an address of the lab. */
export function findLink(text: string): string | null {
  if (!/[#＃]|%(?:25)*23|^\W*(?:s|exercise)=\d+\./.test(text)) return null;
  const fragment = repairLink(text);
  return /^#(?:\/|(?:.*&)?(?:s|exercise|challenge|lesson)=|(?:placement|learn|load|store)(?:\?|$))/.test(fragment)
    ? fragment
    : null;
}

/** Undoes the escapes of quoted-printable mail, HTML, JSON and Markdown, and removes invisible characters. */
export function undoMarkup(text: string): string {
  const lines = text.replace(/\r\n?/g, '\n');
  const isQuotedPrintable = /[#?](?!find=)[a-z]+=3D/.test(lines);
  return (isQuotedPrintable ? lines.replaceAll('=\n', '').replaceAll('=3D', '=') : lines)
    .replace(/(?<=[ -~])[\u00ad\u200b-\u200f\u2060\ufeff]+|<wbr ?\/?>/g, '')
    .replace(/\\u0026|&#0*38;|&#x26;/gi, '&')
    .replace(/\\u003d|&#0*61;|&#x3d;/gi, '=')
    .replace(/\\([_&#=?./-])/g, '$1')
    .replace(/&(?:amp;)*(amp|lt|gt|quot|nbsp);/g, (_, name: string) => ENTITIES[name]!)
    .replace(/[＃＆＝](?=[\w/])/g, (mark) => mark.normalize('NFKC'));
}

/** Takes links out of the redirects of mail services, such as `https://mail.example/?url=…%23s%3D…&data=…`. */
export function undoRedirects(text: string): string {
  return text.replace(/[^\s,;"<>|]+/g, (word) => {
    let inner = word;
    for (let layer = 0; layer < MAX_LAYERS && !/#|^\w+=/.test(inner); layer++) {
      const start = inner.search(/%(?:25)*23/);
      if (start < 0) break;
      const rest = inner.slice(start);
      const isOnlyMarkEscaped = /^[^&]*=/.test(rest);
      inner = inner.slice(0, start) + (isOnlyMarkEscaped ? rest.replace('%23', '#') : decode(rest.split('&')[0]!));
    }
    return inner;
  });
}

function undoEscapes(fragment: string): string {
  if (!fragment.includes('='))
    return fragment
      .replace(/%(?:25)*3F/i, '?')
      .replace(ESCAPED_NAME, decode)
      .replace(/^[^=]*/, decode);
  // Of all text values, only a key and the lists of a ring exercise can contain a Chinese comma or full stop.
  const ended = /(?:keys?|servers)=/.test(fragment) ? fragment : fragment.replace(/%EF%BC%8C|%E3%80%82/, decode);
  return ended.replace(ESCAPES, (escapes, data?: string) => data ?? decode(escapes));
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

function trimPunctuation(link: string): string {
  const [name] = lastPartOf(link);
  const isData = (text: string): boolean =>
    (LINK_PARTS.get(name) === 'packed' && /_$|=\d+\.$/.test(text)) ||
    // Saved links end with the key, which may itself end with any character that `encodeURIComponent` writes.
    (name === 'key' && /[\w.!~*'()]$/.test(text)) ||
    /\([^()]*\)$/.test(text);
  let trimmed = link;
  for (let marks = 0; marks < MAX_FINAL_MARKS && FINAL_MARK.test(trimmed) && !isData(trimmed); marks++)
    trimmed = trimmed.replace(FINAL_MARK, '');
  return trimmed;
}
