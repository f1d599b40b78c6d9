/** English for the debate about Redlock: each side's position in our words, and what the runs show. */
import type { DebateQuestion } from '#app/lock-services/debate.ts';

type Part = 'question' | 'kleppmann' | 'sanfilippo' | 'shows';

export const debate: { readonly [id in DebateQuestion]: { readonly [part in Part]: string } } = {
  token: {
    question: 'Does a lock need fencing tokens?',
    kleppmann:
      'Yes, wherever correctness depends on it. Redlock has no number that rises, and making one needs consensus.',
    sanfilippo:
      'A resource that can compare tokens could also check a unique value, which Redlock has. Many resources can check nothing at all.',
    shows:
      'A token and an owner check both save the data. Without either, every service on this page loses an update. What decides is whether the resource can check.',
  },
  'slow-answers': {
    question: 'What if the client is paused while the answers travel?',
    kleppmann: 'It reads them after the keys have expired, and believes in a lock that another client has.',
    sanfilippo: 'It reads its clock again after the answers, and sees that no time is left.',
    shows:
      'Sanfilippo is right about the algorithm as it is written. Without the second look at the clock, Kleppmann’s run happens.',
  },
  pause: {
    question: 'What if it is paused after that look at the clock?',
    kleppmann: 'Then it writes after its lock has expired.',
    sanfilippo: 'That is so with every lock that expires, not with Redlock alone.',
    shows: 'Both are right. The same pause has the same effect with ZooKeeper.',
  },
  'clock-jump': {
    question: 'What if the clock of one server jumps?',
    kleppmann: 'That server forgets the key early, and a second client gets a majority.',
    sanfilippo:
      'Clocks should be adjusted gradually, never set. He agreed that Redis should expire keys by a monotonic clock.',
    shows:
      'With expiry by the wall clock, as in real Redis, two clients hold the lock. With a monotonic clock only one does.',
  },
  delay: {
    question: 'Does Redlock need a bound on the delay of messages?',
    kleppmann: 'Yes: it assumes a synchronous system.',
    sanfilippo: 'No: only that clocks run at about the same rate.',
    shows:
      'Slow links to the lock servers give no second holder; a clock that runs fast does. A write that is delayed on its way to the resource is late with any service.',
  },
  verdict: {
    question: 'Which lock should one use?',
    kleppmann:
      'One Redis server where a lock only saves work; consensus and fencing tokens where correctness depends on it. Redlock suits neither.',
    sanfilippo: 'That does not follow from these arguments. Redlock should be tested, for example with Jepsen.',
    shows:
      'The choice of the service does not decide it. When the holder is paused, one Redis server with a resource that checks loses nothing, and etcd with one that does not loses an update.',
  },
};
