/** How many requests the store served, and which acknowledged writes it still lacks. */
import { defineConcluder, type Concluder, type EndOfRun, type Statement } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import { latestRequest } from '#protocols/shared/kit/story/latest-action.ts';
import { loadConcluder } from '#protocols/shared/load/story/conclusion.ts';
import { settingsOf } from '#protocols/store/measured/figures.ts';
import { shardHealthIn, watchStore } from '#protocols/store/measured/outages.ts';
import { hasPrimaries } from '#protocols/store/node/settings.ts';
import type { Item, Operation } from '#protocols/store/node/wire.ts';
import { storeStoryStrings } from '#protocols/store/strings/en-story.ts';
import { gaugesOf } from '#protocols/store/verify/gauges.ts';
import { wrongAnswersIn, type Observed } from '#protocols/store/verify/observer.ts';

const DURABILITY = 'AcknowledgedWritesSurvive';
const PROBES = { gauges: gaugesOf, watchOutages: watchStore };
const COMMAND_RESULTS = [
  'ends-move',
  'ends-backup',
  'ends-restore',
  'no-usable-backup',
  'deletes-keys',
  'too-few-spares',
  'command-without-effect',
  'monitor-rejects-command',
];

export function storeConcluder(language: Language): Concluder {
  const load = loadConcluder(PROBES, language, (end) => tellShards(end, language));
  return defineConcluder<unknown, unknown, unknown, Observed>({
    ...load,
    commandResults: [...load.commandResults!, ...COMMAND_RESULTS],
    summarise(end) {
      const summary = load.summarise(end);
      const own = [...tellLosses(end.observed, language), ...tellRequest(end, language)];
      return { ...summary, statements: [...own, ...summary.statements] };
    },
  });
}

/** The shards that have lost or regained a copy since the user's latest action, and can serve requests. */
function tellShards({ scenario, moments, world, action }: EndOfRun, language: Language): readonly string[] {
  const strings = storeStoryStrings[language];
  const before = shardHealthIn(scenario, moments[action[0]!.world.seq - 1]!.world);
  const tellRemaining = hasPrimaries(settingsOf(scenario)) ? strings.hasPrimary : strings.hasMajority;
  return shardHealthIn(scenario, world).flatMap(({ name, copies, connected, isServing }, index) => {
    const was = before[index]!.connected;
    if (!isServing || connected === was || copies === 1) return [];
    return connected === copies
      ? strings.allCopies(name, copies)
      : tellRemaining(name, connected, copies, connected < was);
  });
}

/** The user's latest action, if it was a write or a read that succeeded. The lab tells a read of an older value, which may be stale. */
function tellRequest(end: EndOfRun, language: Language): readonly Statement[] {
  const request = latestRequest(end);
  if (request?.returned?.outcome !== 'ok') return [];
  const strings = storeStoryStrings[language];
  const { op, client, command, returned } = request;
  const { op: verb, key } = command as Operation;
  if (verb !== 'get') return [{ rank: 'result', text: strings.hasWritten(client, key), about: [op] }];
  const writes = end.operations.filter(
    (one) => (one.command as Operation).op !== 'get' && (one.command as Operation).key === key,
  );
  const latest = writes.at(-1);
  if (latest === undefined || (returned.result as Item | null)?.value !== latest.op) return [];
  return [{ rank: 'result', text: strings.hasRead(client, key, latest.client), about: [op] }];
}

/** The checker names the first loss, which a restore may have undone since. */
function tellLosses(observed: Observed, language: Language): readonly Statement[] {
  const { byProperty, missingWrites } = wrongAnswersIn(observed);
  const lost = byProperty[DURABILITY] ?? 0;
  if (lost === 0) return [];
  const text = storeStoryStrings[language].lostWrites(missingWrites, lost - missingWrites);
  return [{ rank: missingWrites > 0 ? 'loss' : 'result', kind: 'lost', text, about: [DURABILITY] }];
}
