/** Puts a pool from a configuration file under load, or the subject's own settings if there is no file. */
import type { Notice } from '#balancing/config/parsed.ts';
import { balancerSettings, POOL_SETTINGS } from '#balancing/settings.ts';
import { settingsIn, singleArgument } from '#cli/arguments.ts';
import { BadInput, type Context } from '#cli/command.ts';
import type { MeasureFlags } from '#cli/measure/flags.ts';
import { runMeasurement } from '#cli/measure/run.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';
import { readText } from '#library/input.ts';
import { openPool } from './picks.ts';

const strings = cli.balance;
const protocol = 'balancer';

export function measureBalancer(
  context: Context,
  positionals: readonly string[],
  flags: MeasureFlags & { readonly pool?: string },
): Promise<number> {
  const pickFlag = ['picks', 'source', 'uri'].find((name) => name in flags);
  if (pickFlag !== undefined) throw new BadInput(strings.notUnderLoad(`--${pickFlag}`));
  if (positionals.length === 0 && flags.pool === undefined) return runMeasurement({ protocol }, flags, context);
  const path = singleArgument(positionals, 'a configuration file');
  if (path === '-' && flags.plan === '-') throw new BadInput(strings.twoInputs);
  const { chosen } = openPool(context, path, flags.pool);
  const settings = readText(() => balancerSettings(chosen.pool), path);
  const describe = (notices: readonly Notice[], phrase: typeof strings.remark): string[] =>
    notices.map(({ line, directive, reason }) => phrase(line, directive, reason[LANGUAGE]));
  const typed = settingsIn(POOL_SETTINGS, flags.set);
  const warnings = chosen.warnings.filter(({ setting }) => setting === undefined || !(setting in typed));
  const remarks = [...describe(chosen.notModelled(), strings.notModelledRemark), ...describe(warnings, strings.remark)];
  const names = Object.fromEntries(chosen.pool.servers.map(({ name }, index) => [`s${index + 1}`, name]));
  return runMeasurement({ protocol, settings, remarks, names }, flags, context);
}
