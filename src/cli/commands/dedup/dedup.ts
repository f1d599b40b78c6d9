/** `dedup`: shows how much of some files a deduplicating store would keep. */
import { BadInput, defineCommand } from '#cli/command.ts';
import { JSON_FLAG } from '#cli/flags.ts';
import { cli } from '#cli/strings/strings.ts';

export const dedup = defineCommand({
  name: 'dedup',
  positionals: '<path|->…',
  about:
    'Splits files and folders into chunks, and shows how many bytes of each file a deduplicating store would keep. It only reads, and follows only the symbolic links that you name.',
  flags: {
    chunker: {
      value: 'KIND[:BYTES]',
      usage: 'optional',
      example: 'cdc|fixed:65536',
      about: 'content-defined chunks (FastCDC) of about that size, or fixed-size chunks (default: cdc:8192)',
    },
    json: JSON_FLAG,
  },
  async run({ flags, positionals }, context) {
    if (positionals.length === 0) throw new BadInput(cli.dedup.noPaths);
    return (await import('./report.ts')).reportDedup(context, positionals, flags);
  },
});
