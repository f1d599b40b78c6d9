/** Catches misspelled directives. Any module can add directives, so an unknown one is listed instead of refused. */
import { refuse, wordsOf } from '#balancing/config/parsed.ts';
import { editDistance } from '#base/nearest-name.ts';
import { isKnown } from './known.ts';
import type { Directive } from './syntax.ts';

const MODELLED = wordsOf(`proxy_pass proxy_connect_timeout proxy_read_timeout proxy_next_upstream
  proxy_next_upstream_tries proxy_next_upstream_timeout`);
const COMMON = wordsOf('upstream server server_name location listen events http stream include least_conn ip_hash');

/** Whether ignoring this block would hide servers or the locations that use them. */
function holdsBalancing({ block }: Directive): boolean {
  return block?.some(({ name }) => /^(?:server|upstream|location|\w+_pass)$/.test(name)) === true;
}

export function checkSpelling(directive: Directive): void {
  const { name, line } = directive;
  if (isKnown(name)) return;
  const isNear = (known: string): boolean =>
    Math.abs(known.length - name.length) <= 2 && editDistance(name.toLowerCase(), known) <= (known.length > 6 ? 2 : 1);
  const nearest = MODELLED.find(isNear) ?? COMMON.find(isNear);
  if (nearest !== undefined || !/^[a-z]\w*$/.test(name) || holdsBalancing(directive))
    refuse(line, (s) => s.wrong.unknownDirective(name, nearest ?? null));
}
