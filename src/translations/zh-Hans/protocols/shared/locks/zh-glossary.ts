/** Glossary entries shared by all lock services. */
import type { GlossaryTexts } from '#protocols/shared/kit/strings/glossary.ts';

export const lockGlossaryChinese: GlossaryTexts = {
  租约: '有时限的锁或会话。客户端不续期，它就会在设定的时间后过期。',
  'fencing token, token':
    '防护令牌，一个随着锁每次易主而递增的数字。如果请求的 token 比资源见过的小，资源就拒绝该请求。',
  资源: '锁所保护的对象。这里是一个节点，它为每把锁保存一个列表，客户端往列表里追加自己的名字。',
  '授权, [授权次数]': '锁服务把某个客户端记为锁的持有者的那段时间。',
  持有者: '按照锁服务的记录，持有某把锁的客户端。',
  存疑: '客户端与锁服务失去联系，无法判断自己是否仍持有某把锁，这把锁就处于存疑状态。',
  加锁周期: '客户端完成一次更新的全部步骤：加锁、读取、工作、写入、解锁。',
  共享锁: '只要没有写者持有，就可以由多个读者同时持有的锁。',
  更新丢失: '两个客户端读到同一个值，各自修改后写回，结果后一次写入抹掉了前一个客户端的修改。',
};

export const withoutLogChinese: GlossaryTexts = {
  '[任期]': '在复制日志中，一个 Leader 在任的那段时间。此服务没有复制日志，所以也没有任期。',
};
