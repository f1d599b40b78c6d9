import { formatNumber } from '#base/english.ts';
import type { historyNoteStrings } from '#checks/histories/strings/strings.ts';
import { translate } from '#model/translation.ts';
import { joinList, zh } from '#translations/zh-Hans/zh-text.ts';

const then = (passes: boolean | null): string =>
  passes === null ? '，可以重新检查' : `，操作历史就${passes ? '能' : '无法'}通过检查`;
const which = (passes: boolean | null): string =>
  passes === null ? '' : `（加上这项检查后，操作历史${passes ? '仍能' : '无法'}通过）`;
const returnedValue = (returned: string): string => (returned === 'old' ? '旧值' : '新值');

const MEANINGS = { condition: '条件', result: '结果', failure: '失败' };

export const table = translate<typeof historyNoteStrings>('historyNote', {
  chosen: {
    named: (isRequested, hasVersions) =>
      isRequested ? '这是你指定的模型' : hasVersions ? '操作带有版本号' : '这段操作历史就是按该模型记录的',
    byVersionPairs: '值都是 [版本 值] 形式的二元组',
    byDefault: '它是默认模型，而操作历史中没有任何操作',
    byOperations: (names) => zh`操作${names.length === 1 ? '只有' : '是'} ${joinList(names)}`,
    byNumbers: '操作是 add 和 read，且读操作返回数字',
    byCollections: '操作是 add 和 read，且没有读操作返回数字',
    byPorcupine: (names) => zh`操作是 ${joinList(names)}，且 Porcupine 也会检查失败的 cas`,
    byAppends: '事务中的操作是追加和读取列表',
    byUniqueWrites: '事务读写的是寄存器，且没有重复写入的值',
    bySpecification: '这是本次运行所用协议的规约',
  },
  read: {
    sortedByIndex: '文件中的事件是乱序的，已按 index 排序',
    sortedByTime: '文件中的事件是乱序的，已按时间排序并依次编号',
    indexBeforeTime: 'time 字段与 index 字段的顺序矛盾，事件顺序以 index 为准',
    slightlyUnordered: '有几处时间与各行的先后略有出入，事件顺序以行序为准',
    timeField: (name, isSorted) => zh`字段 ${name} 表示时间${isSorted ? '，事件已按它排序并依次编号' : ''}`,
    keyField: (name) => zh`字段 ${name} 表示操作针对哪个对象`,
    keysInValues: '每个值都以键开头，各个键相互独立',
    lockNames: 'acquire 和 release 的值是锁的名字',
    partitionKeys: '页面中的每个分区都是独立的对象',
    defaultDescriptions:
      '不带字段名的输入是 {operation key value}（0、1、2 分别表示 get、put、append）或 {isGet value}',
    broadcast: '与 Maelstrom 一样，广播就是把消息加入集合',
    annotations: (count) => zh`页面中的 ${formatNumber(count)} 条注解不影响结果`,
    otherPutErrors: (errors) =>
      zh`允许 put 返回 ${joinList(errors, '或')}，不过 MIT 6.5840 的测试只接受 OK、ErrVersion 和 ErrMaybe`,
    independentKeys: '每个值都是键和值组成的二元组，各个键相互独立',
    microOperations: '无论 f 是什么，每个值都是一个事务',
    ignoredFields: (fields) => zh`字段 ${joinList(fields)} 不影响结果`,
    ignoredValues: (name) => zh`字段 ${name} 中模型没有用到的部分不影响结果`,
    numberedOperations: '操作 0、1、2 分别是 get、put、append',
    unusedFlag: '所有写操作的 Ok 都是 false，所以该字段只对其他操作有意义',
    flagMeansFound: '读操作的 Ok 为 false 表示没有读到值',
  },
  porcupine: {
    passed: '页面显示，Porcupine 判定该操作历史满足线性一致性',
    incomplete: (count, partitions) =>
      partitions === 1
        ? '页面显示，Porcupine 没有找到合法的顺序，说明它的检查未通过或已超时'
        : zh`页面显示，Porcupine 没有为 ${partitions} 个分区中的 ${count} 个找到合法的顺序，说明它的检查未通过或已超时`,
    labPasses: '实验室找到了合法的顺序，但描述可能省略了测试模型会检查的内容',
    labFails: '实验室判定 Porcupine 已接受的操作违反了一致性，可能是误读了描述，或者推断的模型不对',
    initial: '初始值取自 Porcupine 在所有更新之前接受的值',
    afterError: (error, result) => `${error}（${result}）`,
  },
  unused: {
    varies: (name, one, other) => zh`字段 ${name} 有不同的取值（${one}、${other ?? '缺失'}），但模型没有用到它`,
    looksLike: (name, meaning) => zh`字段 ${name} 似乎表示${MEANINGS[meaning]}，但模型没有用到它`,
    time: (name) => zh`字段 ${name} 似乎表示时间，却与行的顺序矛盾`,
    unusableTimes: 'time 字段与行的顺序不一致，却又无法用来排序：它有缺失、无法解析，或在同一进程内出现倒退',
    result: (name, f, event, value) =>
      zh`${f} 在字段 ${name} 中返回了 ${value}（事件 ${event}），但模型不检查它的返回值`,
    step: (event, step) => zh`value 字段中的步骤 ${step}（事件 ${event}）除了名称、键和值，还有其他内容`,
    argument: (f, event, value) => zh`调用 ${f} 时 value 字段是 ${value}（事件 ${event}），但其中有模型用不到的内容`,
  },
  assumed: {
    models: {
      'cas-register-strict': '除非错误信息另有说明，cas 失败都是因为当前值与期望值不符',
      'key-value': '对读操作来说，键不存在与值为空字符串没有区别',
      mutex: '每个键对应一把锁，任何进程都可以释放它',
      'unordered-queue': '元素可以按任意顺序出队',
      'fifo-queue': 'drain 按出队顺序列出元素',
      bank: '任何读操作都不能读到负的余额',
      'versioned-key-value': '与 MIT 6.5840 一样，put 只有指定当前版本才能成功，成功后版本号加 1',
      'versioned-register': '与 Jepsen 的 etcd 测试一样，每次更新都让版本号加 1',
    },
    initial: (value, hasKeys) => zh`${hasKeys ? '每个键的' : ''}初始值是 ${value}`,
    emptyStore: '每个键的初始值是 nil',
    unwrittenRegisters: '每个寄存器的初始值是 nil，但与 Knossos 的测试一样，x 和 y 的初始值也可以是 0',
    emptyLists: '每个列表最初都为空',
    initialBalances: '初始余额根据第一次读取的结果推定',
    firstTotal: (total) => zh`总额是 ${total}，以第一次读取为准`,
    nilIs: (value) => zh`读到 nil 就表示读到 ${value}`,
    emptyDequeue: 'drain 完成或 dequeue 返回 nil，都说明当时队列为空',
    updateResults: (returned) => `更新操作如果有返回值，返回的就是${returnedValue(returned)}`,
    readArguments: '调用读操作时传入的值没有意义',
    pairsAreValues: '二元组就是值本身，而不是 [键 值]，因为没有哪个读操作的参数是 [键 nil]',
    markedFinal: '与 Maelstrom 一样，只有标记为 final 的读操作必须读到最新值',
    lastReadsFinal: '进程的最后一次读取如果在所有更新之后才开始，就算作它的最终读取',
    untimed: '没有调用事件，所以不检查进程内顺序和实时顺序',
    repeatedMembers: '与 Maelstrom 一样，同一个元素可以在一次读取的结果中重复出现',
  },
  unchecked: {
    failed: (count) => zh`${formatNumber(count)} 个操作失败，视为没有生效`,
    indeterminate: (count) => zh`${formatNumber(count)} 个操作没有结果，可能已生效，也可能没有生效`,
    'nil-read': (count) => zh`${formatNumber(count)} 次读取返回了 nil，而该模型与 Knossos 一样，在任何状态下都接受 nil`,
    'non-final-read': (count) => zh`${formatNumber(count)} 次读取不是最终读取，允许读到旧值，但不能读到从未写入的值`,
    transfer: (count) => zh`${formatNumber(count)} 笔转账没有与余额核对`,
  },
  suggestions: {
    checkNilReads: (passes) => `还可以检查返回 nil 的读操作${which(passes)}`,
    checkOrder: (passes) => `还可以检查元素的顺序${which(passes)}`,
    checkAllReads: (passes) => `还可以要求每次读取都返回最新值${which(passes)}`,
    key: (name, passes) => zh`如果字段 ${name} 表示键${then(passes)}`,
    time: (name, passes) => zh`如果字段 ${name} 表示时间${then(passes)}`,
    returns: (returned, passes) => `如果更新操作返回的是${returnedValue(returned)}${then(passes)}`,
    versions: (passes) => `如果 put 只有版本号相符才能成功${then(passes)}`,
    ignore: (names, passes) => zh`如果没有用到的字段 ${joinList(names)} 无关紧要${then(passes)}`,
    ownVerdict: (passes) => `如果实验室的模型和对描述的解读都正确${then(passes)}`,
    pairs: '如果值是 [键 值] 形式的二元组，可以重新检查',
    initial: (value) => zh`没有操作写入过 ${value}；如果这就是初始值，可以重新检查`,
    overdrafts: '如果测试允许余额为负，可以换个模型重新检查',
    invariants: {
      'read-bounds': '每次读取都在 Jepsen 计数器检查器要求的范围内，也可以只检查这一点',
      'constant-total': '每次读到的总额都相同，这正是 Jepsen 银行检查器的要求，也可以只检查这一点',
      convergent: '最终读取都正确；如果像 Maelstrom 那样允许读到旧值，可以改为检查',
    },
  },
});
