/** English strings for the Redlock debate: a paraphrase of each side's position, and what the runs show. */
import type { DebateQuestion } from '#app/tool-pages/lock-services/debate.ts';

type Part = 'question' | 'kleppmann' | 'sanfilippo' | 'shows';

export const debate: { readonly [id in DebateQuestion]: { readonly [part in Part]: string } } = {
  token: {
    question: 'Does a lock need fencing tokens?',
    kleppmann:
      'Yes, whenever correctness depends on the lock. Redlock produces no increasing number, and generating one requires consensus.',
    sanfilippo:
      'A resource that can compare tokens could also check a unique value, which Redlock provides. Many resources cannot check anything.',
    shows:
      'A token and an owner check both protect the data. Without either, every service on this page loses an update. What matters is whether the resource checks its writes.',
  },
  'slow-answers': {
    question: 'What if the client is paused while the replies are in flight?',
    kleppmann: 'It reads them after the keys have expired, and thinks it holds a lock that another client now holds.',
    sanfilippo: 'It checks its clock again after the replies arrive, and sees that no time is left.',
    shows:
      'Sanfilippo is right about the algorithm as published. Without the second clock check, the failure that Kleppmann describes does occur.',
  },
  pause: {
    question: 'What if it is paused after that clock check?',
    kleppmann: 'Then it writes after its lock has expired.',
    sanfilippo: 'That is true of every lock that expires, not just Redlock.',
    shows: 'Both are right. The same pause has the same effect with ZooKeeper.',
  },
  'clock-jump': {
    question: 'What if one server’s clock jumps?',
    kleppmann: 'That server expires the key early, and a second client gets a majority.',
    sanfilippo:
      'Clocks should be adjusted gradually, never stepped. He agreed that Redis should use a monotonic clock for key expiry.',
    shows:
      'With wall-clock expiry, as in real Redis, two clients hold the lock. With a monotonic clock, only one does.',
  },
  delay: {
    question: 'Does Redlock need bounded message delays?',
    kleppmann: 'Yes: it assumes a synchronous system.',
    sanfilippo: 'No: it only assumes that clocks run at about the same rate.',
    shows:
      'Slow links to the lock servers do not produce a second holder, but a fast clock does. With any service, a write can be delayed on its way to the resource and arrive too late.',
  },
  verdict: {
    question: 'Which lock should you use?',
    kleppmann:
      'Use one Redis server if the lock only avoids duplicate work. Use consensus and fencing tokens if correctness depends on it. Redlock suits neither case.',
    sanfilippo: 'That does not follow from these arguments. Redlock should be tested, for example with Jepsen.',
    shows:
      'The choice of service is not what matters. When the holder is paused, one Redis server loses nothing if the resource checks writes, and etcd loses an update if it does not.',
  },
};
