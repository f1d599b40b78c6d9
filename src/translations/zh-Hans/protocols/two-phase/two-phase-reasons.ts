import { translate } from '#model/translation.ts';
import type { twoPhaseReasonStrings } from '#protocols/two-phase/strings/en-reasons.ts';

export const table = translate<typeof twoPhaseReasonStrings>('two-phase-reasons', {
  locks: '其他参与者仍可能拒绝，所以在结果确定之前，修改对外不可见。',
  commits: '投了赞成票的参与者必须服从决定，这样事务要么处处生效，要么处处不生效。',
  aborts: '这些写入从未应用，丢弃后数据保持原样。',
  forgets: '只有参与者还可能需要这条记录来获知结果时，协调者才保留决定。',
  acknowledgements: '尚未确认的参与者可能仍然存疑并持有锁，所以协调者要为它保留决定。',
  final: '决定不会改变，所以晚来询问的参与者得到的结果与其他参与者相同。',
  noRecord: '协调者先把提交记录刷盘再宣布提交，所以没有记录就说明它从未宣布过提交。',
});
