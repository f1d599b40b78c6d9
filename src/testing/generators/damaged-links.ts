/** What chat, mail and Markdown do to a URL. */

export function wrap(text: string, width: number, gap: string): string {
  return text.match(new RegExp(`.{1,${width}}`, 'g'))!.join(gap);
}

const redirect = (url: string): string =>
  `https://mail.example/?url=${encodeURIComponent(url)}&data=05%7C02&reserved=0`;

export const DAMAGE: { readonly [name: string]: (url: string) => string } = {
  'a full stop': (url) => `${url}.`,
  'several marks': (url) => `${url}?!`,
  brackets: (url) => `(${url}).`,
  'angle brackets': (url) => `<${url}>`,
  'quotation marks': (url) => `“${url}”`,
  'a sentence': (url) => `Look at ${url} and tell me why.`,
  'a last word': (url) => `Look at ${url} please`,
  'a Chinese full stop': (url) => `${url}。`,
  'Chinese brackets': (url) => `（${url}）`,
  'a Chinese sentence': (url) => `请看${url}这个例子，谢谢！`,
  'a Markdown link': (url) => `[my run](${url})`,
  'Markdown emphasis': (url) => `**${url}**`,
  'Markdown code': (url) => `\`${url}\``,
  'Markdown escapes': (url) => url.replace(/[_&#-]/g, '\\$&'),
  'HTML escapes': (url) => url.replaceAll('&', '&amp;'),
  'double HTML escapes': (url) => url.replaceAll('&', '&amp;amp;'),
  'JSON escapes': (url) => url.replaceAll('&', '\\u0026').replaceAll('/', '\\/'),
  'percent-encoded separators': (url) => url.replace(/[=&]/g, encodeURIComponent),
  'a redirect': redirect,
  'two redirects': (url) => redirect(redirect(url)),
  'invisible spaces': (url) => wrap(url, 20, '\u200b'),
  'line breaks': (url) => wrap(url, 72, '\r\n'),
  spaces: (url) => wrap(url, 72, ' '),
  'a quoted reply': (url) => `> > ${wrap(url, 72, '\n> > ')}`,
  'quoted-printable mail': (url) => wrap(url.replaceAll('=', '=3D'), 75, '=\r\n'),
};
