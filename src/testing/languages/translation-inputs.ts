/** A plan and two files whose contents need no translation, for the walk in `ui/root/translated.browser.test.ts`. */
import type { Dialog } from '#app/state.ts';

/** A plan with every kind of choice, including some impossible ones. */
export const EVERYTHING = `
  170ms request c1 put x 1
  200ms pause n1
  210ms resume n1
  220ms crash n2 lose 1
  230ms restart n2
  235ms request c1 nonsense
  240ms clock n3 rate 2
  245ms clock n3 jump 50ms
  250ms partition n1,n2 | n3,n4,n5
  260ms heal
  265ms cut n1>n2
  270ms mend n1>n2
  275ms hold n1-n3
  280ms release n1-n3
  285ms slow n1>n2 100-200ms
  290ms latency 5-10ms
  295ms loss 10%
  300ms duplication 10%
  305ms fire n4 election
  310ms crash n9`;

export const HISTORY = `{:process 0 :type :invoke :f :write :value 1}
{:process 0 :type :ok :f :write :value 1}
{:process 1 :type :invoke :f :read :value nil}
{:process 1 :type :ok :f :read :value 2}
{:process 2 :type :invoke :f :write :value 3}
{:process 2 :type :info :f :write :value 3}
{:process 3 :type :invoke :f :write :value 3}
{:process 3 :type :fail :f :write :value 3}`;

export const LOG = `1
n1 {"n1":1}
2
n1 {"n1":2}
3
n2 {"n1":2,"n2":1}
4
n2 {"n1":2,"n2":2}
5
n2 {"n1":2,"n2":3}
6
n2 {"n1":2,"n2":4}`;

export const PAUSED_HOLDER = '500ms request c1 cycle x\n650ms pause c1\n700ms request c2 cycle x\n2900ms resume c1';

/** Pages below the routes, which have texts of their own. */
export const SUBPAGES = [
  { type: 'subject', path: 'raft' },
  { type: 'subject', path: 'key-placement' },
  { type: 'learn', path: 'challenges' },
  { type: 'learn', path: 'misconceptions' },
  { type: 'learn', path: 'teachers' },
  { type: 'docs', path: 'guide' },
  { type: 'docs', path: 'terms' },
] as const;

/** Every dialog of a run in which this packet is in flight. */
export function allDialogs(packet: string): readonly Dialog[] {
  return [
    { type: 'request', client: 'c1', to: null },
    { type: 'clock', node: 'n1' },
    { type: 'delay', packet },
    { type: 'exercise' },
    { type: 'references', cited: 'Raft' },
    ...(['partition', 'scenario', 'share', 'compare', 'help', 'terms', 'palette', 'branches'] as const).map((type) => ({
      type,
    })),
  ];
}
