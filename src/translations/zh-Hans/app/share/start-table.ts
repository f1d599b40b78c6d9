import { firstItems } from '#base/cut-list.ts';
import type { tableStrings } from '#app/share/strings/en-table.ts';
import { translate } from '#model/translation.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

const EXAMPLES = { logs: 'S1: 1 1 2', votes: 'A1: tea 2', histories: 'S1: 1.1 1.2' };

const ADVICE = {
  logs: `请写出每个条目的任期，例如“${EXAMPLES.logs}”或“S1 (term 3): 1 1 2”。`,
  votes: '请写出每个 Acceptor 的承诺和投票，例如“A1: promised 3, accepted (2, tea)”。',
  histories: `请写出每个节点的 zxid，例如“${EXAMPLES.histories}”或“S1 (epoch 2): 0x100000009”。`,
};

const quote = (text: string): string => `“${text.length > 40 ? `${text.slice(0, 40)}…` : text}”`;

export const table = translate<typeof tableStrings>('start-table', {
  read(names, heading) {
    const renamed = names.flatMap((name, at) =>
      name === '' || name === `n${at + 1}` ? [] : [zh`${name} 即 ${`n${at + 1}`}`],
    );
    return zh`已读取 ${names.length} 个节点${renamed.length === 0 ? '' : `：${renamed.join('，')}`}。${heading === null ? '' : zh`第 ${heading} 行是表头。`}`;
  },
  leftOut: (texts) =>
    zh`已忽略${texts.slice(0, 5).map(quote).join('、')}${texts.length > 5 ? zh`及另外 ${texts.length - 5} 处` : ''}。`,
  readAsLog: (line) => zh`第 ${line} 行按日志读取。如果它是表头，请在行首写上“索引”。`,
  blankRow: (line) => zh`第 ${line} 行是空行，按没有数据的节点读取。`,
  pairs: (isIndexFirst) => zh`数对按${isIndexFirst ? '（索引，任期）' : '（任期，索引）'}读取。`,
  fromZero: '表格从 0 开始编号，而 Raft 从 1 开始，所以你的条目 0 在这里是条目 1。',
  prefix: (index, term) => zh`假定各节点直到条目 ${index} 的日志都相同且已提交，并以任期 ${term} 结尾。`,
  history: (zxid) => zh`假定各节点直到 ${zxid} 的历史都相同且已提交。`,
  lowered: (typed, shown) => zh`实验室的计数器最大为 99,999，所以 ${typed} 显示为 ${shown}。`,
  extended: (node, first) => zh`已补全 ${node} 在 ${first} 之前的条目。`,
  laterTerm: (term) => zh`这些日志需要一次更晚的选举，所以各节点从任期 ${term} 开始。`,
  joinedTerms: (typed, spaced) => `${typed} 被读作任期为 ${typed} 的一个条目。如果是多个条目，请加上空格：${spaced}。`,
  promises: (nodes) => zh`${list(nodes)} 的提案编号没有对应的值，因此按承诺读取。`,
  orderedById: '节点已按 id 排序，因为平局时 id 最大的节点获胜。',
  plainZxids: (typed, zxid) => zh`纯数字按该行 epoch（未写明则为 1）中最后的计数器读取，所以 ${typed} 显示为 ${zxid}。`,
  plainBallots: (example) => zh`纯数字的提案编号都算作 n1 的，所以 ${example} 显示为 ${`${example}:n1`}。`,
  emptyServers: (nodes, servers) =>
    zh`文件没有 "servers"，所以集群有 ${servers} 个节点，其中 ${list(nodes)} 在文件里没有磁盘数据。请用 "servers" 指定节点数。`,
  unplaced: (node, first) =>
    zh`没有哪一行能说明 ${node} 在条目 ${first} 之前有什么。请让这一行从其他节点也有的条目开始。`,
  noRows: (kind) => zh`没有找到节点。请每个节点写一行，例如“${EXAMPLES[kind]}”。`,
  notARow: (line, text, kind) => zh`第 ${line} 行${quote(text)}不是“${EXAMPLES[kind]}”这样的行，请改正或删除。`,
  noLogColumn: (line, kind) => zh`第 ${line} 行的表头没有条目所在的列。${ADVICE[kind]}`,
  unreadColumns: (line, titles, kind) =>
    zh`无法读取第 ${line} 行的${firstItems(titles.map(quote), 5).join('、')}列。${ADVICE[kind]}`,
  unreadPart: (line, text, kind) => zh`无法读取第 ${line} 行的${quote(text)}。${ADVICE[kind]}`,
  tooManyLines: (limit) => zh`文本超过了 ${limit} 行。请每个节点写一行。`,
  tooManyRows: (count, limit) => zh`文本有 ${count} 行，而集群最多只有 ${limit} 个节点。`,
  unnamed: (line, text) =>
    zh`第 ${line} 行${quote(text)}没有名称，而其他行有。请写上节点名称；如果它是表头，请在行首写上“索引”。`,
  namedTwice: (line, name) => zh`第 ${line} 行再次出现了 ${name}。请只给出一个状态，每个节点一行。`,
  indexesOrLog: (line) => zh`第 ${line} 行可能是表头，也可能是日志。请在行首写上“索引”，或写出各节点的名称。`,
  indexesSkip: (line) => zh`第 ${line} 行的索引不连续。请让每个条目各占一列。`,
  needsIndexes: (line) => zh`第 ${line} 行省略了前面的条目。请加上表头，例如“索引 10 11 12”。`,
  beginsLate: (line) => zh`第 ${line} 行的起始索引比其他行靠后。请补上它前面的条目。`,
  unevenColumns: (line) => zh`第 ${line} 行的单元格与节点没有一一对应。空单元格请写成 -。`,
  nearestValue: (key, typed, nearest) => zh`实验室没有模拟 ${key}=${typed}，已按 ${key}=${nearest} 处理。`,
  pairOrder: '数对可能是（索引，任期），也可能是（任期，索引）。请把其中一种写在表格上方，单独占一行。',
  pairsSkip: '数对的索引不连续。请把每个条目都写成（索引，任期），或只写任期。',
});
