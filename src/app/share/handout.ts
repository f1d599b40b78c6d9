/** A handout is a title and one or more runs, each with its author's remarks. This is what its links and files have in common. */
import type { Language } from '#model/language.ts';
import type { PluginSource, ProtocolPlugin } from '#model/plugin.ts';
import { sentence, type Sentence } from '#model/sentence.ts';
import type { Plan } from '#placement/lab/plan.ts';
import { plainText, REMARK_LIMITS, type SavedRemark } from './remark-lines.ts';
import type { Opened, Shared } from './shared.ts';
import type { HandoutProblemStrings } from './strings/en.ts';
import type { LoadError } from './strings/load-error.ts';
import { explain, shareStrings } from './strings/strings.ts';

export interface SavedRun {
  readonly plugin: ProtocolPlugin;
  readonly shared: Shared;
  readonly remarks: readonly SavedRemark[];
  /** Run B, if this is run A of a comparison. */
  readonly second?: (Pick<SavedRun, 'plugin' | 'shared'> & { readonly isUnlocked: boolean }) | undefined;
  readonly placement?: undefined;
}

export interface SavedPlacement extends Partial<Record<'plugin' | 'shared' | 'second', undefined>> {
  /** Its plan has all settings written out. `follow` is the key that is being followed. */
  readonly placement: { readonly plan: Plan; readonly follow: string | null };
  readonly remarks: readonly SavedRemark[];
}

export interface SavedHandout {
  readonly title: string;
  /** Users call a comparison and a key placement a run of the handout too. */
  readonly runs: readonly (SavedRun | SavedPlacement)[];
}

type Opener = (plugins: readonly PluginSource[]) => Promise<Opened>;

export type ListedRun = { readonly remarks: readonly SavedRemark[] } & (
  | { readonly open: Opener; readonly second?: { readonly open: Opener; readonly isUnlocked: boolean } | undefined }
  | { readonly plan: unknown; readonly follow: string | null }
);

/** The handout's simulated runs. Run B of a comparison follows run A, and has no remarks. */
export function simulatedRunsOf({ runs }: SavedHandout): readonly SavedRun[] {
  return runs.flatMap((run) => (run.placement ? [] : [run, ...(run.second ? [{ ...run.second, remarks: [] }] : [])]));
}

/** A handout whose runs have not been opened yet. Listing them loads no protocol and simulates nothing. */
export interface ListedHandout {
  readonly title: string;
  readonly runs: readonly ListedRun[];
  /** The index of the run that the link or file opens by itself. Null in the address of a reader's own experiment, and if there are only placements. */
  readonly own: number | null;
}

/** Why the remarks and the further runs cannot be opened. The link's or the file's own run is not affected. */
export interface HandoutProblem {
  readonly problem: Sentence;
}

export function handoutProblem(say: (strings: HandoutProblemStrings, language: Language) => string): HandoutProblem {
  return { problem: sentence((language) => say(shareStrings[language].handout.problems, language)) };
}

/** Returns null if the handout is within all limits. */
export function findExcess(
  title: string,
  runs: readonly { readonly remarks: readonly unknown[] }[],
): HandoutProblem | null {
  const limits = REMARK_LIMITS;
  if (runs.length > limits.runs) return handoutProblem((strings) => strings.runs(runs.length, limits.runs));
  const full = runs.findIndex(({ remarks }) => remarks.length > limits.remarks);
  if (full >= 0)
    return handoutProblem((strings) => strings.remarks(full + 1, runs[full]!.remarks.length, limits.remarks));
  const { length } = Array.from(title);
  return length > limits.title ? handoutProblem((strings) => strings.title(length, limits.title)) : null;
}

/** Turns the note of a file or a saved page into a remark at the event at which its run opens. */
export function noteAsRemark(note: string, position: number): SavedRemark {
  return { where: position === 0 ? 'start' : `event ${position}`, text: plainText(note).trim() };
}

/** `ownRun` saves opening the link's or the file's own run again. A run's `about` becomes one of its remarks. */
export async function openHandout(
  plugins: readonly PluginSource[],
  { title, runs: listed, own }: ListedHandout,
  ownRun?: Pick<SavedRun, 'plugin' | 'shared'>,
): Promise<SavedHandout | HandoutProblem> {
  const runs: (SavedRun | SavedPlacement)[] = [];
  // The runs open one at a time, because each may ask for consent to run its code.
  for (const [index, run] of listed.entries()) {
    const opened = await openRun(plugins, run, index === own ? ownRun : undefined);
    if ('kind' in opened)
      return handoutProblem((strings, language) => strings.inRun(index + 1, explain(opened, language)));
    runs.push(opened);
  }
  return findExcess(title, runs) ?? { title, runs };
}

async function openRun(
  plugins: readonly PluginSource[],
  run: ListedRun,
  known: Pick<SavedRun, 'plugin' | 'shared'> | undefined,
): Promise<SavedRun | SavedPlacement | LoadError> {
  const { remarks } = run;
  if ('plan' in run) {
    const plan = (await import('./placement-link.ts')).parsePlan(JSON.stringify(run.plan ?? null));
    return 'kind' in plan ? plan : { placement: { plan, follow: run.follow }, remarks };
  }
  const a = known === undefined ? await run.open(plugins) : { ...known, loadError: null };
  const b = a.loadError === null ? await run.second?.open(plugins) : undefined;
  const loadError = a.loadError ?? b?.loadError ?? null;
  if (loadError !== null) return loadError;
  const { about, ...shared } = a.shared!;
  const note = about === undefined ? [] : [noteAsRemark(about, shared.position)];
  const second = b && { second: { plugin: b.plugin!, shared: b.shared!, isUnlocked: run.second!.isUnlocked } };
  return { plugin: a.plugin!, shared, remarks: [...note, ...remarks], ...second };
}
