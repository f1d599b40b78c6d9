/** Links to runs, for tests that open the lab at a given event. */
import { encodeLink } from '#app/share/codec.ts';
import { parse, parsePlan } from '#model/text.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import raft from '#protocols/raft/index.ts';

/** A run of five servers without faults. n4 is the leader from about event 40, and a client writes. */
const calm: Scenario = {
  protocol: 'raft',
  servers: ['n1', 'n2', 'n3', 'n4', 'n5'],
  clients: ['c1'],
  config: {},
  off: [],
  seed: 1,
  network: DEFAULT_NETWORK,
  disks: {},
  plan: parsePlan('170ms request c1 put x 1\n600ms request c1 workload 400ms'),
};

export interface Run extends Partial<Omit<Scenario, 'plan'>> {
  readonly plan?: string;
  /** Lines of the form `event ms choice`, as in a saved file. */
  readonly script?: readonly string[];
  readonly length: number;
  /** The event to show. Defaults to the last one. */
  readonly at?: number;
  /** The drawers to open, such as `timeline.state` or `none`. By default a link opens the Timeline, except in a small window. */
  readonly open?: string;
}

/** Encodes a link in the same way as the lab. */
export async function linkTo({ plan, script = [], length, at = length, open, ...changes }: Run): Promise<string> {
  const scenario: Scenario = { ...calm, ...changes, ...(plan === undefined ? {} : { plan: parsePlan(plan) }) };
  const lines = script.map((line) => {
    const [, seq, ms, choice] = /^(\d+) (\d+) (.*)$/.exec(line)!;
    return [Number(seq), Number(ms), parse(choice!)] as const;
  });
  const { fragment } = await encodeLink(raft, {
    trace: { version: 1, scenario, script: lines, length },
    position: at,
    checksum: null,
  });
  return open === undefined ? `#${fragment}` : `#${fragment}&open=${open}`;
}
