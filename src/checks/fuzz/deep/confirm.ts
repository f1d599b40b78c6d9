/** Turns a run of the deep search into an ordinary plan, and replays that. Only what the replay shows is reported. */
import { isDueToRules, type FoundViolation } from '#checks/fuzz/fuzzer.ts';
import { Run } from '#checks/fuzz/run.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { PacketId } from '#model/ids.ts';
import type { NodeId } from '#model/protocol.ts';
import { traceUntil, type Planned } from '#model/trace.ts';
import { endsOf, linkId } from '#model/world.ts';
import { Walk, type Line } from './walk.ts';

/** A packet that arrives again is duplicated just after it was sent, and the copy is held until then. */
export function planOf({ cluster, lines }: Walk): readonly Planned[] {
  const replay = new Walk(cluster, { fired: new Set(), see: () => {} });
  const copies = new Map<Line, PacketId>();
  const taken = new Map<NodeId, readonly number[]>();
  // Each copy takes a number from its sender, which shifts the numbers of all later packets.
  const renumber = (id: PacketId): PacketId => {
    const [link, number] = id.split('#');
    return `${link}#${(taken.get(endsOf(id)[0]) ?? []).reduce((own, copy) => (copy <= own ? own + 1 : own), Number(number))}`;
  };
  const steps = [
    ...lines.flatMap((line) => (line[2] ? [{ at: line[2].sent + 1, line, original: line[2] }] : [])),
    ...lines.map((line) => ({ at: line[0], line, original: null })),
  ];
  for (const { at, line, original } of steps.sort((a, b) => a.at - b.at)) {
    const [, choice] = line;
    replay.time = at;
    if (original === null)
      replay.act('packet' in choice ? { ...choice, packet: copies.get(line) ?? renumber(choice.packet) } : choice);
    else if (replay.act({ type: 'duplicate', packet: renumber(original.id) })) {
      const { from, to } = original;
      const { sent } = replay.world.nodes[from]!;
      taken.set(from, [...(taken.get(from) ?? []), sent]);
      copies.set(line, `${linkId(from, to)}#${sent}`);
      replay.act({ type: 'hold', packet: copies.get(line)! });
    }
  }
  return replay.lines.map(([at, choice]) => [at, choice]);
}

/** Returns null if the replay passes. Only there do the checkers see the duplicates, which excuse some failures. */
export function confirm(walk: Walk): Omit<FoundViolation, 'seed'> | null {
  const { plugin, audit } = walk.cluster;
  const scenario = { ...walk.cluster.scenario, plan: planOf(walk) };
  const run = new Run(plugin, { scenario, until: walk.time }, clockScheduler(scenario), new Set(), { audit });
  const { violation, now } = run.advance(Infinity)!;
  if (violation === null) return null;
  const trace = traceUntil(scenario, run.auditScript, violation.seq);
  return isDueToRules(plugin, trace, violation.property, now, audit) ? { verdict: violation, trace } : null;
}
