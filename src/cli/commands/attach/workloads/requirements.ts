/** What is required of a program beyond its workload, from flags as Maelstrom has them. */
import { weakerModels } from '#checks/transactions/consistency-models.ts';
import { CONSISTENCY_MODELS } from '#protocols/attached/node/state.ts';
import { BadInput } from '#cli/command.ts';
import { cli } from '#cli/strings/strings.ts';

const strings = cli.attach.workloads.wrong;

/** Of several, parted by commas, the one that includes the others. */
export function strongestModel(text: string | undefined): string | undefined {
  if (text === undefined) return undefined;
  const models = text.split(',').map((name) => {
    const model = CONSISTENCY_MODELS.find((known) => known === name.trim().toLowerCase());
    if (model === undefined) throw new BadInput(strings.unknownModel(name, CONSISTENCY_MODELS));
    return model;
  });
  const strongest = models.find((model) => models.every((other) => weakerModels(model).has(other)));
  if (strongest === undefined) throw new BadInput(strings.unrelatedModels(models));
  return strongest;
}

export function percentAvailable(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  if (text.toLowerCase() === 'total') return 100;
  if (!/^(?:0|1|1\.00?|0?\.\d\d?)$/.test(text)) throw new BadInput(strings.availability(text));
  return Math.round(Number(text) * 100);
}
