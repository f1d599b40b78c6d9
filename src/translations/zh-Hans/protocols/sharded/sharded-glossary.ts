import { translate } from '#model/translation.ts';
import type { shardedGlossary } from '#protocols/sharded/strings/glossary.ts';
import { commonChinese as common, glossary } from '#translations/zh-Hans/protocols/shared/kit/zh-glossary.ts';

export const table = translate<typeof shardedGlossary>(
  'shardedGlossary',
  glossary({
    分片: '所有键中的一部分。每个分片由一个副本组提供服务。',
    副本组: '用 Raft 复制同一份数据的几个节点。只要其中的多数派正常，副本组就能工作。',
    控制器: '决定每个分片归哪个副本组的那组节点。它不保存客户端的数据。',
    '分片配置, 配置': '一张带编号的表，记录每个分片归哪个副本组。副本组按顺序逐个应用这些配置。',
    数据分布: '每个键属于哪个分片，每个分片又归哪个副本组。',
    跨组事务: '对多个副本组中的键所做的修改，要么全部生效，要么全都不生效，靠副本组之间的两阶段提交实现。',
    '[阶段]': '事务当前的进展：正在等待投票，或者已提交、正在等待确认。',
    ...common.transactions,
    // Each group runs Raft, which gives these two words a second meaning.
    '投票, 赞成票, 反对票': '在选举中，指节点支持某个 Candidate。在事务中，指副本组赞成或反对提交。',
    '提交, 已提交': '副本组的日志条目不会再丢失时，就算已提交。事务的修改在所有副本组中都已成定局时，就算已提交。',
    '任期, currentTerm': '一段带编号的时期，其间副本组最多只有一个 Leader。每次选举都会开始新的任期。',
    votedFor: '该节点在当前任期把票投给了哪个 Candidate。',
    commitIndex: '副本组的日志中，已知已提交的最后一个条目。已提交意味着它已在多数派上落盘。',
    ...common.leaders,
    ...common.elections,
    ...common.quorum,
    ...common.logs,
  }),
);
