import type { operationStrings } from '#app/narration/verdicts/strings/en-operations.ts';
import { withAssignments } from '#model/strings/en-phrases.ts';
import { translate } from '#model/translation.ts';
import { ID, ID_START, WORD_END } from '#model/operation-ids.ts';
import { commandText, keyReadBy, requestText } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

const NOUN = '(?:[读写]?(?:请求|操作)|读取|写入|删除|事务)';

/**
 * An id, with the words around it that its name makes redundant: '对 x 的读请求 c2.1' or '“put x 2”（c1.2）'. An id in quotes
 * or after '=' is a value.
 */
const MENTION = new RegExp(
  [
    `(?:${NOUN})?“[^”]+”（(?<aside>${ID})）|“[^”]+”|`,
    String.raw`(?:(?<sender>客户端发[送出])${NOUN}? |(?<owner>(?:对 )?\b(?<key>[\w-]+) 的)?(?<noun>版本|${NOUN}) )?`,
    String.raw`${ID_START}(?<id>${ID})(?:/\w+(?:\.\d+)?)?${WORD_END}(?<object> 对 (?<objectKey>[\w-]+) 的${NOUN})?(?:（(?:“[^”]*”|(?:put|add|remove|increment|decrement) [^）]*)）)?`,
  ].join(''),
  'g',
);

/** '对 x 的读请求', '写请求 x = 1', '事务' or '“cas x 1 2”'. */
const nounOf = (command: string): string =>
  command.includes(';') ? '事务' : requestText(command).replace(/^请求/, '');

type Parts = { readonly [group: string]: string | undefined };

function nameOf(
  { sender, owner = '', key, noun, object = '', objectKey }: Parts,
  client: string,
  command: string,
): string {
  if (sender !== undefined) return zh`${client} 发送${nounOf(command)}`;
  const isKnown = (word: string | undefined): boolean => word === client || command.split(' ').includes(word ?? '');
  // A read returns, and a disk holds, a write (写入) and not the request for it (写请求).
  const what =
    noun === '写入' || object.endsWith('写入') ? nounOf(command).replace(/^写请求/, '写入') : nounOf(command);
  const own = zh`${client} ${keyReadBy(command) === null ? '的' : ''}${what}`;
  const name = noun === '版本' ? zh`版本 ${commandText(command)}` : own;
  return zh`${isKnown(key) ? '' : owner}${name}${isKnown(objectKey) ? '' : object}`;
}

export const table = translate<typeof operationStrings>('operation-names', {
  named: (text, find) => {
    let [named, end] = ['', 0];
    for (const match of text.matchAll(MENTION)) {
      const parts: Parts = match.groups!;
      const op = parts['aside'] ?? parts['id'];
      const operation = op === undefined ? null : find(op);
      if (operation === null) continue;
      const { client, command } = operation;
      const name =
        command === null
          ? zh`${parts['key'] === client ? '' : (parts['owner'] ?? '')}${client} 的第 ${op!.slice(client.length + 1)} 个请求`
          : nameOf(parts, client, command);
      named = zh`${named}${text.slice(end, match.index)}${name}`;
      end = match.index + match[0].length;
    }
    return withAssignments(zh`${named}${text.slice(end)}`);
  },
});
