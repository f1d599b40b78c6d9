/** Saves and loads a run of attached programs as a `.lab.json` file. */
import { firstViolation, type Branch } from '#app/run/branch.ts';
import { writeFile } from '#app/share/file.ts';
import { replayWithMoments } from '#app/share/replaying.ts';
import { signature } from '#app/share/signature.ts';
import { badInputOf } from '#library/input.ts';
import { shortName } from '#model/own-name.ts';
import { attachedSource } from '#protocols/index.ts';
import { BadInput, type Context } from '#cli/command.ts';
import { fileProblem, openRun } from '#cli/input.ts';
import { saveUnderFreeName } from '#cli/outputs.ts';
import { cli } from '#cli/strings/strings.ts';

const strings = cli.attach.wrong;

export type SavedRun = Pick<Branch, 'scenario' | 'moments' | 'script'>;

/**
 * The saved run opens at its first violation. With `needsFreeName`, an existing file stays and the name gets a number.
 * Returns the path, or warns and returns null.
 */
export function saveRun(context: Context, branch: Branch, path: string, needsFreeName = false): string | null {
  const { plugin, scenario, script, moments } = branch;
  const { world } = moments.at(-1)!;
  const trace = { version: 1, scenario, script, length: world.seq } as const;
  const position = firstViolation(branch, 0, world.seq) ?? world.seq;
  try {
    const text = writeFile(plugin, { trace, position, checksum: signature(world) });
    if (needsFreeName) return saveUnderFreeName(context, path, text);
    context.save(path, text);
    return path;
  } catch (error) {
    context.warn(`${path}: ${fileProblem(error, cli.wrong.noFolder)}`);
    return null;
  }
}

/** Opens a run from a file or a link. Throws BadInput. */
export async function openSaved(context: Context, word: string): Promise<SavedRun> {
  const { plugin, shared } = await openRun(context, word);
  const { scenario, script } = shared.trace;
  if (scenario.protocol !== attachedSource.name) throw new BadInput(strings.notAttached(shortName(scenario.protocol)));
  const { moments, loadError } = replayWithMoments(plugin, shared);
  if (loadError !== null) throw badInputOf(loadError);
  return { scenario, moments: [...moments], script: [...script] };
}
