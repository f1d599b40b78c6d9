/** An address holds only the branch on screen. The browser's history entry keeps the others, and all their names. */
import type { Lab } from '#app/lab.ts';
import { cutAfter, type Branch } from '#app/run/branch.ts';
import { withWholePlan } from '#app/run/cancelled-plan.ts';
import { replayWithProgress } from '#app/run/replay-with-progress.ts';
import { decodeLink, encodeLink } from '#app/share/codec.ts';
import { signature } from '#app/share/signature.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';
import { explain } from '#app/share/strings/strings.ts';
import { appStrings } from '#app/strings/en.ts';
import { countWhile } from '#base/binary-search.ts';
import type { PluginSource } from '#model/plugin.ts';

interface OtherBranch extends Pick<Branch, 'id' | 'name' | 'parent'> {
  readonly link: string;
  /** The index of the earlier branch with which this one has the most moments in common, and how many those are. */
  readonly base: readonly [index: number, moments: number];
}

export type SavedBranches = readonly [shown: Pick<Branch, 'id' | 'name' | 'parent'>, ...others: OtherBranch[]];

const labelOf = ({ id, name, parent }: SavedBranches[0]): SavedBranches[0] => ({ id, name, parent });

/** Returns nothing if the address says it all. Two compared runs have no branches of their own. */
export async function saveBranches(lab: Lab): Promise<SavedBranches | undefined> {
  const { plugin, branch, branches } = lab.store.getState();
  if (lab.paired !== null || (branches.length === 1 && branch.name === '')) return undefined;
  const others = branches.filter(({ id }) => id !== branch.id);
  const saved = others.map(async (other, index): Promise<OtherBranch> => {
    const { scenario, script, moments } = other;
    const common = [branch, ...others.slice(0, index)].map((earlier) =>
      countWhile(moments.length, (seq) => moments[seq] === earlier.moments[seq]),
    );
    const most = Math.max(...common);
    const trace = { version: 1, scenario, script, length: moments.length - 1 } as const;
    const { fragment } = await encodeLink(plugin, { trace, position: 0, checksum: signature(moments.at(-1)!.world) });
    return { ...labelOf(other), link: `#${fragment}`, base: [common.indexOf(most), most] };
  });
  return [labelOf(branch), ...(await Promise.all(saved))];
}

/** Call this in the screen's queue, once the address of the same history entry has been opened. */
export async function restoreBranches(
  lab: Lab,
  plugins: readonly PluginSource[],
  [shown, ...others]: SavedBranches,
): Promise<void> {
  const { branch: first, scenarioId } = lab.store.getState();
  const restored: Branch[] = [{ ...first, ...shown }];
  for (const other of others) {
    const opened = await decodeLink(plugins, other.link);
    if (opened.plugin === null) {
      report(lab, opened.loadError);
      break;
    }
    const [index, common] = other.base;
    const { wholePlan: _, ...start } = cutAfter(restored[index]!, common - 1);
    const { trace } = opened.shared;
    // Branches with a common beginning have the same scenario, unless one of them has cancelled its plan.
    const isSame = common > 0 && start.scenario.plan.length === trace.scenario.plan.length;
    const scenario = isSame ? start.scenario : trace.scenario;
    const shared = { ...opened.shared, trace: { ...trace, scenario }, origin: first.origin };
    const beginning = common > 0 ? { ...start, scenario } : undefined;
    const { branch, loadError } = await replayWithProgress(lab.run.store, opened.plugin, shared, beginning);
    report(lab, loadError ?? opened.loadError);
    restored.push({ ...withWholePlan(branch, scenarioId), ...labelOf(other) });
  }
  const branches = restored.toSorted((a, b) => a.id - b.id);
  lab.run.restoreBranches(restored[0]!, branches);
}

function report(lab: Lab, loadError: LoadError | null): void {
  if (loadError === null) return;
  lab.showProblem((language) => {
    const { problems, sentence } = appStrings[language];
    return { kind: 'link', title: problems.link, detail: sentence(explain(loadError, language)) };
  });
}
